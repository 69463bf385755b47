// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** A script of Bash that was started, with all that it starts. */
public final class ShellJob implements AutoCloseable {
  private final Path standardOutput;
  private final Path errors;
  private final Process process;

  /** Starts the script in its directory, with nothing to read and with only these variables. */
  ShellJob(Path script, Map<String, String> environment) {
    standardOutput = Path.of(script + ".out");
    errors = Path.of(script + ".err");
    ProcessBuilder builder =
        new ProcessBuilder("bash", script.toString())
            .directory(Objects.requireNonNull(script.getParent()).toFile())
            .redirectOutput(standardOutput.toFile())
            .redirectError(errors.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    try {
      process = builder.start();
      process.getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + script, e);
    }
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** What it has written so far: its standard output, and then its errors. */
  public String output() {
    return read(standardOutput) + read(errors);
  }

  /** Waits for its end. If that does not come in time, it is killed, and this fails. */
  public CommandRun awaitEnd(Duration timeout) {
    try {
      if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        close();
        throw new IllegalStateException(
            "a script did not end within " + timeout.toSeconds() + " s:\n" + output());
      }
      return new CommandRun(process.exitValue(), output());
    } catch (InterruptedException e) {
      close();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a script ran", e);
    }
  }

  /** Waits for its end, which must be a good one. Returns its standard output, stripped. */
  public String awaitSuccess(Duration timeout) {
    int status = awaitEnd(timeout).exitCode();
    if (status != 0) {
      // Not the standard output, which may hold a secret that was asked for.
      throw new IllegalStateException("a script ended with " + status + ":\n" + read(errors));
    }
    return read(standardOutput).strip();
  }

  /** Kills it and all that it has started, and waits until they are gone. */
  @Override
  public void close() {
    if (!process.isAlive()) {
      return;
    }
    List<ProcessHandle> started = process.descendants().toList();
    process.destroyForcibly();
    started.forEach(ProcessHandle::destroyForcibly);
    Await.until(
        "a script ends",
        Duration.ofSeconds(30),
        // A process that has ended, and that nobody has waited for yet, has no command.
        () -> !isAlive() && started.stream().allMatch(each -> each.info().command().isEmpty()));
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }
}
