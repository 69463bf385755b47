// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;

/** Writes public keys as RFC 7517 wants it. The values need no escapes. */
final class JsonWebKey {
  private JsonWebKey() {}

  static String of(VersionedPublicKey key) {
    return switch (key.algorithm()) {
      case "EC_P256" -> curve(key, "P-256", 32);
      case "EC_P384" -> curve(key, "P-384", 48);
      case "EC_P521" -> curve(key, "P-521", 66);
      case "EC_SECP256K1" -> curve(key, "secp256k1", 32);
      case "ED25519" -> octets(key, "Ed25519");
      case "X25519" -> octets(key, "X25519");
      case "RSA_2048", "RSA_3072", "RSA_4096" -> rsa(key);
      default ->
          throw new IllegalArgumentException(
              "there is no JSON Web Key for " + key.algorithm() + "; use PEM or DER");
    };
  }

  /** The coordinates are the end of the DER, because the cluster does not compress points. */
  private static String curve(VersionedPublicKey key, String curve, int bytes) {
    byte[] der = key.der();
    int y = der.length - bytes;
    return String.format(
        Locale.ROOT,
        """
        {"kty":"EC","crv":"%s","x":"%s","y":"%s","kid":"%s"}\
        """,
        curve,
        base64(Arrays.copyOfRange(der, y - bytes, y)),
        base64(Arrays.copyOfRange(der, y, der.length)),
        key.keyVersion());
  }

  private static String octets(VersionedPublicKey key, String curve) {
    byte[] der = key.der();
    return String.format(
        Locale.ROOT,
        """
        {"kty":"OKP","crv":"%s","x":"%s","kid":"%s"}\
        """,
        curve,
        base64(Arrays.copyOfRange(der, der.length - 32, der.length)),
        key.keyVersion());
  }

  private static String rsa(VersionedPublicKey key) {
    try {
      RSAPublicKey rsa =
          (RSAPublicKey)
              KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(key.der()));
      return String.format(
          Locale.ROOT,
          """
          {"kty":"RSA","n":"%s","e":"%s","kid":"%s"}\
          """,
          unsigned(rsa.getModulus()),
          unsigned(rsa.getPublicExponent()),
          key.keyVersion());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the cluster did not return an RSA key", e);
    }
  }

  private static String unsigned(BigInteger number) {
    byte[] bytes = number.toByteArray();
    return base64(bytes[0] == 0 ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes);
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
