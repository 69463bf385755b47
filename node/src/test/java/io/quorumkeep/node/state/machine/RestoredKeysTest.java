// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.APP;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore gives no key a budget, a date or a version number that the lost trail has taken. */
class RestoredKeysTest extends RestoreFixture {
  private static final String UPDATE_ACTIVATION =
      "admin UpdateKey update_mask {paths: 'scheduled_activation_time'} key {name: '"
          + OTHER
          + "' ";

  private final ScriptedCommands commands = new ScriptedCommands();

  @BeforeEach
  void raise() {
    raiseTo(OperationRegistry.all().highestLevel());
  }

  @Test
  void givenLostUses_whenRestored_thenTheyCountAgainstTheBudget() {
    beforeBackup(
        parse(
            "admin UpdateKey key {name: '$KEY' usage_budget {max_operations: 10 max_bytes: 100}}"
                + " update_mask {paths: 'usage_budget'}"),
        parse("admin uses ENCRYPT operations=2 bytes=20"));
    afterBackup(parse("admin uses ENCRYPT operations=5 bytes=50"), parse("admin uses ENCRYPT"));

    restore(trail(), false);

    assertThat(refusal(parse("admin uses ENCRYPT operations=3")))
        .isEqualTo(RejectionReason.USAGE_BUDGET_EXHAUSTED);
    assertThat(refusal(parse("admin uses ENCRYPT bytes=31")))
        .isEqualTo(RejectionReason.USAGE_BUDGET_EXHAUSTED);
    assertThat(refusal(parse("admin uses ENCRYPT operations=2 bytes=30"))).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"scheduled_activation_time {seconds: 1900000000}", ""})
  void givenActivationThatWasMovedOrCanceled_whenRestored_thenTheOldDateIsGone(String next) {
    beforeBackup(
        requests.create(OTHER, UsagePeriods.WITHOUT_END, /* preActive= */ true),
        parse(UPDATE_ACTIVATION + "scheduled_activation_time {seconds: 1800000000}}"));
    afterBackup(parse(UPDATE_ACTIVATION + next + "}"));

    restore(trail(), false);

    assertThat(requireNonNull(restored.state().key(OTHER)).schedule().activation()).isNull();
  }

  @Test
  void givenMoreLostVersionsThanTheMargin_whenRestored_thenNoNumberIsUsedAgain() {
    afterBackup(
        IntStream.rangeClosed(2, 1_200)
            .mapToObj(next -> requests.rotate(KEY, next))
            .toArray(Command[]::new));

    restore(trail(), false);

    assertThat(restored.state().nextVersion(key(restored))).isGreaterThan(1_200);
    assertThat(refusal(requests.rotate(KEY, 2))).isEqualTo(RejectionReason.VERSION_TAKEN);
  }

  @Test
  void givenPolicyThatIsBothStricterAndWeaker_whenRestored_thenTheClusterIsHeld() {
    String set = "admin SetNamespacePolicy name: 'namespaces/payments' ";
    String policy = "policy {minimum_strength_bits: 256 max_lease {seconds: 3600}}";
    afterBackup(
        requests.grant("approver", APP, ResourcePattern.EVERYTHING, Permission.APPROVE_PROPOSAL),
        parse(
            "admin CreateProposal proposal_id: 'p' action {resource: 'namespaces/payments'"
                + " operation: GUARDED_OPERATION_SET_NAMESPACE_POLICY "
                + policy
                + "}"),
        parse("app ApproveProposal name: 'proposals/p'"),
        parse(set + policy + " proposal: 'proposals/p'"));

    assertThat(refusalAfterRestore()).isEqualTo(RejectionReason.LOSS_NOT_ACCEPTED);
  }

  @Test
  void givenDenyOfTheBackup_whenTheTrailRevokesIt_thenItStays() {
    beforeBackup(
        parse(
            "admin CreateGrant grant_id: 'd' principal: 'spiffe://example.org/app'"
                + " resource: '*' permissions: PERMISSION_RETRIEVE_KEY effect: EFFECT_DENY"));
    afterBackup(requests.ungrant("d"));

    assertThat(refusalAfterRestore()).isEqualTo(RejectionReason.PERMISSION_DENIED);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true", "2, true"})
  void givenUnreadRecords_whenRestored_thenAnyNameMayBeLost(int skipped, boolean mayBeLost) {
    long first = former.lastRecord().sequence() + 1;
    afterBackup(requests.create(OTHER), requests.suspend(OTHER, 0));

    restore(read(former, first + skipped, nothing()), false);

    assertThat(restored.state().ancestors().mayHaveLostNames()).isEqualTo(mayBeLost);
  }

  @Test
  void givenDestructionThatTheClusterCanceled_whenRestored_thenItIsNotPlannedAgain() {
    beforeBackup(
        requests.change(new KeyCommand.ScheduleDestruction(KEY, 0, WEEK, "")),
        parse(
            "admin UpdateKey key {name: '$KEY' deletable: false}"
                + " update_mask {paths: 'deletable'}"));
    now = now.plus(WEEK);
    former.setClock(now);
    afterBackup(destruction());

    assertThat(refusalAfterRestore()).isNull();
  }

  private Command parse(String line) {
    return commands.parse(line, 0);
  }
}
