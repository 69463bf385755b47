// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a store for the thread that writes them, some of them kept in memory: those of tables
 * that a use of a key reads. A row that is read is kept, and so is a new one, which is soon in use.
 * One that is written again is kept up to date if it was kept before, so work that touches each row
 * once leaves in memory what is in use.
 *
 * <p>RocksDB's own row cache, or a block cache of the same size, does not replace it: with a
 * million keys in use, to apply a use took 1.6 to 2.4 times as much CPU time with either of them.
 */
public final class CachedRows implements RowReader {
  /** Stands for a row that does not exist: none of these tables has empty rows. */
  private static final byte[] ABSENT = {};

  private final RowReader rows;
  private final RowCache cache;

  /**
   * The rows of a store that nothing else writes.
   *
   * @param bytes of memory beside the heap that rows may take, at least 64 KiB; taken as needed
   */
  public CachedRows(RowReader rows, long bytes) {
    this.rows = rows;
    this.cache = new RowCache(bytes);
  }

  /** Forgets all rows: the store has others now. */
  public void clear() {
    cache.clear();
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    if (!isKept(table)) {
      return rows.get(table, key);
    }
    byte[] known = cache.get(table, key);
    if (known != null) {
      return valueOf(known);
    }
    byte[] value = rows.get(table, key);
    if (value != null) {
      cache.put(table, key, value);
    }
    return value;
  }

  /** Rows that are read from the store so are not kept. */
  @Override
  public List<byte @Nullable []> getAll(Table table, List<byte[]> keys) {
    if (!isKept(table)) {
      return rows.getAll(table, keys);
    }
    List<byte @Nullable []> values = new ArrayList<>(keys.size());
    List<byte[]> unknown = new ArrayList<>();
    for (byte[] key : keys) {
      byte[] known = cache.get(table, key);
      values.add(known);
      if (known == null) {
        unknown.add(key);
      }
    }
    Iterator<byte @Nullable []> read = rows.getAll(table, unknown).iterator();
    values.replaceAll(known -> known == null ? read.next() : valueOf(known));
    return values;
  }

  /** What the store says of a row that is kept: null if there is none. */
  private static byte @Nullable [] valueOf(byte[] known) {
    return known.length == 0 ? null : known;
  }

  @Override
  public void scan(Table table, byte[] from, Visitor visitor) {
    rows.scan(table, from, visitor);
  }

  @Override
  public void scanBack(Table table, byte[] from, Visitor visitor) {
    rows.scanBack(table, from, visitor);
  }

  /** A batch of the store, which brings what is kept here up to date when it is committed. */
  public Batch keepingUp(KeyValueStore.Batch batch) {
    return new Batch(batch);
  }

  private static boolean isKept(Table table) {
    return table == Table.KEYS || table == Table.VERSIONS || table == Table.USAGE;
  }

  /** What happens to what is kept when a batch is committed. */
  private record Change(Table table, byte[] key, byte @Nullable [] value, boolean isNew) {}

  /** Changes of the store and of what is kept. */
  public final class Batch implements KeyValueStore.Batch {
    private final KeyValueStore.Batch batch;
    private final List<Change> changes = new ArrayList<>();

    private Batch(KeyValueStore.Batch batch) {
      this.batch = batch;
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
      put(table, key, value, /* isNew= */ false);
    }

    /**
     * Adds or changes a row.
     *
     * @param isNew whether there was none
     */
    public void put(Table table, byte[] key, byte[] value, boolean isNew) {
      batch.put(table, key, value);
      note(table, key, value, isNew);
    }

    /** Remembers that there is no such row yet, because somebody will soon ask for it. */
    public void expect(Table table, byte[] key) {
      changes.add(new Change(table, key, ABSENT, /* isNew= */ true));
    }

    @Override
    public void delete(Table table, byte[] key) {
      batch.delete(table, key);
      note(table, key, null, /* isNew= */ false);
    }

    @Override
    public void deleteBefore(Table table, byte[] key) {
      if (isKept(table)) {
        throw new IllegalArgumentException("rows of " + table + " are deleted one by one");
      }
      batch.deleteBefore(table, key);
    }

    private void note(Table table, byte[] key, byte @Nullable [] value, boolean isNew) {
      if (isKept(table)) {
        if (value != null && value.length == 0) {
          throw new IllegalArgumentException("a row of " + table + " is empty");
        }
        changes.add(new Change(table, key, value, isNew));
      }
    }

    @Override
    public void commit() {
      batch.commit();
      changes.forEach(this::keep);
    }

    private void keep(Change change) {
      byte[] value = change.value();
      if (value == null) {
        cache.remove(change.table(), change.key());
      } else if (change.isNew()) {
        cache.put(change.table(), change.key(), value);
      } else {
        cache.replace(change.table(), change.key(), value);
      }
    }

    @Override
    public void close() {
      batch.close();
    }
  }
}
