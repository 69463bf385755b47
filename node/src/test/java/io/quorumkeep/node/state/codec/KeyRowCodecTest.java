// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.log.v1.LogProto;
import io.quorumkeep.node.ByteCorruption;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.testing.Sweep;
import java.util.function.Function;
import java.util.function.Supplier;

/** Holds {@link KeyRowWriter} and {@link KeyRowReader} to what reflection does. */
class KeyRowCodecTest {
  private static final int ROUNDS = 100;

  @Sweep
  void givenValue_whenWrittenByHand_thenReflectionWritesTheSameBytes(long seed) {
    RandomValues random = new RandomValues(seed);
    assertSameBytes(random, Key.class, "Key");
    assertSameBytes(random, KeyVersion.class, "KeyVersion");
    assertSameBytes(random, Usage.class, "Usage");
    assertSameBytes(random, KeyEvent.Created.class, "KeyCreated");
  }

  private static void assertSameBytes(RandomValues random, Class<?> type, String message) {
    MessageCodec codec =
        MessageCodec.of(type, LogProto.getDescriptor().findMessageTypeByName(message));
    for (int i = 0; i < ROUNDS; i++) {
      Object value = random.of(type);
      ProtobufWriter byHand = new ProtobufWriter();
      ProtobufWriter byReflection = new ProtobufWriter();
      codec.write(value, byHand);
      codec.writeParts(value, byReflection);
      assertThat(byHand.toByteArray()).as("%s", value).isEqualTo(byReflection.toByteArray());
    }
  }

  @Sweep
  void givenRowOrDamagedRow_whenReadByHand_thenReflectionReadsTheSame(long seed) {
    RandomValues random = new RandomValues(seed);
    assertSameValues(random, Key.class, StorageCodec.KEY, KeyRowReader::key);
    assertSameValues(random, KeyVersion.class, StorageCodec.VERSION, KeyRowReader::version);
    assertSameValues(random, Usage.class, StorageCodec.USAGE, KeyRowReader::usage);
  }

  private static <T> void assertSameValues(
      RandomValues random,
      Class<T> type,
      StorageCodec<T> codec,
      Function<OrderedReader, T> reader) {
    for (int i = 0; i < ROUNDS; i++) {
      T value = type.cast(random.of(type));
      assertThat(reader.apply(new OrderedReader(codec.encode(value)))).isEqualTo(value);
    }
    ByteCorruption.flipEveryBit(
        codec.encode(type.cast(random.of(type))),
        row ->
            assertThat(outcome(() -> codec.decode(row)))
                .isEqualTo(outcome(() -> codec.decode(ByteString.copyFrom(row)))));
  }

  private static Object outcome(Supplier<Object> decode) {
    try {
      return decode.get();
    } catch (CorruptLogException e) {
      return e.toString();
    }
  }
}
