// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.key.KeyUsages.Purpose;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What kind of key. What can be done with it, and how its material is made, is in {@code
 * crypto.algorithm}; docs/reference/algorithms.md has the tables.
 */
public enum KeyAlgorithm {
  AES_128(1, 128, Sets.AES),
  AES_192(3, 192, Sets.AES),
  AES_256(2, 256, Sets.AES),
  CHACHA20(4, 256, List.of(Purpose.DATA_ENCRYPTION)),
  XCHACHA20(5, 256, List.of(Purpose.DATA_ENCRYPTION)),
  HMAC_SHA224(13, 192, List.of(Purpose.AUTHENTICATION)),
  HMAC_SHA256(10, 256, Sets.HMAC),
  HMAC_SHA384(11, 256, Sets.HMAC),
  HMAC_SHA512(12, 256, Sets.HMAC),
  /** Its strength is unknown. */
  SECRET(14, 0, List.of(Purpose.STORAGE)),
  RSA_2048(20, 112, Sets.RSA),
  RSA_3072(21, 128, Sets.RSA),
  RSA_4096(22, 128, Sets.RSA),
  RSA_2048_PKCS1(23, 112, Sets.SIGNATURE),
  RSA_3072_PKCS1(24, 128, Sets.SIGNATURE),
  RSA_4096_PKCS1(25, 128, Sets.SIGNATURE),
  EC_P256(30, 128, List.of(Purpose.SIGNATURE, Purpose.KEY_ESTABLISHMENT, Purpose.DATA_ENCRYPTION)),
  EC_P384(31, 192, Sets.SIGNATURE_OR_AGREEMENT),
  EC_P521(32, 256, Sets.SIGNATURE_OR_AGREEMENT),
  EC_SECP256K1(35, 128, Sets.SIGNATURE),
  ED25519(33, 128, Sets.SIGNATURE),
  X25519(34, 128, List.of(Purpose.KEY_ESTABLISHMENT, Purpose.DATA_ENCRYPTION)),
  ML_KEM_768(40, 192, Sets.KEY_ESTABLISHMENT),
  ML_KEM_1024(41, 256, Sets.KEY_ESTABLISHMENT),
  /** ML-KEM-768 and X25519 together: it holds as long as one of the two does. */
  X_WING(42, 128, Sets.KEY_ESTABLISHMENT),
  /** X-Wing for encryption: one key is for one purpose. */
  X_WING_AES_256(43, 128, List.of(Purpose.DATA_ENCRYPTION)),
  ML_DSA_44(50, 128, Sets.SIGNATURE),
  ML_DSA_65(51, 192, Sets.SIGNATURE),
  ML_DSA_87(52, 256, Sets.SIGNATURE),
  SLH_DSA_SHA2_128S(60, 128, Sets.SIGNATURE),
  SLH_DSA_SHA2_192S(61, 192, Sets.SIGNATURE),
  SLH_DSA_SHA2_256S(62, 256, Sets.SIGNATURE);

  private static final Set<KeyAlgorithm> SECRET_KEYS = EnumSet.range(AES_128, SECRET);

  private static final Set<KeyAlgorithm> LEGACY = EnumSet.range(RSA_2048_PKCS1, RSA_4096_PKCS1);

  private final int number;
  private final int strengthBits;

  @SuppressWarnings("ImmutableEnumChecker") // all of them are made by List.of
  private final List<Purpose> purposes;

  /** Purposes that several algorithms share. */
  private static final class Sets {
    static final List<Purpose> SIGNATURE = List.of(Purpose.SIGNATURE);
    static final List<Purpose> KEY_ESTABLISHMENT = List.of(Purpose.KEY_ESTABLISHMENT);
    static final List<Purpose> HMAC = List.of(Purpose.AUTHENTICATION, Purpose.KEY_DERIVATION);
    static final List<Purpose> RSA = List.of(Purpose.SIGNATURE, Purpose.DATA_ENCRYPTION);
    static final List<Purpose> SIGNATURE_OR_AGREEMENT =
        List.of(Purpose.SIGNATURE, Purpose.KEY_ESTABLISHMENT);
    static final List<Purpose> AES =
        List.of(
            Purpose.DATA_ENCRYPTION,
            Purpose.KEY_WRAPPING,
            Purpose.AUTHENTICATION,
            Purpose.KEY_DERIVATION);
  }

  KeyAlgorithm(int number, int strengthBits, List<Purpose> purposes) {
    this.number = number;
    this.strengthBits = strengthBits;
    this.purposes = purposes;
  }

  /** The number by which it is stored and sent; permanent. */
  public int number() {
    return number;
  }

  /**
   * The name that wrapped material is bound to. Permanent, and so are the names of the constants:
   * material that is bound to another name does not open.
   */
  public String label() {
    return name();
  }

  /** The bits of security: NIST SP 800-57 Part 1 Rev. 5, section 5.6.1. */
  public int strengthBits() {
    return strengthBits;
  }

  /** Whether it is one secret, and not a pair of a private and a public key. */
  public boolean isSecretKey() {
    return SECRET_KEYS.contains(this);
  }

  /** Whether it is only for partners who know nothing newer, so that a policy must name it. */
  public boolean isLegacy() {
    return LEGACY.contains(this);
  }

  /** The PKCS#1 v1.5 type of a plain RSA key's size; null for all other keys. */
  public @Nullable KeyAlgorithm withPkcs1() {
    return switch (this) {
      case RSA_2048 -> RSA_2048_PKCS1;
      case RSA_3072 -> RSA_3072_PKCS1;
      case RSA_4096 -> RSA_4096_PKCS1;
      default -> null;
    };
  }

  /** What a key of this kind can be for; the first is what it is for if nothing was said. */
  public List<Purpose> purposes() {
    return purposes;
  }
}
