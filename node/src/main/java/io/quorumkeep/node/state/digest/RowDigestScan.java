// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.digest;

import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Computes the digest of unchanging rows, one bounded chunk at a time. Threads can share the work:
 * they take turns reading, and hash in parallel.
 */
final class RowDigestScan implements AutoCloseable {
  private static final int CHUNK_BYTES = 256 << 10;

  /** The fixed cost of hashing a row, in bytes that take as long. */
  private static final int ROW_OVERHEAD_BYTES = 512;

  private static final byte[] FIRST = new byte[0];

  private final RowReader rows;
  private final Deque<Table> tables =
      new ArrayDeque<>(Stream.of(Table.values()).filter(CoveredRows::includes).toList());
  private final RowDigest total = new RowDigest();
  private final AtomicBoolean helperClaimed = new AtomicBoolean();
  private CompletableFuture<Void> helper = CompletableFuture.completedFuture(null);
  private byte[] next = FIRST;
  private int budget;
  private long rowCount;
  private long byteCount;

  private record Row(Table table, byte[] key, byte[] value) {}

  RowDigestScan(RowReader rows) {
    this.rows = rows;
  }

  /** Lets one more thread work on the scan, unless a single chunk completes it. */
  void shareWith(Executor executor) {
    if (step()) {
      helper =
          CompletableFuture.runAsync(
              () -> {
                if (!helperClaimed.getAndSet(true)) {
                  drain();
                }
              },
              executor);
    }
  }

  /** Hashes one chunk, and returns whether rows are left. */
  boolean step() {
    RowDigest part = new RowDigest();
    readChunk().forEach(row -> part.add(row.table(), row.key(), row.value()));
    synchronized (this) {
      total.add(part);
      return !tables.isEmpty();
    }
  }

  /** Hashes the remaining rows. Does not wait for a helper that has not started. */
  RowDigest finish() {
    drain();
    if (helperClaimed.getAndSet(true)) {
      helper.join();
    }
    return total;
  }

  synchronized long rowCount() {
    return rowCount;
  }

  synchronized long byteCount() {
    return byteCount;
  }

  /** Ensures that the helper reads no more rows. */
  @Override
  public synchronized void close() {
    tables.clear();
  }

  private void drain() {
    boolean more = true;
    while (more) {
      more = step();
    }
  }

  private synchronized List<Row> readChunk() {
    List<Row> chunk = new ArrayList<>();
    budget = CHUNK_BYTES;
    while (budget > 0 && !tables.isEmpty()) {
      Table table = tables.element();
      rows.scan(table, next, (key, value) -> collect(new Row(table, key, value), chunk));
      if (budget > 0) {
        tables.remove();
        next = FIRST;
      } else {
        byte[] last = chunk.get(chunk.size() - 1).key();
        next = Arrays.copyOf(last, last.length + 1);
      }
    }
    return chunk;
  }

  private boolean collect(Row row, List<Row> chunk) {
    int size = row.key().length + row.value().length;
    chunk.add(row);
    rowCount++;
    byteCount += size;
    budget -= size + ROW_OVERHEAD_BYTES;
    return budget > 0;
  }
}
