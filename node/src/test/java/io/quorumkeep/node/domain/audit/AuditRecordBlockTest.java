// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.ByteCorruption;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.testing.Sweep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AuditRecordBlockTest {
  /** Made by hand from the description of the format. */
  private static final String GOLDEN =
      "02" // records
          + "8827" // time 5000
          + "03" // term
          + "2a" // index
          + "00026e31" // node
          + "000161" // principal
          + "000173" // source
          + "000375"
          + "7365" // operation
          + "00016b" // resource
          + "01" // version
          + "00000000000000070000000000000008"
          + "01" // allowed
          + "0000" // no reason
          + "00" // no details
          + "0102030405" // the same five texts
          + "8101" // version 129
          + "00000000000000070000000000000009"
          + "03" // rejected
          + "0001"
          + "62" // reason
          + "01" // one detail
          + "0207"; // "a" and "b" again

  private static final List<AuditRecord> RECORDS =
      List.of(
          record(7, 1, 8, AuditDecision.ALLOWED, "", List.of()),
          record(
              8, 129, 9, AuditDecision.REJECTED, "b", List.of(new AuditRecord.Detail("a", "b"))));

  private static final byte[] BYTES = HexFormat.of().parseHex(GOLDEN);

  @Test
  void goldenBytes() {
    assertThat(HexFormat.of().formatHex(AuditRecordBlock.encode(RECORDS))).isEqualTo(GOLDEN);
    assertThat(AuditRecordBlock.decode(BYTES, 0, 7)).isEqualTo(RECORDS);
  }

  @Sweep
  void givenRandomRecords_whenEncoded_thenTheyReadBack(long seed) {
    Random random = new Random(seed);

    for (int i = 0; i < 100; i++) {
      long first = random.nextLong(1L << 40);
      List<AuditRecord> records = new ArrayList<>();
      for (int j = random.nextInt(20); j >= 0; j--) {
        records.add(
            ofOneEntry(AuditRecordEncodingTest.randomRecord(random), first + records.size()));
      }
      assertThat(AuditRecordBlock.decode(AuditRecordBlock.encode(records), 0, first))
          .isEqualTo(records);
    }
  }

  @Test
  void givenUsesOfOneKey_whenEncoded_thenTwentyFiveBytesEach() {
    List<AuditRecord> uses = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      uses.add(record(1 + i, 1, i, AuditDecision.ALLOWED, "", List.of()));
    }

    assertThat(AuditRecordBlock.encode(uses).length).isBetween(25_000, 25_100);
  }

  @Test
  void givenBytes_whenAnyBitFlips_thenCorruptOrOtherRecords() {
    ByteCorruption.flipEveryBit(
        BYTES,
        damaged -> {
          try {
            assertThat(AuditRecordBlock.decode(damaged, 0, 7)).isNotEqualTo(RECORDS);
          } catch (CorruptLogException expected) {
            assertThat(expected).hasMessageContaining("audit r");
          }
        });
  }

  @Test
  void givenBytes_whenCutAnywhereOrLonger_thenCorrupt() {
    ByteCorruption.cutEverywhere(BYTES, AuditRecordBlockTest::assertCorrupt);
    assertCorrupt(Arrays.copyOf(BYTES, BYTES.length + 1));
  }

  @Test
  void givenRecordsOfTwoEntries_whenEncoded_thenRefused() {
    List<AuditRecord> records = new ArrayList<>(RECORDS);
    records.add(AuditRecordEncodingTest.randomRecord(new Random(1)));

    assertThatThrownBy(() -> AuditRecordBlock.encode(records))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static void assertCorrupt(byte[] bytes) {
    assertThatThrownBy(() -> AuditRecordBlock.decode(bytes, 0, 7))
        .isInstanceOf(CorruptLogException.class);
  }

  private static AuditRecord record(
      long sequence,
      int version,
      long requestId,
      AuditDecision decision,
      String reason,
      List<AuditRecord.Detail> details) {
    return new AuditRecord(
        sequence,
        5_000,
        3,
        42,
        "n1",
        "a",
        "s",
        "use",
        "k",
        version,
        new RequestId(7, requestId),
        decision,
        reason,
        details);
  }

  private static AuditRecord ofOneEntry(AuditRecord record, long sequence) {
    return new AuditRecord(
        sequence,
        5_000,
        3,
        42,
        record.node(),
        record.principal(),
        record.source(),
        record.operation(),
        record.resource(),
        record.version() & Integer.MAX_VALUE,
        record.requestId(),
        record.decision(),
        record.reason(),
        record.details());
  }
}
