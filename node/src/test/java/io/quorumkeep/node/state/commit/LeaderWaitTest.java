// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaderWaitTest {
  private final CommitFixture node = new CommitFixture(16, 64);

  @Test
  void givenElections_whenEachEndsInTime_thenTheRequestsWaitForIt() {
    for (int election = 0; election < 3; election++) {
      node.log.leader = null;
      CommitFixture.Told held = node.submit(CommitFixture.CALLER, 10);
      node.runFor(Duration.ofMillis(1_900));
      node.log.leader = CommitFixture.SELF;
      node.runFor(Duration.ofSeconds(1));

      assertThat(held.outcome).isNotNull();
    }
  }

  @Test
  void givenNodeThatIsCutOff_whenAnElectionShouldHaveEnded_thenOnlyCallersAreRefused() {
    node.log.leader = new PeerId("n2");
    CommitFixture.Told forwarded = node.submit(CommitFixture.CALLER, 10);
    node.runFor(Duration.ofMillis(100));
    node.log.leader = null;
    CommitFixture.Told held = node.submit(CommitFixture.CALLER, 10);
    var own = node.commands().submit(InternalCommands.BARRIER, Duration.ofSeconds(10));

    node.runFor(Duration.ofMillis(2_200));

    assertThat(forwarded.failure).isEqualTo(RequestFailure.OUTCOME_UNKNOWN);
    assertThat(held.failure).isEqualTo(RequestFailure.NO_LEADER);
    assertThat(node.submit(CommitFixture.CALLER, 10).failure).isEqualTo(RequestFailure.NO_LEADER);

    node.log.leader = CommitFixture.SELF;
    CommitFixture.Told later = node.submit(CommitFixture.CALLER, 10);
    node.runFor(Duration.ofSeconds(1));

    assertThat(later.outcome).isNotNull();
    assertThat(own).isCompleted();
    assertThat(node.log.bodies()).as("what was refused has no effect").hasSize(2);
  }
}
