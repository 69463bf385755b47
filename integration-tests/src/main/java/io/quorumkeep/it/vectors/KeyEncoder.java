// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import io.quorumkeep.node.crypto.SecretBytes;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Arrays;
import java.util.Map;

/**
 * Makes PKCS#8 and SubjectPublicKeyInfo of the bare numbers that stand in vector files. They are
 * put together from their parts, because some cases have keys that no library would write.
 */
final class KeyEncoder {
  private KeyEncoder() {}

  /** How keys of a curve are written, and how many bytes a coordinate has. */
  private enum Curve {
    EC_P256(
        "308187020100301306072a8648ce3d020106082a8648ce3d030107046d306b0201010420",
        "a144034200",
        "3059301306072a8648ce3d020106082a8648ce3d030107034200",
        32),
    EC_P384(
        "3081b6020100301006072a8648ce3d020106052b8104002204819e30819b0201010430",
        "a164036200",
        "3076301006072a8648ce3d020106052b81040022036200",
        48),
    EC_P521(
        "3081ee020100301006072a8648ce3d020106052b810400230481d63081d30201010442",
        "a1818903818600",
        "30819b301006072a8648ce3d020106052b8104002303818600",
        66);

    private final String beforeNumber;
    private final String beforePoint;
    private final String beforePublicKey;
    private final int coordinate;

    Curve(String beforeNumber, String beforePoint, String beforePublicKey, int coordinate) {
      this.beforeNumber = beforeNumber;
      this.beforePoint = beforePoint;
      this.beforePublicKey = beforePublicKey;
      this.coordinate = coordinate;
    }

    byte[] point(byte[] x, byte[] y) {
      return join(new byte[] {4}, padded(x, coordinate), padded(y, coordinate));
    }
  }

  /** A private key with its public key. */
  static SecretBytes ecPair(String label, byte[] number, byte[] x, byte[] y) {
    Curve curve = Curve.valueOf(label);
    return SecretBytes.takeOwnership(
        join(
            SchemeLookup.hex(curve.beforeNumber),
            padded(number, curve.coordinate),
            SchemeLookup.hex(curve.beforePoint),
            curve.point(x, y)));
  }

  /** A private key alone. */
  static SecretBytes ecPrivate(String label, byte[] number) {
    try {
      AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
      parameters.init(new ECGenParameterSpec(label.replaceAll("EC_P(\\d+)", "secp$1r1")));
      return SecretBytes.takeOwnership(
          KeyFactory.getInstance("EC")
              .generatePrivate(
                  new ECPrivateKeySpec(
                      new BigInteger(1, number),
                      parameters.getParameterSpec(ECParameterSpec.class)))
              .getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot write an EC key", e);
    }
  }

  static byte[] ecPublic(String label, byte[] x, byte[] y) {
    Curve curve = Curve.valueOf(label);
    return join(SchemeLookup.hex(curve.beforePublicKey), curve.point(x, y));
  }

  static byte[] rsaPublic(byte[] modulus, byte[] exponent) {
    try {
      return KeyFactory.getInstance("RSA")
          .generatePublic(
              new RSAPublicKeySpec(new BigInteger(1, modulus), new BigInteger(1, exponent)))
          .getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot write an RSA key", e);
    }
  }

  static SecretBytes x25519Private(byte[] scalar) {
    return SecretBytes.takeOwnership(
        join(SchemeLookup.hex("302e020100300506032b656e04220420"), scalar));
  }

  static byte[] x25519Public(byte[] point) {
    return join(SchemeLookup.hex("302a300506032b656e032100"), point);
  }

  static SecretBytes ed25519Private(byte[] seed) {
    return SecretBytes.takeOwnership(
        join(SchemeLookup.hex("302e020100300506032b657004220420"), seed));
  }

  static byte[] ed25519Public(byte[] point) {
    return join(SchemeLookup.hex("302a300506032b6570032100"), point);
  }

  /**
   * ML-KEM keys as their seed.
   *
   * @param level the last number of the algorithm's identifier: 2 for ML-KEM-768, 3 for ML-KEM-1024
   */
  static SecretBytes mlKemPrivate(int level, byte[] seed) {
    return SecretBytes.takeOwnership(
        join(SchemeLookup.hex("3054020100300b060960864801650304040" + level + "04428040"), seed));
  }

  /** ML-DSA keys as their seed. */
  static SecretBytes mlDsaPrivate(String algorithm, byte[] seed) {
    String level = Map.of("ML-DSA-44", "11", "ML-DSA-65", "12", "ML-DSA-87", "13").get(algorithm);
    return SecretBytes.takeOwnership(
        join(SchemeLookup.hex("3034020100300b06096086480165030403" + level + "04228020"), seed));
  }

  static byte[] join(byte[]... parts) {
    byte[] whole = new byte[Arrays.stream(parts).mapToInt(part -> part.length).sum()];
    int at = 0;
    for (byte[] part : parts) {
      System.arraycopy(part, 0, whole, at, part.length);
      at += part.length;
    }
    return whole;
  }

  /** The number in at least this many bytes. */
  private static byte[] padded(byte[] number, int length) {
    byte[] shortest = new BigInteger(1, number).toByteArray();
    int zeros = shortest.length > 1 && shortest[0] == 0 ? 1 : 0;
    int digits = shortest.length - zeros;
    byte[] result = new byte[Math.max(length, digits)];
    System.arraycopy(shortest, zeros, result, result.length - digits, digits);
    return result;
  }
}
