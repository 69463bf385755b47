// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.util.ClassUtils;

/** The vectors of the reference. The format is permanent: never change them. */
class ColumnFormatTest {
  private static Stream<Arguments> rows(String pattern) throws IOException {
    return Pattern.compile("(?m)^\\| " + pattern)
        .matcher(Files.readString(Path.of("../../docs/reference/column-format.md")))
        .results()
        .map(row ->
            Arguments.of(
                IntStream.rangeClosed(1, row.groupCount()).mapToObj(row::group).toArray()));
  }

  /** Python's package cryptography computed them. */
  static Stream<Arguments> ciphertexts() throws IOException {
    return rows("`(.+)` \\| `quorumkeep:(.+)`");
  }

  static Stream<Arguments> texts() throws IOException {
    return rows("`([\\w.\\[\\]]+)` \\| `(.+?)` \\| (?:`(.+?)` )?\\|");
  }

  @Test
  void givenVectorOfRfc5297_whenEncrypted_thenItMatches() {
    HexFormat hex = HexFormat.of();
    byte[] key = hex.parseHex("fffefdfcfbfaf9f8f7f6f5f4f3f2f1f0f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff");
    byte[] header = hex.parseHex("101112131415161718191a1b1c1d1e1f2021222324252627");

    assertThat(
            hex.formatHex(
                AesSiv.encrypt(key, header, hex.parseHex("112233445566778899aabbccddee"))))
        .isEqualTo("85632d07c6e8f37f950acd320a2ecc9340c02b9690c4dc04daef7f6afe5c");
    assertThat(AesSiv.decrypt(key, header, AesSiv.encrypt(key, header, new byte[0]))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("ciphertexts")
  void givenVector_whenAnyByteChanges_thenItIsRefused(String text, String stored) {
    byte[] key = new byte[64];
    IntStream.range(0, key.length).forEach(i -> key[i] = (byte) i);
    Generation generation = new Generation("d20102030405", false, "");
    byte[] ciphertext = Base64.getDecoder().decode(stored);

    assertThat(generation.encrypt(key, text.getBytes(UTF_8))).isEqualTo(ciphertext);
    assertThat(generation.decrypt(key, ciphertext)).asString(UTF_8).isEqualTo(text);
    for (int i = 0; i < ciphertext.length; i++) {
      byte[] changed = ciphertext.clone();
      changed[i] ^= 1;
      assertThat(generation.decrypt(key, changed)).isNull();
    }
  }

  @ParameterizedTest
  @MethodSource("texts")
  void givenTextOfAType_whenDecodedAndEncoded_thenItIsTheSame(
      String name, String text, @Nullable String canonical) {
    Class<?> javaClass =
        Stream.of("", "java.lang.", "java.math.", "java.time.", "java.util.", "java.net.")
            .map(prefix -> prefix + name)
            .filter(full -> ClassUtils.isPresent(full, null))
            .findFirst()
            .map(full -> ClassUtils.resolveClassName(full, null))
            .orElseThrow();
    JavaType<Object> type = new TypeConfiguration().getJavaTypeRegistry().getDescriptor(javaClass);
    ValueCodec codec = new ValueCodec(name, type, 0, /* isDeclaredUtc= */ false);

    Object value = codec.decodeAndWipe(text.getBytes(UTF_8));

    assertThat(TextFormat.of(type)).isNotNull();
    assertThat(codec.encode(value)).asString(UTF_8).isEqualTo(text);
    assertThat(codec.canonical(value))
        .asString(UTF_8)
        .isEqualTo(canonical == null ? text : canonical);
    assertThat(codec.spellings(value))
        .as("what release 0.4 wrote")
        .contains(type.toString(value).getBytes(UTF_8));
  }
}
