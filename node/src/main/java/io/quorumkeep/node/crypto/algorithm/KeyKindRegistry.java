// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.bc.KeyPairFormats;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All kinds of keys. A label is permanent: material is bound to it. Rows are only added. */
public final class KeyKindRegistry {
  private static final int MAX_HMAC_BYTES = 1024;

  private static final List<KeyKind> ALL =
      List.of(
          SecretKeyKind.ofLength("AES_128", 16),
          SecretKeyKind.ofLength("AES_192", 24),
          SecretKeyKind.ofLength("AES_256", 32),
          SecretKeyKind.ofLength("CHACHA20", 32),
          SecretKeyKind.ofLength("XCHACHA20", 32),
          new SecretKeyKind("HMAC_SHA224", 28, 28, MAX_HMAC_BYTES),
          new SecretKeyKind("HMAC_SHA256", 32, 32, MAX_HMAC_BYTES),
          new SecretKeyKind("HMAC_SHA384", 32, 48, MAX_HMAC_BYTES),
          new SecretKeyKind("HMAC_SHA512", 32, 64, MAX_HMAC_BYTES),
          new OpaqueKind(),
          new RsaKeyKind("RSA_2048", 2048),
          new RsaKeyKind("RSA_3072", 3072),
          new RsaKeyKind("RSA_4096", 4096),
          new RsaKeyKind("RSA_2048_PKCS1", 2048),
          new RsaKeyKind("RSA_3072_PKCS1", 3072),
          new RsaKeyKind("RSA_4096_PKCS1", 4096),
          new KeyPairKind("EC_P256", KeyPairFormats.EC_P256),
          new KeyPairKind("EC_P384", KeyPairFormats.EC_P384),
          new KeyPairKind("EC_P521", KeyPairFormats.EC_P521),
          new KeyPairKind("EC_SECP256K1", KeyPairFormats.EC_SECP256K1),
          new KeyPairKind("ED25519", KeyPairFormats.ED25519),
          new KeyPairKind("X25519", KeyPairFormats.X25519),
          new KeyPairKind("ML_KEM_768", KeyPairFormats.ML_KEM_768),
          new KeyPairKind("ML_KEM_1024", KeyPairFormats.ML_KEM_1024),
          new KeyPairKind("X_WING", KeyPairFormats.X_WING),
          new KeyPairKind("X_WING_AES_256", KeyPairFormats.X_WING),
          new KeyPairKind("ML_DSA_44", KeyPairFormats.ML_DSA_44),
          new KeyPairKind("ML_DSA_65", KeyPairFormats.ML_DSA_65),
          new KeyPairKind("ML_DSA_87", KeyPairFormats.ML_DSA_87),
          new KeyPairKind("SLH_DSA_SHA2_128S", KeyPairFormats.SLH_DSA_SHA2_128S),
          new KeyPairKind("SLH_DSA_SHA2_192S", KeyPairFormats.SLH_DSA_SHA2_192S),
          new KeyPairKind("SLH_DSA_SHA2_256S", KeyPairFormats.SLH_DSA_SHA2_256S));

  private KeyKindRegistry() {}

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
