// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.SetOffsitePolicyRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A {@code backup follow} process for a local cluster, and the commands that read its archive. */
public final class ContinuousBackup implements AutoCloseable {
  private final LocalCluster cluster;
  private final String location;
  private final CommandRun.Room room;
  private final Path output;
  private final Process archiver;

  /**
   * Starts to follow to a directory, or to a bucket that the environment of {@code room} reaches.
   */
  public ContinuousBackup(LocalCluster cluster, String location, CommandRun.Room room)
      throws IOException {
    this(cluster, location, room, "main");
  }

  /** The same for an archive of another name, which {@link #require} does not apply to. */
  public ContinuousBackup(LocalCluster cluster, String location, CommandRun.Room room, String name)
      throws IOException {
    this.cluster = cluster;
    this.location = location;
    this.room = room;
    this.output = cluster.nodes().get(0).directory().resolveSibling("backup-follow.log");
    this.archiver =
        CommandRun.startClient(
            cluster, room, output, "backup", "follow", "--to", location, "--name", name);
    Runtime.getRuntime().addShutdownHook(new Thread(archiver::destroyForcibly, "stop-follower"));
  }

  /** Waits for the first base, and sets an off-site policy that requires this archive. */
  public void require(QuorumkeepAdmin admin) throws IOException {
    Await.until(
        "the archive has a base", room.timeout(), () -> !archiver.isAlive() || hasConfirmed(admin));
    if (!archiver.isAlive()) {
      throw new IllegalStateException("backup follow has ended:\n" + Files.readString(output));
    }
    admin.setOffsitePolicy(SetOffsitePolicyRequest.newBuilder().addCopies("archives/main").build());
  }

  private static boolean hasConfirmed(QuorumkeepAdmin admin) {
    return admin
        .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
        .getOffsite()
        .getCopiesList()
        .stream()
        .anyMatch(copy -> copy.getConfirmedSequence() > 0);
  }

  /** Runs {@code backup drill}, and returns its output. */
  public String drill() throws IOException {
    return succeed(CommandRun.ofClient(cluster, room, "backup", "drill", location, recoveryKey()));
  }

  /** Restores the archive into a node, and returns the output of the restore. */
  public String restore(NodeProcess successor, String... flags) throws IOException {
    Stream<String> command =
        Stream.of("restore", "--config=" + successor.config(), "--from=" + location, recoveryKey());
    return succeed(
        CommandRun.ofServer(room, Stream.concat(command, Stream.of(flags)).toArray(String[]::new)));
  }

  private String recoveryKey() {
    return "--recovery-key=" + cluster.recoveryKey();
  }

  private static String succeed(CommandRun run) {
    if (run.exitCode() != 0) {
      throw new IllegalStateException(run.output());
    }
    return run.output();
  }

  /** Suspends or resumes the archiver with a signal. */
  public void setPaused(boolean paused) throws IOException {
    String kill = (paused ? "kill -STOP " : "kill -CONT ") + archiver.pid();
    if (new ProcessBuilder("sh", "-c", kill).start().onExit().join().exitValue() != 0) {
      throw new IOException(kill + " failed:\n" + Files.readString(output));
    }
  }

  /** Ends the archiver with SIGKILL. The archive can still be restored. */
  public void kill() {
    archiver.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
