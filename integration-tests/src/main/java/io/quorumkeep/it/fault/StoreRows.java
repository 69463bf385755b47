// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import com.google.protobuf.ByteString;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.node.state.store.rocksdb.RocksKeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksTuning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A copy of rows from a stopped node's store. Putting them back changes the replica as a bug or bad
 * memory would: every checksum of RocksDB stays valid.
 *
 * <p>Stop the node gracefully. After a kill, its newest rows are only in the Raft log.
 */
public final class StoreRows {
  private record Row(Table table, ByteString key, ByteString value) {}

  private final List<Row> rows = new ArrayList<>();

  private StoreRows() {}

  /** Copies all rows of these tables. */
  public static StoreRows read(NodeProcess node, Table... tables) {
    StoreRows copy = new StoreRows();
    try (KeyValueStore store = open(node)) {
      for (Table table : tables) {
        store.scan(
            table,
            new byte[0],
            (key, value) ->
                copy.rows.add(
                    new Row(table, ByteString.copyFrom(key), ByteString.copyFrom(value))));
      }
    }
    return copy;
  }

  /**
   * Puts back the rows that have since been changed or deleted, on any node of the same cluster.
   *
   * @return how many rows that changed
   */
  public int putBack(NodeProcess node) {
    int changed = 0;
    try (KeyValueStore store = open(node);
        KeyValueStore.Batch batch = store.begin()) {
      for (Row row : rows) {
        byte[] key = row.key().toByteArray();
        byte[] value = row.value().toByteArray();
        if (!Arrays.equals(store.get(row.table(), key), value)) {
          batch.put(row.table(), key, value);
          changed++;
        }
      }
      batch.commit();
    }
    return changed;
  }

  private static KeyValueStore open(NodeProcess node) {
    if (node.isAlive()) {
      throw new IllegalStateException(node + " is still running");
    }
    return RocksKeyValueStore.open(node.data().resolve("store"), RocksTuning.DEFAULT);
  }
}
