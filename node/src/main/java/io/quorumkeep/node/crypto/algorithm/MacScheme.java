// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;
import java.security.MessageDigest;

/** Authenticates data by a secret that both sides have. */
public interface MacScheme extends Scheme {
  /** The authentication code of {@code data}, in full length. */
  byte[] mac(SecretBytes key, byte[] data);

  /** Whether {@code code} belongs to {@code data}, in a time that does not depend on its bytes. */
  default boolean verify(SecretBytes key, byte[] data, byte[] code) {
    return MessageDigest.isEqual(mac(key, data), code);
  }
}
