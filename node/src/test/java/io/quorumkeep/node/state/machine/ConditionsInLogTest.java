// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.APP;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.node.domain.policy.FieldsMet;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.Permission;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Bounds on the uses of a day, and fields of associated data, as the log evaluates them. */
class ConditionsInLogTest {
  private static final String ALLOWED = "";
  private static final String DENIED = RejectionReason.PERMISSION_DENIED.name();

  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  @Test
  void givenBound_whenUsesShareAnEntryOrARecord_thenEachCounts() {
    begin(9, bounded("five", 5));

    assertThat(apply(encrypt(3), encrypt(3), retrieve(1_000), encrypt(1), encrypt(1)))
        .containsExactly(ALLOWED, DENIED, ALLOWED, ALLOWED, DENIED);
  }

  @Test
  void givenUsedUpGrant_whenRestartedOrRestored_thenItStaysSoUntilMidnight() {
    begin(9, bounded("two", 2), encrypt(1));
    Path snapshot = Path.of("/snapshot");
    replica.machine().checkpoint(snapshot);

    replica.reopen();
    assertThat(apply(encrypt(1), encrypt(1))).containsExactly(ALLOWED, DENIED);
    replica.machine().restore(snapshot);
    assertThat(apply(encrypt(1), encrypt(1))).containsExactly(ALLOWED, DENIED);

    Instant midnight = Instant.parse("2026-03-02T00:00:00Z");
    replica.setClock(midnight.minusMillis(1));
    assertThat(apply(encrypt(1))).containsExactly(DENIED);
    replica.setClock(midnight);
    assertThat(apply(encrypt(2), encrypt(1))).containsExactly(ALLOWED, DENIED);
  }

  @Test
  void givenUsedUpGrant_whenRevoked_thenItsCountIsGone() {
    begin(9, bounded("one", 1), encrypt(1));

    assertThat(apply(requests.ungrant("one"), bounded("one", 1), encrypt(1), encrypt(1)))
        .containsExactly(ALLOWED, ALLOWED, ALLOWED, DENIED);
    assertThat(replica.store.get(Table.CLUSTER, RowKeys.dailyUses("one"))).isNotNull();
    replica.one(requests.ungrant("one"));
    assertThat(replica.store.get(Table.CLUSTER, RowKeys.dailyUses("one"))).isNull();
  }

  @Test
  void givenBound_whenTheKeyRefusesOrAnotherGrantAllows_thenNothingIsCounted() {
    begin(9, bounded("one", 1), requests.suspend(KEY, 1));

    assertThat(apply(encrypt(1))).containsExactly(RejectionReason.KEY_STATE_FORBIDS.name());
    replica.apply(requests.reactivate(KEY, 1), grant(allow("any")), encrypt(1));
    assertThat(apply(requests.ungrant("any"), encrypt(1), encrypt(1)))
        .containsExactly(ALLOWED, ALLOWED, DENIED);
  }

  @Test
  void givenDenyThatTheNodeDidNotKnow_whenItsUseArrives_thenNotEvaluatedUntilComparedAgain() {
    begin(9, grant(asking(allow("tenants"), "tenant")));
    Command early = encrypt("tenant=evil");
    replica.one(grant(asking(allow("not-evil").setEffect(Effect.EFFECT_DENY), "tenant=evil")));
    int records = replica.audit().size();

    assertThat(replica.apply(early, encrypt(1))).containsOnly(CommandOutcome.NOT_JUDGED);
    assertThat(replica.audit()).hasSize(records);
    assertThat(apply(encrypt("tenant=good"), encrypt("tenant=evil")))
        .containsExactly(ALLOWED, DENIED);
  }

  @Test
  void givenGrantsOfTwoTenants_whenOneIsUsedUp_thenTheRecordNamesThatOne() {
    CreateGrantRequest.Builder second = asking(allow("second"), "tenant=b");
    second.getConditionsBuilder().setUsesPerDay(1);
    begin(9, grant(asking(allow("first"), "tenant=a")), grant(second));

    assertThat(apply(encrypt("tenant=b"), encrypt("tenant=b"))).containsExactly(ALLOWED, DENIED);
    assertThat(replica.lastRecord().details())
        .contains(new Detail("unmet_condition", "uses_per_day of grants/second"));
  }

  @Test
  void givenLevelEight_whenGrantHasTheNewConditions_thenRefused() {
    begin(8);

    assertThat(apply(bounded("one", 1), grant(asking(allow("tenants"), "tenant"))))
        .containsOnly(RejectionReason.FEATURE_NOT_ENABLED.name());
  }

  private void begin(int level, Command... then) {
    replica.apply(
        requests.bootstrap(),
        requests.of(ADMIN, new CommandBody.SupportFeatureLevel("n1", level, List.of("n1"))),
        requests.create(KEY));
    for (Command command : then) {
      assertThat(apply(command)).containsExactly(ALLOWED);
    }
  }

  private List<String> apply(Command... commands) {
    return replica.apply(commands).stream().map(ConditionsInLogTest::reason).toList();
  }

  private static String reason(CommandOutcome outcome) {
    assertThat(outcome).isNotEqualTo(CommandOutcome.NOT_JUDGED);
    Rejection rejection = outcome.rejection();
    return rejection == null ? ALLOWED : rejection.reason().name();
  }

  private static CreateGrantRequest.Builder allow(String id) {
    return CreateGrantRequest.newBuilder()
        .setGrantId(id)
        .setPrincipal(APP.uri())
        .setResource("*")
        .setEffect(Effect.EFFECT_ALLOW)
        .addPermissions(Permission.PERMISSION_ENCRYPT);
  }

  private static CreateGrantRequest.Builder asking(CreateGrantRequest.Builder grant, String field) {
    return grant.setConditions(GrantConditions.newBuilder().addAssociatedData(field));
  }

  private Command bounded(String id, long uses) {
    return grant(
        allow(id)
            .addPermissions(Permission.PERMISSION_RETRIEVE_KEY)
            .setConditions(GrantConditions.newBuilder().setUsesPerDay(uses)));
  }

  private Command grant(CreateGrantRequest.Builder grant) {
    return requests.of(ADMIN, ApiRequests.logged(grant.build(), Settled.NOTHING));
  }

  private Command retrieve(long operations) {
    return requests.of(APP, new CommandBody.Use(KEY, 0, operations, 0));
  }

  private Command encrypt(long items) {
    return requests.of(APP, new CommandBody.Use(KEY, 0, KeyUseKind.ENCRYPT, items, 0));
  }

  /** As a node makes it that knows the grants as they are now. */
  private Command encrypt(String associatedData) {
    List<Grant> asking =
        replica
            .machine()
            .grants()
            .askingForFields(APP, KeyUseKind.ENCRYPT.permission(), KEY.toString());
    FieldsMet met = FieldsMet.compare(associatedData.getBytes(UTF_8), asking);
    return requests.of(
        APP,
        new CommandBody.Use(KEY, 0, KeyUseKind.ENCRYPT, 1, 0, met, null, KeyUseVariant.PLAIN, ""));
  }
}
