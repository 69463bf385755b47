// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.jca;

import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the cluster signs with a kind of key, and what Java calls that.
 *
 * @param kind of the key, as the cluster calls it
 * @param keyAlgorithm as a {@link java.security.KeyFactory} calls it
 * @param digest the hash function whose result is sent; null if the message itself is needed
 * @param names by which a {@link java.security.Signature} is asked for; the first says all
 */
record SigningScheme(
    String kind, String keyAlgorithm, @Nullable String digest, List<String> names) {
  private static final String PSS = "RSASSA-PSS";

  static final List<SigningScheme> ALL =
      List.of(
          of("RSA_2048", "RSA", "SHA-256", "SHA256withRSAandMGF1", PSS),
          of("RSA_3072", "RSA", "SHA-384", "SHA384withRSAandMGF1", PSS),
          of("RSA_4096", "RSA", "SHA-512", "SHA512withRSAandMGF1", PSS),
          of("EC_P256", "EC", "SHA-256", "SHA256withECDSA"),
          of("EC_P384", "EC", "SHA-384", "SHA384withECDSA"),
          of("EC_P521", "EC", "SHA-512", "SHA512withECDSA"),
          of("EC_SECP256K1", "EC", "SHA-256", "SHA256withECDSA"),
          of("ED25519", "EdDSA", null, "Ed25519", "EdDSA"),
          of("ML_DSA_44", "ML-DSA", null, "ML-DSA-44", "ML-DSA"),
          of("ML_DSA_65", "ML-DSA", null, "ML-DSA-65", "ML-DSA"),
          of("ML_DSA_87", "ML-DSA", null, "ML-DSA-87", "ML-DSA"),
          of("SLH_DSA_SHA2_128S", "SLH-DSA", null, "SLH-DSA-SHA2-128S", "SLH-DSA"),
          of("SLH_DSA_SHA2_192S", "SLH-DSA", null, "SLH-DSA-SHA2-192S", "SLH-DSA"),
          of("SLH_DSA_SHA2_256S", "SLH-DSA", null, "SLH-DSA-SHA2-256S", "SLH-DSA"));

  private static SigningScheme of(
      String kind, String keyAlgorithm, @Nullable String digest, String... names) {
    return new SigningScheme(kind, keyAlgorithm, digest, List.of(names));
  }

  /** Whether {@code name} asks for this scheme; Java does not look at capitals. */
  boolean isCalled(String name) {
    return names.stream().anyMatch(name::equalsIgnoreCase);
  }

  /** What says the same about RSA-PSS in Java's terms; null for all others. */
  @Nullable PSSParameterSpec parameters() {
    if (digest == null || !names.contains(PSS)) {
      return null;
    }
    int saltBytes = Integer.parseInt(digest.substring("SHA-".length())) / Byte.SIZE;
    return new PSSParameterSpec(
        digest,
        "MGF1",
        new MGF1ParameterSpec(digest),
        saltBytes,
        PSSParameterSpec.TRAILER_FIELD_BC);
  }
}
