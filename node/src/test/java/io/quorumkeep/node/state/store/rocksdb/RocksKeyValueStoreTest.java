// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.rocksdb.CompactRangeOptions.BottommostLevelCompaction.kForce;

import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStoreContract;
import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.node.state.store.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class RocksKeyValueStoreTest extends KeyValueStoreContract {
  static final RocksTuning SMALL = new RocksTuning(1 << 20, 256 << 10);

  @TempDir private Path temporary;

  @Override
  protected KeyValueStore open() {
    return RocksKeyValueStore.open(temporary.resolve("state/store"), SMALL);
  }

  @Override
  protected Path checkpoints() {
    return temporary;
  }

  @Test
  void givenNoDirectory_whenOpened_thenItIsMadeForItsOwnerAlone() throws Exception {
    assertThat(Files.getPosixFilePermissions(temporary.resolve("state/store")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void givenClosedStore_whenItsOptionsFilesAreDeleted_thenSpaceIsFreedAndItsRowsAreThere()
      throws Exception {
    Path root = temporary.resolve("full");
    byte[] row = {1};
    try (KeyValueStore full = RocksKeyValueStore.open(root, SMALL)) {
      try (KeyValueStore.Batch batch = full.begin()) {
        batch.put(Table.KEYS, row, row);
        batch.commit();
      }
      assertThatThrownBy(() -> RocksKeyValueStore.deleteOptionsFiles(root))
          .hasMessageContaining("in use");
    }
    long before = bytesIn(root);

    RocksKeyValueStore.deleteOptionsFiles(root);

    assertThat(before - bytesIn(root)).isGreaterThan(32 << 10);
    try (KeyValueStore reopened = RocksKeyValueStore.open(root, SMALL)) {
      assertThat(reopened.get(Table.KEYS, row)).isEqualTo(row);
    }
  }

  private static long bytesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  @Test
  void givenFileWithAnIndexOfMegabytes_whenRowsAreRead_thenTheIndexStaysInTheCache()
      throws RocksDBException {
    // A row fills a block, and the index repeats the 1 KiB that all keys begin with.
    IntFunction<byte[]> key = row -> ByteBuffer.allocate(1_028).putInt(1_024, row).array();
    try (RocksDatabase database =
        RocksDatabase.create(temporary.resolve("large"), RocksTuning.DEFAULT)) {
      RocksDB db = database.db();
      ColumnFamilyHandle keys = database.family(Table.KEYS);
      for (int row = 0; row < 3_000; row++) {
        db.put(keys, database.writeOptions(), key.apply(row), new byte[4_096]);
      }
      // The index of a file that was flushed is pinned, even after it moves down a level.
      try (CompactRangeOptions rewrite = new CompactRangeOptions()) {
        db.compactRange(keys, null, null, rewrite.setBottommostLevelCompaction(kForce));
      }
      db.setPerfLevel(PerfLevel.ENABLE_COUNT);
      db.getPerfContext().reset();

      for (int row = 0; row < 100; row++) {
        assertThat(db.get(keys, key.apply(row))).hasSize(4_096);
      }

      assertThat(db.getPerfContext().getBlockReadCount()).isGreaterThanOrEqualTo(100);
      assertThat(db.getPerfContext().getIndexBlockReadCount()).isLessThanOrEqualTo(1);
    }
  }

  @Test
  void givenManySmallCommits_whenNobodyAsks_thenTheyAreBroughtIntoFiles() {
    Path root = temporary.resolve("roomy");
    try (KeyValueStore roomy = RocksKeyValueStore.open(root, RocksTuning.DEFAULT)) {
      for (int i = 0; i < RocksKeyValueStore.COMMITS_IN_MEMORY; i++) {
        try (KeyValueStore.Batch batch = roomy.begin()) {
          batch.put(Table.KEYS, new byte[] {1}, new byte[] {(byte) i});
          batch.commit();
        }
      }

      await().until(() -> tables(root) > 0);
    }
  }

  @Test
  void givenSmallWriteBuffer_whenCommitsToSeveralTablesFillLittleOfIt_thenNoneIsFlushed()
      throws IOException {
    Path root = temporary.resolve("small");
    try (KeyValueStore small = RocksKeyValueStore.open(root, SMALL)) {
      for (int batch = 1; batch <= 30; batch++) {
        StoreLoad.write(small, batch);
      }

      assertThat(tables(root)).isZero();
    }
  }

  @Test
  @Tag("slow")
  void givenTableThatOnlyGrowsAtItsEnd_whenManySnapshotsAreTaken_thenItsFilesStayFew()
      throws IOException {
    Path root = temporary.resolve("old");
    try (KeyValueStore old = RocksKeyValueStore.open(root, RocksTuning.DEFAULT)) {
      for (byte i = 0; i < 60; i++) {
        try (KeyValueStore.Batch batch = old.begin()) {
          batch.put(Table.EVENTS, new byte[] {i}, new byte[] {i});
          batch.commit();
        }
        old.checkpoint(temporary.resolve("snapshot-" + i));
      }
    }

    assertThat(tables(root)).isLessThan(20);
    try (KeyValueStore again = RocksKeyValueStore.open(root, RocksTuning.DEFAULT)) {
      for (byte i = 0; i < 60; i++) {
        assertThat(again.get(Table.EVENTS, new byte[] {i})).containsExactly(i);
      }
    }
  }

  private static long tables(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(file -> file.toString().endsWith(".sst")).count();
    }
  }

  @Test
  void givenStoreInUse_whenOpenedAgain_thenRefused() {
    assertThatThrownBy(this::open)
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("is in use")
        .hasMessageContaining("state/store");
  }
}
