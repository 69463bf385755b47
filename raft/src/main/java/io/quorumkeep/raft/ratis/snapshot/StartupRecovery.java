// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.StartRefusedException;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore.Checkpoint;
import io.quorumkeep.raft.ratis.storage.LogSegmentInspector;
import io.quorumkeep.raft.snapshot.SnapshotDamagedException;
import io.quorumkeep.raft.storage.HighWaterMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the disk of a node before it can vote: state, snapshot, log and high-water mark must fit
 * together. Repairs what can be repaired from verified data, and refuses the rest while all the
 * evidence is still there.
 */
public final class StartupRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(StartupRecovery.class);
  private static final String CONSEQUENCE =
      ". Entries that the cluster may have acknowledged are gone, so this node must not vote";

  private final Path group;
  private final ReplicatedStateMachine stateMachine;
  private final SnapshotStore snapshotStore;

  public StartupRecovery(
      Path group, ReplicatedStateMachine stateMachine, SnapshotStore snapshotStore) {
    this.group = group;
    this.stateMachine = stateMachine;
    this.snapshotStore = snapshotStore;
  }

  /**
   * Brings the state to the newest snapshot if it is behind, and checks that the log goes on from
   * there to the mark.
   *
   * @return the last entry of the log, or of the snapshot if that is later
   * @throws ReplicaFaultException if it does not
   */
  public LogPosition run(HighWaterMark mark) throws IOException {
    requireSameCluster(mark);
    snapshotStore.open();
    restoreIfBehind(snapshotStore.latest());
    LogSegmentInspector log =
        LogSegmentInspector.in(group.resolve("current")).withoutGap(snapshotIndex());
    LogPosition last = log.last();
    requireMark(mark, log, last);
    requireState(last);
    closeGap(log);
    Checkpoint snapshot = snapshotStore.latest();
    LogSegmentInspector kept =
        snapshot == null
            ? log
            : log.continuing(snapshot.manifest().position(), mark.position().index());
    if (kept.first() != log.first()) {
      LOG.warn("removed the log files that the snapshot at entry {} has replaced", snapshotIndex());
      last = kept.last();
      requireMark(mark, kept, last);
    }
    return snapshot != null && snapshot.index() > last.index()
        ? snapshot.manifest().position()
        : last;
  }

  /** Its log is whole, under another id. Nobody may be told to remove it. */
  private void requireSameCluster(HighWaterMark mark) throws IOException {
    if (mark.position().equals(LogPosition.NONE) || Files.exists(group.resolve("current"))) {
      return;
    }
    try (Stream<Path> others = Files.list(group.resolveSibling("."))) {
      if (others.anyMatch(other -> Files.exists(other.resolve("current")))) {
        throw new StartRefusedException(
            "the log in "
                + group.getParent()
                + " belongs to a cluster with another name or trust domain. Keep it, and"
                + " restore both settings in the configuration. If nobody changed them, an"
                + " older build parsed them differently: see docs/operations/upgrades.md");
      }
    }
  }

  private void restoreIfBehind(@Nullable Checkpoint latest) {
    if (latest == null || latest.manifest().applied().index() <= stateMachine.applied().index()) {
      return;
    }
    LOG.info(
        "restoring the snapshot {}: the state is at {}",
        latest.directory().path(),
        stateMachine.applied());
    try {
      snapshotStore.restore(latest, stateMachine);
    } catch (SnapshotDamagedException e) {
      throw ReplicaFaultException.damaged(
          "the state is behind a damaged snapshot: " + e.getMessage(), e);
    }
  }

  /** A node that votes with a shorter log than it acknowledged can elect a leader without it. */
  private void requireMark(HighWaterMark mark, LogSegmentInspector log, LogPosition last) {
    LogPosition committed = mark.position();
    if (committed.index() <= snapshotIndex()) {
      return;
    }
    if (last.index() < committed.index()) {
      throw ReplicaFaultException.damaged(
          "the log in "
              + group
              + " ends at "
              + last
              + ", but the high-water mark "
              + mark.file()
              + " says that it reached "
              + committed
              + CONSEQUENCE);
    }
    LogPosition there = log.at(committed.index());
    if (!committed.equals(there)) {
      throw ReplicaFaultException.damaged(
          "the log in "
              + group
              + " has "
              + there
              + " where the high-water mark "
              + mark.file()
              + " says "
              + committed
              + CONSEQUENCE);
    }
  }

  private void requireState(LogPosition last) {
    LogPosition applied = stateMachine.applied();
    if (applied.index() > Math.max(last.index(), snapshotIndex())) {
      throw ReplicaFaultException.damaged(
          "the log in "
              + group
              + " ends at "
              + last
              + ", before the state, "
              + applied
              + CONSEQUENCE);
    }
  }

  /** Without a sound snapshot the log must begin at 0, unless the state has what was dropped. */
  private void closeGap(LogSegmentInspector log) throws IOException {
    if (log.first() <= snapshotIndex() + 1) {
      return;
    }
    LogPosition applied = stateMachine.applied();
    if (applied.index() + 1 < log.first()) {
      throw ReplicaFaultException.damaged(
          "the log in "
              + group
              + " begins at "
              + log.first()
              + ", and neither a valid snapshot nor the state, "
              + applied
              + ", reaches it"
              + CONSEQUENCE);
    }
    LOG.warn("no valid snapshot in {}: taking one of the state at {}", group, applied);
    snapshotStore.take(stateMachine, () -> {});
  }

  private long snapshotIndex() {
    Checkpoint latest = snapshotStore.latest();
    return latest == null ? -1 : latest.index();
  }
}
