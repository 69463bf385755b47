// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.audit.export.AuditTrail;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.state.codec.JcaSha256;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass(name = "feature level {0}")
@FieldSource("LEVELS")
class AuditRowsTest {
  static final List<Integer> LEVELS =
      List.of(Feature.DENSE_AUDIT_ROWS.level() - 1, Feature.DENSE_AUDIT_ROWS.level());

  private static final long[] ROW_SIZES = {1, 5, 1, 12, 3};
  private static final long LAST = 22;

  private final Sha256 sha256 = new JcaSha256();
  private final KeyValueStore store = new InMemoryKeyValueStore();
  private final AuditTrail trail;
  private final int level;

  AuditRowsTest(int level) {
    trail = new AuditTrail(store, "node-1", level, 0);
    this.level = level;
  }

  @Test
  void givenLevel_whenARowIsWritten_thenItHasTheFormatThatOtherBuildsWrite() {
    fill();

    assertThat(store.get(Table.AUDIT, RowKeys.sequence(1))).startsWith(level < 6 ? 1 : 2);
  }

  @Test
  void givenNothing_whenRead_thenNothing() {
    assertThat(read(1)).isEmpty();
    assertThat(AuditRows.firstSequence(store)).isZero();
    assertThat(AuditRows.lastSequence(store)).isZero();
    assertThat(AuditRows.headAt(store, sha256, 0)).isEqualTo(ChainHead.start());
    assertThat(AuditRows.headAt(store, sha256, 1)).isNull();
  }

  @Test
  void givenRows_whenReadFromAnywhere_thenTheRestWithTheSameHeads() {
    fill();
    List<ChainHead> all = read(1);

    assertThat(all).hasSize((int) LAST);
    assertThat(all.get((int) LAST - 1)).isEqualTo(trail.head());
    for (int from = 1; from <= LAST; from++) {
      assertThat(read(from)).isEqualTo(all.subList(from - 1, (int) LAST));
    }
    assertThat(read(LAST + 1)).isEmpty();
  }

  @Test
  void givenRows_whenHeadIsAsked_thenEveryOneIsKnown() {
    fill();
    List<ChainHead> all = read(1);

    for (int sequence = 1; sequence <= LAST; sequence++) {
      assertThat(AuditRows.headAt(store, sha256, sequence)).isEqualTo(all.get(sequence - 1));
    }
    assertThat(AuditRows.headAt(store, sha256, LAST + 1)).isNull();
    assertThat(AuditRows.lastSequence(store)).isEqualTo(LAST);
  }

  @Test
  void givenRows_whenOneRecordIsLookedFor_thenFoundAsItWasRead() {
    fill();
    List<AuditRecord> all = new ArrayList<>();
    AuditRows.read(store, sha256, 1, (record, before, after) -> all.add(record));

    for (int sequence = 1; sequence <= LAST; sequence++) {
      assertThat(AuditRows.find(store, sequence)).isEqualTo(all.get(sequence - 1));
    }
    assertThat(AuditRows.find(store, 0)).isNull();
    assertThat(AuditRows.find(store, LAST + 1)).isNull();
    trail.dropFirstRow();
    assertThat(AuditRows.find(store, 1)).isNull();
  }

  @Test
  void givenOldestRowGone_whenAsked_thenOnlyTheHeadBeforeTheRestIsKnown() {
    fill();
    List<ChainHead> all = read(1);
    trail.dropFirstRow();
    trail.dropFirstRow();

    assertThat(AuditRows.firstSequence(store)).isEqualTo(7);
    assertThat(AuditRows.headAt(store, sha256, 6)).isEqualTo(all.get(5));
    assertThat(AuditRows.headAt(store, sha256, 5)).isNull();
    assertThatThrownBy(() -> read(6)).isInstanceOf(CorruptLogException.class);
  }

  @Test
  void givenVisitorThatStops_whenRead_thenSeesNoMore() {
    fill();
    List<Long> seen = new ArrayList<>();

    AuditRows.read(
        store,
        sha256,
        4,
        (record, before, after) -> {
          seen.add(record.sequence());
          return record.sequence() < 9;
        });

    assertThat(seen).containsExactly(4L, 5L, 6L, 7L, 8L, 9L);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 7, 8})
  void givenARowGone_whenRead_thenRefused(long row) {
    fill();
    delete(row);

    assertThatThrownBy(() -> read(row)).isInstanceOf(CorruptLogException.class);
  }

  @Test
  void givenAnyByteOfAMiddleRowChanged_whenRead_thenRefused() {
    fill();
    byte[] key = RowKeys.sequence(7);
    byte[] value = Objects.requireNonNull(store.get(Table.AUDIT, key));

    for (int i = 0; i < value.length; i++) {
      byte[] changed = value.clone();
      changed[i] ^= 4;
      put(key, changed);

      assertThatThrownBy(() -> read(1)).as("byte %s", i).isInstanceOf(CorruptLogException.class);
    }
  }

  @Test
  void givenAMiddleRowCutShort_whenRead_thenRefused() {
    fill();
    byte[] key = RowKeys.sequence(8);
    byte[] value = Objects.requireNonNull(store.get(Table.AUDIT, key));

    for (int length = 0; length < value.length; length++) {
      put(key, Arrays.copyOf(value, length));

      assertThatThrownBy(() -> read(1))
          .as("%s bytes", length)
          .isInstanceOf(CorruptLogException.class);
    }
  }

  private void fill() {
    for (long size : ROW_SIZES) {
      trail.append((int) size);
    }
  }

  private List<ChainHead> read(long from) {
    List<ChainHead> heads = new ArrayList<>();
    AuditRows.read(store, sha256, from, (record, before, after) -> heads.add(after));
    return heads;
  }

  private void put(byte[] key, byte[] value) {
    try (KeyValueStore.Batch batch = store.begin()) {
      batch.put(Table.AUDIT, key, value);
      batch.commit();
    }
  }

  private void delete(long sequence) {
    try (KeyValueStore.Batch batch = store.begin()) {
      batch.delete(Table.AUDIT, RowKeys.sequence(sequence));
      batch.commit();
    }
  }
}
