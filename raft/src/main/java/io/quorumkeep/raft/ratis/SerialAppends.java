// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Passes a leader's appends to Ratis, each as one step from the check of its term until the log has
 * its entries.
 *
 * <p>Ratis 3.3.0 changes the log outside its lock, so a vote in between would miss entries that are
 * acknowledged a moment later. It also mishandles an append that overlaps the log: it drops
 * configurations that the log keeps, and acknowledges entries before they are durable.
 */
final class SerialAppends {
  static final String SLOW_DISK = "its disk is slow";

  private final ElectionState state;
  private final RaftServer.Division division;
  private final ConfigurationGuard configurations;

  /** Held while entries may be overwritten. Heartbeats never wait for it. */
  private final ReentrantLock overwriting = new ReentrantLock();

  SerialAppends(ElectionState state, ConfigurationGuard configurations) {
    this.state = state;
    this.division = state.division();
    this.configurations = configurations;
  }

  /** Returns why the leader must try again; empty if Ratis got the append. */
  Optional<String> take(AppendEntriesRequestProto append, Consumer<Object> ratis)
      throws IOException {
    if (append.getEntriesCount() == 0) {
      takeHeartbeat(append, ratis);
      return Optional.empty();
    }
    synchronized (state.logLock()) {
      RaftLog log = division.getRaftLog();
      Runnable take =
          () -> {
            configurations.expect(append.getEntriesList());
            ratis.accept(append);
          };
      long first = append.getEntries(0).getIndex();
      // A leader's own log may still grow. Ratis takes index 0 for flushed from the start.
      if (!division.getInfo().isLeader() && first >= log.getNextIndex() && first > 0) {
        state.writes().append(first, take);
        return Optional.empty();
      }
      boolean isRepetition =
          log.contains(TermIndex.valueOf(append.getEntries(append.getEntriesCount() - 1)));
      if (isRepetition && !state.writes().awaitDurable()) {
        return Optional.of(SLOW_DISK);
      }
      overwriting.lock();
      try {
        configurations.overwrite(take);
      } finally {
        overwriting.unlock();
      }
      return Optional.empty();
    }
  }

  /**
   * During an overwrite, a heartbeat could commit entries that are about to go, or that the disk
   * lacks.
   */
  private void takeHeartbeat(AppendEntriesRequestProto heartbeat, Consumer<Object> ratis) {
    if (overwriting.tryLock()) {
      try {
        if (!state.writes().isOverwritePending()) {
          ratis.accept(heartbeat);
          return;
        }
      } finally {
        overwriting.unlock();
      }
    }
    ratis.accept(heartbeat.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build());
  }
}
