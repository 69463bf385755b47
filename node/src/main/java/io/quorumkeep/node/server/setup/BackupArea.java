// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.cluster.backup.BackupLogFeed;
import io.quorumkeep.node.cluster.backup.BackupSessions;
import io.quorumkeep.node.cluster.backup.OffsiteReporter;
import io.quorumkeep.node.cluster.backup.OffsiteWaiters;
import io.quorumkeep.node.state.commit.confirm.Confirmations;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import java.util.Map;
import java.util.function.Supplier;

/** Full backups, the log feed of backup archives, and off-site confirmations. */
public record BackupArea(
    BackupSessions sessions, BackupLogFeed log, OffsiteWaiters waiters, OffsiteReporter reporter)
    implements ReplicaArea {
  public static BackupArea of(
      ReplicaServiceFactory factory, Supplier<RaftNode> raft, Confirmations confirmations) {
    return new BackupArea(
        factory.newBackups(),
        factory.newBackupLog(raft, confirmations),
        factory.newOffsiteWaiters(),
        factory.newOffsiteReporter());
  }

  @Override
  public void addHandlers(Map<String, PeerChannel.Handler> handlers) {
    handlers.put(BackupSessions.METHOD, (caller, request) -> sessions.onRead(request));
  }

  @Override
  public void start(RaftNode raft) {
    reporter.applied();
    sessions.start(raft.channel());
  }

  @Override
  public void applied() {
    log.onApplied();
    waiters.applied();
    reporter.applied();
  }

  @Override
  public void stop() {
    reporter.stop();
    waiters.stop();
    sessions.stop();
    log.stop();
  }
}
