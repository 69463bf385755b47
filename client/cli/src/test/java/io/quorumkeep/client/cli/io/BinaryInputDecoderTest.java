// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class BinaryInputDecoderTest {
  @Test
  void givenBase64WithUnusedBits_whenRead_thenNoBitIsDropped() {
    assertThat(BinaryInputDecoder.ofBase64("tena\nnt0"))
        .isEqualTo(BinaryInputDecoder.ofBase64("tenant0="));
    assertThatIllegalArgumentException().isThrownBy(() -> BinaryInputDecoder.ofBase64("tenant1"));
  }
}
