// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import org.bouncycastle.crypto.macs.CMac;
import org.bouncycastle.crypto.params.KeyParameter;

/** AES-CMAC (NIST SP 800-38B), which the JDK does not have. */
public final class Cmac {
  private Cmac() {}

  /** The authentication code of {@code data}, 16 bytes. */
  public static byte[] compute(byte[] key, byte[] data) {
    try (JcaAesEngine aes = new JcaAesEngine()) {
      CMac cmac = new CMac(aes);
      cmac.init(new KeyParameter(key));
      cmac.update(data, 0, data.length);
      byte[] code = new byte[cmac.getMacSize()];
      cmac.doFinal(code, 0);
      return code;
    }
  }
}
