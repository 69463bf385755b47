// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.api.ErrorStatusMapper;
import io.quorumkeep.node.api.operations.KeyMessages;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KmipLifecycle;
import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The Cryptographic Parameters of a request, or else those of its object.
 *
 * @param fields none if neither has any
 */
record CryptoParameters(ManagedObject object, KeyType type, Ttlv fields, ProtocolVersion version) {
  static final int OAEP = 2;
  static final int NO_PADDING = 1;
  private static final int PKCS1 = 8;
  private static final int PSS = 10;
  private static final int CMAC = 7;
  private static final int MGF1 = 1;
  private static final int SHA_224 = 5;
  private static final int SHA_256 = 6;
  private static final int SHA224_WITH_RSA = 4;
  private static final int RSASSA_PSS = 8;
  private static final int ECDSA_WITH_SHA224 = 13;

  /** Hashing, signature and HMAC algorithms each number these consecutively. */
  private static final List<Integer> SHA2_BITS = List.of(224, 256, 384, 512);

  private static final List<Tag> KNOWN =
      List.of(
          Tag.BLOCK_CIPHER_MODE,
          Tag.PADDING_METHOD,
          Tag.HASHING_ALGORITHM,
          Tag.KEY_ROLE_TYPE,
          Tag.DIGITAL_SIGNATURE_ALGORITHM,
          Tag.CRYPTOGRAPHIC_ALGORITHM,
          Tag.RANDOM_IV,
          Tag.IV_LENGTH,
          Tag.TAG_LENGTH,
          Tag.SALT_LENGTH,
          Tag.MASK_GENERATOR,
          Tag.MASK_GENERATOR_HASHING_ALGORITHM,
          Tag.P_SOURCE);

  /**
   * Reads the object of a request. Whether its State, dates and mask allow the use is for the log
   * to say.
   */
  static CompletableFuture<CryptoParameters> of(KmipCall call, KeyUseKind kind) {
    return call.describe(call.id())
        .thenApply(object -> {
          KeyType type = object.keyType();
          if (type == null || !isRightHalf(object, type, kind)) {
            throw ResultReason.INCOMPATIBLE_CRYPTOGRAPHIC_USAGE_MASK.because(
                type == null
                    ? "the cluster only stores this object, and does not compute with it"
                    : "this operation is for the other half of the key pair");
          }
          if (!Feature.KMIP_LIFECYCLE.isEnabledAt(call.session().gateway().featureLevel())) {
            requireUsable(object, kind);
          }
          Ttlv stored =
              object.read(
                  StandardAttribute.CRYPTOGRAPHIC_PARAMETERS,
                  Function.identity(),
                  Ttlv.structure(Tag.CRYPTOGRAPHIC_PARAMETERS));
          Ttlv fields =
              call.payload().read(Tag.CRYPTOGRAPHIC_PARAMETERS, Function.identity(), stored);
          return new CryptoParameters(object, type, fields.only(KNOWN), call.version());
        });
  }

  /** The log is told only the version, and not which half of it a client named. */
  private static boolean isRightHalf(ManagedObject object, KeyType type, KeyUseKind kind) {
    return !type.isPair()
        || ((object.usageMask() & kind.usage()) != 0
            && (kind.needsOnlyPublicKey() || !object.id().isPublic()));
  }

  /** Applies the log's rule, at a feature level at which the log does not. */
  private static void requireUsable(ManagedObject object, KeyUseKind kind) {
    Rejection refusal =
        KmipLifecycle.refusal(
            KeyMessages.algorithm("algorithm", object.key().getAlgorithmValue()),
            object.versionAttributes(),
            kind,
            object.now());
    if (refusal != null) {
      throw KmipErrors.of(new ApiException(ErrorStatusMapper.of(refusal, null)));
    }
  }

  ObjectId id() {
    return object.id();
  }

  /** An enumeration among the parameters; 0 if it is absent. */
  int constant(Tag tag) {
    return fields.read(tag, Ttlv::asEnumeration, 0);
  }

  void requireOwnAlgorithm() {
    int named = constant(Tag.CRYPTOGRAPHIC_ALGORITHM);
    if (named != 0 && (named == KeyType.ECDSA ? KeyType.EC : named) != type.algorithm()) {
      throw unsupported("Cryptographic Algorithm is not that of the key");
    }
  }

  void requireOaep() {
    boolean isDefault = fields.length() == 0;
    if (!isDefault
        && (constant(Tag.PADDING_METHOD) != OAEP || constant(Tag.HASHING_ALGORITHM) != SHA_256)) {
      throw unsupported("RSA encrypts only with OAEP and SHA-256");
    }
    if (!isDefault) {
      requireMgf1(SHA_256);
    }
  }

  /** From 1.4 on, a mask generator without a hash uses SHA-1. */
  private void requireMgf1(int hash) {
    int named = constant(Tag.MASK_GENERATOR_HASHING_ALGORITHM);
    int generator = constant(Tag.MASK_GENERATOR);
    if ((generator != 0 && generator != MGF1)
        || (named != hash && (named != 0 || version.isAtLeast(ProtocolVersion.V1_4)))) {
      throw unsupported(
          "Mask Generator Hashing Algorithm must be given, and be the Hashing Algorithm");
    }
  }

  /** The scheme that the parameters name; none for the key's default. */
  List<String> signatureSchemes() {
    requireOwnAlgorithm();
    int signature = constant(Tag.DIGITAL_SIGNATURE_ALGORITHM);
    int padding = signature == RSASSA_PSS ? PSS : constant(Tag.PADDING_METHOD);
    int hash = constant(Tag.HASHING_ALGORITHM);
    boolean isRsa = type.algorithm() == KeyType.RSA;
    if (signature == 0 && padding == 0 && hash == 0) {
      return List.of();
    }
    if (signature != 0 && signature != RSASSA_PSS) {
      int implied = SHA_224 + signature - (isRsa ? SHA224_WITH_RSA : ECDSA_WITH_SHA224);
      if ((hash != 0 && hash != implied) || padding == PSS) {
        throw unsupported("Digital Signature Algorithm contradicts the other parameters");
      }
      hash = implied;
      padding = isRsa ? PKCS1 : padding;
    }
    String digest = "-SHA-" + bitsOf(hash - SHA_224);
    if (!isRsa && padding <= NO_PADDING) {
      return List.of(type.core().name().replace("KEY_ALGORITHM_EC_", "ECDSA-") + digest);
    }
    if (!isRsa || (padding != PSS && padding != PKCS1)) {
      throw unsupported("Padding Method must be PSS or PKCS1 v1.5 for RSA, and absent for EC");
    }
    if (padding == PSS) {
      requireMgf1(hash);
    }
    return List.of((padding == PSS ? "RSA-PSS" : "RSA-PKCS1") + digest);
  }

  /** Whether a PSS salt has the length of the digest, as those of the cluster do. */
  boolean hasUsualSalt() {
    Ttlv salt = fields.find(Tag.SALT_LENGTH);
    return salt == null
        || salt.asInteger() == bitsOf(constant(Tag.HASHING_ALGORITHM) - SHA_224) / Byte.SIZE;
  }

  /** As {@link #signatureSchemes}. */
  List<String> macSchemes() {
    int algorithm = constant(Tag.CRYPTOGRAPHIC_ALGORITHM);
    int mode = constant(Tag.BLOCK_CIPHER_MODE);
    if (type.isHmac() && mode == 0) {
      int hash = constant(Tag.HASHING_ALGORITHM);
      int named = algorithm == 0 ? hash - SHA_224 : algorithm - KeyType.HMAC_SHA224;
      return algorithm == 0 && hash == 0 ? List.of() : List.of("HMAC-SHA-" + bitsOf(named));
    }
    if (type.isHmac()
        || (algorithm != 0 && algorithm != KeyType.AES)
        || (mode != 0 && mode != CMAC)) {
      throw unsupported("an AES key computes only CMAC, and an HMAC key only HMAC");
    }
    return List.of();
  }

  private static int bitsOf(int sha2) {
    if (sha2 < 0 || sha2 >= SHA2_BITS.size()) {
      throw unsupported("the hash must be SHA-224, SHA-256, SHA-384 or SHA-512");
    }
    return SHA2_BITS.get(sha2);
  }

  static KmipException unsupported(String why) {
    return ResultReason.UNSUPPORTED_CRYPTOGRAPHIC_PARAMETERS.because(why);
  }
}
