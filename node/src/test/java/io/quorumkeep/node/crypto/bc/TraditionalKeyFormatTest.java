// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.text.PemBlock;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.BERSequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.junit.jupiter.api.Test;

/** Imported keys are stored as they came, so each writer's PKCS#8 must give the same text. */
class TraditionalKeyFormatTest {
  private final SystemEntropy entropy = new SystemEntropy();

  @Test
  void givenEcKey_whenItLacksItsCurveOrPublicKey_thenTheTextHasBoth() throws Exception {
    for (KeyPairFormat format : List.of(KeyPairFormats.EC_P256, KeyPairFormats.EC_P521)) {
      byte[] whole = format.generate(entropy);
      PrivateKeyInfo info = PrivateKeyInfo.getInstance(whole);
      ECPrivateKey inner = ECPrivateKey.getInstance(info.parsePrivateKey());
      int bits = format.equals(KeyPairFormats.EC_P256) ? 256 : 521;
      ECPrivateKey noCurve = new ECPrivateKey(bits, inner.getKey(), inner.getPublicKey(), null);

      assertPem("EC PRIVATE KEY", whole);
      assertPem(
          "EC PRIVATE KEY",
          new PrivateKeyInfo(info.getPrivateKeyAlgorithm(), noCurve).getEncoded());
    }
    assertPem("EC PRIVATE KEY", ofTheJdk("EC", 256));
  }

  @Test
  void givenRsaKey_whenEncoded_thenItIsPkcs1() throws Exception {
    assertPem("RSA PRIVATE KEY", ofTheJdk("RSA", 2_048));
  }

  @Test
  void givenIndefiniteLengths_whenEncoded_thenTheTextIsDer() throws IOException {
    byte[] der = KeyPairFormats.EC_P256.generate(entropy);
    PrivateKeyInfo info = PrivateKeyInfo.getInstance(der);
    BERSequence inner = new BERSequence(ASN1Sequence.getInstance(info.parsePrivateKey()).toArray());

    assertPem(
        "EC PRIVATE KEY", new BERSequence(ASN1Sequence.getInstance(der).toArray()).getEncoded());
    assertPem(
        "EC PRIVATE KEY",
        new PrivateKeyInfo(info.getPrivateKeyAlgorithm(), inner.getEncoded()).getEncoded());
  }

  @Test
  void givenEd25519Key_whenEncoded_thenItIsTheSeedAndThePublicKey() throws IOException {
    byte[] whole = KeyPairFormats.ED25519.generate(entropy);
    var key = (Ed25519PrivateKeyParameters) PrivateKeyFactory.createKey(whole);
    byte[] both = Arrays.copyOf(key.getEncoded(), 64);
    key.generatePublicKey().encode(both, 32);

    for (byte[] pkcs8 : List.of(whole, KeyPairFormats.ED25519.withoutPublicKey(whole))) {
      assertThat(
              Arrays.equals(TraditionalKeyFormat.encode(pkcs8), Base64.getEncoder().encode(both)))
          .isTrue();
    }
  }

  @Test
  void givenAnotherKind_whenEncoded_thenItStaysPkcs8() {
    byte[] pkcs8 = KeyPairFormats.X25519.generate(entropy);

    assertPem("PRIVATE KEY", pkcs8, pkcs8);
  }

  private static byte[] ofTheJdk(String algorithm, int bits) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return generator.generateKeyPair().getPrivate().getEncoded();
  }

  private static void assertPem(String type, byte[] pkcs8) throws IOException {
    PrivateKeyInfo info =
        PrivateKeyInfoFactory.createPrivateKeyInfo(PrivateKeyFactory.createKey(pkcs8));
    assertPem(type, pkcs8, info.getPrivateKey().getOctets());
  }

  private static void assertPem(String type, byte[] pkcs8, byte[] content) {
    PemBlock block = PemBlock.in(TraditionalKeyFormat.encode(pkcs8)).get(0);
    assertThat(block.type()).isEqualTo(type);
    assertThat(Arrays.equals(block.content(), content)).isTrue();
  }
}
