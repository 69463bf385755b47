// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.domain.RejectionReason.INVALID_ARGUMENT;
import static io.quorumkeep.node.domain.RejectionReason.LOSS_NOT_ACCEPTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.key.LostName;
import io.quorumkeep.node.state.query.KeyEventSearch;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a restore, no name leads to other material than it did, unless a person says so. */
class LostNamesTest extends RestoreFixture {
  private static final String CREATE =
      "CreateKey parent: 'namespaces/payments' algorithm: KEY_ALGORITHM_AES_256 key_id: ";
  private static final String FIND = "FindVersions parent: 'namespaces/payments' ";

  private final ScriptedCommands commands = new ScriptedCommands();

  @ParameterizedTest
  @ValueSource(ints = {15, 16})
  void givenLostKeyWithAName_whenRestored_thenTheNameIsRefusedUntilItIsReleased(int level) {
    raiseTo(level);
    afterBackup(admin(CREATE + "'lost'" + named("cn=a,o=b")));

    restore(trail(), false);

    assertThat(refusal(admin(FIND + named("cn=a,o=b")))).isEqualTo(LOSS_NOT_ACCEPTED);
    assertThat(refusal(admin(CREATE + "'new'" + named("cn=a,o=b")))).isEqualTo(LOSS_NOT_ACCEPTED);
    assertThat(refusal(admin("SetAttributes name: '$KEY/versions/1'" + named("cn=a,o=b"))))
        .isEqualTo(LOSS_NOT_ACCEPTED);
    assertThat(refusal(admin(CREATE + "'other'" + named("cn=a,o=c")))).isNull();
    assertThat(refusal(admin("AcceptLoss"))).isNull();
    assertThat(refusal(admin(FIND + named("cn=a,o=b")))).isEqualTo(LOSS_NOT_ACCEPTED);
    assertThat(refusal(admin("AcceptLoss release_names: 'payments/typo'")))
        .isEqualTo(INVALID_ARGUMENT);
    assertThat(refusal(admin("AcceptLoss release_names: 'payments/cn=a,o=b'"))).isNull();
    restored.reopen();
    assertThat(refusal(admin(CREATE + "'new'" + named("cn=a,o=b")))).isNull();
  }

  @Test
  void givenLostRekey_whenRestored_thenTheNameDoesNotLeadToTheOlderMaterial() {
    raiseTo(Feature.LOST_NAMES.level());
    beforeBackup(admin("SetAttributes name: '$KEY/versions/1'" + named("master") + named("kept")));
    afterBackup(
        admin(
            "SetAttributes name: '$KEY/versions/1'"
                + named("master")
                + named("kept")
                + " attributes {name: 'x-a'}"));
    afterBackup(commands.parse("admin RotateKey name: '$KEY'" + named("master"), 2));
    LostAuditRecords lost = trail();

    assertThat(restore(lost, false).restore().held()).isFalse();

    assertThat(lost.names()).containsExactly(new LostName("payments", "master"));
    assertThat(refusal(admin(FIND + named("master")))).isEqualTo(LOSS_NOT_ACCEPTED);
    assertThat(refusal(admin(FIND + named("kept")))).isNull();
  }

  @Test
  void givenUnknownLoss_whenAnyNameIsCreatedOrAnythingIsSought_thenRefusedUntilTheLossIsAccepted() {
    raiseTo(Feature.LOST_NAMES.level());
    beforeBackup(admin("SetAttributes name: '$KEY/versions/1'" + named("master")));
    List<String> refused =
        List.of(
            FIND,
            FIND + named("other"),
            CREATE + "'new'",
            "SetAlias parent: 'namespaces/payments' alias_id: 'a' key_id: '"
                + Requests.KEY.key()
                + "'",
            "SetAttributes name: '$KEY/versions/1'" + named("master") + named("other"));

    restore(nothing(), false);

    assertThat(refused)
        .allSatisfy(request ->
            assertThat(refusal(admin(request))).as(request).isEqualTo(LOSS_NOT_ACCEPTED));
    assertThat(refusal(admin(FIND + named("master")))).isNull();
    assertThat(refusal(admin("AcceptLoss"))).isNull();
    assertThat(refused)
        .allSatisfy(request -> assertThat(refusal(admin(request))).as(request).isNull());
  }

  @Test
  void givenLostKmipDateOfAnEarlierFeatureLevel_whenRestored_thenTheClusterIsHeld() {
    raiseTo(15);
    afterBackup(
        admin(
            "SetAttributes name: '$KEY/versions/1' attributes {name: 'Deactivation Date'"
                + " type: ATTRIBUTE_TYPE_TIME value: '2020-01-01T00:00:00Z'}"));

    assertThat(restore(trail(), false).restore().held()).isTrue();
  }

  @Test
  void givenLockedKeyThatWasExportableAfterTheBackup_whenRestored_thenItsHistorySaysSo() {
    raiseTo(Feature.LOST_NAMES.level());
    KeyName locked = new KeyName("payments", "locked");
    beforeBackup(
        admin(
            CREATE
                + "'locked' exportable: false attributes {name: 'Sensitive' type:"
                + " ATTRIBUTE_TYPE_BOOLEAN value: 'true'}"));
    assertThat(new KeyEventSearch(restored.store).wasNeverExportable(locked)).isTrue();
    afterBackup(
        admin(
            "UpdateKey key {name: '"
                + locked
                + "' exportable: true} update_mask {paths: 'exportable'}"));

    restore(trail(), false);

    assertThat(Objects.requireNonNull(restored.state().key(locked)).attributes().exportable())
        .isFalse();
    assertThat(new KeyEventSearch(restored.store).wasNeverExportable(locked)).isFalse();
  }

  private Command admin(String request) {
    return commands.parse("admin " + request, 1);
  }

  private static String named(String name) {
    return " attributes {name: 'Name' value: '" + name + "'}";
  }
}
