// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.bc.Cmac;

/** AES-CMAC (NIST SP 800-38B). */
record CmacAuthentication(SchemeId id) implements MacScheme {
  @Override
  public byte[] mac(SecretBytes key, byte[] data) {
    return key.lend(bytes -> Cmac.compute(bytes, data));
  }
}
