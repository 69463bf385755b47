// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.SecretBytes;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;

/**
 * An RSA key that everybody knows, for the self-test alone: to make one for each test would take
 * too long.
 */
final class RsaSelfTestKey {
  private static final BigInteger P =
      new BigInteger(
          "f3438e211886a9a69a4b8a28f8e9d8bfd56d783e05f8310b6b47f25141f8091b"
              + "a74de5951d5d77854e21ab6daf6560eb2cab114e3de9a8b958548783106fbeed"
              + "b33e11e33ea731ed3b8300716e650a1927b0e63dc0f3b36ecfe7013fa6a6442d"
              + "6394bd3f8eacac50c6c04768d488dd1a7fd83e91834fd8842bedf23ac7aa0b59",
          16);
  private static final BigInteger Q =
      new BigInteger(
          "f2677691137fad704f070f77a417d88b8421c20646536348d020fd4463134574"
              + "8fc6989fcb61459d92ed94689eb3b511937762f4d30ac11eb95bb54100db8733"
              + "20af4c30f728908a3f7956fe09358825d27371deca55cc0ca03e0796aa0695d4"
              + "c5189036779176b170847e131a784ea6845ae48595142d59fe9f782920fd69dd",
          16);

  private RsaSelfTestKey() {}

  /** The key as PKCS#8. */
  static SecretBytes material() {
    BigInteger open = RSAKeyGenParameterSpec.F4;
    BigInteger beforeP = P.subtract(BigInteger.ONE);
    BigInteger beforeQ = Q.subtract(BigInteger.ONE);
    BigInteger secret = open.modInverse(beforeP.multiply(beforeQ));
    RSAPrivateCrtKeySpec key =
        new RSAPrivateCrtKeySpec(
            P.multiply(Q),
            open,
            secret,
            P,
            Q,
            secret.mod(beforeP),
            secret.mod(beforeQ),
            Q.modInverse(P));
    try {
      return SecretBytes.takeOwnership(
          KeyFactory.getInstance("RSA", "SunRsaSign").generatePrivate(key).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new CryptoException("this JDK has no RSA from provider SunRsaSign", e);
    }
  }
}
