// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A command that ran as a separate process, to its end.
 *
 * @param output what it wrote, errors among it
 */
public record CommandRun(int exitCode, String output) {
  private static final Room USUAL = new Room(List.of(), Duration.ofSeconds(60));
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
    return ofClient(cluster, USUAL, arguments);
  }

  /** As above, for a command with much to do. */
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
    return run(CLIENT, USUAL, all);
  }

  /** What tells a command to talk to a cluster as its administrator. */
  public static List<String> connection(LocalCluster cluster) {
    return List.of(
        "--nodes=" + cluster.addresses(),
        "--ca=" + cluster.clientCa(),
        "--cert=" + cluster.clientCertificate(LocalCluster.ADMIN),
        "--key=" + cluster.clientKey(LocalCluster.ADMIN));
  }

  /** A command of the server's side. */
  public static CommandRun ofServer(String... arguments) throws IOException {
    return ofServer(USUAL, arguments);
  }

  /** As above, for a command with much to do. */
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

  private static Process start(String main, Room quota, List<String> arguments, Path output)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(quota.jvmFlags());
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
