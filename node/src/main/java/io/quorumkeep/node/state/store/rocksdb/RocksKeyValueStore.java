// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.HaltPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The store on RocksDB. Nothing is written to a log of its own: a batch is in memory until a flush,
 * and the replicated log brings back what a crash takes. All families are flushed together, so what
 * a crash leaves is always the state after some batch.
 */
public final class RocksKeyValueStore implements KeyValueStore {
  private static final int BATCH_RESERVED_BYTES = 256 << 10;

  /**
   * After so many commits all is brought into files, however little it is. A node that crashed
   * applies the rest of the log again before it serves, and a new process is slow at that.
   */
  static final int COMMITS_IN_MEMORY = 10_000;

  private final StoreDirectory directory;
  private final RocksTuning tuning;
  private final FailureLatch failures;
  private final byte[] changes = new byte[BATCH_RESERVED_BYTES];
  private final Object writing = new Object();

  /** Held by who changes which files there are; taken before {@link #writing}. */
  private final Object files = new Object();

  private volatile RocksDatabase current;
  private CurrentDatabasePointer live;
  private @Nullable RocksBatch open;
  private int commits;
  private boolean closed;

  private RocksKeyValueStore(
      StoreDirectory directory,
      RocksTuning tuning,
      FailureLatch failures,
      CurrentDatabasePointer live,
      RocksDatabase current) {
    this.directory = directory;
    this.tuning = tuning;
    this.failures = failures;
    this.live = live;
    this.current = current;
  }

  /**
   * Opens the store in {@code root}, which is made if it is not there. A restore that a crash cut
   * short is undone, or tidied up after if it had taken effect.
   *
   * @throws StoreException if the store is in use, damaged, older than what it is known to have
   *     held, or of another version
   */
  public static RocksKeyValueStore open(Path root, RocksTuning tuning) {
    StoreDirectory directory = StoreDirectory.lock(root);
    try {
      return open(directory, tuning);
    } catch (RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /** The same, and reports later damage to {@code haltPolicy}, whichever thread finds it. */
  public static RocksKeyValueStore open(Path root, RocksTuning tuning, HaltPolicy haltPolicy) {
    RocksKeyValueStore store = open(root, tuning);
    store.failures.reportDamageTo(haltPolicy);
    return store;
  }

  /**
   * Frees a little space without writing anything. RocksDB saves its options in a new file whenever
   * it is opened, and needs none of the earlier ones.
   *
   * @throws StoreException if the store is in use or damaged
   */
  public static void deleteOptionsFiles(Path root) {
    if (Files.isDirectory(root)) {
      try (StoreDirectory directory = StoreDirectory.lock(root)) {
        directory.deleteOptionsFiles();
      }
    }
  }

  private static RocksKeyValueStore open(StoreDirectory directory, RocksTuning tuning) {
    FailureLatch failures = new FailureLatch();
    CurrentDatabasePointer live = directory.readLive();
    if (live == null) {
      live = CurrentDatabasePointer.first();
      directory.writeLive(live);
    }
    Path path = directory.database(live);
    boolean isNew = live.state() == CurrentDatabasePointer.State.CREATING;
    if (isNew) {
      directory.remove(path);
    }
    RocksDatabase database =
        isNew ? RocksDatabase.create(path, tuning) : RocksDatabase.open(path, tuning);
    try {
      if (isNew) {
        live = live.readyAt(database.db().getLatestSequenceNumber());
        directory.writeLive(live);
      }
      requireComplete(database, live);
      directory.removeAllBut(live);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
    return new RocksKeyValueStore(directory, tuning, failures, live, database);
  }

  private static void requireComplete(RocksDatabase database, CurrentDatabasePointer live) {
    long sequence = database.db().getLatestSequenceNumber();
    if (sequence < live.sequence()) {
      throw RocksFailures.damaged(
          database.directory()
              + " ends at sequence "
              + sequence
              + " but "
              + live.sequence()
              + " had been synced to disk: its MANIFEST was truncated, or it was rolled back");
    }
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    RocksDatabase database = enter();
    try {
      return RocksReads.get(database, database.readOptions(), table, key);
    } catch (StoreException e) {
      throw failures.failRead(e);
    } finally {
      database.leave();
    }
  }

  @Override
  public List<byte @Nullable []> getAll(Table table, List<byte[]> keys) {
    RocksDatabase database = enter();
    try {
      return RocksReads.getAll(database, database.readOptions(), table, keys);
    } catch (StoreException e) {
      throw failures.failRead(e);
    } finally {
      database.leave();
    }
  }

  @Override
  public @Nullable Row floor(Table table, byte[] key) {
    RocksDatabase database = enter();
    try {
      return RocksReads.floor(database, database.readOptions(), table, key);
    } catch (StoreException e) {
      throw failures.failRead(e);
    } finally {
      database.leave();
    }
  }

  @Override
  public void scan(Table table, byte[] from, RowReader.Visitor visitor) {
    RocksDatabase database = enter();
    try {
      RocksReads.scan(database, database.readOptions(), table, from, visitor);
    } catch (StoreException e) {
      throw failures.failRead(e);
    } finally {
      database.leave();
    }
  }

  @Override
  public void scanBack(Table table, byte[] from, RowReader.Visitor visitor) {
    RocksDatabase database = enter();
    try {
      RocksReads.scanBack(database, database.readOptions(), table, from, visitor);
    } catch (StoreException e) {
      throw failures.failRead(e);
    } finally {
      database.leave();
    }
  }

  @Override
  public View view() {
    RocksDatabase database = enter();
    try {
      return new RocksView(database, failures);
    } finally {
      database.leave();
    }
  }

  @Override
  public Batch begin() {
    synchronized (writing) {
      requireNoBatch();
      requireOpen();
      failures.check();

      RocksBatch batch = new RocksBatch(this, current, changes);
      open = batch;
      return batch;
    }
  }

  /** What {@link RocksBatch#commit} does. */
  void write(RocksDatabase database, WriteBatch batch) {
    synchronized (writing) {
      requireOpen();
      failures.check();
      try {
        database.db().write(database.writeOptions(), batch);
        if (++commits % COMMITS_IN_MEMORY == 0) {
          database.flushSoon();
        }
        database.checkBackground();
      } catch (RocksDBException e) {
        throw failures.fail(RocksFailures.during("commit to " + database.directory(), e));
      }
    }
  }

  void ended(RocksBatch batch) {
    synchronized (writing) {
      if (open == batch) {
        open = null;
      }
    }
  }

  @Override
  public void checkpoint(Path target) {
    synchronized (files) {
      RocksDatabase database = enter();
      try {
        SmallFileCompactor.merge(database);
        flush(database);
        try (Checkpoint checkpoint = Checkpoint.create(database.db())) {
          checkpoint.createCheckpoint(target.toString());
        }
        StoreDirectory.forceCheckpoint(target);
      } catch (RocksDBException e) {
        throw failures.fail(RocksFailures.during("write the checkpoint " + target, e));
      } catch (StoreException e) {
        throw failures.fail(e);
      } finally {
        database.leave();
      }
    }
  }

  @Override
  public void compact(Table table) {
    synchronized (files) {
      RocksDatabase database = enter();
      try (CompactRangeOptions options =
          new CompactRangeOptions()
              .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce)) {
        flush(database);
        database.db().compactRange(database.family(table), null, null, options);
      } catch (RocksDBException e) {
        throw failures.fail(RocksFailures.during("compact " + table, e));
      } finally {
        database.leave();
      }
    }
  }

  /** Brings everything committed into files, and notes that it is there. */
  private void flush(RocksDatabase database) throws RocksDBException {
    long sequence = database.db().getLatestSequenceNumber();
    try (FlushOptions options = new FlushOptions().setWaitForFlush(true)) {
      database.db().flush(options, database.allFamilies());
    }
    if (sequence != live.sequence()) {
      live = live.readyAt(sequence);
      directory.writeLive(live);
    }
  }

  @Override
  public View view(Path checkpoint) {
    return new CheckpointView(RocksDatabase.read(checkpoint));
  }

  @Override
  public void restore(Path source) {
    synchronized (files) {
      synchronized (writing) {
        requireNoBatch();
        requireOpen();
        failures.check();
        try {
          switchTo(source);
        } catch (StoreException e) {
          throw failures.fail(e);
        }
      }
    }
  }

  private void switchTo(Path source) {
    CurrentDatabasePointer next = live.next();
    Path path = directory.database(next);
    directory.remove(path);
    directory.adopt(source, path);
    RocksDatabase restored = RocksDatabase.open(path, tuning);
    try {
      next = next.readyAt(restored.db().getLatestSequenceNumber());
      directory.writeLive(next);
    } catch (StoreException e) {
      restored.close();
      throw e;
    }
    RocksDatabase old = current;
    live = next;
    current = restored;
    old.close();
    directory.removeAllBut(next);
  }

  @Override
  public void verify() {
    RocksDatabase database = enter();
    try {
      database.db().verifyChecksum();
    } catch (RocksDBException e) {
      throw failures.fail(RocksFailures.during("verify " + database.directory(), e));
    } finally {
      database.leave();
    }
  }

  @Override
  public void verifyFile(Path file) {
    FileVerifier.verify(file);
  }

  @Override
  public void scrub(LongConsumer pace) {
    RocksDatabase database = current;
    try {
      directory.readLive();
      new LiveFileScrubber(database).run(pace);
    } catch (StoreException e) {
      throw failures.failRead(e);
    }
  }

  @Override
  public void close() {
    synchronized (files) {
      synchronized (writing) {
        if (!closed) {
          closed = true;
          closeFiles();
        }
      }
    }
  }

  private void closeFiles() {
    try {
      if (!failures.isSet()) {
        flush(current);
      }
    } catch (RocksDBException e) {
      throw failures.fail(RocksFailures.during("flush " + current.directory(), e));
    } finally {
      current.close();

      directory.close();
    }
  }

  /** Enters the current database; a restore may replace it just before. */
  private RocksDatabase enter() {
    failures.check();
    while (true) {
      RocksDatabase database = current;
      if (database.enter()) {
        return database;
      }
      if (database == current) {
        throw new IllegalStateException("the store is closed");
      }
    }
  }

  private void requireNoBatch() {
    if (open != null) {
      throw new IllegalStateException("a batch is open");
    }
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the store is closed");
    }
  }
}
