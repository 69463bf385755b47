// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.testing.Sweep;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Against the store itself, which always says what is so. */
final class CachedRowsTest {
  private static final long SMALL = 64 << 10;
  private static final int STEPS = 50_000;
  private static final int ROWS_OF_A_KEY = 3;
  private static final int ROWS = 3_000;
  private static final int LARGEST_VALUE = 400;
  private static final int HUGE_VALUE = 20_000;

  private static final Table[] TABLES = {Table.KEYS, Table.VERSIONS, Table.USAGE, Table.GRANTS};

  private final KeyValueStore store = new InMemoryKeyValueStore();
  private final Counted counted = new Counted(store);

  /** Counts the reads that reach the store. */
  private static final class Counted implements RowReader {
    private final RowReader rows;
    private int reads;

    Counted(RowReader rows) {
      this.rows = rows;
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
      reads++;
      return rows.get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, Visitor visitor) {
      rows.scan(table, from, visitor);
    }

    @Override
    public void scanBack(Table table, byte[] from, Visitor visitor) {
      rows.scanBack(table, from, visitor);
    }
  }

  @Sweep
  void givenRandomReadsAndWrites_whenMoreThanFits_thenNoRowIsOutOfDate(long seed) {
    Random random = new Random(seed);
    CachedRows rows = cached(SMALL);
    int hits = 0;
    for (int step = 0; step < STEPS; step++) {
      if (random.nextInt(3) == 0) {
        write(rows, random);
      } else {
        Table table = TABLES[random.nextInt(TABLES.length)];
        byte[] key = someKey(table, random);
        byte[] another = someKey(table, random);
        // Before the row is read by itself, which would keep it.
        assertThat(rows.getAll(table, List.of(another, key)))
            .as("seed %d, step %d", seed, step)
            .containsExactly(store.get(table, another), store.get(table, key));
        int before = counted.reads;
        assertThat(rows.get(table, key))
            .as("seed %d, step %d", seed, step)
            .isEqualTo(store.get(table, key));
        hits += counted.reads == before ? 1 : 0;
      }
      if (random.nextInt(STEPS / 4) == 0) {
        rows.clear();
      }
    }

    assertThat(hits).as("seed %d: some rows were found", seed).isGreaterThan(STEPS / 20);
  }

  private static byte[] someKey(Table table, Random random) {
    int among = random.nextBoolean() ? ROWS / 30 : ROWS;
    byte[] key = key(random.nextInt(among));
    return table == Table.VERSIONS || table == Table.USAGE
        ? RowKeys.version(key, 1 + random.nextInt(2))
        : key;
  }

  private CachedRows cached(long bytes) {
    return new CachedRows(counted, bytes, CachedRowsTest::currentVersion);
  }

  private static int currentVersion(byte[] key) {
    return 1 + (key[0] & 1);
  }

  private void write(CachedRows rows, Random random) {
    try (CachedRows.Batch batch = rows.keepingUp(store.begin())) {
      byte[] name = someKey(Table.KEYS, random);
      byte[] first = RowKeys.version(name, 1);
      if (store.get(Table.KEYS, name) == null
          && store.get(Table.VERSIONS, first) == null
          && store.get(Table.USAGE, first) == null) {
        batch.insertKey(name, someValue(random), 1, someValue(random));
      }
      for (int i = random.nextInt(4); i >= 0; i--) {
        Table table = TABLES[random.nextInt(TABLES.length)];
        byte[] key = someKey(table, random);
        if (random.nextInt(10) == 0) {
          batch.delete(table, key);
        } else {
          batch.put(table, key, someValue(random));
        }
      }
      if (random.nextInt(20) > 0) {
        batch.commit();
      }
    }
  }

  private static byte[] someValue(Random random) {
    byte[] value =
        new byte[1 + random.nextInt(random.nextInt(200) == 0 ? HUGE_VALUE : LARGEST_VALUE)];
    random.nextBytes(value);
    return value;
  }

  @Test
  void givenRoom_whenRowsAreReadAgain_thenTheStoreIsNotAsked() {
    CachedRows rows = cached(4 << 20);
    put(Table.KEYS, 5_000);
    readAll(rows, 5_000);
    int before = counted.reads;

    readAll(rows, 5_000);

    // An index of sets forgets a few before it grows.
    assertThat(counted.reads - before).isLessThan(50);
  }

  @Test
  void givenRowsThatAreAskedForAgainAndAgain_whenOthersPassThrough_thenTheyStay() {
    CachedRows rows = cached(SMALL);
    put(Table.KEYS, 20_000);
    int again = 0;
    for (int i = 100; i < 20_000; i++) {
      rows.get(Table.KEYS, key(i));
      int before = counted.reads;
      rows.get(Table.KEYS, key(i % 30));
      again += counted.reads - before;
    }

    assertThat(again).isLessThan(100 * ROWS_OF_A_KEY);
  }

  @Test
  void givenNewKey_whenUsedAndCounted_thenTheStoreIsNotAsked() {
    CachedRows rows = cached(SMALL);
    byte[] version = RowKeys.version(key(1), 7);
    try (CachedRows.Batch batch = rows.keepingUp(store.begin())) {
      batch.insertKey(key(1), new byte[] {1}, 7, new byte[] {2});
      batch.commit();
    }
    assertThat(rows.get(Table.USAGE, version)).isNull();
    try (CachedRows.Batch batch = rows.keepingUp(store.begin())) {
      batch.put(Table.USAGE, version, new byte[] {3});
      batch.commit();
    }

    assertThat(rows.get(Table.KEYS, key(1))).containsExactly(1);
    assertThat(rows.get(Table.VERSIONS, version)).containsExactly(2);
    assertThat(rows.get(Table.USAGE, version)).containsExactly(3);
    assertThat(counted.reads).isZero();
  }

  @Test
  void givenARowThatIsNotKept_whenWrittenAgain_thenItIsStillNotKept() {
    CachedRows rows = cached(SMALL);
    try (KeyValueStore.Batch batch = rows.keepingUp(store.begin())) {
      batch.put(Table.KEYS, key(1), new byte[] {1});
      batch.commit();
    }

    assertThat(rows.get(Table.KEYS, key(1))).containsExactly(1);
    assertThat(counted.reads).isEqualTo(ROWS_OF_A_KEY);
  }

  @Test
  void givenABatchThatIsDropped_whenRead_thenNothingChanged() {
    CachedRows rows = cached(SMALL);
    put(Table.KEYS, 1);
    readAll(rows, 1);
    try (KeyValueStore.Batch batch = rows.keepingUp(store.begin())) {
      batch.delete(Table.KEYS, key(0));
      assertThat(rows.get(Table.KEYS, key(0))).isNotNull();
    }

    assertThat(rows.get(Table.KEYS, key(0))).isNotNull();
  }

  @Test
  void givenTooLittleMemory_whenMade_thenRefused() {
    assertThatThrownBy(() -> new CachedRows(store, SMALL - 1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private void put(Table table, int count) {
    try (KeyValueStore.Batch batch = store.begin()) {
      for (int i = 0; i < count; i++) {
        batch.put(table, key(i), value(i));
      }
      batch.commit();
    }
  }

  private static void readAll(CachedRows rows, int count) {
    for (int i = 0; i < count; i++) {
      assertThat(rows.get(Table.KEYS, key(i))).isEqualTo(value(i));
    }
  }

  /** As long as a row of a key. */
  private static byte[] value(int number) {
    return ("value " + number + " ".repeat(80)).getBytes(UTF_8);
  }

  private static byte[] key(int number) {
    return ("bench\0key-" + number).getBytes(UTF_8);
  }
}
