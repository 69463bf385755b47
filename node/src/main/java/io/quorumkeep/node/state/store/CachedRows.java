// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import io.quorumkeep.node.state.codec.StorageCodec;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a store for the thread that writes them, some of them kept in memory: those of tables
 * that a use of a key reads. A row that is read is kept, and so is a new key, which is soon in use.
 * One that is written again is kept up to date if it was kept before, so work that touches each row
 * once leaves in memory what is in use.
 *
 * <p>A key shares its entry with its current version and that version's use count, so a use touches
 * memory in one place. A row is either in such a {@link KeyBundle} or cached alone, never both.
 *
 * <p>RocksDB's own row cache, or a block cache of the same size, does not replace it: with a
 * million keys in use, to apply a use took 1.6 to 2.4 times as much CPU time with either of them.
 */
public final class CachedRows implements RowReader {
  /** Stands for a row that does not exist: none of these tables has empty rows. */
  private static final byte[] ABSENT = {};

  private final RowReader rows;
  private final RowCache cache;
  private final ToIntFunction<byte[]> currentVersion;

  /**
   * The rows of a store that nothing else writes.
   *
   * @param bytes of memory beside the heap that rows may take, at least 64 KiB; taken as needed
   */
  public CachedRows(RowReader rows, long bytes) {
    this(rows, bytes, key -> StorageCodec.KEY.decode(key).currentVersion());
  }

  CachedRows(RowReader rows, long bytes, ToIntFunction<byte[]> currentVersion) {
    this.currentVersion = currentVersion;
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
    byte[] known = cached(table, key);
    if (known != null) {
      return valueOf(known);
    }
    byte[] value = rows.get(table, key);
    if (value != null && table == Table.KEYS) {
      loadBundle(key, value);
    } else if (value != null) {
      cache.put(table, key, value);
    }
    return value;
  }

  private byte @Nullable [] cached(Table table, byte[] key) {
    byte[] bundle = table == Table.KEYS ? cache.get(table, key) : bundleWith(key);
    if (bundle != null) {
      return KeyBundle.row(bundle, table);
    }
    return table == Table.KEYS ? null : cache.get(table, key);
  }

  /** The bundle that holds a version and its use count, if there is one. */
  private byte @Nullable [] bundleWith(byte[] versionKey) {
    int number = RowKeys.numberOfVersion(versionKey);
    byte[] bundle = cache.get(Table.KEYS, RowKeys.keyRowOfVersion(versionKey));
    return bundle != null && number != 0 && KeyBundle.number(bundle) == number ? bundle : null;
  }

  private void loadBundle(byte[] key, byte[] value) {
    int number = currentVersion.applyAsInt(value);
    byte[] versionKey = RowKeys.version(key, number);
    putBundle(key, value, number, take(Table.VERSIONS, versionKey), take(Table.USAGE, versionKey));
  }

  /** Reads a row that moves into a bundle. */
  private byte[] take(Table table, byte[] key) {
    byte[] alone = cache.get(table, key);
    if (alone == null) {
      return orAbsent(rows.get(table, key));
    }
    cache.remove(table, key);
    return alone;
  }

  private void putBundle(byte[] key, byte[] value, int number, byte[] version, byte[] usage) {
    byte[] bundle = KeyBundle.of(value, number, version, usage);
    cache.put(
        Table.KEYS, key, cache.fits(key, bundle) ? bundle : KeyBundle.of(value, 0, ABSENT, ABSENT));
  }

  private static byte[] orAbsent(byte @Nullable [] value) {
    return value == null ? ABSENT : value;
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
      byte[] known = cached(table, key);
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

  private void update(Table table, byte[] key, byte[] value) {
    if (table == Table.KEYS) {
      // Its current version may be another one now.
      cache.remove(table, key);
      return;
    }
    byte[] bundle = bundleWith(key);
    if (bundle != null) {
      cache.replace(Table.KEYS, RowKeys.keyRowOfVersion(key), KeyBundle.with(bundle, table, value));
    } else if (value.length == 0) {
      cache.remove(table, key);
    } else {
      cache.replace(table, key, value);
    }
  }

  /** Changes of the store and of what is kept. */
  public final class Batch implements KeyValueStore.Batch {
    private final KeyValueStore.Batch batch;
    private final List<Runnable> afterCommit = new ArrayList<>();

    private Batch(KeyValueStore.Batch batch) {
      this.batch = batch;
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
      batch.put(table, key, value);
      note(table, key, value);
    }

    @Override
    public void insert(Table table, byte[] key, byte[] value) {
      batch.insert(table, key, value);
      note(table, key, value);
    }

    /** Inserts a new key with its current version, which has no use count yet. */
    public void insertKey(byte[] key, byte[] value, int number, byte[] version) {
      byte[] versionKey = RowKeys.version(key, number);
      batch.insert(Table.KEYS, key, value);
      batch.insert(Table.VERSIONS, versionKey, version);
      afterCommit.add(() -> putBundle(key, value, number, version, ABSENT));
    }

    @Override
    public void delete(Table table, byte[] key) {
      batch.delete(table, key);
      if (isKept(table)) {
        afterCommit.add(() -> update(table, key, ABSENT));
      }
    }

    @Override
    public void deleteBefore(Table table, byte[] key) {
      if (isKept(table)) {
        throw new IllegalArgumentException("rows of " + table + " are deleted one by one");
      }
      batch.deleteBefore(table, key);
    }

    private void note(Table table, byte[] key, byte[] value) {
      if (isKept(table)) {
        if (value.length == 0) {
          throw new IllegalArgumentException("a row of " + table + " is empty");
        }
        afterCommit.add(() -> update(table, key, value));
      }
    }

    @Override
    public void commit() {
      batch.commit();
      afterCommit.forEach(Runnable::run);
    }

    @Override
    public void close() {
      batch.close();
    }
  }
}
