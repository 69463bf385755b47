// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.bc.AesGcmSiv;
import java.util.List;
import java.util.stream.IntStream;

/** The rows of {@link SchemeRegistry} for secret keys. */
final class SymmetricSchemes {
  private static final String[] AES = {"AES_128", "AES_192", "AES_256"};

  static final List<Scheme> ALL =
      List.of(
          aead(SchemeId.of(1, "AES-GCM", AES), AesGcm::seal, AesGcm::open),
          new AeadEncryption(
              SchemeId.of(2, "AES-GCM-SIV", "AES_128", "AES_256"),
              EncryptionScheme.NONCE_BYTES,
              /* deterministic= */ true,
              AesGcmSiv::seal,
              AesGcmSiv::open),
          aead(SchemeId.of(3, "ChaCha20-Poly1305", "CHACHA20"), ChaChaPoly::seal, ChaChaPoly::open),
          new AeadEncryption(
              SchemeId.of(4, "XChaCha20-Poly1305", "XCHACHA20"),
              XChaChaPoly.NONCE_BYTES,
              /* deterministic= */ false,
              XChaChaPoly::seal,
              XChaChaPoly::open),
          new AesKeyWrap(SchemeId.of(20, "AES-KWP", AES), "AES/KWP/NoPadding", 1, 1),
          new AesKeyWrap(SchemeId.of(21, "AES-KW", AES), "AES/KW/NoPadding", 8, 16),
          hmac(30, 256),
          hmac(31, 384),
          hmac(32, 512),
          hmac(34, 224),
          new CmacAuthentication(SchemeId.of(33, "AES-CMAC", AES)),
          new HkdfDerivation(SchemeId.of(40, "HKDF-SHA-256", "HMAC_SHA256"), Hkdf.SHA_256),
          new HkdfDerivation(SchemeId.of(41, "HKDF-SHA-384", "HMAC_SHA384"), Hkdf.SHA_384),
          new HkdfDerivation(SchemeId.of(42, "HKDF-SHA-512", "HMAC_SHA512"), Hkdf.SHA_512),
          new CounterDerivation(SchemeId.of(43, "KDF-CTR-HMAC-SHA-256", "HMAC_SHA256")));

  private SymmetricSchemes() {}

  /** Works with every HMAC key, and is the default for the type that names its digest. */
  private static Scheme hmac(int number, int bits) {
    String[] keyLabels =
        IntStream.of(bits, 224, 256, 384, 512).mapToObj(n -> "HMAC_SHA" + n).toArray(String[]::new);
    return new HmacAuthentication(
        SchemeId.of(number, "HMAC-SHA-" + bits, keyLabels), "HmacSHA" + bits);
  }

  private static Scheme aead(
      SchemeId id, AeadEncryption.Sealer sealer, AeadEncryption.Opener opener) {
    return new AeadEncryption(
        id, EncryptionScheme.NONCE_BYTES, /* deterministic= */ false, sealer, opener);
  }
}
