// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.bc.PairFormats;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All kinds of keys. A label is permanent: material is bound to it. Rows are only added. */
public final class KeyKinds {
  private static final int MAX_HMAC_BYTES = 1024;

  private static final List<KeyKind> ALL =
      List.of(
          SecretKind.ofLength("AES_128", 16),
          SecretKind.ofLength("AES_192", 24),
          SecretKind.ofLength("AES_256", 32),
          SecretKind.ofLength("CHACHA20", 32),
          SecretKind.ofLength("XCHACHA20", 32),
          new SecretKind("HMAC_SHA256", 32, 32, MAX_HMAC_BYTES),
          new SecretKind("HMAC_SHA384", 32, 48, MAX_HMAC_BYTES),
          new SecretKind("HMAC_SHA512", 32, 64, MAX_HMAC_BYTES),
          new RsaKind("RSA_2048", 2048),
          new RsaKind("RSA_3072", 3072),
          new RsaKind("RSA_4096", 4096),
          new RsaKind("RSA_2048_PKCS1", 2048),
          new RsaKind("RSA_3072_PKCS1", 3072),
          new RsaKind("RSA_4096_PKCS1", 4096),
          new PairKind("EC_P256", PairFormats.EC_P256),
          new PairKind("EC_P384", PairFormats.EC_P384),
          new PairKind("EC_P521", PairFormats.EC_P521),
          new PairKind("ED25519", PairFormats.ED25519),
          new PairKind("X25519", PairFormats.X25519),
          new PairKind("ML_KEM_768", PairFormats.ML_KEM_768),
          new PairKind("ML_KEM_1024", PairFormats.ML_KEM_1024),
          new PairKind("X_WING", PairFormats.X_WING),
          new PairKind("X_WING_AES_256", PairFormats.X_WING),
          new PairKind("ML_DSA_44", PairFormats.ML_DSA_44),
          new PairKind("ML_DSA_65", PairFormats.ML_DSA_65),
          new PairKind("ML_DSA_87", PairFormats.ML_DSA_87),
          new PairKind("SLH_DSA_SHA2_128S", PairFormats.SLH_DSA_SHA2_128S),
          new PairKind("SLH_DSA_SHA2_192S", PairFormats.SLH_DSA_SHA2_192S),
          new PairKind("SLH_DSA_SHA2_256S", PairFormats.SLH_DSA_SHA2_256S));

  private KeyKinds() {}

  /** All kinds, in the order of the documentation. */
  public static List<KeyKind> all() {
    return ALL;
  }

  /**
   * The kind with this label.
   *
   * @throws IllegalArgumentException if there is none; ask {@link #find} if that can be
   */
  public static KeyKind of(String label) {
    KeyKind kind = find(label);
    if (kind == null) {
      throw new IllegalArgumentException("unknown key type " + label);
    }
    return kind;
  }

  /** The kind with this label, or null. */
  public static @Nullable KeyKind find(String label) {
    for (KeyKind kind : ALL) {
      if (kind.label().equals(label)) {
        return kind;
      }
    }
    return null;
  }
}
