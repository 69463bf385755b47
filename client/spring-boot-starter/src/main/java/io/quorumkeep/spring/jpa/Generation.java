// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.envelope.Envelope;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One key of a searchable column, as the database has it.
 *
 * @param id what its values begin with, in hexadecimal
 * @param isRewrapped whether another key version has wrapped it before, and so may have exposed it
 * @param envelope in base64
 */
record Generation(String id, boolean isRewrapped, String envelope) {
  /** The one generation that release 0.4 knows. */
  static final String LEGACY = "d1";

  private static final byte FORMAT = (byte) 0xd2;
  private static final int ID_BYTES = 6;

  static String newId(SecureRandom random) {
    byte[] id = new byte[ID_BYTES];
    random.nextBytes(id);
    id[0] = FORMAT;
    return HexFormat.of().formatHex(id);
  }

  /** Null if the ciphertext is not a deterministic one. */
  static @Nullable String idOf(byte[] ciphertext) {
    if (DeterministicCipher.isCiphertext(ciphertext)) {
      return LEGACY;
    }
    return ciphertext.length > ID_BYTES && ciphertext[0] == FORMAT
        ? HexFormat.of().formatHex(ciphertext, 0, ID_BYTES)
        : null;
  }

  static Generation parse(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length == 1) {
      return new Generation(LEGACY, false, text);
    }
    if (parts.length != 3 || !List.of("original", "rewrapped").contains(parts[1])) {
      throw KeyRing.damaged();
    }
    return new Generation(parts[0], parts[1].equals("rewrapped"), parts[2]);
  }

  String text() {
    return label() + envelope;
  }

  /** The envelope authenticates this. */
  String label() {
    return isLegacy() && !isRewrapped ? "" : id + (isRewrapped ? ":rewrapped:" : ":original:");
  }

  boolean isLegacy() {
    return id.equals(LEGACY);
  }

  byte[] wrapped() {
    try {
      return Base64.getDecoder().decode(envelope);
    } catch (IllegalArgumentException e) {
      throw KeyRing.damaged();
    }
  }

  String version() {
    return Envelope.keyVersion(wrapped());
  }

  /** Release 0.4 did not record whether it had rewrapped a key. */
  boolean mayPredateItsVersion() {
    return isRewrapped || (isLegacy() && !version().endsWith("/1"));
  }

  byte[] encrypt(byte[] key, byte[] value) {
    if (isLegacy()) {
      return DeterministicCipher.encrypt(key, value);
    }
    byte[] header = HexFormat.of().parseHex(id);
    byte[] body = AesSiv.encrypt(key, header, value);
    return ByteBuffer.allocate(header.length + body.length).put(header).put(body).array();
  }

  /** Null if the ciphertext is not authentic. */
  byte @Nullable [] decrypt(byte[] key, byte[] ciphertext) {
    return isLegacy()
        ? DeterministicCipher.decrypt(key, ciphertext)
        : AesSiv.decrypt(
            key,
            Arrays.copyOf(ciphertext, ID_BYTES),
            Arrays.copyOfRange(ciphertext, ID_BYTES, ciphertext.length));
  }
}
