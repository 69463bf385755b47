// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.JcaCiphers;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;

/** Reads RSA keys, and computes with them, by the JDK. */
final class RsaKeys {
  private static final int MIN_BITS = 2048;
  private static final int MAX_BITS = 4096;

  private RsaKeys() {}

  /** Reads a private key of the cluster. */
  static RSAPrivateCrtKey readPrivate(byte[] pkcs8) {
    try {
      return parsePrivate(pkcs8);
    } catch (InvalidKeySpecException e) {
      throw new CryptoException("the material of an RSA key cannot be read");
    }
  }

  /** Reads a private key of anybody. */
  static RSAPrivateCrtKey parsePrivate(byte[] pkcs8) throws InvalidKeySpecException {
    if (factory().generatePrivate(new PKCS8EncodedKeySpec(pkcs8)) instanceof RSAPrivateCrtKey key) {
      return key;
    }
    throw new InvalidKeySpecException("only the private exponent");
  }

  /**
   * Reads a public key of anybody.
   *
   * @throws InvalidCryptoInputException if it is malformed, of another kind, too short or long, or
   *     even
   */
  static RSAPublicKey readPublic(byte[] subjectPublicKeyInfo) {
    try {
      RSAPublicKey key =
          (RSAPublicKey) factory().generatePublic(new X509EncodedKeySpec(subjectPublicKeyInfo));
      int bits = key.getModulus().bitLength();
      boolean odd = key.getModulus().testBit(0) && key.getPublicExponent().testBit(0);
      if (bits < MIN_BITS || bits > MAX_BITS || !odd) {
        throw new InvalidCryptoInputException();
      }
      return key;
    } catch (InvalidKeySpecException e) {
      throw new InvalidCryptoInputException();
    }
  }

  static RSAPublicKey publicOf(RSAPrivateCrtKey key) {
    try {
      return (RSAPublicKey)
          factory().generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent()));
    } catch (InvalidKeySpecException e) {
      throw new CryptoException("an RSA key has no public key", e);
    }
  }

  /** The block of a signature: what the private key makes of an encoded digest. */
  static byte[] sign(RSAPrivateCrtKey key, byte[] block) {
    try {
      Cipher cipher = JcaCiphers.create("RSA/ECB/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, key);
      return cipher.doFinal(block);
    } catch (GeneralSecurityException e) {
      throw new CryptoException("RSA cannot sign", e);
    }
  }

  /**
   * The encoded digest in a signature.
   *
   * @throws InvalidCryptoInputException if the signature is longer or shorter than the modulus, or
   *     greater
   */
  static byte[] recover(RSAPublicKey key, byte[] signature) {
    if (signature.length != bytes(key.getModulus().bitLength())) {
      throw new InvalidCryptoInputException();
    }
    try {
      Cipher cipher = JcaCiphers.get("RSA/ECB/NoPadding");
      cipher.init(Cipher.DECRYPT_MODE, key);
      return cipher.doFinal(signature);
    } catch (BadPaddingException | IllegalBlockSizeException e) {
      throw new InvalidCryptoInputException();
    } catch (GeneralSecurityException e) {
      throw new CryptoException("RSA cannot verify", e);
    }
  }

  static int bytes(int bits) {
    return (bits + Byte.SIZE - 1) / Byte.SIZE;
  }

  private static KeyFactory factory() {
    try {
      return KeyFactory.getInstance("RSA", "SunRsaSign");
    } catch (GeneralSecurityException e) {
      throw new CryptoException("this JDK has no RSA from provider SunRsaSign", e);
    }
  }
}
