// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.SealedBox;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.UnwrapException;
import java.security.SecureRandom;
import java.util.Arrays;
import org.bouncycastle.crypto.SecretWithEncapsulation;
import org.bouncycastle.pqc.crypto.xwing.XWingKEMExtractor;
import org.bouncycastle.pqc.crypto.xwing.XWingKEMGenerator;
import org.bouncycastle.pqc.crypto.xwing.XWingPrivateKeyParameters;
import org.bouncycastle.pqc.crypto.xwing.XWingPublicKeyParameters;

/**
 * X-Wing, which is X25519 and ML-KEM-768 together, and AES-256-GCM under the key that it agrees on.
 * Who keeps a copy of the disk until there are quantum computers gains nothing.
 *
 * <p>The result is the encapsulation of {@value #ENCAPSULATION_BYTES} bytes, which is bound as
 * associated data, and ciphertext and tag. Each key encrypts once, so the nonce is zero.
 */
public final class XWingBox implements SealedBox {
  private static final int ENCAPSULATION_BYTES = 1120;
  private static final byte[] ONLY_NONCE = new byte[AesGcm.NONCE_BYTES];

  private final SecureRandom random;

  public XWingBox() {
    this(new SecureRandom());
  }

  /** With numbers that a test knows. */
  XWingBox(SecureRandom random) {
    this.random = random;
  }

  @Override
  public byte[] publicKey(byte[] seed) {
    return new XWingPrivateKeyParameters(seed).getPublicKeyParameters().getEncoded();
  }

  @Override
  public byte[] seal(byte[] publicKey, SecretBytes plaintext, byte[] associatedData) {
    SecretWithEncapsulation agreed =
        new XWingKEMGenerator(random).generateEncapsulated(new XWingPublicKeyParameters(publicKey));
    byte[] encapsulation = agreed.getEncapsulation();
    byte[] key = agreed.getSecret();
    try {
      byte[] bound = concat(encapsulation, associatedData);
      byte[] ciphertext = plaintext.lend(clear -> AesGcm.seal(key, ONLY_NONCE, bound, clear));
      return concat(encapsulation, ciphertext);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  @Override
  public SecretBytes open(byte[] seed, byte[] sealed, byte[] associatedData) {
    if (sealed.length < ENCAPSULATION_BYTES + AesGcm.TAG_BYTES) {
      throw new UnwrapException();
    }
    byte[] encapsulation = Arrays.copyOf(sealed, ENCAPSULATION_BYTES);
    byte[] key = agree(seed, encapsulation);
    try {
      return SecretBytes.takeOwnership(
          AesGcm.open(
              key, ONLY_NONCE, concat(encapsulation, associatedData), sealed, ENCAPSULATION_BYTES));
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  /** The key that belongs to an encapsulation; the caller wipes it. */
  static byte[] agree(byte[] seed, byte[] encapsulation) {
    return new XWingKEMExtractor(new XWingPrivateKeyParameters(seed)).extractSecret(encapsulation);
  }

  private static byte[] concat(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
