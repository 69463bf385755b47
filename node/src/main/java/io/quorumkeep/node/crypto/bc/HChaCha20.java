// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.SecretBytes;
import java.util.Arrays;
import org.bouncycastle.crypto.engines.ChaChaEngine;
import org.bouncycastle.util.Pack;

/**
 * HChaCha20 (draft-irtf-cfrg-xchacha, section 2.2), on Bouncy Castle's block function. Bouncy
 * Castle's own XChaCha20 leaves the key on the heap.
 */
public final class HChaCha20 {
  /** The length of the nonce, in bytes. */
  public static final int NONCE_BYTES = 16;

  private static final byte[] CONSTANTS = "expand 32-byte k".getBytes(US_ASCII);
  private static final int KEY_BYTES = 32;
  private static final int ROUNDS = 20;

  /** The state is a square of 32-bit words. */
  private static final int ROW = 4;

  private HChaCha20() {}

  /** Derives a subkey from the first {@link #NONCE_BYTES} of {@code nonce}. */
  public static SecretBytes subkey(byte[] key, byte[] nonce) {
    if (key.length != KEY_BYTES) {
      throw new CryptoException("HChaCha20 refuses a key of " + key.length + " bytes");
    }
    int[] state = new int[ROW * ROW];
    int[] block = new int[ROW * ROW];
    try {
      Pack.littleEndianToInt(CONSTANTS, 0, state, 0, ROW);
      Pack.littleEndianToInt(key, 0, state, ROW, 2 * ROW);
      Pack.littleEndianToInt(nonce, 0, state, 3 * ROW, ROW);
      ChaChaEngine.chachaCore(ROUNDS, state, block);
      // The block function ends by adding the initial state, which HChaCha20 omits.
      Arrays.setAll(block, i -> block[i] - state[i]);
      // The subkey is the first row and the last one.
      byte[] subkey = new byte[KEY_BYTES];
      Pack.intToLittleEndian(block, 0, ROW, subkey, 0);
      Pack.intToLittleEndian(block, 3 * ROW, ROW, subkey, KEY_BYTES / 2);
      return SecretBytes.takeOwnership(subkey);
    } finally {
      Arrays.fill(state, 0);
      Arrays.fill(block, 0);
    }
  }
}
