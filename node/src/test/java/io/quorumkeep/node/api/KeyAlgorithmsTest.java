// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.crypto.algorithm.EncryptionScheme;
import io.quorumkeep.node.crypto.algorithm.KemScheme;
import io.quorumkeep.node.crypto.algorithm.KeyAgreementScheme;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.crypto.algorithm.KeyWrapScheme;
import io.quorumkeep.node.crypto.algorithm.MacScheme;
import io.quorumkeep.node.crypto.algorithm.Scheme;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.crypto.algorithm.SignatureScheme;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyUsages.Purpose;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of keys, the schema, and the catalog of algorithms speak of the same. */
class KeyAlgorithmsTest {
  @Test
  void givenCatalogue_whenComparedWithTheRules_thenBothHaveTheSameKinds() {
    assertThat(Stream.of(KeyAlgorithm.values()).map(KeyAlgorithm::label))
        .containsExactlyInAnyOrderElementsOf(
            KeyKindRegistry.all().stream().map(KeyKind::label).toList());
    for (KeyAlgorithm algorithm : KeyAlgorithm.values()) {
      assertThat(io.quorumkeep.v1.KeyAlgorithm.forNumber(algorithm.number()))
          .hasToString("KEY_ALGORITHM_" + algorithm);
    }
  }

  /** Apply reads filters again, and the feature gate does not look into their text. */
  @Test
  void givenKindOfKeyThatAReleasedBuildLacks_whenAdded_thenFiltersMustAskForItsFeatureLevel() {
    assertThat(KeyAlgorithm.values())
        .as("before you add a kind, make filters refuse its name below its feature level")
        .hasSize(32);
  }

  @ParameterizedTest
  @EnumSource
  void givenAlgorithm_whenLookedUp_thenItCanDoWhatItsPurposesSay(KeyAlgorithm algorithm) {
    for (Purpose purpose : algorithm.purposes()) {
      List<Class<? extends Scheme>> uses =
          switch (purpose) {
            case DATA_ENCRYPTION -> List.of(EncryptionScheme.class);
            case KEY_WRAPPING -> List.of(KeyWrapScheme.class);
            case AUTHENTICATION -> List.of(MacScheme.class);
            // AES keys for derivation are for services that retrieve them.
            case KEY_DERIVATION, STORAGE -> List.of();
            case SIGNATURE -> List.of(SignatureScheme.class);
            case KEY_ESTABLISHMENT -> List.of(KeyAgreementScheme.class, KemScheme.class);
          };
      assertThat(uses)
          .as("%s for %s", algorithm, purpose)
          .satisfiesAnyOf(
              none -> assertThat(none).isEmpty(),
              some ->
                  assertThat(some)
                      .anyMatch(use -> !SchemeRegistry.forKey(use, algorithm.label()).isEmpty()));
    }
  }
}
