// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import io.quorumkeep.raft.config.LogLimits;
import java.util.List;
import java.util.function.Supplier;

/**
 * After which entries a member takes a snapshot: each after others, so that one is at work and the
 * rest have their CPUs and disks for the callers. Used by the thread that applies.
 */
public final class SnapshotSchedule {
  private final String self;
  private final Supplier<List<String>> members;
  private final LogLimits limits;
  private long newest = Long.MIN_VALUE;
  private long dueIndex;
  private long dueBytes;
  private long bytes;

  /**
   * The turns of one member.
   *
   * @param members all of them, in an order that is the same on each
   */
  public SnapshotSchedule(String self, Supplier<List<String>> members, LogLimits limits) {
    this.self = self;
    this.members = members;
    this.limits = limits;
  }

  /**
   * Whether a snapshot is due after an entry. To be asked after each one since the last snapshot.
   *
   * @param last the entry up to which the newest snapshot reaches; -1 if there is none
   * @param entryBytes the size of the entry at {@code index}
   */
  public boolean isDue(long last, long index, int entryBytes) {
    if (last != newest) {
      newest = last;
      bytes = 0;
      plan();
    }
    bytes += entryBytes;
    return index >= dueIndex || bytes >= dueBytes;
  }

  private void plan() {
    List<String> all = members.get();
    int rank = Math.max(0, all.indexOf(self));
    int count = Math.max(1, all.size());
    long entries = limits.snapshotThresholdEntries();
    long offset = entries * rank / count;
    dueIndex = (Math.max(0, newest - offset) / entries + 1) * entries + offset;
    long most = limits.snapshotThresholdBytes();
    dueBytes = most + most * rank / count;
  }
}
