// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.crypto.SecretBytes;
import java.nio.charset.StandardCharsets;

/** The digest that both sides of an import compare. It ends up in terminals and CI logs. */
public final class MaterialFingerprint {
  /** HMAC-SHA-256 replaces a longer key by its SHA-256, so that digest would be a working key. */
  private static final int HMAC_BLOCK_BYTES = 64;

  private static final byte[] PREFIX = "quorumkeep fingerprint".getBytes(StandardCharsets.US_ASCII);

  private MaterialFingerprint() {}

  /** Short keys have no prefix, because released programs compare their plain SHA-256. */
  public static byte[] of(KeyKind kind, SecretBytes material) {
    byte[] publicKey = kind.publicKey(material);
    if (publicKey != null) {
      return Hashing.sha256(publicKey);
    }
    return material.lend(bytes ->
        bytes.length > HMAC_BLOCK_BYTES ? Hashing.sha256(PREFIX, bytes) : Hashing.sha256(bytes));
  }
}
