// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.v1.KeyAlgorithm;

/** What clients know of an algorithm. The API tells only its name. */
public final class AlgorithmFacts {
  private static final String UNKNOWN = "not known to this program";

  private static final String OF_SECRET = "unknown: an opaque secret";

  private AlgorithmFacts() {}

  static String strength(KeyAlgorithm algorithm) {
    if (algorithm == KeyAlgorithm.KEY_ALGORITHM_SECRET) {
      return OF_SECRET;
    }
    int bits = strengthBits(algorithm);
    return bits == 0 ? UNKNOWN : Integer.toString(bits);
  }

  /** As the namespace policies count it; 0 if this program does not know the algorithm. */
  public static int strengthBits(KeyAlgorithm algorithm) {
    return switch (ReportTextFormatter.constant(algorithm, "KEY_ALGORITHM_")) {
      case "RSA_2048", "RSA_2048_PKCS1" -> 112;
      case "AES_128", "RSA_3072", "RSA_4096", "RSA_3072_PKCS1", "RSA_4096_PKCS1" -> 128;
      case "EC_P256", "ED25519", "X25519", "X_WING", "X_WING_AES_256" -> 128;
      case "EC_SECP256K1", "ML_DSA_44", "SLH_DSA_SHA2_128S" -> 128;
      case "AES_192", "EC_P384", "ML_KEM_768", "ML_DSA_65", "SLH_DSA_SHA2_192S" -> 192;
      case "HMAC_SHA224" -> 192;
      case "AES_256", "CHACHA20", "XCHACHA20", "HMAC_SHA256", "HMAC_SHA384", "HMAC_SHA512" -> 256;
      case "EC_P521", "ML_KEM_1024", "ML_DSA_87", "SLH_DSA_SHA2_256S" -> 256;
      default -> 0;
    };
  }

  static String againstQuantumComputers(KeyAlgorithm algorithm) {
    return switch (ReportTextFormatter.constant(algorithm, "KEY_ALGORITHM_").split("_", -1)[0]) {
      case "AES", "CHACHA20", "XCHACHA20", "HMAC" -> "symmetric: weakened, but not broken";
      case "RSA", "EC", "ED25519", "X25519" -> "BROKEN by one";
      case "ML", "SLH" -> "designed to resist one";
      case "X" -> "hybrid: its ML-KEM part is designed to resist one";
      case "SECRET" -> OF_SECRET;
      default -> UNKNOWN;
    };
  }
}
