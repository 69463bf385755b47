// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.key.KeyAlgorithm;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TransitKeyTypeTest {
  @ParameterizedTest
  @EnumSource
  void givenAnyKeyType_whenShownToVault_thenOnlyAPairIsAskedForItsPublicKey(KeyAlgorithm type) {
    assertThat(TransitKeyType.of(io.quorumkeep.v1.KeyAlgorithm.forNumber(type.number())).isPair())
        .isEqualTo(!type.isSecretKey());
  }
}
