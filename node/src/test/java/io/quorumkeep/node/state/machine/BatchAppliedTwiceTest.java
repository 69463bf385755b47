// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.ScheduledActionDecider;
import io.quorumkeep.node.domain.key.ScheduledActionKind;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.state.store.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A batch of unknown outcome is proposed again, so the log may have it twice, and days may lie
 * between the two.
 */
class BatchAppliedTwiceTest {
  private static final Duration PERIOD = Duration.ofDays(100);

  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  /** What becomes of the node between the two. */
  enum Meanwhile {
    NOTHING,
    RESTART,
    SNAPSHOT
  }

  @BeforeEach
  void createKey() {
    replica.apply(
        requests.bootstrap(), requests.create(KEY, new UsagePeriods(PERIOD, PERIOD), false));
  }

  @ParameterizedTest
  @EnumSource
  void givenWarning_whenItsBatchComesAgainAndTheNextOneIsDue_thenItIsRecordedOnce(
      Meanwhile meanwhile) {
    Batch warn =
        batch(
            100,
            requests.of(
                ADMIN,
                new CommandBody.Due(
                    KEY, new ScheduledActionDecider.Due(ScheduledActionKind.WARN, 1, 0, null))));
    replica.apply(StateMachineFixture.START.plus(PERIOD).minus(Duration.ofDays(7)), warn);
    List<AuditRecord> records = replica.audit();
    pass(meanwhile);

    replica.apply(StateMachineFixture.START.plus(PERIOD).minus(Duration.ofDays(1)), warn);

    assertThat(replica.lastRecord().operation()).isEqualTo("WARN_OF_EXPIRY");
    assertThat(replica.audit()).isEqualTo(records);
  }

  /** Nobody remembers a refusal that a node repairs: only the batch tells the copy from a retry. */
  @Test
  void givenRefusalWithoutTrace_whenItsBatchComesAgainAndWouldBeAccepted_thenItHasNoEffect() {
    Batch rotate = batch(100, requests.rotate(KEY, 3));
    replica.apply(StateMachineFixture.START, rotate);
    assertThat(replica.outcomes.get(100L))
        .extracting(CommandOutcome::rejection)
        .extracting(Rejection::reason)
        .containsExactly(RejectionReason.VERSION_TAKEN);
    replica.apply(requests.rotate(KEY, 2));
    List<AuditRecord> records = replica.audit();

    replica.apply(StateMachineFixture.START, rotate);

    assertThat(replica.audit()).isEqualTo(records);
    assertThat(replica.state().key(KEY)).extracting(Key::currentVersion).isEqualTo(2);
  }

  @Test
  void givenBatchesOutOfOrder_whenEachComesTwice_thenEachActsOnce() {
    int before = replica.audit().size();
    Batch second = batch(102, requests.rotate(KEY, 2));
    Batch first = batch(101, requests.rotate(KEY, 3));

    replica.apply(StateMachineFixture.START, second, first, second);
    replica.apply(StateMachineFixture.START, first, second);

    assertThat(replica.audit()).hasSize(before + 2);
  }

  @Test
  void givenBatchThatItsNodeGaveUp_whenItComesAfterALaterOne_thenItHasNoEffect() {
    Batch late = batch(101, requests.rotate(KEY, 2));
    Batch next = new Batch("n1", 7, 102, /* settledBelow= */ 102, List.of(requests.rotate(KEY, 2)));
    replica.apply(StateMachineFixture.START, next);
    List<AuditRecord> records = replica.audit();

    replica.apply(StateMachineFixture.START, late);

    assertThat(replica.audit()).isEqualTo(records);
  }

  @Test
  void givenVeryManyProcessesOfANode_whenAnotherStarts_thenTheOldestIsForgotten() {
    for (int process = 1; process <= 2 * BatchDeduplicator.PROCESSES_OF_A_NODE; process++) {
      replica.apply(
          StateMachineFixture.START, new Batch("n2", process, 1, List.of(requests.rotate(KEY, 9))));
    }
    replica.reopen();

    int[] rows = {0};
    replica.store.scan(Table.BATCHES, new byte[0], (key, value) -> ++rows[0] > 0);
    assertThat(rows[0]).isEqualTo(BatchDeduplicator.PROCESSES_OF_A_NODE + 1);
  }

  private static Batch batch(long number, Command command) {
    return new Batch("n1", 7, number, List.of(command));
  }

  private void pass(Meanwhile meanwhile) {
    switch (meanwhile) {
      case NOTHING -> {}
      case RESTART -> replica.reopen();
      case SNAPSHOT -> {
        replica.machine().checkpoint(Path.of("snapshot"));
        replica.machine().restore(Path.of("snapshot"));
      }
    }
  }
}
