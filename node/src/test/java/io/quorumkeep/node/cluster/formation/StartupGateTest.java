// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.state.commit.CommitFixture;
import io.quorumkeep.node.state.commit.InternalCommands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartupGateTest {
  private final CommitFixture fixture = new CommitFixture(10, 100);
  private final List<Throwable> halts = new ArrayList<>();
  private int timesOpened;

  @Test
  void givenGateOpenedWithoutALeader_whenItsBarrierIsAppliedLater_thenItDoesNotOpenAgain() {
    StartupGate gate = start(() -> timesOpened++);
    fixture.runFor(Duration.ofMillis(3_200));
    assertThat(gate.problem()).isEmpty();

    fixture.log.leader = CommitFixture.SELF;
    fixture.runFor(Duration.ofSeconds(1));

    assertThat(fixture.log.bodies()).containsExactly(InternalCommands.BARRIER);
    assertThat(timesOpened).isEqualTo(1);
    assertThat(halts).isEmpty();
  }

  @Test
  void givenOpeningFailsInAnyWay_whenTheGateOpens_thenTheNodeHaltsAndIsNotReady() {
    Error failure = new NoClassDefFoundError("a native transport");
    StartupGate gate =
        start(() -> {
          throw failure;
        });

    fixture.runFor(Duration.ofSeconds(4));

    assertThat(halts).containsExactly(failure);
    assertThat(gate.problem()).isPresent();
  }

  private StartupGate start(Runnable openPlane) {
    StartupGate gate =
        new StartupGate(
            openPlane,
            fixture.log,
            fixture.commands(),
            fixture.scheduler,
            (reason, cause) -> halts.add(cause));
    fixture.log.leader = null;
    gate.start();
    return gate;
  }
}
