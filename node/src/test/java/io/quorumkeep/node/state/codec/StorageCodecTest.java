// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.quorumkeep.log.v1.Label;
import io.quorumkeep.log.v1.RotationPolicy;
import io.quorumkeep.node.ByteCorruption;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What must hold of all that is stored, whatever it is. */
class StorageCodecTest {
  private static final int ROUNDS = 20;

  static Stream<StoredKind> kinds() {
    return StoredKind.all();
  }

  static Stream<Arguments> kindsAndSeeds() {
    return kinds().flatMap(kind -> Seeds.sweep(8).mapToObj(seed -> Arguments.of(kind, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("kindsAndSeeds")
  @Tag("sweep")
  void givenValue_whenEncoded_thenItReadsBackAndProtobufWritesTheSame(StoredKind kind, long seed)
      throws InvalidProtocolBufferException {
    RandomValues random = new RandomValues(seed);
    for (int i = 0; i < ROUNDS; i++) {
      Object value = kind.values().apply(random);

      byte[] bytes = kind.stored().encode(value);

      assertThat(kind.stored().decode(bytes)).isEqualTo(value);
      assertThat(kind.parse(bytes).toByteArray()).isEqualTo(bytes);
    }
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("kindsAndSeeds")
  @Tag("sweep")
  void givenBytes_whenDamaged_thenCorruptOrAnotherValue(StoredKind kind, long seed) {
    Object value = kind.values().apply(new RandomValues(seed));
    byte[] bytes = kind.stored().encode(value);
    ByteCorruption.cutEverywhere(bytes, cut -> assertThat(read(kind, cut)).isNotEqualTo(value));
    ByteCorruption.flipEveryBit(
        bytes,
        flipped -> {
          // Another spelling of the same value (true as 3, say) does no harm: it is rewritten.
          if (value.equals(read(kind, flipped))) {
            assertThat(kind.stored().encode(value)).isNotEqualTo(flipped);
          }
        });
  }

  private static Object read(StoredKind kind, byte[] damaged) {
    try {
      return kind.stored().decode(damaged);
    } catch (CorruptLogException expected) {
      return expected;
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void givenFieldOfALaterVersion_whenAnywhereInside_thenCorrupt(StoredKind kind)
      throws InvalidProtocolBufferException {
    byte[] bytes = kind.stored().encode(kind.values().apply(new RandomValues(7)));

    for (Message later : withUnknownField(kind.parse(bytes))) {
      assertThatThrownBy(() -> kind.stored().decode(later.toByteArray()), "%s", later)
          .isInstanceOf(CorruptLogException.class)
          .hasMessageContaining("newer version");
    }
  }

  /** Puts a field that this version does not know into each message inside, one at a time. */
  private static List<Message> withUnknownField(Message message) {
    List<Message> variants = new ArrayList<>();
    UnknownFieldSet.Field one = UnknownFieldSet.Field.newBuilder().addVarint(1).build();
    UnknownFieldSet later = UnknownFieldSet.newBuilder().addField(1_000, one).build();
    variants.add(message.toBuilder().setUnknownFields(later).build());
    message
        .getAllFields()
        .forEach((field, content) -> {
          Message.Builder changed = message.toBuilder();
          if (content instanceof Message inner) {
            withUnknownField(inner)
                .forEach(each -> variants.add(changed.setField(field, each).build()));
          } else if (content instanceof List<?> all && all.get(0) instanceof Message inner) {
            withUnknownField(inner)
                .forEach(each -> variants.add(changed.setRepeatedField(field, 0, each).build()));
          }
        });
    return variants;
  }

  /**
   * Bytes as they were written once, and must be read and written forever. After a release, lines
   * are only added. Until the first one, {@code -Dquorumkeep.golden=write} makes the file again.
   */
  @Test
  void givenBytesOfOnce_whenReadAndWritten_thenTheSame() throws IOException {
    Path file = Path.of("src/test/resources/golden/stored.txt");
    Map<String, StoredKind> kinds = new LinkedHashMap<>();
    kinds().forEach(kind -> kinds.put(kind.name(), kind));
    if ("write".equals(System.getProperty("quorumkeep.golden"))) {
      Files.write(file, kinds.values().stream().map(StorageCodecTest::line).toList());
    }
    for (String line : Files.readAllLines(file)) {
      StoredKind kind = Objects.requireNonNull(kinds.get(line.substring(0, line.indexOf(' '))));
      byte[] bytes = HexFormat.of().parseHex(line, line.indexOf(' ') + 1, line.length());

      assertThat(kind.stored().encode(kind.stored().decode(bytes))).as(line).isEqualTo(bytes);
    }
    assertThat(Files.readString(file)).contains(kinds.keySet());
  }

  private static String line(StoredKind kind) {
    Object value = kind.values().apply(new RandomValues(1));
    return kind + " " + HexFormat.of().formatHex(kind.stored().encode(value));
  }

  record Named(String name) {}

  record Valued(String name, String value, int more) {}

  record Counted(String name, int value) {}

  record Periodic(Duration period, long operations, long bytes) {}

  static Stream<Arguments> misfits() {
    return Stream.of(
        Arguments.of(Named.class, Label.getDescriptor(), "has nothing for"),
        Arguments.of(Valued.class, Label.getDescriptor(), "has no field for more"),
        Arguments.of(Counted.class, Label.getDescriptor(), "Label.value holds no int"),
        Arguments.of(Periodic.class, RotationPolicy.getDescriptor(), "is nullable"));
  }

  @ParameterizedTest
  @MethodSource("misfits")
  void givenRecordThatItsMessageDoesNotFit_whenPrepared_thenItSaysWhy(
      Class<?> record, Descriptor message, String why) {
    assertThatThrownBy(() -> MessageCodec.of(record, message)).hasMessageContaining(why);
  }
}
