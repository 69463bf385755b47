// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.crypto.algorithm.PlaintextKey;
import io.quorumkeep.node.crypto.algorithm.PublicKeyEncryption;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import java.util.Arrays;
import java.util.Objects;

/**
 * A key pair for one delivery of epoch secrets. The connections between members protect what they
 * carry, but their buffers keep it for some time. With a key that is gone after the delivery,
 * nobody can read it there, and nobody who recorded the connection can read it in many years.
 */
final class EpochTransferKey implements AutoCloseable {
  private static final KeyKind KIND = KeyKindRegistry.of("X_WING_AES_256");
  private static final PublicKeyEncryption SCHEME =
      (PublicKeyEncryption) SchemeRegistry.encryption(KIND.label(), /* deterministic= */ false);
  private static final byte[] NO_DATA = {};

  private final PlaintextKey key;

  EpochTransferKey(EntropySource entropy) {
    this.key = new PlaintextKey(KIND.label(), KIND.generate(entropy), entropy);
  }

  /** What the giver has to know: a SubjectPublicKeyInfo in DER. */
  byte[] publicKey() {
    return Objects.requireNonNull(key.publicKey());
  }

  /**
   * Encrypts a message for whoever has the key, and wipes it.
   *
   * @throws EpochTransferException if that is no public key
   */
  static byte[] seal(byte[] publicKey, EntropySource entropy, byte[] message) {
    try {
      return SCHEME.encryptFor(publicKey, entropy, NO_DATA, message);
    } catch (InvalidCryptoInputException e) {
      throw new EpochTransferException("the other member sent no key for its epoch secrets");
    } finally {
      Arrays.fill(message, (byte) 0);
    }
  }

  /**
   * Decrypts a message; the caller wipes it.
   *
   * @throws EpochTransferException if it was not for this key
   */
  byte[] open(byte[] sealed) {
    try {
      return SCHEME.decrypt(key.material(), NO_DATA, sealed);
    } catch (InvalidCryptoInputException | IllegalStateException e) {
      throw new EpochTransferException(
          "the epoch secrets were for another member, or arrived too late");
    }
  }

  @Override
  public void close() {
    key.close();
  }
}
