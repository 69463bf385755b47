// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.v1.KeyAlgorithm;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AlgorithmFactsTest {
  @ParameterizedTest
  @EnumSource
  void givenAlgorithmOfTheNode_whenReported_thenItIsKnownAndAsStrongAsPoliciesSay(
      io.quorumkeep.node.domain.key.KeyAlgorithm ofNode) {
    KeyAlgorithm algorithm = KeyAlgorithm.forNumber(ofNode.number());

    assertThat(AlgorithmFacts.strength(algorithm))
        .matches(ofNode.strengthBits() == 0 ? "unknown: .*" : "" + ofNode.strengthBits());
    assertThat(AlgorithmFacts.againstQuantumComputers(algorithm)).doesNotContain("not known");
  }
}
