// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.AesGcm;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * One request to an HSM: encrypt or decrypt a few bytes with its key.
 *
 * @param encrypts whether to encrypt. That makes the key if the HSM has none with its label
 */
record HsmRequest(HsmSettings settings, boolean encrypts, byte[] nonce, byte[] associatedData) {
  /**
   * Logs in, and has it done.
   *
   * @throws Pkcs11Session.WrongPinException if the HSM refuses the PIN
   * @throws UnsealException if it cannot do it
   */
  byte[] run(byte[] input) {
    try (Pkcs11Session hsm = Pkcs11Session.open(settings)) {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", hsm.provider());
      cipher.init(
          encrypts ? Cipher.ENCRYPT_MODE : Cipher.DECRYPT_MODE,
          key(hsm),
          new GCMParameterSpec(AesGcm.TAG_BYTES * Byte.SIZE, nonce));
      cipher.updateAAD(associatedData);
      return cipher.doFinal(input);
    } catch (AEADBadTagException e) {
      throw new UnsealException(
          "the HSM key " + settings.key() + " is the wrong key, or the bytes were changed", e);
    } catch (GeneralSecurityException | ProviderException e) {
      throw new UnsealException("the HSM operation failed: " + e.getMessage(), e);
    }
  }

  private SecretKey key(Pkcs11Session hsm) throws GeneralSecurityException {
    SecretKey key = hsm.key(settings.key());
    if (key != null) {
      return key;
    }
    if (!encrypts) {
      throw new UnsealException(
          "the HSM in slot " + settings.slot() + " has no key " + settings.key());
    }
    return hsm.create(settings.key());
  }
}
