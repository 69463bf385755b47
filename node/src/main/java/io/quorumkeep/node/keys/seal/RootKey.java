// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.CounterKdf;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.OffHeapSecret;
import io.quorumkeep.node.crypto.SecretBytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;

/**
 * The root key of a node: 32 random bytes, off the heap. It never encrypts anything itself. One key
 * that is derived from it does, and its fingerprint is derived under another label, so the
 * fingerprint tells nothing of either.
 */
final class RootKey implements AutoCloseable {
  static final int FINGERPRINT_BYTES = 32;

  private static final byte[] CIPHER = label("quorumkeep root cipher");
  private static final byte[] FINGERPRINT = label("quorumkeep root fingerprint");
  private static final byte[] NO_CONTEXT = {};

  private final OffHeapSecret key;

  private RootKey(OffHeapSecret key) {
    this.key = key;
  }

  static RootKey random(EntropySource entropy) {
    return take(SecretBytes.takeOwnership(entropy.bytes(AesGcm.KEY_BYTES)));
  }

  /**
   * Moves the key off the heap.
   *
   * @throws UnsealException if it has another length than a root key
   */
  static RootKey take(SecretBytes key) {
    if (key.length() != AesGcm.KEY_BYTES) {
      key.close();
      throw new UnsealException("the provider did not return a valid root key");
    }
    return new RootKey(OffHeapSecret.take(key));
  }

  byte[] fingerprint() {
    return key.lend(bytes -> CounterKdf.derive(bytes, FINGERPRINT, NO_CONTEXT, FINGERPRINT_BYTES));
  }

  /** Lends the key that encrypts what the root protects. */
  <R> R lendCipherKey(Function<byte[], R> borrower) {
    byte[] derived = key.lend(b -> CounterKdf.derive(b, CIPHER, NO_CONTEXT, AesGcm.KEY_BYTES));
    try {
      return borrower.apply(derived);
    } finally {
      Arrays.fill(derived, (byte) 0);
    }
  }

  /** A copy of the root key, to be put into an envelope; the caller closes it. */
  SecretBytes copy() {
    return SecretBytes.takeOwnership(key.lend(byte[]::clone));
  }

  @Override
  public void close() {
    key.close();
  }

  @Override
  public String toString() {
    return "RootKey(redacted)";
  }

  private static byte[] label(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
