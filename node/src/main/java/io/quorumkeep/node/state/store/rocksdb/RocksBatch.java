// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import io.quorumkeep.node.state.store.KeyValueStore.Batch;
import io.quorumkeep.node.state.store.Table;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;
import org.rocksdb.WriteBatch;

/**
 * One batch. It is handed to RocksDB in one call, in the record format of RocksDB's write-ahead
 * log, because a JNI call for each row costs as much as inserting it.
 */
final class RocksBatch implements Batch {
  /** A sequence number, which RocksDB assigns, and the number of changes. */
  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

  /** A type, and varints for the column family and two lengths. */
  private static final int MAX_OVERHEAD_BYTES = 1 + 3 * 5;

  private static final byte DELETE = 0x4;
  private static final byte PUT = 0x5;
  private static final byte DELETE_RANGE = 0xE;

  private final RocksKeyValueStore store;
  private final RocksDatabase database;
  private ByteBuffer changes;
  private int count;
  private boolean finished;
  private boolean closed;

  /** Begins a batch in {@code buffer}, which all batches use in turn unless they outgrow it. */
  RocksBatch(RocksKeyValueStore store, RocksDatabase database, byte[] buffer) {
    this.store = store;
    this.database = database;
    this.changes = ByteBuffer.wrap(buffer).position(HEADER_BYTES);
  }

  @Override
  public void put(Table table, byte[] key, byte[] value) {
    add(PUT, table, key, value);
  }

  @Override
  public void delete(Table table, byte[] key) {
    add(DELETE, table, key, null);
  }

  @Override
  public void deleteBefore(Table table, byte[] key) {
    add(DELETE_RANGE, table, new byte[0], key);
  }

  private void add(byte type, Table table, byte[] first, byte @Nullable [] second) {
    requireUnfinished();
    int bytes = MAX_OVERHEAD_BYTES + first.length + (second == null ? 0 : second.length);
    if (changes.remaining() < bytes) {
      int needed = Math.addExact(changes.position(), bytes);
      changes = ByteBuffer.allocate(Math.max(needed, 2 * changes.capacity())).put(changes.flip());
    }
    changes.put(type);
    varint(database.familyId(table));
    varint(first.length);
    changes.put(first);
    if (second != null) {
      varint(second.length);
      changes.put(second);
    }
    count++;
  }

  private void varint(int value) {
    int rest = value;
    for (; rest >= 0x80; rest >>>= 7) {
      changes.put((byte) (rest | 0x80));
    }
    changes.put((byte) rest);
  }

  @Override
  public void commit() {
    requireUnfinished();
    finished = true;
    byte[] record = new byte[changes.position()];
    changes.order(ByteOrder.LITTLE_ENDIAN).putLong(0, 0).putInt(Long.BYTES, count).get(0, record);
    try (WriteBatch batch = new WriteBatch(record)) {
      store.write(database, batch);
    }
  }

  private void requireUnfinished() {
    if (finished || closed) {
      throw new IllegalStateException("the batch was committed or closed");
    }
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      store.ended(this);
    }
  }
}
