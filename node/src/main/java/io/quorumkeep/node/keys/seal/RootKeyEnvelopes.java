// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What stands before everything that a root key protects: the fingerprint of the key, and the key
 * itself in one envelope for each provider, by the name of the provider. {@code
 * docs/internals/formats.md} has the bytes.
 */
final class RootKeyEnvelopes {
  /** What an envelope is sealed for. */
  static final byte[] ASSOCIATED_DATA = "quorumkeep root key 1".getBytes(StandardCharsets.US_ASCII);

  private static final int MAGIC = 0x514b5254; // "QKRT"
  private static final byte FORMAT = 1;

  private final byte[] fingerprint;
  private final Map<String, byte[]> byProvider;
  private final byte[] encoded;

  RootKeyEnvelopes(byte[] fingerprint, Map<String, byte[]> byProvider) {
    this.fingerprint = fingerprint;
    this.byProvider = new LinkedHashMap<>(byProvider);
    this.encoded = encode();
  }

  static boolean isAtStartOf(byte[] sealed) {
    return sealed.length >= Integer.BYTES && ByteBuffer.wrap(sealed).getInt() == MAGIC;
  }

  /**
   * Reads the envelopes at the beginning of {@code sealed}.
   *
   * @throws UnsealException if there are none
   */
  static RootKeyEnvelopes decode(byte[] sealed) {
    ByteBuffer in = ByteBuffer.wrap(sealed);
    try {
      if (in.getInt() != MAGIC || in.get() != FORMAT) {
        throw new UnsealException("the bytes were not sealed under a root key");
      }
      byte[] fingerprint = bytes(in, RootKey.FINGERPRINT_BYTES);
      Map<String, byte[]> byProvider = new LinkedHashMap<>();
      int count = Byte.toUnsignedInt(in.get());
      for (int i = 0; i < count; i++) {
        String name = new String(bytes(in, in.getShort()), StandardCharsets.UTF_8);
        byProvider.put(name, bytes(in, in.getShort()));
      }
      RootKeyEnvelopes read = new RootKeyEnvelopes(fingerprint, byProvider);
      if (!Arrays.equals(read.encoded, 0, read.encoded.length, sealed, 0, in.position())) {
        throw new UnsealException("the envelopes of the root key were changed");
      }
      return read;
    } catch (BufferUnderflowException | NegativeArraySizeException e) {
      throw new UnsealException("the sealed bytes are too short", e);
    }
  }

  byte[] fingerprint() {
    return fingerprint;
  }

  Map<String, byte[]> byProvider() {
    return byProvider;
  }

  byte[] encoded() {
    return encoded;
  }

  private byte[] encode() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES + 1).putInt(MAGIC).put(FORMAT).array());
    out.writeBytes(fingerprint);
    out.write(byProvider.size());
    byProvider.forEach((name, envelope) -> {
      writeShort(out, name.getBytes(StandardCharsets.UTF_8));
      writeShort(out, envelope);
    });
    return out.toByteArray();
  }

  private static void writeShort(ByteArrayOutputStream out, byte[] bytes) {
    if (bytes.length > Short.MAX_VALUE) {
      throw new IllegalArgumentException("an envelope of " + bytes.length + " bytes is too long");
    }
    out.writeBytes(ByteBuffer.allocate(Short.BYTES).putShort((short) bytes.length).array());
    out.writeBytes(bytes);
  }

  private static byte[] bytes(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
