// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import io.quorumkeep.node.state.store.KeyValueStore.View;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import org.jspecify.annotations.Nullable;

/** The rows of a database that nobody writes, which ends with this. */
record CheckpointView(RocksDatabase database) implements View {
  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    return RocksReads.get(database, database.readOptions(), table, key);
  }

  @Override
  public void scan(Table table, byte[] from, RowReader.Visitor visitor) {
    RocksReads.scan(database, database.readOptions(), table, from, visitor);
  }

  @Override
  public void scanBack(Table table, byte[] from, RowReader.Visitor visitor) {
    RocksReads.scanBack(database, database.readOptions(), table, from, visitor);
  }

  @Override
  public void close() {
    database.close();
  }
}
