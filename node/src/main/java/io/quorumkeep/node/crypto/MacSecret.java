// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The second secret of a version, for HMACs. It is stored with the key as one piece of material, so
 * that backups, escrow copies and erasure cover both: a 16-bit length, the secret, then the key.
 */
public final class MacSecret {
  /** The key type whose checks and schemes apply to the secret. */
  public static final String KEY_TYPE = "HMAC_SHA256";

  private MacSecret() {}

  /** Both stay open and the caller's. */
  public static SecretBytes join(SecretBytes secret, SecretBytes key) {
    ByteBuffer both = ByteBuffer.allocate(Short.BYTES + secret.length() + key.length());
    secret.lend(both.putShort((short) secret.length())::put);
    key.lend(both::put);
    return SecretBytes.takeOwnership(both.array());
  }

  public static SecretBytes secretOf(SecretBytes joined) {
    return SecretBytes.takeOwnership(
        joined.lend(all -> Arrays.copyOfRange(all, Short.BYTES, keyAt(all))));
  }

  public static SecretBytes keyOf(SecretBytes joined) {
    return SecretBytes.takeOwnership(
        joined.lend(all -> Arrays.copyOfRange(all, keyAt(all), all.length)));
  }

  private static int keyAt(byte[] joined) {
    return Short.BYTES + ByteBuffer.wrap(joined).getShort();
  }
}
