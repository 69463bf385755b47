// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.Cipher;

/**
 * The ciphers of SunJCE, one of each transformation for each thread: to make one costs several
 * times as much as to use it.
 */
final class JcaCiphers {
  private static final String PROVIDER = "SunJCE";
  private static final ThreadLocal<Map<String, Cipher>> CIPHERS =
      ThreadLocal.withInitial(HashMap::new);

  private JcaCiphers() {}

  /** The cipher of this thread. Initialize it for each operation. */
  static Cipher get(String transformation) {
    return CIPHERS.get().computeIfAbsent(transformation, JcaCiphers::create);
  }

  private static Cipher create(String transformation) {
    try {
      return Cipher.getInstance(transformation, PROVIDER);
    } catch (GeneralSecurityException e) {
      throw new CryptoException(
          "this JDK has no " + transformation + " from provider " + PROVIDER, e);
    }
  }
}
