// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.replication;

import static io.quorumkeep.node.replication.Requests.ADMIN;
import static io.quorumkeep.node.replication.Requests.APP;
import static io.quorumkeep.node.replication.Requests.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.governance.Sight;
import io.quorumkeep.node.domain.policy.Effect;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.v1.DryRunGrantRequest;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetNamespacePolicyRequest;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListProposalsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How far a deny reaches, and how people take one back that stands against themselves. */
class DenyTest {
  private static final Principal DELEGATE = new Principal("spiffe://example.org/delegate");
  private static final Principal APPROVER = new Principal("spiffe://example.org/approver");
  private static final ResourcePattern PAYMENTS = ResourcePattern.allKeysOf("payments");
  private static final ResourcePattern CARD = new ResourcePattern(KEY.toString());
  private static final ResourcePattern ALL = ResourcePattern.EVERYTHING;

  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  @BeforeEach
  void aDelegateAndAnApprover() {
    assertDone(
        requests.bootstrap(),
        requests.create(KEY),
        requests.grant("delegate", DELEGATE, CARD, Permission.CREATE_GRANT),
        requests.grant("approver", APPROVER, ALL, Permission.APPROVE_PROPOSAL));
  }

  private Command deny(Principal who, String id, Principal whom, ResourcePattern what) {
    return change(
        who,
        new PolicyCommand.Create(
            id,
            new PrincipalPattern(whom.uri()),
            what,
            Permission.OF_THE_FIRST_LEVEL,
            Effect.DENY));
  }

  private Command change(Principal who, PolicyCommand command) {
    return requests.of(who, ApiRequests.of(command));
  }

  private Command read(Principal who, Permission permission, ResourcePattern what) {
    String key = what.text();
    Message request =
        switch (permission) {
          case READ_CLUSTER -> GetErasureRequest.getDefaultInstance();
          case LIST_GRANTS -> ListGrantsRequest.getDefaultInstance();
          case READ_AUDIT -> ListAuditRecordsRequest.getDefaultInstance();
          case READ_HISTORY -> DryRunGrantRequest.newBuilder().setRevoke("grants/any").build();
          case LIST_PROPOSALS -> ListProposalsRequest.getDefaultInstance();
          case LIST_KEYS -> ListKeysRequest.newBuilder().setParent("namespaces/payments").build();
          case GET_NAMESPACE_POLICY ->
              GetNamespacePolicyRequest.newBuilder().setName("namespaces/payments").build();
          default -> GetKeyRequest.newBuilder().setName(key).build();
        };
    return requests.of(who, ApiRequests.logged(request, Settled.NOTHING));
  }

  private Command propose(Principal who, String id, GuardedAction action) {
    return govern(who, new GovernanceCommand.CreateProposal(id, action, "", null));
  }

  private Command approve(Principal who, String id) {
    return govern(who, new GovernanceCommand.ApproveProposal(id, ""));
  }

  private Command govern(Principal who, GovernanceCommand command) {
    return requests.of(who, ApiRequests.of(command));
  }

  private void assertDone(Command... commands) {
    for (Command command : commands) {
      assertThat(reasonOf(command)).as("%s", command.body()).isNull();
    }
  }

  private void assertRefused(Reason reason, Command... commands) {
    for (Command command : commands) {
      assertThat(reasonOf(command)).as("%s", command.body()).isEqualTo(reason);
    }
  }

  private @Nullable Reason reasonOf(Command command) {
    Outcome outcome = replica.one(command);
    Rejection rejection = outcome.rejection();
    return rejection == null ? null : rejection.reason();
  }

  @Test
  void givenDenyOfOneKey_whenTheRestIsAsked_thenItReachesThatKeyAlone() {
    assertDone(deny(DELEGATE, "out", ADMIN, CARD));

    assertDone(
        read(ADMIN, Permission.READ_CLUSTER, ALL),
        read(ADMIN, Permission.LIST_GRANTS, ALL),
        read(ADMIN, Permission.READ_AUDIT, ALL),
        read(ADMIN, Permission.READ_HISTORY, ALL),
        read(ADMIN, Permission.LIST_KEYS, PAYMENTS),
        read(ADMIN, Permission.GET_NAMESPACE_POLICY, PAYMENTS),
        requests.create(new KeyName("payments", "other")),
        requests.grant("app", APP, ResourcePattern.allKeysOf("orders"), Permission.RETRIEVE_KEY));
    assertRefused(
        Reason.PERMISSION_DENIED,
        read(ADMIN, Permission.GET_KEY, CARD),
        requests.use(ADMIN, KEY, 0),
        requests.rotate(KEY, 2));
  }

  /** Else a deny of one key would be void: the key would come by way of a pattern. */
  @Test
  void givenDenyOfOneKey_whenAPatternAroundItIsGivenAway_thenRefused() {
    assertDone(deny(DELEGATE, "out", ADMIN, CARD));

    for (ResourcePattern around :
        List.of(ALL, PAYMENTS, new ResourcePattern("namespaces/payments/keys/ca*"))) {
      assertRefused(
          Reason.PERMISSION_DENIED,
          requests.grant("app", APP, around, Permission.RETRIEVE_KEY),
          requests.grant("app", APP, around, Permission.CREATE_GRANT, Permission.LIST_GRANTS));
    }
    assertDone(
        requests.grant("second", APP, ALL, Permission.APPROVE_PROPOSAL, Permission.LIST_PROPOSALS),
        deny(ADMIN, "no-more", DELEGATE, ALL));
    assertRefused(Reason.PERMISSION_DENIED, deny(DELEGATE, "again", APPROVER, CARD));
  }

  @Test
  void givenDenyAgainstTheAdministrator_whenRevoked_thenOnlyByTwoAndOnRecord() {
    assertDone(deny(DELEGATE, "out", ADMIN, CARD), deny(DELEGATE, "approver-out", APPROVER, CARD));
    PolicyCommand.Revoke revoke = new PolicyCommand.Revoke("out", "p");

    assertRefused(Reason.APPROVAL_REQUIRED, requests.ungrant("out"));
    assertDone(propose(ADMIN, "p", GuardedAction.ofGrant("out")));
    assertRefused(Reason.APPROVALS_MISSING, change(ADMIN, revoke));
    assertRefused(Reason.SELF_APPROVAL, approve(ADMIN, "p"));
    assertDone(approve(APPROVER, "p"), change(ADMIN, revoke));

    assertThat(replica.lastRecord().details())
        .contains(
            new AuditRecord.Detail("proposal", "proposals/p"),
            new AuditRecord.Detail("approved_by", APPROVER.uri()));
    assertDone(requests.use(ADMIN, KEY, 0));
  }

  @Test
  void givenDenyOfEverythingAgainstAll_whenTwoAgree_thenTheyTakeItBack() {
    assertDone(
        requests.grant("reader", APPROVER, ALL, Permission.LIST_PROPOSALS, Permission.LIST_GRANTS),
        deny(ADMIN, "approver-out", APPROVER, ALL),
        deny(ADMIN, "admin-out", ADMIN, ALL));
    assertRefused(
        Reason.PERMISSION_DENIED,
        read(ADMIN, Permission.READ_CLUSTER, ALL),
        requests.grant("friend", APP, ALL, Permission.APPROVE_PROPOSAL),
        propose(ADMIN, "q", GuardedAction.ofKey(GuardedOperation.DESTROY_KEY, KEY, 0)),
        propose(ADMIN, "q", GuardedAction.ofGrant("delegate")));

    assertDone(
        read(ADMIN, Permission.LIST_GRANTS, ALL),
        propose(ADMIN, "p", GuardedAction.ofGrant("admin-out")),
        read(APPROVER, Permission.LIST_PROPOSALS, ALL),
        approve(APPROVER, "p"),
        change(ADMIN, new PolicyCommand.Revoke("admin-out", "p")));

    assertDone(read(ADMIN, Permission.READ_CLUSTER, ALL));
  }

  @Test
  void givenDenies_whenLists_thenWithoutWhatIsDeniedButWithTheDenies() {
    assertDone(
        deny(DELEGATE, "out", ADMIN, CARD),
        propose(ADMIN, "end", GuardedAction.ofGrant("out")),
        propose(ADMIN, "other", GuardedAction.ofGrant("delegate")));

    Sight keys = sight(read(ADMIN, Permission.LIST_KEYS, PAYMENTS));
    assertThat(keys.sees(Permission.LIST_KEYS, KEY)).isFalse();
    assertThat(keys.sees(Permission.LIST_KEYS, new KeyName("payments", "other"))).isTrue();
    assertThat(seen(sight(read(ADMIN, Permission.LIST_GRANTS, ALL))))
        .containsExactly("approver", "bootstrap-admin", "delegate", "out", "end", "other");

    assertDone(deny(ADMIN, "out-of-all", ADMIN, ALL));
    assertThat(seen(sight(read(ADMIN, Permission.LIST_GRANTS, ALL))))
        .containsExactly("out", "out-of-all", "end");
  }

  private Sight sight(Command read) {
    return Objects.requireNonNull(replica.one(read).sight());
  }

  /** The grants and the proposals that somebody sees. */
  private List<String> seen(Sight sight) {
    List<String> names = new ArrayList<>();
    sight.grants().list("", 100, sight::sees).forEach(grant -> names.add(grant.id()));
    replica
        .state()
        .proposals(
            "",
            proposal -> {
              if (sight.sees(proposal)) {
                names.add(proposal.id());
              }
              return true;
            });
    return names;
  }

  @Test
  void givenNobodyWhoWouldBeAllowed_whenADenyIsTakenBack_thenRefused() {
    assertDone(deny(DELEGATE, "out", ADMIN, CARD));

    assertRefused(
        Reason.PERMISSION_DENIED,
        propose(DELEGATE, "p", GuardedAction.ofGrant("out")),
        read(DELEGATE, Permission.LIST_GRANTS, ALL),
        change(DELEGATE, new PolicyCommand.Revoke("out", "")),
        change(APPROVER, new PolicyCommand.Revoke("out", "")));
    assertDone(propose(ADMIN, "p", GuardedAction.ofGrant("out")));
    assertRefused(Reason.PERMISSION_DENIED, approve(DELEGATE, "p"));
  }
}
