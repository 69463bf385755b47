// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.ByteString;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.text.PemBlock;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/**
 * A kind of key by its name in Vault.
 *
 * @param bytes the size of a key for MACs, or of a number of ECDSA; else 0
 */
record TransitKeyType(String name, KeyAlgorithm algorithm, Family family, int bytes) {
  /** What Vault's parameters mean for a kind. */
  enum Family {
    CIPHER,
    HMAC,
    ECDSA,
    OTHER_PAIR,
    SECRET
  }

  /** The first is the default. Of two with one name and size, a new key gets the earlier. */
  static final List<TransitKeyType> ALL =
      List.of(
          type("aes256-gcm96", "AES_256", Family.CIPHER, 0),
          type("aes192-gcm96", "AES_192", Family.CIPHER, 0),
          type("aes128-gcm96", "AES_128", Family.CIPHER, 0),
          type("chacha20-poly1305", "CHACHA20", Family.CIPHER, 0),
          type("xchacha20-poly1305", "XCHACHA20", Family.CIPHER, 0),
          type("hmac", "HMAC_SHA256", Family.HMAC, 32),
          type("hmac", "HMAC_SHA384", Family.HMAC, 48),
          type("hmac", "HMAC_SHA512", Family.HMAC, 64),
          type("hmac", "HMAC_SHA224", Family.HMAC, 28),
          type("ed25519", "ED25519", Family.OTHER_PAIR, 0),
          type("ecdsa-p256", "EC_P256", Family.ECDSA, 32),
          type("ecdsa-p384", "EC_P384", Family.ECDSA, 48),
          type("ecdsa-p521", "EC_P521", Family.ECDSA, 66),
          type("ecdsa-secp256k1", "EC_SECP256K1", Family.ECDSA, 32),
          type("rsa-2048", "RSA_2048", Family.OTHER_PAIR, 0),
          type("rsa-3072", "RSA_3072", Family.OTHER_PAIR, 0),
          type("rsa-4096", "RSA_4096", Family.OTHER_PAIR, 0),
          type("rsa-2048", "RSA_2048_PKCS1", Family.OTHER_PAIR, 0),
          type("rsa-3072", "RSA_3072_PKCS1", Family.OTHER_PAIR, 0),
          type("rsa-4096", "RSA_4096_PKCS1", Family.OTHER_PAIR, 0));

  private static final int ED25519_BYTES = 32;
  private static final String PREFIX = "KEY_ALGORITHM_";

  private static TransitKeyType type(String name, String kind, Family family, int bytes) {
    return new TransitKeyType(name, KeyAlgorithm.valueOf(PREFIX + kind), family, bytes);
  }

  /** A kind that Vault does not have keeps its own name, as in {@code ml-dsa-65}. */
  static TransitKeyType of(KeyAlgorithm algorithm) {
    for (TransitKeyType type : ALL) {
      if (type.algorithm == algorithm) {
        return type;
      }
    }
    String name = algorithm.name().replace(PREFIX, "").replace('_', '-').toLowerCase(Locale.ROOT);
    boolean isSecret = algorithm == KeyAlgorithm.KEY_ALGORITHM_SECRET;
    return new TransitKeyType(name, algorithm, isSecret ? Family.SECRET : Family.OTHER_PAIR, 0);
  }

  /** The kind for a new key. Only keys for MACs have a size to choose. */
  static TransitKeyType read(JsonValue type, JsonValue size) {
    String name =
        VaultParameters.oneOf(
            type, ALL.stream().map(TransitKeyType::name).distinct().toArray(String[]::new));
    long asked = size.number(0);
    return ALL.stream()
        .filter(each -> each.name.equals(name))
        .filter(each -> asked == 0 || (each.family == Family.HMAC && each.bytes == asked))
        .findFirst()
        .orElseThrow(() -> size.refusal("is only for the type hmac, and must be 28, 32, 48 or 64"));
  }

  /** Vault gives the bare key of Ed25519, and PEM for all others. */
  String publicKey(ByteString der) {
    if (algorithm == KeyAlgorithm.KEY_ALGORITHM_ED25519) {
      return Base64.getEncoder()
          .encodeToString(der.substring(der.size() - ED25519_BYTES).toByteArray());
    }
    return PemBlock.ofPublicKey(der.toByteArray());
  }

  boolean isPair() {
    return family == Family.ECDSA || family == Family.OTHER_PAIR;
  }

  /** A key has one purpose. Vault's key pairs all sign, so that is theirs. */
  List<KeyUsage> usages() {
    return switch (family) {
      case CIPHER -> List.of(KeyUsage.KEY_USAGE_ENCRYPT, KeyUsage.KEY_USAGE_DECRYPT);
      case HMAC -> List.of(KeyUsage.KEY_USAGE_MAC_GENERATE, KeyUsage.KEY_USAGE_MAC_VERIFY);
      default -> List.of(KeyUsage.KEY_USAGE_SIGN, KeyUsage.KEY_USAGE_VERIFY);
    };
  }
}
