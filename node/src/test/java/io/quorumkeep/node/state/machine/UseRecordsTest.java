// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.APP;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.credential.LoginLookup;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.lease.Lease;
import io.quorumkeep.node.domain.policy.AssociatedField;
import io.quorumkeep.node.domain.policy.FieldsMet;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the log keeps of a use. A lease is checked again from its record alone. */
class UseRecordsTest extends RestoreFixture {
  private final ScriptedCommands commands = new ScriptedCommands();

  @BeforeEach
  void raise() {
    raiseTo(OperationRegistry.all().highestLevel());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givenLeasedDataKey_whenItsRecordIsRead_thenTheLeaseHasItsEndAndItsFields(boolean malformed) {
    List<AssociatedField> fields =
        malformed ? List.of() : List.of(new AssociatedField("tenant", "a"));
    KeyUseKind kind = KeyUseKind.GENERATE_DATA_KEY;
    assertThat(Lease.of(former.lastRecord())).isNull();

    afterBackup(
        requests.of(
            ADMIN,
            new CommandBody.Use(KEY, 0, kind, 1, 0)
                .meeting(new FieldsMet(0, malformed, fields))
                .leasing(Duration.ofSeconds(60))));

    AuditRecord record = former.lastRecord();
    assertThat(Lease.of(record))
        .isEqualTo(
            new Lease(
                ADMIN,
                new KeyVersionName(KEY, 1),
                kind,
                new FieldsMet(record.sequence(), malformed, fields),
                StateMachineFixture.START.plusSeconds(60)));
  }

  @Test
  void givenRevokedToken_whenItSendsTheBarrierOfALeaseCheck_thenRefused() {
    commands.learnLogin(former.one(commands.parse("app CreateToken", 0)));
    Command revocation = commands.parse("token RevokeToken", 0);
    Command barrier =
        new Command(revocation.origin(), new RequestId(3, 1), 0, new CommandBody.AdvanceCursor(0));

    afterBackup(barrier, revocation);

    assertThat(former.one(barrier).rejection()).isEqualTo(LoginLookup.ENDED);
  }

  @Test
  void givenForgedInput_whenTheNodeReportsIt_thenItsRecordNamesTheKeyAndTheUse() {
    former.apply(requests.of(APP, new CommandBody.FailedUse(KEY, 1, KeyUseKind.DECRYPT, 3)));

    assertThat(former.lastRecord().reason()).isEqualTo("INPUT_REFUSED");
    assertThat(former.lastRecord().resource()).isEqualTo(KEY.toString());
    assertThat(former.lastRecord().detail("allowed_by")).isEqualTo("3");
  }

  @Test
  void givenRotationByUse_whenTheLimitIsReached_thenARotationIsDue() {
    afterBackup(
        commands.parse(
            "admin UpdateKey key {name: '$KEY' rotation_policy {max_operations: 1}}"
                + " update_mask {paths: 'rotation_policy'}",
            0),
        requests.use(APP, KEY, 0));

    assertThat(key(former).isRotationDue(now)).isTrue();
  }
}
