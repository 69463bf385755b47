// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.InvalidMaterialException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogueTest {
  private static final int MAX_MATERIAL_BYTES = 16 * 1024;
  private static final EntropySource ENTROPY = new SystemEntropy();

  static Stream<KeyKind> quickKinds() {
    return KeyKindRegistry.all().stream()
        .filter(kind -> !kind.label().matches("RSA_4096|SLH.*[^8]S"));
  }

  @Test
  void givenAllSchemes_whenTheirNumbersAreCompared_thenEachHasItsOwn() {
    Set<Integer> numbers = new HashSet<>();

    for (Scheme scheme : SchemeRegistry.all()) {
      assertThat(numbers.add(scheme.number())).as(scheme.name()).isTrue();
      assertThat(scheme.keyLabels()).allMatch(label -> KeyKindRegistry.find(label) != null);
    }
  }

  /** Ciphertexts hold these numbers, so a change here would make them unreadable. */
  @Test
  void givenPermanentNumbers_whenAsked_thenTheyMeanWhatTheyMeant() {
    assertThat(SchemeRegistry.encryption(1).name()).isEqualTo("AES-GCM");
    assertThat(SchemeRegistry.encryption(2).name()).isEqualTo("AES-GCM-SIV");
    assertThat(SchemeRegistry.encryption(3).name()).isEqualTo("ChaCha20-Poly1305");
    assertThat(SchemeRegistry.encryption(4).name()).isEqualTo("XChaCha20-Poly1305");
    assertThat(SchemeRegistry.encryption(5).name()).isEqualTo("RSA-OAEP-SHA-256");
    assertThat(SchemeRegistry.encryption(6).name()).isEqualTo("HPKE-P256-AES-256-GCM");
    assertThat(SchemeRegistry.encryption(7).name()).isEqualTo("HPKE-X25519-AES-256-GCM");
  }

  @Test
  void givenKindsOfKeys_whenAskedForDefaults_thenTheyFitTheStrength() {
    assertThat(SchemeRegistry.wrapping("AES_256").name()).isEqualTo("AES-KWP");
    assertThat(SchemeRegistry.signing("RSA_2048").name()).isEqualTo("RSA-PSS-SHA-256");
    assertThat(SchemeRegistry.signing("RSA_3072").name()).isEqualTo("RSA-PSS-SHA-384");
    assertThat(SchemeRegistry.signing("RSA_4096").name()).isEqualTo("RSA-PSS-SHA-512");
    assertThat(SchemeRegistry.encryption("AES_256", /* deterministic= */ true).name())
        .isEqualTo("AES-GCM-SIV");
  }

  @Test
  void givenNumberOfAnotherUse_whenAsked_thenItIsRefused() {
    assertThatThrownBy(() -> SchemeRegistry.encryption(59))
        .isInstanceOf(InvalidCryptoInputException.class);
    assertThatThrownBy(() -> SchemeRegistry.signing(200))
        .isInstanceOf(InvalidCryptoInputException.class);
    assertThatThrownBy(() -> SchemeRegistry.signing("AES_256"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @MethodSource("quickKinds")
  @Tag("slow")
  void givenNewMaterial_whenChecked_thenItIsGoodAndSmallAndNotTheSameAgain(KeyKind kind) {
    SecretBytes one = GeneratedKeys.of(kind);
    SecretBytes other = kind.generate(ENTROPY);

    kind.check(one);

    assertThat(one.length()).isLessThanOrEqualTo(MAX_MATERIAL_BYTES);
    assertThat(one.<byte[]>lend(byte[]::clone)).isNotEqualTo(other.<byte[]>lend(byte[]::clone));
  }

  @ParameterizedTest
  @MethodSource("quickKinds")
  void givenMaterialOfAnotherKind_whenChecked_thenItIsInvalid(KeyKind kind) {
    String another = kind.label().startsWith("EC") ? "X25519" : "EC_P256";
    SecretBytes material = KeyKindRegistry.of(another).generate(ENTROPY);
    SecretBytes stub =
        SecretBytes.takeOwnership(
            kind.label().equals("SECRET") ? new byte[16 * 1024 + 1] : new byte[] {1, 2, 3});

    assertThatThrownBy(() -> kind.check(stub)).isInstanceOf(InvalidMaterialException.class);
    if (!kind.label().matches("HMAC.*|SECRET")) {
      assertThatThrownBy(() -> kind.check(material)).isInstanceOf(InvalidMaterialException.class);
    }
  }

  @ParameterizedTest
  @MethodSource("quickKinds")
  @Tag("slow")
  void givenMaterialForOthers_whenItComesBack_thenItIsTheSameKey(KeyKind kind) {
    SecretBytes material = GeneratedKeys.of(kind);

    SecretBytes portable = kind.portable(material);

    kind.check(portable);
    assertThat(kind.publicKey(portable)).isEqualTo(kind.publicKey(material));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ML_DSA_44", "ML_DSA_65", "ML_DSA_87"})
  void givenExpandedSigningKey_whenUsed_thenItSignsAsTheOneInTheStoreDoes(String label) {
    SecretBytes material = KeyKindRegistry.of(label).generate(ENTROPY);
    SecretBytes expanded = Objects.requireNonNull(KeyKindRegistry.of(label).expand(material));
    byte[] publicKey = Objects.requireNonNull(KeyKindRegistry.of(label).publicKey(material));
    byte[] message = ENTROPY.bytes(100);
    EntropySource zeros = bytes -> Arrays.fill(bytes, (byte) 0);

    byte[] signature = SchemeRegistry.signing(label).sign(expanded, zeros, message);

    assertThat(SchemeRegistry.signing(label).sign(material, zeros, message)).isEqualTo(signature);
    assertThat(SchemeRegistry.signing(label).verify(publicKey, message, signature)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ML_KEM_768", "ML_KEM_1024"})
  void givenExpandedKeyForSecrets_whenUsed_thenItOpensWhatTheOneInTheStoreDoes(String label) {
    SecretBytes material = KeyKindRegistry.of(label).generate(ENTROPY);
    SecretBytes expanded = Objects.requireNonNull(KeyKindRegistry.of(label).expand(material));
    byte[] publicKey = Objects.requireNonNull(KeyKindRegistry.of(label).publicKey(material));
    KemScheme scheme = SchemeRegistry.encapsulation(label);
    EncapsulatedSecret made = scheme.encapsulate(publicKey, ENTROPY);

    SecretBytes opened = scheme.decapsulate(expanded, made.ciphertext());

    assertThat(opened.<byte[]>lend(byte[]::clone))
        .isEqualTo(made.secret().<byte[]>lend(byte[]::clone));
  }

  @Test
  void givenZeros_whenCheckedAsKey_thenTheyAreWeak() {
    SecretBytes zeros = SecretBytes.takeOwnership(new byte[32]);

    assertThatThrownBy(() -> KeyKindRegistry.of("AES_256").check(zeros))
        .isInstanceOf(InvalidMaterialException.class)
        .hasMessageContaining("repeated");
  }
}
