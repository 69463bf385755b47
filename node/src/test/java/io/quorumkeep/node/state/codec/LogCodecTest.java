// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.ByteCorruption;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.Entry;
import io.quorumkeep.testing.Sweep;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LogCodecTest {
  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00.123Z");

  @Sweep
  void givenBatchesOfSeveralNodes_whenJoined_thenTheEntryHasThemInOrder(long seed) {
    RandomValues random = new RandomValues(seed);

    for (int count = 0; count < 20; count++) {
      List<Batch> batches = Stream.generate(() -> random.batch(5)).limit(count).toList();
      Instant time = NOW.plusSeconds(count);

      ByteString entry = LogCodec.encodeEntry(time, encoded(batches));

      assertThat(LogCodec.decodeEntry(entry))
          .as("seed %d", seed)
          .isEqualTo(new Entry(time, batches));
    }
  }

  @Test
  void givenJoinedEntry_whenWrittenByProtobuf_thenItReadsTheSame() throws Exception {
    List<Batch> batches = List.of(new RandomValues(1).batch(3), new RandomValues(2).batch(3));
    ByteString entry = LogCodec.encodeEntry(NOW, encoded(batches));

    ByteString written = io.quorumkeep.log.v1.Entry.parseFrom(entry).toByteString();

    assertThat(written.size()).isEqualTo(entry.size());
    assertThat(LogCodec.decodeEntry(written)).isEqualTo(LogCodec.decodeEntry(entry));
  }

  @Test
  void givenBatch_whenEncoded_thenEachOriginOnce() throws Exception {
    Batch batch = new RandomValues(3).batch(200);

    var stored = io.quorumkeep.log.v1.Batch.parseFrom(LogCodec.encodeBatch(batch));

    assertThat(stored.getCommandsCount()).isEqualTo(200);
    assertThat(stored.getOriginsList()).hasSizeLessThanOrEqualTo(3).doesNotHaveDuplicates();
  }

  @Test
  void givenRoomForSome_whenCommandsAreAdded_thenTheBatchHoldsThoseThatFitAndNoByteMore() {
    Batch all = new RandomValues(5).batch(50);

    for (int maxBytes = 100; maxBytes < 20_000; maxBytes += 97) {
      BatchWriter writer =
          new BatchWriter(
              all.node(), all.incarnation(), all.number(), all.settledBelow(), maxBytes);
      List<Command> taken =
          all.commands().stream()
              .filter(command -> writer.add(command.origin(), LogCodec.encodeCommand(command)))
              .toList();
      ByteString bytes = writer.toBytes();

      assertThat(bytes.size()).isLessThanOrEqualTo(maxBytes);
      assertThat(LogCodec.decodeBatch(bytes).commands()).isEqualTo(taken);
    }
  }

  @Test
  void givenLargestBatchOfAnEntry_whenPutIntoIt_thenTheEntryIsFull() {
    for (int entryBytes : new int[] {2_000, 20_000, 3 << 20}) {
      ByteString batch = ByteString.copyFrom(new byte[LogCodec.maxBatchBytes(entryBytes)]);

      ByteString entry = LogCodec.encodeEntry(NOW, List.of(batch));

      assertThat(entry.size()).isBetween(entryBytes - 8, entryBytes);
    }
  }

  @Test
  void givenEntry_whenDamaged_thenCorruptOrAnother() {
    Entry entry = new Entry(NOW, List.of(new RandomValues(4).batch(12)));
    byte[] bytes = LogCodec.encodeEntry(NOW, encoded(entry.batches())).toByteArray();

    ByteCorruption.cutEverywhere(bytes, damaged -> assertCorruptOrNot(entry, damaged));
    ByteCorruption.flipEveryBit(
        bytes.length > 6_000 ? new byte[0] : bytes, damaged -> assertCorruptOrNot(entry, damaged));
  }

  @Test
  void givenFieldsOfALaterVersion_whenEntryRead_thenCorrupt() {
    ByteString entry = LogCodec.encodeEntry(NOW, List.of());
    ByteString later = ByteString.copyFrom(new byte[] {(byte) 0xf8, 0x06, 1});

    assertThatThrownBy(() -> LogCodec.decodeEntry(entry.concat(later)))
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining("newer version");
  }

  @Test
  void givenCommandWithoutBody_whenRead_thenCorrupt() {
    assertCorruptBatch(io.quorumkeep.log.v1.Command.getDefaultInstance());
  }

  @Test
  void givenOriginThatIsNotThere_whenRead_thenCorrupt() {
    for (int origin : new int[] {1, -1, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
      assertCorruptBatch(advanceCursor().setOrigin(origin).build());
    }
  }

  private static io.quorumkeep.log.v1.Command.Builder advanceCursor() {
    return io.quorumkeep.log.v1.Command.newBuilder()
        .setAdvanceCursor(io.quorumkeep.log.v1.AdvanceCursor.newBuilder().setSequence(1));
  }

  private static void assertCorruptBatch(io.quorumkeep.log.v1.Command command) {
    var origin =
        io.quorumkeep.log.v1.Origin.newBuilder().setPrincipal("spiffe://a/b").setSource("c");
    var good =
        io.quorumkeep.log.v1.Batch.newBuilder()
            .addOrigins(origin)
            .addCommands(advanceCursor())
            .build();
    var bad = good.toBuilder().addCommands(command).build();

    assertThat(LogCodec.decodeBatch(good.toByteString()).commands()).hasSize(1);
    assertThatThrownBy(() -> LogCodec.decodeBatch(bad.toByteString()))
        .isInstanceOf(CorruptLogException.class);
  }

  private static void assertCorruptOrNot(Entry entry, byte[] damaged) {
    Entry read;
    try {
      read = LogCodec.decodeEntry(ByteString.copyFrom(damaged));
    } catch (CorruptLogException expected) {
      return;
    }
    if (read.equals(entry)) {
      assertThat(LogCodec.encodeEntry(read.proposedAt(), encoded(read.batches())).toByteArray())
          .hasSameSizeAs(damaged)
          .isNotEqualTo(damaged);
    }
  }

  private static List<ByteString> encoded(List<Batch> batches) {
    return batches.stream().map(LogCodec::encodeBatch).toList();
  }
}
