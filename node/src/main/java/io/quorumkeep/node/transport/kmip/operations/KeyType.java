// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.api.operations.KeyUsageMessages;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A key type of the cluster as KMIP names it.
 *
 * @param algorithm its Cryptographic Algorithm
 * @param bits its Cryptographic Length; an imported HMAC key may have another
 * @param curve its Recommended Curve, or 0
 */
record KeyType(KeyAlgorithm core, int algorithm, int bits, int curve) {
  static final int AES = 0x03;
  static final int RSA = 0x04;
  static final int ECDSA = 0x06;
  static final int HMAC_SHA224 = 0x08;
  static final int HMAC_SHA512 = 0x0B;
  static final int EC = 0x1A;

  // Bits of the Cryptographic Usage Mask.
  static final int ENCRYPTS = KeyUsages.ENCRYPT | KeyUsages.DECRYPT;
  private static final int SIGNS = KeyUsages.SIGN | KeyUsages.VERIFY;
  private static final int MACS = KeyUsages.MAC_GENERATE | KeyUsages.MAC_VERIFY;

  private static final List<KeyType> ALL =
      List.of(
          of("AES_128", AES, 128, 0),
          of("AES_192", AES, 192, 0),
          of("AES_256", AES, 256, 0),
          of("HMAC_SHA224", HMAC_SHA224, 224, 0),
          of("HMAC_SHA256", 0x09, 256, 0),
          of("HMAC_SHA384", 0x0A, 384, 0),
          of("HMAC_SHA512", HMAC_SHA512, 512, 0),
          of("RSA_2048", RSA, 2048, 0),
          of("RSA_3072", RSA, 3072, 0),
          of("RSA_4096", RSA, 4096, 0),
          of("RSA_2048_PKCS1", RSA, 2048, 0),
          of("RSA_3072_PKCS1", RSA, 3072, 0),
          of("RSA_4096_PKCS1", RSA, 4096, 0),
          of("EC_P256", EC, 256, 0x07),
          of("EC_P384", EC, 384, 0x0A),
          of("EC_P521", EC, 521, 0x0D),
          of("EC_SECP256K1", EC, 256, 0x19));

  private static KeyType of(String name, int algorithm, int bits, int curve) {
    return new KeyType(KeyAlgorithm.valueOf("KEY_ALGORITHM_" + name), algorithm, bits, curve);
  }

  /** Null for a secret, and for a key type that KMIP does not have. */
  static @Nullable KeyType of(KeyAlgorithm core) {
    return ALL.stream().filter(type -> type.core == core).findFirst().orElse(null);
  }

  /** The first type with these values, of which 0 stands for any; null if there is none. */
  static @Nullable KeyType find(int algorithm, int bits, int curve) {
    return ALL.stream()
        .filter(type -> type.algorithm == (algorithm == ECDSA ? EC : algorithm))
        .filter(type -> (bits == 0 || type.bits == bits) && (curve == 0 || type.curve == curve))
        .findFirst()
        .orElse(null);
  }

  boolean isPair() {
    return algorithm == RSA || algorithm == EC;
  }

  boolean isHmac() {
    return algorithm >= HMAC_SHA224 && algorithm <= HMAC_SHA512;
  }

  ObjectType objectType(boolean isPublic) {
    if (!isPair()) {
      return ObjectType.SYMMETRIC_KEY;
    }
    return isPublic ? ObjectType.PUBLIC_KEY : ObjectType.PRIVATE_KEY;
  }

  /** A key has one purpose. Of those that a mask asks for, it gets encryption first. */
  List<KeyUsage> usagesFor(int mask) {
    int purpose = isPair() ? SIGNS : MACS;
    if (algorithm == AES
        ? (mask & (ENCRYPTS | MACS)) == 0 || (mask & ENCRYPTS) != 0
        : algorithm == RSA && (mask & ENCRYPTS) != 0) {
      purpose = ENCRYPTS;
    }
    return KeyUsageMessages.usages(new KeyUsages(purpose));
  }

  /** The mask of a half that was given none: what the cluster would do with it. */
  int defaultMask(List<KeyUsage> usages, boolean isPublic) {
    int mask = KeyUsageMessages.maskOf(usages);
    int ofPublicKey = KeyUsages.ENCRYPT | KeyUsages.VERIFY;
    return isPair() ? mask & (isPublic ? ofPublicKey : ~ofPublicKey) : mask;
  }
}
