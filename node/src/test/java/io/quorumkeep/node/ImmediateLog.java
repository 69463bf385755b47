// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.CommittedLog;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicatedLog;
import io.quorumkeep.raft.ReplicatedStateMachine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;

/**
 * The log of a cluster of one, without a disk: an entry is committed and applied as it is proposed,
 * or when {@link #release} says so.
 */
final class ImmediateLog implements ReplicatedLog, CommittedLog {
  static final long TERM = 1;

  private final PeerId self;
  private final ReplicatedStateMachine machine;
  private final Deque<Held> waiting = new ArrayDeque<>();
  private final List<ByteString> applied = new ArrayList<>();
  private boolean held;
  private boolean leaderless;
  private long index;

  private record Held(ByteString entry, CompletableFuture<LogPosition> answer) {}

  ImmediateLog(PeerId self, ReplicatedStateMachine machine) {
    this.self = self;
    this.machine = machine;
  }

  @Override
  public synchronized CompletableFuture<LogPosition> propose(ByteString entry) {
    CompletableFuture<LogPosition> answer = new CompletableFuture<>();
    waiting.add(new Held(entry, answer));
    if (!held) {
      applyAll();
    }
    return answer;
  }

  @Override
  public void announceCommit() {
    // There is nobody to tell.
  }

  @Override
  public synchronized boolean scan(
      long after, long last, BiPredicate<LogPosition, ByteString> visitor) {
    long first = index - applied.size();
    if (after + 1 < first) {
      return false;
    }
    for (long at = after + 1; at <= last; at++) {
      if (!visitor.test(new LogPosition(TERM, at), applied.get((int) (at - first)))) {
        break;
      }
    }
    return true;
  }

  synchronized void purge() {
    applied.clear();
  }

  /** From now on entries wait. */
  synchronized void hold() {
    held = true;
  }

  /** Applies what waits, and lets others through. */
  synchronized void release() {
    held = false;
    applyAll();
  }

  /** Whether there is to be a leader. */
  synchronized void leaderless(boolean none) {
    leaderless = none;
  }

  private void applyAll() {
    for (Held next = waiting.poll(); next != null; next = waiting.poll()) {
      LogPosition position = new LogPosition(TERM, index++);
      applied.add(next.entry());
      machine.apply(position, next.entry());
      next.answer().complete(position);
    }
  }

  @Override
  public synchronized RaftStatus status() {
    return new RaftStatus(
        self,
        leaderless ? null : self,
        TERM,
        index - 1,
        machine.applied().index(),
        List.of(new Peer(self, "127.0.0.1:7444", "127.0.0.1:7443", true)));
  }
}
