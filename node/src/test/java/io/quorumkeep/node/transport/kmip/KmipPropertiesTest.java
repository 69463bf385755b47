// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.node.transport.kmip.wire.TtlvDecoder;
import io.quorumkeep.testing.Sweep;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Seeded properties of the decoder and of what follows it. */
class KmipPropertiesTest {
  private static final long[] EDGES = {
    0,
    1,
    -1,
    2,
    8,
    256,
    Integer.MAX_VALUE,
    Integer.MIN_VALUE,
    Long.MAX_VALUE,
    Long.MIN_VALUE,
    253_402_300_800L,
    31_556_889_864_403_199L,
    -31_557_014_167_219_200L
  };

  @Sweep
  void givenAnyTree_whenEncoded_thenItDecodesToItselfAndNoPrefixOrExtensionDecodes(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 200; i++) {
      Ttlv tree = anyItem(random, 4);
      byte[] bytes = tree.encode();
      int other =
          random.nextBoolean()
              ? random.nextInt(bytes.length)
              : bytes.length + 1 + random.nextInt(16);

      assertThat(TtlvDecoder.decode(ByteBuffer.wrap(bytes))).as("seed " + seed).isEqualTo(tree);
      assertThatExceptionOfType(KmipException.class)
          .as("seed " + seed)
          .isThrownBy(() -> TtlvDecoder.decode(ByteBuffer.wrap(Arrays.copyOf(bytes, other))));
    }
  }

  @Sweep
  void givenMutatedRequests_whenAnswered_thenEachGetsAResponseOrKmipsOwnError(long seed) {
    Random random = new Random(seed);
    int answered = 0;
    try (KmipFuzzer fuzzer = new KmipFuzzer()) {
      for (int i = 0; i < 210; i++) {
        Ttlv sample = KmipFuzzer.SAMPLES.get(random.nextInt(KmipFuzzer.SAMPLES.size()));
        byte[] bytes = (i % 3 == 0 ? sample : mutated(sample, random)).encode();
        if (i % 3 == 0) {
          bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        }
        answered += fuzzer.check(bytes) == null ? 0 : 1;
      }
    }

    assertThat(answered).as("seed " + seed).isBetween(140, 209);
  }

  @Test
  void givenSamples_whenAnsweredUnchanged_thenOnlyTheTwoForgeriesFail() {
    try (KmipFuzzer fuzzer = new KmipFuzzer()) {
      assertThat(KmipFuzzer.SAMPLES)
          .map(sample ->
              KmipTestClient.messagesIn(Objects.requireNonNull(fuzzer.check(sample.encode()))))
          .filteredOn(errors -> !errors.isEmpty())
          .hasSize(2);
    }
  }

  /** Replaces, repeats or drops one item, and keeps all lengths right. */
  private static Ttlv mutated(Ttlv item, Random random) {
    if (item.type() != Ttlv.Type.STRUCTURE || item.items().isEmpty()) {
      return anyValue(item.tag(), random.nextInt(4) > 0 ? item.type() : anyType(random), random, 2);
    }
    List<Ttlv> items = new ArrayList<>(item.items());
    // The later items are the payloads.
    int first = random.nextInt(items.size());
    int at = Math.max(first, random.nextInt(items.size()));
    switch (random.nextInt(16)) {
      case 0 -> items.remove(at);
      case 1 -> items.add(items.get(at));
      case 2 -> items.set(at, anyItem(random, 2));
      default -> items.set(at, mutated(items.get(at), random));
    }
    return Ttlv.structure(item.tag(), items);
  }

  private static <T> T anyOf(T[] choices, Random random) {
    return choices[random.nextInt(choices.length)];
  }

  private static Ttlv.Type anyType(Random random) {
    return anyOf(Ttlv.Type.values(), random);
  }

  private static Ttlv anyItem(Random random, int depth) {
    int tag = anyOf(Tag.values(), random).number();
    return anyValue(tag, depth > 2 ? Ttlv.Type.STRUCTURE : anyType(random), random, depth);
  }

  private static Ttlv anyValue(int tag, Ttlv.Type type, Random random, int depth) {
    long number = random.nextBoolean() ? EDGES[random.nextInt(EDGES.length)] : random.nextInt(64);
    byte[] bytes = new byte[random.nextInt(6) * (type == Ttlv.Type.BIG_INTEGER ? 8 : 3)];
    random.nextBytes(bytes);
    return switch (type) {
      case STRUCTURE ->
          Ttlv.structure(
              tag,
              Stream.generate(() -> anyItem(random, depth - 1))
                  .limit(depth <= 0 ? 0 : random.nextInt(4))
                  .toList());
      case TEXT_STRING, BYTE_STRING, BIG_INTEGER -> Ttlv.of(tag, type, bytes);
      case BOOLEAN -> Ttlv.of(tag, type, ByteBuffer.allocate(8).putLong(number & 1).array());
      case INTEGER, ENUMERATION, INTERVAL ->
          Ttlv.of(tag, type, ByteBuffer.allocate(4).putInt((int) number).array());
      default -> Ttlv.of(tag, type, ByteBuffer.allocate(8).putLong(number).array());
    };
  }
}
