// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import java.util.Arrays;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.hpke.HPKEContextWithEncapsulation;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;

/**
 * Hybrid public key encryption (RFC 9180) in base mode, with HKDF-SHA256 and AES-256-GCM and an
 * empty info. A ciphertext is enc ‖ ct, and holds one message.
 */
public final class Hpke {
  public static final Hpke P256 = new Hpke(KeyPairFormats.EC_P256, HPKE.kem_P256_SHA256);
  public static final Hpke X25519 = new Hpke(KeyPairFormats.X25519, HPKE.kem_X25519_SHA256);

  private static final byte[] NO_INFO = {};

  private final KeyPairFormat format;
  private final short kem;

  private Hpke(KeyPairFormat format, short kem) {
    this.format = format;
    this.kem = kem;
  }

  /** The public key that belongs to a private key, as SubjectPublicKeyInfo. */
  public byte[] publicKey(byte[] pkcs8) {
    return format.publicKey(pkcs8);
  }

  /**
   * Encrypts for the owner of a public key.
   *
   * @throws InvalidCryptoInputException if the public key is malformed or of another kind
   */
  public byte[] seal(
      byte[] publicKeyDer, EntropySource entropy, byte[] associatedData, byte[] plaintext) {
    AsymmetricKeyParameter recipient = format.readPublic(publicKeyDer);
    byte[] once = format.generate(entropy);
    AsymmetricCipherKeyPair ephemeral = pair(once);
    Arrays.fill(once, (byte) 0);
    HPKEContextWithEncapsulation context =
        UntrustedInputGuard.read(() -> suite().setupBaseS(recipient, NO_INFO, ephemeral));
    try {
      byte[] sealed = context.seal(associatedData, plaintext);
      byte[] enc = context.getEncapsulation();
      byte[] ciphertext = Arrays.copyOf(enc, enc.length + sealed.length);
      System.arraycopy(sealed, 0, ciphertext, enc.length, sealed.length);
      return ciphertext;
    } catch (InvalidCipherTextException e) {
      throw new CryptoException("HPKE cannot seal", e);
    }
  }

  /**
   * Decrypts.
   *
   * @throws InvalidCryptoInputException if this is no ciphertext for this key and associated data
   */
  public byte[] open(byte[] pkcs8, byte[] associatedData, byte[] ciphertext) {
    HPKE suite = suite();
    int split = suite.getEncSize();
    if (ciphertext.length < split) {
      throw new InvalidCryptoInputException();
    }
    AsymmetricCipherKeyPair recipient = pair(pkcs8);
    return UntrustedInputGuard.read(() -> {
      try {
        return suite
            .setupBaseR(Arrays.copyOf(ciphertext, split), recipient, NO_INFO)
            .open(associatedData, ciphertext, split, ciphertext.length - split);
      } catch (InvalidCipherTextException e) {
        throw new InvalidCryptoInputException();
      }
    });
  }

  /** A suite keeps state, so there is one for each message. */
  private HPKE suite() {
    return new HPKE(HPKE.mode_base, kem, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
  }

  private AsymmetricCipherKeyPair pair(byte[] pkcs8) {
    return new AsymmetricCipherKeyPair(format.readPublicOf(pkcs8), format.readPrivate(pkcs8));
  }
}
