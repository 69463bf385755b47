// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.crypto.SystemEntropy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlgorithmSelfTestTest {
  private final List<String> broken = new ArrayList<>();

  private AlgorithmSelfTest test(List<Scheme> schemes) {
    return new AlgorithmSelfTest(schemes, new SystemEntropy(), broken::add);
  }

  @Test
  @Tag("slow")
  void givenAllSchemes_whenTriedOneAfterTheOther_thenTheyWork() {
    AlgorithmSelfTest test = test(SchemeRegistry.all());

    int tried = 0;
    while (test.tryNext()) {
      tried++;
    }

    long slow =
        SchemeRegistry.all().stream().filter(one -> one.name().startsWith("SLH-DSA")).count();
    assertThat(tried).isEqualTo(SchemeRegistry.all().size() - slow).isPositive();
    assertThat(broken).isEmpty();
    assertThat(KeyKindRegistry.all()).allMatch(kind -> test.passes(kind.label()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"AES-GCM", "HPKE-X25519-AES-256-GCM"})
  void givenWrongAnswers_whenAKindIsUsedBeforeItsTurn_thenItFailsAndTheOthersWork(String name) {
    Scheme right =
        SchemeRegistry.all().stream()
            .filter(scheme -> scheme.name().equals(name))
            .findFirst()
            .orElseThrow();
    AlgorithmSelfTest test =
        test(
            List.of(
                new FaultyCipher((EncryptionScheme) right),
                SchemeRegistry.encryption("CHACHA20", false)));

    assertThat(test.passes(right.keyLabels().iterator().next())).isFalse();
    assertThat(test.passes(right.keyLabels().iterator().next())).isFalse();

    assertThat(broken).containsExactly("the self-test of " + name + " failed");
    assertThat(test.passes("CHACHA20")).isTrue();
    assertThat(test.tryNext()).isFalse();
  }
}
