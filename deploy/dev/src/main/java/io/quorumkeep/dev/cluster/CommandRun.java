// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.cli.QuorumkeepCli;
import io.quorumkeep.client.cli.io.Terminal;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.node.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import picocli.CommandLine;

/**
 * A command that ran to its end. With a {@link Room} it ran as a separate process. Without one it
 * ran in this process, which saves the start of a JVM, and its log lines went to the log of this
 * process.
 *
 * @param output what it wrote, errors among it
 */
public record CommandRun(int exitCode, String output) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String CLIENT = "io.quorumkeep.client.cli.QuorumkeepCli";
  private static final String SERVER = "io.quorumkeep.node.Main";

  /**
   * What a command may take.
   *
   * @param jvmFlags after the usual ones
   * @param environment added to that of this process
   */
  public record Room(List<String> jvmFlags, Duration timeout, Map<String, String> environment) {
    public Room {
      jvmFlags = List.copyOf(jvmFlags);
      environment = Map.copyOf(environment);
    }

    public Room(List<String> jvmFlags, Duration timeout) {
      this(jvmFlags, timeout, Map.of());
    }
  }

  /** A command that talks to a cluster as its administrator. */
  public static CommandRun ofClient(LocalCluster cluster, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    connection(cluster).stream()
        .filter(flag -> !(flag.startsWith("--nodes=") && List.of(arguments).contains("--nodes")))
        .forEach(all::add);
    return runClientHere(all);
  }

  /** As above, as a separate process. */
  public static CommandRun ofClient(LocalCluster cluster, Room quota, String... arguments)
      throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(connection(cluster));
    return run(CLIENT, quota, all);
  }

  /** A command that finds its cluster by a settings file. */
  public static CommandRun withSettings(Path file, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--config=" + file);
    return runClientHere(all);
  }

  /** What tells a command to talk to a cluster as its administrator. */
  public static List<String> connection(LocalCluster cluster) {
    return List.of(
        "--nodes=" + cluster.addresses(),
        "--ca=" + cluster.clientCa(),
        "--cert=" + cluster.clientCertificate(LocalCluster.ADMIN),
        "--key=" + cluster.clientKey(LocalCluster.ADMIN));
  }

  /** A command of the server's side, other than {@code server}. */
  public static CommandRun ofServer(String... arguments) throws IOException {
    return runHere(screen -> {
      PrintWriter printer = new PrintWriter(screen, true, UTF_8);
      int exitCode = new CommandLine(new Main()).setOut(printer).setErr(printer).execute(arguments);
      printer.flush();
      return exitCode;
    });
  }

  /** As above, as a separate process. */
  public static CommandRun ofServer(Room quota, String... arguments) throws IOException {
    return run(SERVER, quota, List.of(arguments));
  }

  /** Starts a command of the server's side, and does not wait for it. */
  public static Process startServer(Room quota, Path output, String... arguments)
      throws IOException {
    return start(SERVER, quota, List.of(arguments), output);
  }

  /** Starts a client command that runs until it is stopped. */
  static Process startClient(LocalCluster cluster, Room quota, Path output, String... arguments)
      throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(connection(cluster));
    return start(CLIENT, quota, all, output);
  }

  /** A command whose arguments name its cluster, if it needs one. */
  public static CommandRun runClientHere(List<String> arguments) {
    Path home = Path.of(System.getProperty("user.home", "."));
    return runHere(screen ->
        QuorumkeepCli.run(
            new Terminal(
                InputStream.nullInputStream(),
                screen,
                screen,
                /* outIsTerminal= */ false,
                /* inIsTerminal= */ false,
                System.getenv(),
                home,
                /* isUtf8= */ true),
            arguments.toArray(String[]::new)));
  }

  /** The command gets a thread of its own, so that the wait for it has a bound. */
  private static CommandRun runHere(ToIntFunction<PrintStream> command) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    FutureTask<Integer> run =
        new FutureTask<>(() -> command.applyAsInt(new PrintStream(output, true, UTF_8)));
    DaemonThreads.create("command", run).start();
    try {
      return new CommandRun(run.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS), output.toString(UTF_8));
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("a command did not complete:\n" + output.toString(UTF_8), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a command ran", e);
    } finally {
      run.cancel(true);
    }
  }

  private static Process start(String main, Room quota, List<String> arguments, Path output)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(quota.jvmFlags());
    command.add(JavaRun.NATIVE_ACCESS);
    command.addAll(CdsArchive.flags(CdsArchive.classPath()));
    command.addAll(List.of("-cp", CdsArchive.classPath(), main));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    // As the launchers set it.
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.environment().putAll(quota.environment());
    return builder.start();
  }

  private static CommandRun run(String main, Room quota, List<String> arguments)
      throws IOException {
    Path output = Files.createTempFile("command", ".log");
    try {
      Process process = start(main, quota, arguments, output);
      if (!process.waitFor(quota.timeout().toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IllegalStateException(main + " does not end:\n" + Files.readString(output));
      }
      return new CommandRun(process.exitValue(), Files.readString(output));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a command ran", e);
    } finally {
      Files.delete(output);
    }
  }
}
