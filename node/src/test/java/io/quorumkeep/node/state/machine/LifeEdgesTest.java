// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.key.UsagePeriods;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Corners of the life of a key that no script can reach. */
class LifeEdgesTest {
  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  @BeforeEach
  void bootstrap() {
    replica.one(requests.bootstrap());
    replica.one(requests.create(Requests.KEY));
  }

  @Test
  void givenAsManyBytesAsCanBeCounted_whenMoreAreUsed_thenRefused() {
    CommandOutcome most = use(Long.MAX_VALUE);
    CommandOutcome more = use(1);

    assertThat(most.rejection()).isNull();
    assertThat(Objects.requireNonNull(more.rejection()).reason())
        .isEqualTo(RejectionReason.USAGE_BUDGET_EXHAUSTED);
  }

  @Test
  void givenSuspendedVersionPastItsPeriod_whenReactivatedBeforeItIsDeactivated_thenRefused() {
    var name = new io.quorumkeep.node.domain.KeyName("payments", "short");
    UsagePeriods hour = new UsagePeriods(Duration.ofHours(1), Duration.ofHours(1));
    replica.one(requests.create(name, hour, false));
    replica.one(requests.suspend(name, 1));
    replica.setClock(StateMachineFixture.START.plus(Duration.ofHours(1)));

    CommandOutcome outcome = replica.one(requests.reactivate(name, 1));

    assertThat(Objects.requireNonNull(outcome.rejection()).reason())
        .isEqualTo(RejectionReason.OUTSIDE_CRYPTOPERIOD);
  }

  private CommandOutcome use(long bytes) {
    return replica.one(requests.of(Requests.ADMIN, new CommandBody.Use(Requests.KEY, 0, 1, bytes)));
  }
}
