// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.WipeableSecretKey;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * HMAC (FIPS 198-1) by SunJCE, one for each thread. After each use it gets a blank key, because an
 * HMAC keeps its key XOR a constant for as long as it is keyed.
 *
 * @param algorithm such as {@code HmacSHA256}
 */
record HmacAuthentication(SchemeId id, String algorithm) implements MacScheme {
  private static final String PROVIDER = "SunJCE";
  private static final SecretKeySpec BLANK = new SecretKeySpec(new byte[1], "HMAC");
  private static final ThreadLocal<Map<String, Mac>> MACS = ThreadLocal.withInitial(HashMap::new);

  @Override
  public byte[] mac(SecretBytes key, byte[] data) {
    return key.lend(bytes -> compute(algorithm, bytes, data));
  }

  static byte[] compute(String algorithm, byte[] key, byte[] data) {
    WipeableSecretKey hmac = new WipeableSecretKey(algorithm, key);
    Mac mac = MACS.get().computeIfAbsent(algorithm, HmacAuthentication::create);
    try {
      mac.init(hmac);
      byte[] code = mac.doFinal(data);
      mac.init(BLANK);
      return code;
    } catch (GeneralSecurityException e) {
      throw new CryptoException(algorithm + " cannot compute", e);
    } finally {
      hmac.destroy();
    }
  }

  private static Mac create(String algorithm) {
    try {
      return Mac.getInstance(algorithm, PROVIDER);
    } catch (GeneralSecurityException e) {
      throw new CryptoException("this JDK has no " + algorithm + " from provider " + PROVIDER, e);
    }
  }
}
