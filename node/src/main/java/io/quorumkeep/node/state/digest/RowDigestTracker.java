// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.digest;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the row digest of a live store up to date. Below {@link Feature#STORED_ROW_DIGEST} the
 * digest exists only in memory. So peers can already compare it, and raising the level needs no
 * scan.
 *
 * <p>The apply thread loads and writes. Any thread may read and verify.
 */
public final class RowDigestTracker {
  static final String STORE = "the store";

  private final KeyValueStore store;
  private final Executor helper;
  private RowDigest digest = new RowDigest();
  private long generation;
  private volatile Digest fingerprint = digest.fingerprint();
  private volatile @Nullable Baseline baseline;
  private volatile boolean stopped;

  /** The scan from which the digest started. Each load has its own generation. */
  record Baseline(long generation, long rows, long bytes, Duration elapsed) {}

  /** A view of the store, and the digest that its rows must have. */
  record PinnedView(KeyValueStore.View rows, Digest expected, Baseline baseline) {}

  /**
   * Reads nothing yet.
   *
   * @param helper shares the work of {@link #load}
   */
  public RowDigestTracker(KeyValueStore store, Executor helper) {
    this.store = store;
    this.helper = helper;
  }

  /**
   * Computes the digest from all rows, and checks it against the stored one.
   *
   * @param loader reads the store while the helper is hashing
   * @throws io.quorumkeep.raft.ReplicaFaultException if they differ, even if a changed row made the
   *     loader fail
   */
  public <T> T load(Supplier<T> loader) {
    long started = System.nanoTime(); // Only logged, so a simulation still replays.
    try (KeyValueStore.View view = store.view();
        RowDigestScan scan = new RowDigestScan(view)) {
      scan.shareWith(helper);
      T loaded;
      try {
        loaded = loader.get();
      } catch (RuntimeException e) {
        scan.finish().requireStoredIn(view, STORE);
        throw e;
      }
      digest = scan.finish();
      digest.requireStoredIn(view, STORE);
      fingerprint = digest.fingerprint();
      Duration elapsed = Duration.ofNanos(System.nanoTime() - started);
      baseline = new Baseline(++generation, scan.rowCount(), scan.byteCount(), elapsed);
      return loaded;
    }
  }

  /** To be called before a snapshot replaces the store, which invalidates all views of it. */
  public synchronized void unload() {
    baseline = null;
  }

  /** The digest after the last committed batch. */
  public Digest fingerprint() {
    return fingerprint;
  }

  /**
   * Begins a batch of the store that updates the digest when it commits.
   *
   * @param featureLevel of the cluster after this batch
   */
  public KeyValueStore.Batch begin(int featureLevel) {
    return new TrackedBatch(store.begin(), Feature.STORED_ROW_DIGEST.isEnabledAt(featureLevel));
  }

  /**
   * As {@link RowDigest#verify}, but does not hold up a shutdown.
   *
   * @throws CancellationException if the node is stopping
   */
  public void verifySnapshot(RowReader snapshot) {
    if (RowDigest.isExpectedIn(snapshot)) {
      RowDigestScan scan = new RowDigestScan(snapshot);
      while (scan.step()) {
        if (stopped) {
          throw new CancellationException("this node is stopping");
        }
      }
      scan.finish().requireStoredIn(snapshot, "the snapshot");
    }
  }

  boolean isStopped() {
    return stopped;
  }

  void stop() {
    stopped = true;
  }

  /** Null while a snapshot is being installed. */
  @Nullable Baseline baseline() {
    return baseline;
  }

  /** Null while a snapshot is being installed. */
  synchronized @Nullable PinnedView pin() {
    Baseline current = baseline;
    return current == null ? null : new PinnedView(store.view(), fingerprint, current);
  }

  /** Atomic with respect to {@link #pin}. */
  private synchronized void commitAndPublish(KeyValueStore.Batch batch) {
    batch.commit();
    fingerprint = digest.fingerprint();
  }

  @SuppressWarnings("ArrayRecordComponent") // compared by content
  private record RowId(Table table, byte[] key) implements Comparable<RowId> {
    @Override
    public boolean equals(Object other) {
      return other instanceof RowId that && compareTo(that) == 0;
    }

    @Override
    public int hashCode() {
      return 31 * Arrays.hashCode(key) + table.number();
    }

    /** Keeps a map fast if callers choose names with the same hash. */
    @Override
    public int compareTo(RowId other) {
      return table == other.table ? Arrays.compare(key, other.key) : table.compareTo(other.table);
    }
  }

  /** The last value of a row in a batch, or null if it is deleted. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Change(byte @Nullable [] value, boolean isInsert) {}

  /** An entry that only uses keys writes no covered row, so it reads and hashes nothing here. */
  private final class TrackedBatch implements KeyValueStore.Batch {
    private final KeyValueStore.Batch batch;
    private final boolean storesDigest;

    private final Map<RowId, Change> changes = new LinkedHashMap<>();

    TrackedBatch(KeyValueStore.Batch batch, boolean storesDigest) {
      this.batch = batch;
      this.storesDigest = storesDigest;
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
      batch.put(table, key, value);
      track(table, key, value, /* isInsert= */ false);
    }

    @Override
    public void insert(Table table, byte[] key, byte[] value) {
      batch.insert(table, key, value);
      track(table, key, value, /* isInsert= */ true);
    }

    @Override
    public void delete(Table table, byte[] key) {
      batch.delete(table, key);
      track(table, key, null, /* isInsert= */ false);
    }

    @Override
    public void deleteBefore(Table table, byte[] key) {
      if (CoveredRows.includes(table)) {
        throw new IllegalArgumentException("rows of " + table + " are deleted one by one");
      }
      batch.deleteBefore(table, key);
    }

    @Override
    public void commit() {
      if (changes.isEmpty()) {
        batch.commit();
        return;
      }
      changes.forEach(this::update);
      if (storesDigest) {
        digest.write(batch);
      }
      commitAndPublish(batch);
    }

    @Override
    public void close() {
      batch.close();
    }

    private void track(Table table, byte[] key, byte @Nullable [] value, boolean isInsert) {
      if (CoveredRows.includes(table, key)) {
        changes.put(new RowId(table, key), new Change(value, isInsert));
      }
    }

    /**
     * Subtracts what the store really holds, so overwriting a changed row does not hide it. A stray
     * row in the place of an insert is replaced by the right one.
     */
    private void update(RowId row, Change change) {
      byte[] key = row.key();
      byte[] value = change.value();
      byte[] old = change.isInsert() ? null : store.get(row.table(), key);
      if (old != null) {
        digest.remove(row.table(), key, old);
      }
      if (value != null) {
        digest.add(row.table(), key, value);
      }
    }
  }
}
