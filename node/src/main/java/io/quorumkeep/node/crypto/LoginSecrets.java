// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorumkeep.common.Hashing;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * The secrets of credentials, and tokens. Both are ASCII: a prefix by which scanners find them, and
 * 192 bits in hexadecimal digits.
 */
public final class LoginSecrets {
  /** The random bytes of a token. */
  public static final int RANDOM_BYTES = 24;

  /** The characters of a secret or a token. */
  public static final int LENGTH = 4 + 2 * RANDOM_BYTES;

  private static final String SECRET = "qks_";
  private static final String TOKEN = "qkt_";
  private static final byte[] LABEL = "quorumkeep credential".getBytes(US_ASCII);

  private LoginSecrets() {}

  /** The secret of a credential. */
  public static SecretBytes derive(SecretBytes key, byte[] salt) {
    try (SecretBytes derived =
        SecretBytes.takeOwnership(
            key.lend(bytes -> CounterKdf.derive(bytes, LABEL, salt, RANDOM_BYTES)))) {
      return derived.lend(bytes -> text(SECRET, bytes));
    }
  }

  /** The token of {@link #RANDOM_BYTES} random bytes. */
  public static SecretBytes token(byte[] random) {
    return text(TOKEN, random);
  }

  /** SHA-256, by which secrets are compared and tokens are known. */
  public static byte[] digest(byte[] secret) {
    return Hashing.sha256(secret);
  }

  /** The id of a token: the first half of its digest, in hexadecimal digits. */
  public static String tokenId(byte[] digest) {
    return HexFormat.of().formatHex(digest, 0, digest.length / 2);
  }

  private static SecretBytes text(String prefix, byte[] bytes) {
    ByteBuffer text = ByteBuffer.allocate(LENGTH).put(prefix.getBytes(US_ASCII));
    for (byte each : bytes) {
      text.put(digit((each >> 4) & 0xf)).put(digit(each & 0xf));
    }
    return SecretBytes.takeOwnership(text.array());
  }

  /** Without a branch or a table, whose time would depend on the secret. */
  private static byte digit(int value) {
    return (byte) ('0' + value + (((9 - value) >> 31) & ('a' - '0' - 10)));
  }
}
