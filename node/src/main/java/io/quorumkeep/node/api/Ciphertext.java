// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a secret key encrypted: a header that says which version and scheme it was, and the body
 * that the scheme made. The header is authenticated together with the data of the caller, so
 * neither can be exchanged. docs/internals/formats.md has the bytes.
 *
 * @param header its bytes as they stand
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Ciphertext(KeyVersionName name, int scheme, byte[] header, byte[] body) {
  private static final byte FORMAT = 1;
  private static final int FIXED_BYTES = 2 + Integer.BYTES + 2;

  static byte[] header(KeyVersionName name, int scheme) {
    byte[] namespace = name.key().namespace().getBytes(StandardCharsets.US_ASCII);
    byte[] key = name.key().key().getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(FIXED_BYTES + namespace.length + key.length)
        .put(FORMAT)
        .put((byte) scheme)
        .putInt(name.version())
        .put((byte) namespace.length)
        .put(namespace)
        .put((byte) key.length)
        .put(key)
        .array();
  }

  /** Reads the header. Null if these are no bytes with one. */
  static @Nullable Ciphertext readOrNull(byte[] bytes) {
    try {
      ByteBuffer in = ByteBuffer.wrap(bytes);
      if (in.get() != FORMAT) {
        return null;
      }
      int scheme = Byte.toUnsignedInt(in.get());
      int version = in.getInt();
      KeyName key = new KeyName(text(in), text(in));
      return version < 1
          ? null
          : new Ciphertext(
              new KeyVersionName(key, version),
              scheme,
              Arrays.copyOf(bytes, in.position()),
              Arrays.copyOfRange(bytes, in.position(), bytes.length));
    } catch (java.nio.BufferUnderflowException | IllegalArgumentException e) {
      return null;
    }
  }

  /** Whether bytes begin with a header of this key. */
  public static boolean hasHeaderOf(KeyName key, byte[] bytes) {
    Ciphertext read = readOrNull(bytes);
    return read != null && read.name().key().equals(key);
  }

  static Ciphertext read(byte[] bytes) {
    Ciphertext read = readOrNull(bytes);
    if (read == null) {
      throw new InvalidCryptoInputException();
    }
    return read;
  }

  private static String text(ByteBuffer in) {
    byte[] text = new byte[Byte.toUnsignedInt(in.get())];
    in.get(text);
    return new String(text, StandardCharsets.US_ASCII);
  }

  /** What is authenticated beside the plaintext. */
  static byte[] bound(byte[] header, byte[] associatedData) {
    byte[] bound = Arrays.copyOf(header, header.length + associatedData.length);
    System.arraycopy(associatedData, 0, bound, header.length, associatedData.length);
    return bound;
  }
}
