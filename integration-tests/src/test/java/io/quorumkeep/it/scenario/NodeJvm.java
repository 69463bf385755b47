// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.quorumkeep.common.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A process of {@link NodeJvmMain}, which runs at most one node at a time. */
final class NodeJvm {
  private final Process process;
  private final PrintWriter input;
  private volatile @Nullable Run current;

  NodeJvm(ProcessBuilder command) throws IOException {
    process = command.redirectErrorStream(true).start();
    input = new PrintWriter(process.getOutputStream(), true, UTF_8);
    DaemonThreads.create("node-jvm-" + process.pid(), this::readOutput).start();
  }

  boolean isIdle() {
    return current == null && process.isAlive();
  }

  /**
   * Starts a node.
   *
   * @param variables each as {@code NAME=value}
   * @param output gets what the JVM prints until the node has stopped
   */
  Process run(String config, List<String> variables, Path output) throws IOException {
    Run run = new Run(Files.writeString(output, "", CREATE, APPEND));
    current = run;
    List<String> words = new ArrayList<>(List.of(config));
    words.addAll(variables);
    send(String.join("\t", words));
    return run;
  }

  /** Sends SIGKILL, and waits. Unlike {@link Process#destroyForcibly}, it loses no output. */
  void kill() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }

  private void send(String line) {
    input.println(line);
    if (input.checkError()) {
      kill();
      endRun(process.exitValue());
    }
  }

  private void readOutput() {
    try (BufferedReader output = process.inputReader(UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        Run run = current;
        if (run == null) {
          System.err.println("idle JVM " + process.pid() + ": " + line);
        } else if (line.equals(NodeJvmMain.IDLE)) {
          endRun(0);
        } else {
          Files.writeString(run.output, line + "\n", APPEND);
        }
      }
    } catch (IOException e) {
      kill();
      throw new UncheckedIOException("cannot copy the output of a node", e);
    } finally {
      endRun(process.onExit().join().exitValue());
    }
  }

  private void endRun(int status) {
    Run run = current;
    current = null;
    if (run != null) {
      run.status.complete(status);
    }
  }

  /** One node, from its start until it has stopped or the JVM has ended. */
  private final class Run extends Process {
    private final Path output;
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final AtomicBoolean stopping = new AtomicBoolean();

    Run(Path output) {
      this.output = output;
    }

    @Override
    public void destroy() {
      if (isAlive() && stopping.compareAndSet(false, true)) {
        send("stop");
      }
    }

    @Override
    public Process destroyForcibly() {
      if (isAlive()) {
        kill();
      }
      return this;
    }

    @Override
    public ProcessHandle toHandle() {
      return process.toHandle();
    }

    @Override
    public CompletableFuture<Process> onExit() {
      return status.thenApply(unused -> this);
    }

    @Override
    public int waitFor() {
      return status.join();
    }

    @Override
    public int exitValue() {
      if (!status.isDone()) {
        throw new IllegalThreadStateException("the node still runs");
      }
      return status.join();
    }

    @Override
    public OutputStream getOutputStream() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
      return InputStream.nullInputStream();
    }
  }
}
