// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.Entropy;
import io.quorumkeep.node.crypto.RefusedInputException;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKinds;
import io.quorumkeep.node.crypto.algorithm.OpenKey;
import io.quorumkeep.node.crypto.algorithm.PublicKeyEncryption;
import io.quorumkeep.node.crypto.algorithm.Schemes;
import java.util.Arrays;
import java.util.Objects;

/**
 * A key pair for one delivery of epoch secrets. The connections between members protect what they
 * carry, but their buffers keep it for some time. With a key that is gone after the delivery,
 * nobody can read it there, and nobody who recorded the connection can read it in many years.
 */
final class HandoverKey implements AutoCloseable {
  private static final KeyKind KIND = KeyKinds.of("X_WING_AES_256");
  private static final PublicKeyEncryption SCHEME =
      (PublicKeyEncryption) Schemes.encryption(KIND.label(), /* deterministic= */ false);
  private static final byte[] NO_DATA = {};

  private final OpenKey key;

  HandoverKey(Entropy entropy) {
    this.key = new OpenKey(KIND.label(), KIND.generate(entropy), entropy);
  }

  /** What the giver has to know: a SubjectPublicKeyInfo in DER. */
  byte[] publicKey() {
    return Objects.requireNonNull(key.publicKey());
  }

  /**
   * Encrypts a message for whoever has the key, and wipes it.
   *
   * @throws HandoverException if that is no public key
   */
  static byte[] seal(byte[] publicKey, Entropy entropy, byte[] message) {
    try {
      return SCHEME.encryptFor(publicKey, entropy, NO_DATA, message);
    } catch (RefusedInputException e) {
      throw new HandoverException("the other member sent no key for its epoch secrets");
    } finally {
      Arrays.fill(message, (byte) 0);
    }
  }

  /**
   * Decrypts a message; the caller wipes it.
   *
   * @throws HandoverException if it was not for this key
   */
  byte[] open(byte[] sealed) {
    try {
      return SCHEME.decrypt(key.material(), NO_DATA, sealed);
    } catch (RefusedInputException | IllegalStateException e) {
      throw new HandoverException("the epoch secrets were for another member, or arrived too late");
    }
  }

  @Override
  public void close() {
    key.close();
  }
}
