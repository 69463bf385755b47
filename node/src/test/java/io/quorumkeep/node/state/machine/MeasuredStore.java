// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A store that knows how much was written with each batch. */
final class MeasuredStore implements KeyValueStore {
  /** Of each batch that was committed. */
  final List<Size> batches = new ArrayList<>();

  private final KeyValueStore store;

  /** How large a batch was, with the keys of its rows. */
  record Size(int rows, long bytes) {}

  MeasuredStore(KeyValueStore store) {
    this.store = store;
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    return store.get(table, key);
  }

  @Override
  public void scan(Table table, byte[] from, Visitor visitor) {
    store.scan(table, from, visitor);
  }

  @Override
  public void scanBack(Table table, byte[] from, Visitor visitor) {
    store.scanBack(table, from, visitor);
  }

  @Override
  public @Nullable Row floor(Table table, byte[] key) {
    return store.floor(table, key);
  }

  @Override
  public View view() {
    return store.view();
  }

  @Override
  public View view(Path checkpoint) {
    return store.view(checkpoint);
  }

  @Override
  public Batch begin() {
    return new Measured(store.begin());
  }

  @Override
  public void checkpoint(Path directory) {
    store.checkpoint(directory);
  }

  @Override
  public void restore(Path directory) {
    store.restore(directory);
  }

  @Override
  public void compact(Table table) {
    store.compact(table);
  }

  @Override
  public void verify() {
    store.verify();
  }

  @Override
  public void close() {
    store.close();
  }

  private final class Measured implements Batch {
    private final Batch batch;
    private int rows;
    private long bytes;

    Measured(Batch batch) {
      this.batch = batch;
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
      rows++;
      bytes += key.length + value.length;
      batch.put(table, key, value);
    }

    @Override
    public void delete(Table table, byte[] key) {
      rows++;
      bytes += key.length;
      batch.delete(table, key);
    }

    @Override
    public void deleteBefore(Table table, byte[] key) {
      batch.deleteBefore(table, key);
    }

    @Override
    public void commit() {
      batch.commit();
      batches.add(new Size(rows, bytes));
    }

    @Override
    public void close() {
      batch.close();
    }
  }
}
