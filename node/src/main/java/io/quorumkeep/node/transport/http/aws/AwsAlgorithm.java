// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import java.util.List;
import java.util.stream.Stream;

/** The algorithms that requests name, each with the schemes of the cluster that are the same. */
@SuppressWarnings("ImmutableEnumChecker") // the lists cannot be changed
enum AwsAlgorithm {
  SYMMETRIC_DEFAULT(
      AwsKeyUsage.ENCRYPT_DECRYPT,
      "AES-GCM",
      "AES-GCM-SIV",
      "ChaCha20-Poly1305",
      "XChaCha20-Poly1305"),
  RSAES_OAEP_SHA_256(AwsKeyUsage.ENCRYPT_DECRYPT, "RSA-OAEP-SHA-256"),
  // In the order of AWS: cosign takes the first.
  RSASSA_PKCS1_V1_5_SHA_256(AwsKeyUsage.SIGN_VERIFY, "RSA-PKCS1-SHA-256"),
  RSASSA_PKCS1_V1_5_SHA_384(AwsKeyUsage.SIGN_VERIFY, "RSA-PKCS1-SHA-384"),
  RSASSA_PKCS1_V1_5_SHA_512(AwsKeyUsage.SIGN_VERIFY, "RSA-PKCS1-SHA-512"),
  RSASSA_PSS_SHA_256(AwsKeyUsage.SIGN_VERIFY, "RSA-PSS-SHA-256"),
  RSASSA_PSS_SHA_384(AwsKeyUsage.SIGN_VERIFY, "RSA-PSS-SHA-384"),
  RSASSA_PSS_SHA_512(AwsKeyUsage.SIGN_VERIFY, "RSA-PSS-SHA-512"),
  ECDSA_SHA_256(AwsKeyUsage.SIGN_VERIFY, "ECDSA-P256-SHA-256", "ECDSA-SECP256K1-SHA-256"),
  ECDSA_SHA_384(AwsKeyUsage.SIGN_VERIFY, "ECDSA-P384-SHA-384"),
  ECDSA_SHA_512(AwsKeyUsage.SIGN_VERIFY, "ECDSA-P521-SHA-512"),
  ED25519_SHA_512(AwsKeyUsage.SIGN_VERIFY, "Ed25519"),
  ML_DSA_SHAKE_256(AwsKeyUsage.SIGN_VERIFY, "ML-DSA-44", "ML-DSA-65", "ML-DSA-87"),
  HMAC_SHA_224(AwsKeyUsage.GENERATE_VERIFY_MAC, "HMAC-SHA-224"),
  HMAC_SHA_256(AwsKeyUsage.GENERATE_VERIFY_MAC, "HMAC-SHA-256"),
  HMAC_SHA_384(AwsKeyUsage.GENERATE_VERIFY_MAC, "HMAC-SHA-384"),
  HMAC_SHA_512(AwsKeyUsage.GENERATE_VERIFY_MAC, "HMAC-SHA-512"),
  ECDH(AwsKeyUsage.KEY_AGREEMENT, "ECDH-P256", "ECDH-P384", "ECDH-P521");

  private final AwsKeyUsage usage;
  private final List<String> schemes;

  AwsAlgorithm(AwsKeyUsage usage, String... schemes) {
    this.usage = usage;
    this.schemes = List.of(schemes);
  }

  /** The algorithm that a parameter names. Only that of encryption has a default. */
  static AwsAlgorithm of(KmsCall call, String parameter, AwsKeyUsage usage) {
    if (usage == AwsKeyUsage.ENCRYPT_DECRYPT && !call.get(parameter).isPresent()) {
      return SYMMETRIC_DEFAULT;
    }
    return call.oneOf(parameter, Stream.of(values()).filter(each -> each.usage == usage).toList());
  }

  AwsKeyUsage usage() {
    return usage;
  }

  List<String> schemes() {
    return schemes;
  }
}
