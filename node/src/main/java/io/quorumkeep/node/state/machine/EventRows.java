// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.DomainEvent;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Appends the events of one log entry to the event store and its history index. */
final class EventRows {
  private static final byte[] NOTHING = new byte[0];

  private final MerkleTreeUpdate tree;
  private final List<EventRow> events = new ArrayList<>();

  /**
   * An event.
   *
   * @param historyKey by which the history of its key, or of the grants, finds it; null if it is
   *     about neither
   */
  private record EventRow(byte[] key, byte @Nullable [] historyKey, byte[] value) {}

  EventRows(MerkleTreeUpdate tree) {
    this.tree = tree;
  }

  /** Adds an event that is not indexed, after {@code ordinal} others of the same command. */
  void add(long sequence, int ordinal, DomainEvent event) {
    add(RowKeys.event(sequence, ordinal), null, event);
  }

  void add(byte[] row, byte @Nullable [] historyKey, DomainEvent event) {
    byte[] stored = StorageCodec.EVENT.encode(event);
    events.add(new EventRow(row, historyKey, stored));
    tree.event(stored);
  }

  boolean isEmpty() {
    return events.isEmpty();
  }

  void write(KeyValueStore.Batch batch) {
    for (EventRow event : events) {
      batch.put(Table.EVENTS, event.key(), event.value());
      byte[] historyKey = event.historyKey();
      if (historyKey != null) {
        batch.put(Table.KEY_HISTORY, historyKey, NOTHING);
      }
    }
  }
}
