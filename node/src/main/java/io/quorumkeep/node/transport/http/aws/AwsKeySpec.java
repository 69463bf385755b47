// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What AWS calls the kinds of keys, and what each can do here. */
@SuppressWarnings("ImmutableEnumChecker") // the lists cannot be changed
enum AwsKeySpec {
  SYMMETRIC_DEFAULT("SYMMETRIC_DEFAULT", "AES_256", "AES_192", "AES_128", "CHACHA20", "XCHACHA20"),
  HMAC_224("HMAC_SHA_224", "HMAC_SHA224"),
  HMAC_256("HMAC_SHA_256", "HMAC_SHA256"),
  HMAC_384("HMAC_SHA_384", "HMAC_SHA384"),
  HMAC_512("HMAC_SHA_512", "HMAC_SHA512"),
  RSA_2048("RSA.*", "RSA_2048", "RSA_2048_PKCS1"),
  RSA_3072("RSA.*", "RSA_3072", "RSA_3072_PKCS1"),
  RSA_4096("RSA.*", "RSA_4096", "RSA_4096_PKCS1"),
  ECC_NIST_P256("ECDSA_SHA_256|ECDH", "EC_P256"),
  ECC_NIST_P384("ECDSA_SHA_384|ECDH", "EC_P384"),
  ECC_NIST_P521("ECDSA_SHA_512|ECDH", "EC_P521"),
  ECC_SECG_P256K1("ECDSA_SHA_256", "EC_SECP256K1"),
  ECC_NIST_EDWARDS25519("ED25519_SHA_512", "ED25519"),
  ML_DSA_44("ML_DSA_SHAKE_256", "ML_DSA_44"),
  ML_DSA_65("ML_DSA_SHAKE_256", "ML_DSA_65"),
  ML_DSA_87("ML_DSA_SHAKE_256", "ML_DSA_87");

  private static final String PKCS1 = "_PKCS1";

  private final List<AwsAlgorithm> algorithms;
  private final List<KeyAlgorithm> kinds;

  /**
   * One row.
   *
   * @param algorithms a pattern for their names
   * @param kinds the first is that of new keys
   */
  AwsKeySpec(String algorithms, String... kinds) {
    this.algorithms =
        Stream.of(AwsAlgorithm.values()).filter(each -> each.name().matches(algorithms)).toList();
    this.kinds =
        Stream.of(kinds).map(kind -> KeyAlgorithm.valueOf("KEY_ALGORITHM_" + kind)).toList();
  }

  /** Null for a kind that AWS does not know. */
  static @Nullable AwsKeySpec of(KeyAlgorithm kind) {
    return Stream.of(values()).filter(each -> each.kinds.contains(kind)).findFirst().orElse(null);
  }

  static List<AwsKeySpec> pairs() {
    return Stream.of(values()).filter(each -> each.compareTo(RSA_2048) >= 0).toList();
  }

  /** Writes what a key is and what it can do, as far as AWS has names for that. */
  static void describe(JsonOutput out, KeyAlgorithm kind, List<KeyUsage> usages) {
    AwsKeySpec spec = of(kind);
    AwsKeyUsage usage = AwsKeyUsage.of(usages);
    if (spec != null) {
      out.text("KeySpec", spec.name()).text("CustomerMasterKeySpec", spec.name());
    }
    if (usage != null) {
      out.text("KeyUsage", usage.name())
          .texts(usage.algorithmsField(), spec == null ? List.of() : spec.algorithms(kind, usage));
    }
  }

  /** The kind of new keys. */
  KeyAlgorithm kind() {
    return kinds.get(0);
  }

  /** A key of a PKCS1 type signs only by PKCS#1 v1.5. */
  List<String> algorithms(KeyAlgorithm kind, AwsKeyUsage usage) {
    return algorithms.stream()
        .filter(each -> each.usage() == usage)
        .map(AwsAlgorithm::name)
        .filter(name -> name.contains(PKCS1) || !kind.name().contains(PKCS1))
        .toList();
  }
}
