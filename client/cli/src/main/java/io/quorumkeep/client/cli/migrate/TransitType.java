// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The key types of the transit engine that the cluster has too. */
enum TransitType {
  AES128_GCM96(KeyAlgorithm.KEY_ALGORITHM_AES_128, Purpose.ENCRYPT, ""),
  AES256_GCM96(KeyAlgorithm.KEY_ALGORITHM_AES_256, Purpose.ENCRYPT, ""),
  CHACHA20_POLY1305(KeyAlgorithm.KEY_ALGORITHM_CHACHA20, Purpose.ENCRYPT, ""),
  XCHACHA20_POLY1305(KeyAlgorithm.KEY_ALGORITHM_XCHACHA20, Purpose.ENCRYPT, ""),
  HMAC(KeyAlgorithm.KEY_ALGORITHM_HMAC_SHA256, Purpose.MAC, ""),
  ED25519(KeyAlgorithm.KEY_ALGORITHM_ED25519, Purpose.SIGN, "Ed25519"),
  ECDSA_P256(KeyAlgorithm.KEY_ALGORITHM_EC_P256, Purpose.SIGN, "ECDSA-P256-SHA-256"),
  ECDSA_P384(KeyAlgorithm.KEY_ALGORITHM_EC_P384, Purpose.SIGN, "ECDSA-P384-SHA-384"),
  ECDSA_P521(KeyAlgorithm.KEY_ALGORITHM_EC_P521, Purpose.SIGN, "ECDSA-P521-SHA-512"),
  RSA_2048(KeyAlgorithm.KEY_ALGORITHM_RSA_2048, null, "RSA-PSS-SHA-256"),
  RSA_3072(KeyAlgorithm.KEY_ALGORITHM_RSA_3072, null, "RSA-PSS-SHA-256"),
  RSA_4096(KeyAlgorithm.KEY_ALGORITHM_RSA_4096, null, "RSA-PSS-SHA-256");

  /** What a key is for. In the cluster, a key has only one. */
  enum Purpose {
    ENCRYPT,
    SIGN,
    MAC;

    List<KeyUsage> usages() {
      return switch (this) {
        case ENCRYPT -> List.of(KeyUsage.KEY_USAGE_ENCRYPT, KeyUsage.KEY_USAGE_DECRYPT);
        case SIGN -> List.of(KeyUsage.KEY_USAGE_SIGN, KeyUsage.KEY_USAGE_VERIFY);
        case MAC -> List.of(KeyUsage.KEY_USAGE_MAC_GENERATE, KeyUsage.KEY_USAGE_MAC_VERIFY);
      };
    }
  }

  private final KeyAlgorithm algorithm;
  private final @Nullable Purpose purpose;
  private final String signatureScheme;

  TransitType(KeyAlgorithm algorithm, @Nullable Purpose purpose, String signatureScheme) {
    this.algorithm = algorithm;
    this.purpose = purpose;
    this.signatureScheme = signatureScheme;
  }

  /** The type with Vault's name, such as "aes256-gcm96". */
  static Optional<TransitType> named(String name) {
    return Stream.of(values())
        .filter(type -> type.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(name))
        .findFirst();
  }

  KeyAlgorithm algorithm() {
    return algorithm;
  }

  /** Empty for RSA, with which Vault both encrypts and signs. */
  Optional<Purpose> purpose() {
    return Optional.ofNullable(purpose);
  }

  boolean isRsa() {
    return purpose == null;
  }

  boolean isKeyPair() {
    return !signatureScheme.isEmpty();
  }

  boolean isCipher() {
    return purpose == Purpose.ENCRYPT;
  }

  /** The scheme with which signatures are checked. */
  String signatureScheme() {
    return signatureScheme;
  }

  /** Vault's name for the hash of that scheme. Ed25519 ignores it. */
  String signatureHash() {
    int at = signatureScheme.indexOf("SHA-");
    return "sha2-" + (at < 0 ? "256" : signatureScheme.substring(at + "SHA-".length()));
  }
}
