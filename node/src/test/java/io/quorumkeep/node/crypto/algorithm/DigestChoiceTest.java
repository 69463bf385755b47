// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every SHA-2 digest works with ECDSA, RSA and HMAC keys. */
class DigestChoiceTest {
  private static final EntropySource ENTROPY = new SystemEntropy();

  /** The message and the P-256 key of RFC 6979, appendix A.2.5. */
  private static final byte[] MESSAGE = "sample".getBytes(US_ASCII);

  private static final BigInteger SCALAR =
      new BigInteger("c9afa9d845ba75166b5c215767b1d6934e50c3db36e89b127b8a622b120f6721", 16);

  /** The answers are the last bytes of OpenSSL's deterministic signatures. */
  @ParameterizedTest
  @CsvSource({
    "P256, secp256r1, 224, 9f070aa432a4acc918bea988bf75c74c",
    "P256, secp256r1, 256, f3e900dbb9aff4064dc4ab2f843acda8",
    "P256, secp256r1, 384, 4ddd7149a74b95b9261f13abde940954",
    "P256, secp256r1, 512, 49c028114f2460f96554f61fae3302fe",
    "P384, secp384r1, 224, e5d4565a1478477249d99b0894eb13a8",
    "P384, secp384r1, 256, 8795b37dbf5c21aa3d677d2f5b912969",
    "P384, secp384r1, 384, 2cdad65e4f112ceffa4a42f7bec50490",
    "P384, secp384r1, 512, 439c1bacd9888068f1db7a9a8bd1a9c8",
    "P521, secp521r1, 224, f801f9de87c29fa3aeabc626aadacf55",
    "P521, secp521r1, 256, cf744ccdee74393353e12e51a675c22d",
    "P521, secp521r1, 384, 15523f1610badd3dd976e77cf4ab8a82",
    "P521, secp521r1, 512, a66a1d0f980f0360968f1c2c51e05170",
    "SECP256K1, secp256k1, 224, 2e4f169cafcae3152677c523d1c1ef39",
    "SECP256K1, secp256k1, 256, a6e05074d85863d4056ce89b02bfab69",
    "SECP256K1, secp256k1, 384, 0b01e96f18425a2a4f2f74b0f6f57abc",
    "SECP256K1, secp256k1, 512, 5ce94ff89c90b0db22f5e3e01f88cc04"
  })
  void givenCurveAndDigest_whenSigning_thenTheAnswerIsKnown(
      String curve, String standardName, int bits, String end) throws GeneralSecurityException {
    AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
    parameters.init(new ECGenParameterSpec(standardName));
    var spec = new ECPrivateKeySpec(SCALAR, parameters.getParameterSpec(ECParameterSpec.class));
    byte[] pkcs8 = KeyFactory.getInstance("EC").generatePrivate(spec).getEncoded();

    byte[] signature =
        scheme("EC_" + curve, "ECDSA-" + curve + "-SHA-" + bits)
            .sign(SecretBytes.takeOwnership(pkcs8), ENTROPY, MESSAGE);

    assertThat(HexFormat.of().formatHex(signature)).endsWith(end);
  }

  @ParameterizedTest
  @ValueSource(ints = {224, 256, 384, 512})
  void givenPlainRsaKey_whenSigningWithEitherPadding_thenTheJdkVerifies(int bits)
      throws GeneralSecurityException {
    String digest = "SHA-" + bits;
    Signature pss = Signature.getInstance("RSASSA-PSS");
    pss.setParameter(
        new PSSParameterSpec(digest, "MGF1", new MGF1ParameterSpec(digest), bits / 8, 1));

    assertThat(verifies(pss, "RSA-PSS-" + digest)).isTrue();
    assertThat(verifies(Signature.getInstance("SHA" + bits + "withRSA"), "RSA-PKCS1-" + digest))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {224, 256, 384, 512})
  void givenHmacKey_whenListingSchemes_thenItHasAllFourAndItsOwnIsFirst(int bits) {
    assertThat(SchemeRegistry.forKey(MacScheme.class, "HMAC_SHA" + bits))
        .extracting(Scheme::name)
        .hasSize(4)
        .startsWith("HMAC-SHA-" + bits);
  }

  private static boolean verifies(Signature verifier, String scheme)
      throws GeneralSecurityException {
    try (SecretBytes key = RsaSelfTestKey.material()) {
      byte[] publicKey = Objects.requireNonNull(KeyKindRegistry.of("RSA_2048").publicKey(key));
      verifier.initVerify(RsaKeys.readPublic(publicKey));
      verifier.update(MESSAGE);
      return verifier.verify(scheme("RSA_2048", scheme).sign(key, ENTROPY, MESSAGE));
    }
  }

  private static SignatureScheme scheme(String keyLabel, String name) {
    return SchemeRegistry.forKey(SignatureScheme.class, keyLabel).stream()
        .filter(scheme -> scheme.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
