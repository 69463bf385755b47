// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.v1.Permission.PERMISSION_DECRYPT;
import static io.quorumkeep.v1.Permission.PERMISSION_GET_KEY;
import static io.quorumkeep.v1.Permission.PERMISSION_RETRIEVE_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Account;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateRoleRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.UpdateRoleRequest;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restore replays what narrowed a role or a replaced grant, and nothing that widened it. */
class RestoredRolesTest extends RestoreFixture {
  @BeforeEach
  void grantRole() {
    raiseTo(Feature.ROLES.level());
    beforeBackup(create("user"), replace(grant -> grant.setRole("roles/user")));
  }

  @Test
  void givenRoleLostOnePermissionAndGainedAnother_whenRestored_thenItHasNeither() {
    afterBackup(update("user", PERMISSION_GET_KEY, PERMISSION_DECRYPT));

    assertRestoredGrantHas("GET_KEY");
    assertThat(restored.state().grantSet().roles().custom())
        .flatExtracting(role -> role.permissions())
        .extracting(Enum::name)
        .containsExactly("GET_KEY");
  }

  @Test
  void givenRoleKeptNoPermission_whenRestored_thenItsGrantsAreRevoked() {
    afterBackup(update("user", PERMISSION_DECRYPT));

    assertRestoredGrantHas();
  }

  @Test
  void givenGrantMovedToALostRoleThatWasNarrowed_whenRestored_thenTheGrantIsNarrowed() {
    afterBackup(
        create("new"),
        replace(grant -> grant.setRole("roles/new")),
        update("new", PERMISSION_GET_KEY));

    assertRestoredGrantHas("GET_KEY");
  }

  @Test
  void givenGrantWasReplacedWithOtherPermissions_whenRestored_thenItKeepsTheCommonOnes() {
    afterBackup(replace(grant -> grant.setRole("roles/key-user")));

    assertRestoredGrantHas("GET_KEY");
  }

  @Test
  void givenGrantWasGivenToAnother_whenRestored_thenItIsRevoked() {
    afterBackup(replace(grant -> grant.setRole("roles/user").setPrincipal("group:corp/pay")));

    assertRestoredGrantHas();
  }

  @Test
  void givenDenyForAGroup_whenRestored_thenItStillRefusesMembers() {
    afterBackup(
        replace(grant ->
            grant
                .clearReplace()
                .setGrantId("no")
                .setPrincipal("group:corp/interns")
                .setEffect(Effect.EFFECT_DENY)
                .addPermissions(PERMISSION_RETRIEVE_KEY)));
    Command use = requests.use(Requests.APP, Requests.KEY, 0);
    Login intern =
        Login.ofIssuer("corp", Instant.MAX).with(Account.of("corp", "", List.of("interns")));

    assertThat(refusalAfterRestore()).isNull();
    assertThat(refusal(new Command(use.origin().with(intern), use.requestId(), 0, use.body())))
        .isEqualTo(RejectionReason.PERMISSION_DENIED);
  }

  private void assertRestoredGrantHas(String... permissions) {
    assertThat(refusalAfterRestore()).isEqualTo(RejectionReason.PERMISSION_DENIED);
    assertThat(restored.state().grantSet().all())
        .filteredOn(grant -> grant.id().equals("app"))
        .flatExtracting(grant -> grant.permissions())
        .extracting(Enum::name)
        .containsExactly(permissions);
    EventReplay.check(former.store);
    EventReplay.check(restored.store);
  }

  private Command create(String id) {
    return request(
        CreateRoleRequest.newBuilder()
            .setRoleId(id)
            .addPermissions(PERMISSION_GET_KEY)
            .addPermissions(PERMISSION_RETRIEVE_KEY)
            .build());
  }

  private Command update(String id, Permission... permissions) {
    return request(
        UpdateRoleRequest.newBuilder()
            .setName("roles/" + id)
            .addAllPermissions(List.of(permissions))
            .build());
  }

  private Command replace(UnaryOperator<CreateGrantRequest.Builder> edit) {
    return request(
        edit.apply(
                CreateGrantRequest.newBuilder()
                    .setGrantId("app")
                    .setReplace(true)
                    .setPrincipal(Requests.APP.uri())
                    .setResource("*")
                    .setEffect(Effect.EFFECT_ALLOW))
            .build());
  }
}
