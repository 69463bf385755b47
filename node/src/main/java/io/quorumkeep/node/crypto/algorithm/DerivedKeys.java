// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Keys that are derived for a context: HKDF-SHA-256 without a salt, with the context as info. Vault
 * does the same, so an imported version gives the same keys.
 */
public final class DerivedKeys {
  private static final byte[] NO_SALT = {};
  private static final int ED25519_BYTES = 32;
  private static final int NONCE_KEY_BYTES = 32;

  private DerivedKeys() {}

  /** The material for a context, of the same type as {@code root}: a cipher key, or Ed25519. */
  public static SecretBytes material(PlaintextKey root, byte[] context) {
    byte[] publicKey = root.publicKey();
    if (publicKey == null) {
      return output(root.material(), context, 0, root.material().length());
    }
    // The input is the seed and the public key. Each stands at the end of its DER structure.
    try (SecretBytes pkcs8 = KeyKindRegistry.of(root.label()).portable(root.material());
        SecretBytes input = SecretBytes.takeOwnership(pkcs8.lend(der -> ends(der, publicKey)));
        SecretBytes seed = output(input, context, 0, ED25519_BYTES)) {
      byte[] derived = pkcs8.lend(byte[]::clone);
      seed.lend(ByteBuffer.wrap(derived, derived.length - ED25519_BYTES, ED25519_BYTES)::put);
      return SecretBytes.takeOwnership(derived);
    }
  }

  private static byte[] ends(byte[] first, byte[] second) {
    return ByteBuffer.allocate(2 * ED25519_BYTES)
        .put(first, first.length - ED25519_BYTES, ED25519_BYTES)
        .put(second, second.length - ED25519_BYTES, ED25519_BYTES)
        .array();
  }

  /**
   * One of the keys for convergent nonces, which follow the cipher key in the output.
   *
   * @param index from 0
   */
  static SecretBytes nonceKey(SecretBytes root, byte[] context, int index) {
    return output(root, context, root.length() + index * NONCE_KEY_BYTES, NONCE_KEY_BYTES);
  }

  private static SecretBytes output(SecretBytes root, byte[] context, int offset, int length) {
    try (SecretBytes all =
        SecretBytes.takeOwnership(
            root.lend(key -> Hkdf.SHA_256.derive(key, NO_SALT, context, offset + length)))) {
      return SecretBytes.takeOwnership(
          all.lend(bytes -> Arrays.copyOfRange(bytes, offset, offset + length)));
    }
  }
}
