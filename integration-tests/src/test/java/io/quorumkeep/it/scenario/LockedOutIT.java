// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetProposalRequest;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevokeGrantRequest;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Somebody who may give grants for a few keys turns against the administrator. */
@OnCommonCluster
class LockedOutIT {
  private static final String DELEGATE = "delegate";
  private static final String APPROVER = "approver";
  private static final String CARD = "namespaces/locked-out/keys/card";
  private static final String OTHER = "namespaces/locked-out/keys/other";
  private static final List<Permission> ALL =
      Arrays.stream(Permission.values())
          .filter(it -> it != Permission.PERMISSION_UNSPECIFIED && it != Permission.UNRECOGNIZED)
          .toList();

  @Test
  void givenDelegateWhoDeniesTheAdministratorAKey_whenTwoAgree_thenTheyEndIt(LocalCluster cluster) {
    cluster.addClient(DELEGATE);
    cluster.addClient(APPROVER);
    try (QuorumkeepClient administrator =
            cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
        QuorumkeepClient delegate = cluster.client(DELEGATE, ChaosInvariants.TIMEOUT);
        QuorumkeepClient approver = cluster.client(APPROVER, ChaosInvariants.TIMEOUT)) {
      QuorumkeepAdmin admin = administrator.admin();
      admin.createKey(CommonRequests.createKey(CARD));
      admin.createGrant(CommonRequests.allow(DELEGATE, CARD, Permission.PERMISSION_CREATE_GRANT));

      for (String victim : List.of(LocalCluster.ADMIN, APPROVER)) {
        delegate
            .admin()
            .createGrant(
                CreateGrantRequest.newBuilder()
                    .setGrantId("no-" + victim)
                    .setPrincipal(LocalCluster.principal(victim))
                    .setResource(CARD)
                    .addAllPermissions(ALL)
                    .setEffect(Effect.EFFECT_DENY)
                    .build());
      }

      // The deny reaches the key, and nothing that is asked about more than that key.
      assertThatThrownBy(() -> administrator.retrieve(CARD))
          .isInstanceOf(QuorumkeepException.PermissionDenied.class);
      assertThat(
              admin.getClusterStatus(GetClusterStatusRequest.getDefaultInstance()).getClusterId())
          .isNotEmpty();
      admin.createKey(CommonRequests.createKey(OTHER));
      assertThat(
              admin
                  .listKeys(ListKeysRequest.newBuilder().setParent("namespaces/locked-out").build())
                  .getKeysList())
          .extracting(Key::getName)
          .containsExactly(OTHER);
      assertThat(admin.listGrants(ListGrantsRequest.getDefaultInstance()).getGrantsList())
          .extracting(Grant::getName)
          .contains("grants/no-admin");
      admin.createGrant(
          CommonRequests.allow(
              APPROVER,
              "*",
              Permission.PERMISSION_APPROVE_PROPOSAL,
              Permission.PERMISSION_LIST_PROPOSALS));

      endTogether(admin, approver.admin());

      try (RetrievedKey key = administrator.retrieve(CARD)) {
        assertThat(key.version()).isEqualTo(1);
      }
      Collection<AuditRecord> records = ChaosInvariants.verifiedTrail(administrator).values();
      assertThat(records)
          .filteredOn(record -> record.getResource().equals("grants/no-admin"))
          .extracting(record -> record.getOperation() + " " + record.getReason())
          .containsExactly("CREATE_GRANT ", "REVOKE_GRANT APPROVAL_REQUIRED", "REVOKE_GRANT ");
      assertThat(records)
          .filteredOn(record -> record.getResource().equals("proposals/back"))
          .extracting(record -> record.getOperation() + " by " + record.getPrincipal())
          .containsExactly(
              "CREATE_PROPOSAL by " + LocalCluster.principal(LocalCluster.ADMIN),
              "LIST_PROPOSALS by " + LocalCluster.principal(APPROVER),
              "APPROVE_PROPOSAL by " + LocalCluster.principal(APPROVER));
    }
  }

  private static void endTogether(QuorumkeepAdmin admin, QuorumkeepAdmin approver) {
    String deny = "grants/no-admin";
    RevokeGrantRequest revocation = RevokeGrantRequest.newBuilder().setName(deny).build();
    assertThatThrownBy(() -> admin.revokeGrant(revocation)).hasMessageContaining("proposal");
    String proposal =
        admin
            .createProposal(
                CommonRequests.propose(
                    "back", GuardedOperation.GUARDED_OPERATION_REVOKE_GRANT, deny))
            .getProposal()
            .getName();
    GetProposalRequest read = GetProposalRequest.newBuilder().setName(proposal).build();
    assertThat(approver.getProposal(read).getProposal().getAction().getResource()).isEqualTo(deny);
    approver.approveProposal(CommonRequests.approve(proposal));
    assertThat(
            admin
                .revokeGrant(revocation.toBuilder().setProposal(proposal).build())
                .getGrant()
                .getName())
        .isEqualTo(deny);
  }
}
