// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.backup.BackupException;
import io.quorumkeep.common.Fsync;
import io.quorumkeep.node.cluster.kubernetes.CompletedRestores;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.server.setup.NodeSettings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a restore safe for a Job, which can be killed or run again at any time. A second restore
 * would fork the cluster, or silently undo all changes since the backup.
 *
 * <p>It restores into a staging directory, records that in Kubernetes, and then renames the
 * directory. The record is the commit point: a later run starts over without it, and finishes the
 * rename with it. So the waiting node never sees partial or unrecorded data.
 */
final class UnattendedRestore {
  private static final String START_OVER =
      " To restore, stop all nodes, delete their volumes, and set a new cluster.name: see"
          + " docs/operations/restore.md";

  private final NodeConfig config;
  private final CompletedRestores completed;
  private final Consumer<String> say;
  private final ClusterProbe probe;
  private final String cluster;
  private final Path data;
  private final Path staging;

  UnattendedRestore(NodeConfig config, CompletedRestores completed, Consumer<String> say) {
    this.config = config;
    this.completed = completed;
    this.say = say;
    this.probe = new ClusterProbe(config);
    this.cluster = config.cluster().name();
    this.data = config.dataDirectory().toAbsolutePath();
    this.staging = Path.of(data + ".restoring");
  }

  void run(String source, RestoreOptions.Work restore) throws IOException {
    if (!config.bootstrap().joinOnly()) {
      throw new BackupException("--once needs bootstrap.joinOnly on every node");
    }
    try (FileChannel lock =
        FileChannel.open(
            Path.of(staging + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        throw new BackupException("another restore into " + data + " is running");
      }
      Optional<String> earlier = completed.sourceOf(cluster);
      if (earlier.isEmpty()) {
        stage(restore);
        completed.add(cluster, source);
        publish();
      } else {
        resume(earlier.get(), source);
      }
    }
  }

  private void stage(RestoreOptions.Work restore) throws IOException {
    if (Files.exists(data) && !SuccessorDataDirectory.children(data).isEmpty()) {
      throw new BackupException(data + " is not empty, so nothing was restored." + START_OVER);
    }
    Optional<String> running = probe.runningMember();
    if (running.isPresent()) {
      throw new BackupException(
          running.get() + " is running, so nothing was restored." + START_OVER);
    }
    if (Files.exists(staging)) {
      say.accept("discarding an interrupted restore");
      SuccessorDataDirectory.delete(staging);
    }
    restore.with(config.asSoleMember(staging));
  }

  private void resume(String earlier, String source) throws IOException {
    String done = "the cluster " + cluster + " was already restored from " + earlier;
    Path marker = staging.resolve(NodeSettings.RESTORED_MARKER);
    if (!earlier.equals(source)) {
      throw new BackupException(done + "." + START_OVER);
    } else if (probe.hasData() || probe.runningMember().isPresent()) {
      say.accept(done + "; nothing to do");
    } else if (Files.exists(marker) && Files.readString(marker).equals(cluster)) {
      publish();
    } else {
      throw new BackupException(done + ", and may have changed since." + START_OVER);
    }
  }

  private void publish() throws IOException {
    Files.move(staging, data, StandardCopyOption.ATOMIC_MOVE);
    Fsync.forceWithName(data);
    say.accept(config.node() + " now starts with the restored data");
  }
}
