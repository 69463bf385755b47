// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.hibernate.type.descriptor.java.JavaType;
import org.springframework.util.ClassUtils;

/** Turns the values of one attribute into the bytes that are encrypted. Each array is a new one. */
final class ValueCodec {
  /** As in the numeric columns that Hibernate creates. */
  static final int DEFAULT_SCALE = 2;

  private final String attribute;
  private final JavaType<Object> type;
  private final TextFormat<Object> format;
  private final boolean isSpecified;
  private final int scale;
  private final boolean isDeclaredUtc;

  @SuppressWarnings("unchecked") // bytesOf checks the class of each value
  ValueCodec(String attribute, JavaType<?> javaType, int scale, boolean isDeclaredUtc) {
    TextFormat<?> specified = TextFormat.of(javaType);
    this.attribute = attribute;
    this.type = (JavaType<Object>) javaType;
    this.isSpecified = specified != null || isBinary();
    this.format =
        specified == null
            ? TextFormat.of(Object.class, type::toString, type::fromString)
            : (TextFormat<Object>) specified;
    this.scale = scale;
    this.isDeclaredUtc = isDeclaredUtc;
  }

  boolean isText() {
    return String.class.equals(type.getJavaType());
  }

  private boolean isBinary() {
    return byte[].class.equals(type.getJavaType());
  }

  /** A type without a specified text has Hibernate's, for each value that can be read back. */
  byte[] encode(Object value) {
    if (!isSpecified && !isReadBack(value)) {
      throw MappingCheck.refusal(
          attribute,
          "has a value that Hibernate cannot read back from its text",
          "Add a @Convert to String");
    }
    return bytesOf(value, format.text());
  }

  private boolean isReadBack(Object value) {
    try {
      String text = type.toString(value);
      Object again = type.fromString(text);
      boolean hasEquals =
          value.getClass().isArray()
              || ClassUtils.getMethod(value.getClass(), "equals", Object.class).getDeclaringClass()
                  != Object.class;
      return hasEquals
          ? Objects.deepEquals(value, again) || type.areEqual(value, again)
          : text.equals(type.toString(again));
    } catch (RuntimeException unreadable) {
      return false;
    }
  }

  byte[] canonical(Object value) {
    return bytesOf(value, format.canonical());
  }

  /** Whether the canonical text drops an offset that the application may rely on. */
  boolean dropsOffset() {
    return !isDeclaredUtc
        && List.<Class<?>>of(OffsetTime.class, OffsetDateTime.class, ZonedDateTime.class)
            .contains(format.type());
  }

  int maxSpellings() {
    return 1 + format.variants().size();
  }

  /** What to look for among plaintext and the values of release 0.4, which are not canonical. */
  List<byte[]> spellings(Object value) {
    List<byte[]> all = new ArrayList<>(List.of(bytesOf(value, format.text())));
    Set<ByteBuffer> seen = new HashSet<>(List.of(ByteBuffer.wrap(all.get(0))));
    for (Function<Object, String> variant : format.variants()) {
      byte[] text = bytesOf(value, variant);
      if (seen.add(ByteBuffer.wrap(text))) {
        all.add(text);
      }
    }
    return all;
  }

  private byte[] bytesOf(Object value, Function<Object, String> text) {
    if (isBinary() ? !(value instanceof byte[]) : !format.type().isInstance(value)) {
      throw MappingCheck.refusal(
          attribute,
          "meets a " + value.getClass().getName(),
          "Pass a value of the attribute's type");
    }
    return value instanceof byte[] bytes
        ? bytes.clone()
        : EncryptedStringConverter.utf8(text.apply(value));
  }

  Object decodeAndWipe(byte[] bytes) {
    try {
      return isBinary() ? bytes.clone() : format.parser().apply(new String(bytes, UTF_8));
    } catch (RuntimeException e) {
      // The cause would quote the plaintext.
      throw MappingCheck.refusal(
          attribute,
          "has a value that is not the text of a " + type.getJavaTypeClass().getSimpleName(),
          "Convert it to the text in docs/reference/column-format.md");
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  /** A canonical decimal has no trailing zeros. It gets those that a numeric column would give. */
  Object fromCanonical(Object value) {
    return value instanceof BigDecimal decimal ? TextFormat.padded(decimal, scale) : value;
  }
}
