// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.envelope.Envelope;
import jakarta.persistence.PersistenceException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the values of one {@link Encrypted} attribute. A stored value is {@link #PREFIX} and a
 * ciphertext, which is in base64 in a text column.
 *
 * @param key for deterministic values, which a column that is no longer searchable may still have
 */
record AttributeCipher(
    String attribute,
    String binding,
    Supplier<Envelope> envelopes,
    ColumnKey key,
    boolean isSearchable,
    Plaintext plaintext,
    boolean isBinary)
    implements StoredValues {
  static final String PREFIX = "quorumkeep:";

  private static final byte[] PREFIX_BYTES = PREFIX.getBytes(US_ASCII);

  /** The steps of a migration. Instances that are one step apart can run side by side. */
  enum Plaintext {
    WRITTEN,
    READ,
    REFUSED
  }

  @Override
  public Envelope envelope() {
    return envelopes.get();
  }

  @Override
  public byte[] associatedData() {
    return binding.getBytes(UTF_8);
  }

  @Override
  public boolean isComparable() {
    return isSearchable && plaintext == Plaintext.REFUSED;
  }

  /** Whether a lookup must find both forms of a value. */
  boolean hasTwoForms() {
    return isSearchable && plaintext != Plaintext.REFUSED;
  }

  byte[] toStored(byte[] value, boolean otherForm, Connection connection) throws SQLException {
    // Plaintext that begins with the prefix would be read as a ciphertext.
    if ((plaintext == Plaintext.WRITTEN) != otherForm && !isEncrypted(value)) {
      return value.clone();
    }
    byte[] ciphertext =
        isSearchable
            ? key.apply(connection, secret -> DeterministicCipher.encrypt(secret, value))
            : envelope().encrypt(value, associatedData());
    byte[] body = isBinary ? ciphertext : Base64.getEncoder().encode(ciphertext);
    return ByteBuffer.allocate(PREFIX_BYTES.length + body.length)
        .put(PREFIX_BYTES)
        .put(body)
        .array();
  }

  byte[] fromStored(byte[] stored, Connection connection) throws SQLException {
    if (isEncrypted(stored)) {
      byte[] ciphertext = ciphertextIn(stored);
      return DeterministicCipher.isCiphertext(ciphertext)
          ? key.apply(
              connection, secret -> DeterministicCipher.decrypt(secret, ciphertext, attribute))
          : envelope().decrypt(ciphertext, associatedData());
    }
    if (plaintext == Plaintext.REFUSED) {
      throw new PersistenceException(
          attribute
              + " has a value that is not encrypted. To migrate the column, see"
              + " quorumkeep.jpa.read-plaintext="
              + binding
              + " in docs/guides/encrypted-columns.md");
    }
    return stored.clone();
  }

  static boolean isEncrypted(byte[] stored) {
    int length = PREFIX_BYTES.length;
    return stored.length >= length && Arrays.equals(stored, 0, length, PREFIX_BYTES, 0, length);
  }

  private byte[] ciphertextIn(byte[] stored) {
    byte[] body = Arrays.copyOfRange(stored, PREFIX_BYTES.length, stored.length);
    try {
      return isBinary ? body : Base64.getDecoder().decode(body);
    } catch (IllegalArgumentException e) {
      throw new PersistenceException(attribute + " has a ciphertext that is not base64", e);
    }
  }

  @Override
  public byte @Nullable [] envelopeIn(byte[] stored) {
    if (!isEncrypted(stored)) {
      return null;
    }
    byte[] ciphertext = ciphertextIn(stored);
    return DeterministicCipher.isCiphertext(ciphertext) ? null : ciphertext;
  }

  @Override
  public @Nullable String versionOf(byte[] stored) {
    byte[] envelope = envelopeIn(stored);
    if (envelope != null) {
      return Envelope.keyVersion(envelope);
    }
    return isEncrypted(stored) ? key.version() : null;
  }

  @Override
  public byte @Nullable [] rewrite(byte[] stored, String current, Connection connection)
      throws SQLException {
    byte[] envelope = envelopeIn(stored);
    boolean isCurrent =
        isSearchable
            ? envelope == null && isEncrypted(stored)
            : envelope != null && Envelope.keyVersion(envelope).equals(current);
    if (isCurrent) {
      return null;
    }
    byte[] value = fromStored(stored, connection);
    try {
      return toStored(value, /* otherForm= */ false, connection);
    } finally {
      Arrays.fill(value, (byte) 0);
    }
  }
}
