// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.batch.CommandBody;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeyUseCountersTest {
  private static final KeyName KEY = new KeyName("pay", "card");

  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  @BeforeEach
  void createKey() {
    replica.one(requests.bootstrap());
    replica.one(requests.create(KEY));
  }

  @Test
  void givenRecentUses_whenStartedAgain_thenTheyAreCountedThoughTheirRowLacksThem() {
    replica.apply(
        requests.of(Requests.ADMIN, new CommandBody.SupportFeatureLevel("n1", 6, List.of("n1"))));
    use(3);
    assertThat(row()).isZero();
    assertThat(counted()).isEqualTo(3);

    replica.reopen();
    assertThat(counted()).isEqualTo(3);

    use(30);
    assertThat(row()).isBetween(20L, 32L);
    replica.reopen();
    assertThat(counted()).isEqualTo(33);
  }

  @Test
  void givenLevelOfOlderBuilds_whenUsed_thenTheRowIsWrittenAtOnceAsTheyDo() {
    use(3);

    assertThat(row()).isEqualTo(3);
  }

  private void use(int times) {
    for (int i = 0; i < times; i++) {
      replica.one(requests.use(Requests.ADMIN, KEY, 0));
    }
  }

  private long row() {
    return replica.state().usage(KEY, 1).count();
  }

  private long counted() {
    return replica.machine().usage(KEY, 1).count();
  }
}
