// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.EntropyRandom;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.JcaCiphers;
import io.quorumkeep.node.crypto.SecretBytes;
import java.security.GeneralSecurityException;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;

/**
 * RSAES-OAEP (RFC 8017) with SHA-256 for both digests, by SunJCE. The associated data is the label.
 * It is for short plaintexts, such as keys.
 */
record RsaOaep(SchemeId id) implements PublicKeyEncryption {
  private static final String CIPHER = "RSA/ECB/OAEPPadding";
  private static final int DIGEST_BYTES = 32;

  @Override
  public byte[] encrypt(
      SecretBytes key,
      byte[] nonce,
      EntropySource entropy,
      byte[] associatedData,
      byte[] plaintext) {
    RSAPublicKey open = key.lend(pkcs8 -> RsaKeys.publicOf(RsaKeys.readPrivate(pkcs8)));
    return encrypt(open, entropy, associatedData, plaintext);
  }

  @Override
  public byte[] encryptFor(
      byte[] publicKeyDer, EntropySource entropy, byte[] associatedData, byte[] plaintext) {
    return encrypt(RsaKeys.readPublic(publicKeyDer), entropy, associatedData, plaintext);
  }

  @Override
  public byte[] decrypt(SecretBytes key, byte[] associatedData, byte[] body) {
    try {
      Cipher cipher = JcaCiphers.create(CIPHER);
      cipher.init(Cipher.DECRYPT_MODE, key.lend(RsaKeys::readPrivate), parameters(associatedData));
      return cipher.doFinal(body);
    } catch (BadPaddingException | IllegalBlockSizeException e) {
      throw new InvalidCryptoInputException();
    } catch (GeneralSecurityException e) {
      throw new CryptoException("RSA-OAEP cannot decrypt", e);
    }
  }

  @Override
  public int maxPlaintextBytes(String keyLabel) {
    return maxPlaintextBytes(Integer.parseInt(keyLabel.substring("RSA_".length())));
  }

  private static byte[] encrypt(
      RSAPublicKey key, EntropySource entropy, byte[] associatedData, byte[] plaintext) {
    if (plaintext.length > maxPlaintextBytes(key.getModulus().bitLength())) {
      throw new InvalidCryptoInputException();
    }
    try {
      Cipher cipher = JcaCiphers.get(CIPHER);
      cipher.init(Cipher.ENCRYPT_MODE, key, parameters(associatedData), new EntropyRandom(entropy));
      return cipher.doFinal(plaintext);
    } catch (GeneralSecurityException e) {
      throw new CryptoException("RSA-OAEP cannot encrypt", e);
    }
  }

  private static int maxPlaintextBytes(int modulusBits) {
    return RsaKeys.bytes(modulusBits) - 2 * DIGEST_BYTES - 2;
  }

  private static OAEPParameterSpec parameters(byte[] label) {
    return new OAEPParameterSpec(
        "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, new PSource.PSpecified(label));
  }
}
