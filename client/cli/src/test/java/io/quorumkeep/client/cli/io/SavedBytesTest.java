// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class SavedBytesTest {
  @Test
  void givenBase64WithUnusedBits_whenRead_thenNoBitIsDropped() {
    assertThat(SavedBytes.ofBase64("tena\nnt0")).isEqualTo(SavedBytes.ofBase64("tenant0="));
    assertThatIllegalArgumentException().isThrownBy(() -> SavedBytes.ofBase64("tenant1"));
  }
}
