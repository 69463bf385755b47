// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The seal of a hardware security module: AES-256-GCM with a key that never leaves an HSM
 * (PKCS#11).
 *
 * <p>The first sealing makes the key if the HSM has none with that label. Unsealing never does,
 * because a new key opens nothing.
 *
 * <p>Each use logs in again, but none does after a wrong PIN.
 */
public final class HsmSeal implements Seal {
  private static final byte FORMAT = 1;
  private static final int CIPHERTEXT_AT = 1 + AesGcm.NONCE_BYTES;

  private final HsmSettings settings;
  private final EntropySource entropy;
  private final Worker worker;
  private Pkcs11Session.@Nullable WrongPinException wrongPin;

  /** Does not ask the HSM for anything yet. */
  public HsmSeal(HsmSettings settings, EntropySource entropy) {
    this(settings, entropy, HsmSubprocess::run);
  }

  HsmSeal(HsmSettings settings, EntropySource entropy, Worker worker) {
    this.settings = settings;
    this.entropy = entropy;
    this.worker = worker;
  }

  /** Where the work of an HSM is done. */
  interface Worker {
    byte[] run(HsmRequest request, byte[] input);
  }

  @Override
  public synchronized byte[] seal(SecretBytes plaintext, byte[] associatedData) {
    byte[] nonce = entropy.bytes(AesGcm.NONCE_BYTES);
    byte[] ciphertext =
        plaintext.lend(clear -> run(/* encrypts= */ true, nonce, associatedData, clear));
    return ByteBuffer.allocate(CIPHERTEXT_AT + ciphertext.length)
        .put(FORMAT)
        .put(nonce)
        .put(ciphertext)
        .array();
  }

  @Override
  public synchronized SecretBytes unseal(byte[] sealed, byte[] associatedData) {
    if (sealed.length < CIPHERTEXT_AT + AesGcm.TAG_BYTES || sealed[0] != FORMAT) {
      throw new UnsealException("the bytes were not sealed with an HSM");
    }
    byte[] nonce = Arrays.copyOfRange(sealed, 1, CIPHERTEXT_AT);
    byte[] ciphertext = Arrays.copyOfRange(sealed, CIPHERTEXT_AT, sealed.length);
    return SecretBytes.takeOwnership(run(/* encrypts= */ false, nonce, associatedData, ciphertext));
  }

  private byte[] run(boolean encrypts, byte[] nonce, byte[] associatedData, byte[] input) {
    if (wrongPin != null) {
      throw new UnsealException(String.valueOf(wrongPin.getMessage()), wrongPin);
    }
    try {
      return worker.run(new HsmRequest(settings, encrypts, nonce, associatedData), input);
    } catch (Pkcs11Session.WrongPinException e) {
      wrongPin = e;
      throw e;
    }
  }

  /** There is nothing to forget: the key is in the HSM, and nobody stays logged in. */
  @Override
  public void close() {}

  @Override
  public String toString() {
    return "HsmSeal(slot " + settings.slot() + ", key " + settings.key() + ", redacted)";
  }
}
