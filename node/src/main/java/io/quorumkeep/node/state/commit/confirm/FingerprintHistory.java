// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit.confirm;

import io.quorumkeep.node.domain.batch.AppliedState;
import io.quorumkeep.node.domain.batch.Fingerprint;
import io.quorumkeep.raft.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * This replica's recent fingerprints. Replicas are rarely at the same index, so the one that is
 * ahead looks back, and the one that is behind waits. Confined to one thread.
 */
final class FingerprintHistory {
  static final int CAPACITY = 8_192;
  static final int MAX_LOOKUPS = 1_024;

  private final NavigableMap<Long, Entry> entries = new TreeMap<>();
  private final Deque<Lookup> lookups = new ArrayDeque<>();
  private AppliedState latest = AppliedState.NONE;

  /**
   * One applied entry.
   *
   * @param mismatches the fingerprints of the peers that computed something else
   */
  record Entry(AppliedState state, Map<PeerId, Fingerprint> mismatches) {
    Entry(AppliedState state) {
      this(state, new LinkedHashMap<>());
    }
  }

  private record Lookup(long index, Consumer<Entry> callback) {}

  AppliedState latest() {
    return latest;
  }

  void add(AppliedState state) {
    Entry entry = new Entry(state);
    latest = state;
    entries.put(state.index(), entry);
    if (entries.size() > CAPACITY) {
      entries.pollFirstEntry();
    }
    List<Lookup> due = new ArrayList<>();
    for (int left = lookups.size(); left > 0; left--) {
      Lookup lookup = lookups.removeFirst();
      (lookup.index() <= state.index() ? due : lookups).add(lookup);
    }
    due.forEach(lookup -> lookup.callback().accept(entry));
  }

  /** Forgets the fingerprints of a state that was replaced. */
  void clear() {
    entries.clear();
    latest = AppliedState.NONE;
  }

  /**
   * Calls back with the entry at {@code index} as soon as it is applied. The callback gets the
   * nearest entry instead if that one is no longer known, or if too many lookups wait.
   */
  void lookUp(long index, Consumer<Entry> callback) {
    Map.Entry<Long, Entry> known = entries.ceilingEntry(index);
    if (known != null) {
      callback.accept(known.getValue());
      return;
    }
    lookups.add(new Lookup(index, callback));
    if (lookups.size() > MAX_LOOKUPS) {
      lookups.removeFirst().callback().accept(new Entry(latest));
    }
  }
}
