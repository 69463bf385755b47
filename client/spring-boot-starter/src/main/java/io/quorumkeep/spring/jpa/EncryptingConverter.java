// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.KeyNames;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.QuorumkeepProperties;
import io.quorumkeep.spring.QuorumkeepSettingsException;
import jakarta.persistence.AttributeConverter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.hibernate.annotations.Mutability;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/**
 * Stores an attribute in a binary column, encrypted with an {@link Envelope}. Null stays null.
 * Spring injects the constructor arguments of a subclass.
 *
 * @param <T> the type of the attribute
 */
@Mutability(LocalCopies.class)
public abstract class EncryptingConverter<T> implements AttributeConverter<T, byte[]> {
  private final Class<?> type =
      ResolvableType.forClass(EncryptingConverter.class, getClass()).getGeneric(0).toClass();
  private final @Nullable Envelope envelope;
  private final byte[] associatedData;
  private volatile Supplier<List<Envelope>> others = List::of;

  /**
   * Encrypts with this envelope.
   *
   * @param associatedData such as {@code card.number}, so that a value does not decrypt in another
   *     column; it must never change, and may be empty
   */
  protected EncryptingConverter(Envelope envelope, String associatedData) {
    this.envelope = envelope;
    this.associatedData = associatedData.getBytes(UTF_8);
  }

  /**
   * For Spring's AOT processing, which builds Hibernate's model without beans. Such a converter
   * cannot convert. A subclass that has this constructor marks its other one {@code @Autowired}.
   */
  protected EncryptingConverter() {
    this.envelope = null;
    this.associatedData = new byte[0];
  }

  /** The envelope that {@code quorumkeep.jpa.*} describes. */
  static Envelope configured(QuorumkeepClient client, QuorumkeepProperties properties) {
    return configured(client, properties, properties.jpa().key());
  }

  static Envelope configured(QuorumkeepClient client, QuorumkeepProperties properties, String key) {
    if (!KeyNames.expand(key).matches("namespaces/[^/]+/keys/[^/]+")) {
      throw new QuorumkeepSettingsException(
          "For encrypted attributes, quorumkeep.jpa.key must name a key like pay/card, not \""
              + key
              + "\"");
    }
    return client.envelope(key).withKeyContext(properties.jpa().keyContext().getBytes(UTF_8));
  }

  /** Encodes a value as a new array, which is zeroized after encryption. */
  protected abstract byte[] toBytes(T value);

  /** Decodes a value. The array is zeroized afterwards, so the value must not keep it. */
  protected abstract T fromBytes(byte[] bytes);

  @Override
  public final byte @Nullable [] convertToDatabaseColumn(@Nullable T value) {
    if (value == null) {
      return null;
    }
    byte[] plaintext = toBytes(value);
    try {
      return envelopes().writer().encrypt(plaintext, associatedData);
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  @Override
  public final @Nullable T convertToEntityAttribute(byte @Nullable [] column) {
    if (column == null) {
      return null;
    }
    byte[] plaintext = envelopes().decrypt(envelopeIn(column), associatedData);
    try {
      return fromBytes(plaintext);
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  /** In a text column, PostgreSQL stores the bytes as \x and hexadecimal digits. */
  static byte[] envelopeIn(byte[] column) {
    if (column.length > 2 && column[0] == '\\' && column[1] == 'x') {
      String digits = new String(column, 2, column.length - 2, UTF_8);
      if (digits.length() % 2 == 0 && digits.chars().allMatch(HexFormat::isHexDigit)) {
        return HexFormat.of().parseHex(digits);
      }
    }
    return column;
  }

  final void alsoRead(Supplier<List<Envelope>> envelopes) {
    others = envelopes;
  }

  final Envelopes envelopes() {
    if (envelope == null) {
      throw new QuorumkeepSettingsException(
          getClass().getName() + " was not created by Spring, so it has no key");
    }
    return new Envelopes(envelope, others.get());
  }

  final byte[] associatedData() {
    return associatedData;
  }

  final boolean takes(Object value) {
    return type.isInstance(value);
  }

  @SuppressWarnings("unchecked") // the caller has asked takes()
  final byte[] encode(Object value) {
    return toBytes((T) value);
  }

  final Object copy(Object value) {
    byte[] bytes = encode(value);
    try {
      return fromBytes(bytes);
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  final boolean encodesAlike(Object one, Object other) {
    return takes(other) && Arrays.equals(encode(one), encode(other));
  }
}
