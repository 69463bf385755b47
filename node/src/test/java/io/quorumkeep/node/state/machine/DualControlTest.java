// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.GovernanceRules;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What no script can say of dual control: one entry, a restart, and the limits. */
class DualControlTest {
  private static final Principal APPROVER = new Principal("spiffe://example.org/approver");
  private static final Principal SECOND = new Principal("spiffe://example.org/second");
  private static final ResourcePattern ALL = ResourcePattern.EVERYTHING;
  private static final NamespacePolicy LOWER = policy(0, 128);

  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  @BeforeEach
  void twoApprovers() {
    replica.apply(
        requests.bootstrap(),
        requests.grant("approver", APPROVER, ALL, Permission.APPROVE_PROPOSAL),
        requests.grant("second", SECOND, ALL, Permission.APPROVE_PROPOSAL));
  }

  private static NamespacePolicy policy(int toLower, int strength) {
    return new NamespacePolicy(
        List.of(),
        strength,
        new TreeMap<>(Map.of(GuardedOperation.SET_NAMESPACE_POLICY, toLower)),
        Duration.ofHours(24));
  }

  private Command govern(Principal who, GovernanceCommand command) {
    return requests.of(who, ApiRequests.of(command));
  }

  private Command propose(String id, GuardedAction action) {
    return govern(ADMIN, new GovernanceCommand.CreateProposal(id, action, "because", null));
  }

  private Command approve(Principal who, String id) {
    return govern(who, new GovernanceCommand.ApproveProposal(id, ""));
  }

  private Command withdraw(Principal who, String id) {
    return govern(who, new GovernanceCommand.WithdrawProposal(id, ""));
  }

  private Command set(NamespacePolicy policy, String proposal) {
    return govern(
        ADMIN, new GovernanceCommand.SetNamespacePolicy("payments", policy, proposal, ""));
  }

  private Command revoke(String grant, String proposal) {
    return requests.of(ADMIN, ApiRequests.of(new PolicyCommand.Revoke(grant, proposal)));
  }

  private static GuardedAction setting(NamespacePolicy policy) {
    return GuardedAction.ofPolicy("payments", policy);
  }

  private static @Nullable RejectionReason reason(CommandOutcome outcome) {
    Rejection rejection = outcome.rejection();
    return rejection == null ? null : rejection.reason();
  }

  private Proposal proposal(String id) {
    return Objects.requireNonNull(replica.state().proposal(id));
  }

  private void assertDone(Command... commands) {
    for (CommandOutcome outcome : replica.apply(commands)) {
      assertThat(outcome.rejection()).isNull();
    }
  }

  private void assertReplayable() {
    var unused = EventReplay.check(replica.store);
  }

  @Test
  void givenApprovedProposal_whenTwoUseItInOneEntry_thenOneEffect() {
    assertDone(
        propose("p", GuardedAction.ofGrant("second")),
        approve(APPROVER, "p"),
        propose("q", setting(LOWER)),
        approve(APPROVER, "q"));

    List<CommandOutcome> outcomes =
        replica.apply(
            set(LOWER, "q"), set(LOWER, "q"), revoke("second", "p"), revoke("second", "p"));

    assertThat(outcomes)
        .extracting(DualControlTest::reason)
        .containsExactly(
            null, RejectionReason.PROPOSAL_CLOSED, null, RejectionReason.GRANT_NOT_FOUND);
    assertThat(proposal("p").closing()).isNotNull();
    assertReplayable();
  }

  @Test
  void givenApproverWhoHasLostTheRight_whenTheProposalIsUsed_thenItNeedsAnotherApproval() {
    assertDone(propose("p", setting(LOWER)), approve(SECOND, "p"));
    assertDone(
        propose("q", GuardedAction.ofGrant("second")),
        approve(APPROVER, "q"),
        revoke("second", "q"));

    assertThat(reason(replica.one(set(LOWER, "p")))).isEqualTo(RejectionReason.APPROVALS_MISSING);
    assertDone(approve(APPROVER, "p"), set(LOWER, "p"));
  }

  @Test
  void givenRequestThatUsedAProposal_whenItComesAgain_thenTheSameReplyAndNoSecondEffect() {
    assertDone(propose("p", setting(LOWER)), approve(APPROVER, "p"));
    Command set = set(LOWER, "p");
    CommandOutcome first = replica.one(set);
    replica.reopen();

    CommandOutcome second = replica.one(set);

    assertThat(second).isEqualTo(first);
    Command create = propose("q", setting(LOWER));
    assertThat(replica.one(create)).isEqualTo(replica.one(create));
  }

  @Test
  @Tag("slow")
  void givenAsManyOpenProposalsAsMayBe_whenOneIsClosedOrExpires_thenThereIsRoom() {
    int ofOne = GovernanceRules.MAX_OPEN_OF_ONE;
    int people = GovernanceRules.MAX_OPEN_PROPOSALS / ofOne;
    List<Command> many = new ArrayList<>();
    for (int i = 0; i < people; i++) {
      Principal other = new Principal("spiffe://example.org/people/" + i);
      many.add(requests.grant("person-" + i, other, ALL, Permission.CREATE_PROPOSAL));
      for (int j = 0; j < ofOne; j++) {
        many.add(
            govern(
                i == 0 ? ADMIN : other,
                new GovernanceCommand.CreateProposal(
                    "p" + (i * ofOne + j), GuardedAction.ofGrant("second"), "", null)));
      }
      if (i == 0) {
        assertThat(replica.apply(many)).extracting(DualControlTest::reason).containsOnlyNulls();
        many.clear();
        replica.reopen();
        assertThat(reason(replica.one(propose("too-many-of-one", setting(LOWER)))))
            .isEqualTo(RejectionReason.TOO_MANY_PROPOSALS);
      }
    }
    assertThat(replica.apply(many)).extracting(DualControlTest::reason).containsOnlyNulls();
    replica.reopen();

    assertThat(reason(replica.one(propose("one-more", setting(LOWER)))))
        .isEqualTo(RejectionReason.TOO_MANY_PROPOSALS);
    assertDone(withdraw(ADMIN, "p7"), propose("room", setting(LOWER)));
    assertThat(reason(replica.one(propose("full", setting(LOWER)))))
        .isEqualTo(RejectionReason.TOO_MANY_PROPOSALS);
    replica.setClock(StateMachineFixture.START.plus(Duration.ofHours(24)));
    assertDone(propose("later", setting(LOWER)));
    assertThat(reason(replica.one(propose("p9", setting(LOWER)))))
        .isEqualTo(RejectionReason.PROPOSAL_ALREADY_EXISTS);
  }
}
