// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Encrypts the log for a backup archive. It is derived from an epoch secret, so every node has the
 * same, and an erasure destroys it. It opens no key material: that stays wrapped in the log.
 */
public final class BackupLogKey implements AutoCloseable {
  private static final byte[] LOG = "quorumkeep backup log".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] CHUNK = "quorumkeep backup chunk".getBytes(StandardCharsets.US_ASCII);
  private static final int SALT_BYTES = 32;

  private final OffHeapSecret key;

  /**
   * Derives the key of an epoch.
   *
   * @throws IllegalArgumentException if its secret is missing
   */
  public BackupLogKey(EpochSecrets secrets, int epoch, String clusterId) {
    byte[] context = (clusterId + " " + epoch).getBytes(StandardCharsets.US_ASCII);
    this.key = OffHeapSecret.take(secrets.lend(epoch, secret -> derive(secret, LOG, context)));
  }

  /** Returns salt ‖ ciphertext ‖ tag. The salt gives each chunk its own key. */
  public byte[] seal(byte[] header, byte[] plaintext, EntropySource entropy) {
    byte[] salt = entropy.bytes(SALT_BYTES);
    try (SecretBytes chunkKey = key.lend(parent -> derive(parent, CHUNK, salt))) {
      byte[] sealed = chunkKey.lend(bytes -> AesGcm.seal(bytes, nonce(), header, plaintext));
      return ByteBuffer.allocate(SALT_BYTES + sealed.length).put(salt).put(sealed).array();
    }
  }

  /**
   * Decrypts a chunk.
   *
   * @throws UnwrapException if it or its header was changed
   */
  public byte[] open(byte[] header, byte[] sealed) {
    byte[] salt = Arrays.copyOf(sealed, SALT_BYTES);
    try (SecretBytes chunkKey = key.lend(parent -> derive(parent, CHUNK, salt))) {
      return chunkKey.lend(bytes -> AesGcm.open(bytes, nonce(), header, sealed, SALT_BYTES));
    }
  }

  private static byte[] nonce() {
    return new byte[AesGcm.NONCE_BYTES];
  }

  private static SecretBytes derive(byte[] parent, byte[] label, byte[] context) {
    return SecretBytes.takeOwnership(CounterKdf.derive(parent, label, context, AesGcm.KEY_BYTES));
  }

  @Override
  public void close() {
    key.close();
  }

  @Override
  public String toString() {
    return "BackupLogKey(redacted)";
  }
}
