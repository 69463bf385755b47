// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The digests of the JDK, by the names that {@link SignatureScheme#digest} gives. */
final class Digests {
  private Digests() {}

  static byte[] hash(String name, byte[] message) {
    return create(name).digest(message);
  }

  static int bytes(String name) {
    return create(name).getDigestLength();
  }

  private static MessageDigest create(String name) {
    try {
      return MessageDigest.getInstance(name);
    } catch (NoSuchAlgorithmException e) {
      throw new CryptoException("this JDK has no " + name, e);
    }
  }
}
