// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.APP;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecordEncoding;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.RevocationReason;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterStateMachineTest {
  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  @BeforeEach
  void bootstrap() {
    replica.apply(requests.bootstrap());
  }

  @Test
  void givenKey_whenItLives_thenEveryStepIsAppliedAndRecorded() {
    CommandOutcome created = replica.one(requests.create(KEY));
    CommandOutcome used = replica.one(requests.use(ADMIN, KEY, 0));
    replica.one(requests.rotate(KEY, 2));
    CommandOutcome usedAfter = replica.one(requests.use(ADMIN, KEY, 0));
    CommandOutcome usedOld = replica.one(requests.use(ADMIN, KEY, 1));
    replica.one(requests.suspend(KEY, 0));
    CommandOutcome suspended = replica.one(requests.use(ADMIN, KEY, 0));
    replica.one(requests.reactivate(KEY, 0));
    CommandOutcome again = replica.one(requests.use(ADMIN, KEY, 0));
    replica.one(requests.revoke(KEY, 0, RevocationReason.SUPERSEDED));
    CommandOutcome deactivated = replica.one(requests.use(ADMIN, KEY, 0));
    CommandOutcome processed = replica.one(requests.use(ADMIN, KEY, 2));

    assertThat(key(created).state()).isEqualTo(KeyState.ACTIVE);
    assertThat(version(used).number()).isEqualTo(1);
    assertThat(version(usedAfter).number()).isEqualTo(2);
    assertThat(version(usedOld).number()).isEqualTo(1);
    assertThat(reason(suspended)).isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
    assertThat(reason(again)).isNull();
    assertThat(reason(deactivated)).isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
    assertThat(version(processed).number()).isEqualTo(2);
    assertThat(replica.machine().usage(KEY, 1).count()).isEqualTo(2);
    assertThat(replica.machine().usage(KEY, 2).count()).isEqualTo(3);
    assertThat(replica.machine().usage(KEY, 2).lastSequence()).isEqualTo(processed.sequence());
    assertThat(replica.audit())
        .extracting(AuditRecord::operation)
        .containsExactly(
            "BOOTSTRAP",
            "CREATE_KEY",
            "RETRIEVE_KEY",
            "ROTATE_KEY",
            "RETRIEVE_KEY",
            "RETRIEVE_KEY_VERSION",
            "SUSPEND_KEY",
            "RETRIEVE_KEY",
            "REACTIVATE_KEY",
            "RETRIEVE_KEY",
            "REVOKE_KEY",
            "RETRIEVE_KEY",
            "RETRIEVE_KEY_VERSION");
  }

  @Test
  void givenStateOfNewerBuild_whenStarted_thenItSaysWhichLevelTheClusterHas() {
    try (KeyValueStore.Batch batch = replica.store.begin()) {
      Features newer = Features.START.at(99);
      batch.put(Table.FEATURES, RowKeys.single(), StorageCodec.FEATURES.encode(newer));
      batch.put(Table.GRANTS, RowKeys.grant("new"), new byte[] {-1, -1, -1});
      batch.commit();
    }

    assertThatThrownBy(replica::reopen).hasMessageContaining("feature level 99");
  }

  @Test
  void givenNoGrant_whenUsed_thenDeniedAndRecorded() {
    replica.one(requests.create(KEY));

    CommandOutcome denied = replica.one(requests.use(APP, KEY, 0));

    assertThat(reason(denied)).isEqualTo(RejectionReason.PERMISSION_DENIED);
    AuditRecord record = replica.lastRecord();
    assertThat(record.sequence()).isEqualTo(denied.sequence());
    assertThat(record.decision()).isEqualTo(AuditDecision.DENIED);
    assertThat(record.principal()).isEqualTo(APP.uri());
    assertThat(record.reason()).isEqualTo("PERMISSION_DENIED");
    assertThat(replica.machine().usage(KEY, 1).count()).isZero();
  }

  @Test
  void givenASnapshotOfBefore_whenRestored_thenNothingOfAfterIsRemembered() {
    replica.one(requests.create(KEY));
    for (String other : List.of("a", "b", "c", "d")) {
      replica.one(requests.create(new KeyName("payments", other)));
    }
    replica.one(requests.use(ADMIN, KEY, 0)); // read from the store, and kept
    replica.machine().checkpoint(Path.of("snapshot"));
    replica.one(requests.suspend(KEY, 0));
    assertThat(reason(replica.one(requests.use(ADMIN, KEY, 0))))
        .isEqualTo(RejectionReason.KEY_STATE_FORBIDS);

    replica.machine().restore(Path.of("snapshot"));

    assertThat(reason(replica.one(requests.use(ADMIN, KEY, 0)))).isNull();
    assertThat(replica.machine().usage(KEY, 1).count()).isEqualTo(2);
  }

  @Test
  void givenReleasedUse_whenItComesAgain_thenEvaluatedAndCountedAnew() {
    replica.one(requests.create(KEY));
    Command use = requests.use(ADMIN, KEY, 0);
    CommandOutcome first = replica.one(use);
    replica.one(requests.rotate(KEY, 2));

    CommandOutcome second = replica.one(use);

    assertThat(second.sequence()).isGreaterThan(first.sequence());
    assertThat(version(second).number()).isEqualTo(2);
    assertThat(replica.machine().usage(KEY, 1).count()).isEqualTo(1);
    assertThat(replica.machine().usage(KEY, 2).count()).isEqualTo(1);
    assertThat(replica.audit()).hasSize(5);
  }

  @Test
  void givenReleasedUse_whenItComesAgainAfterSuspension_thenRefusedAndRecorded() {
    replica.one(requests.create(KEY));
    Command use = requests.use(ADMIN, KEY, 0);
    CommandOutcome first = replica.one(use);
    replica.one(requests.suspend(KEY, 0));

    CommandOutcome second = replica.one(use);

    assertThat(reason(second)).isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
    assertThat(second.sequence()).isGreaterThan(first.sequence());
    AuditRecord record = replica.lastRecord();
    assertThat(record.requestId()).isEqualTo(use.requestId());
    assertThat(record.decision()).isEqualTo(AuditDecision.REJECTED);
    assertThat(replica.machine().usage(KEY, 1).count()).isEqualTo(1);
  }

  @Test
  void givenReleasedUse_whenItComesAgainAfterGrantIsRevoked_thenDenied() {
    replica.one(requests.create(KEY));
    replica.one(requests.grant("g", APP, ResourcePattern.EVERYTHING, Permission.RETRIEVE_KEY));
    Command use = requests.use(APP, KEY, 0);
    assertThat(reason(replica.one(use))).isNull();
    replica.one(requests.ungrant("g"));

    assertThat(reason(replica.one(use))).isEqualTo(RejectionReason.PERMISSION_DENIED);
  }

  @Test
  void givenRequestId_whenUsedForSomethingElse_thenRefusedAndTheFirstReplyStays() {
    Command create = requests.create(KEY);
    CommandOutcome first = replica.one(create);
    Command other =
        new Command(create.origin(), create.requestId(), create.requestHash() + 1, create.body());

    CommandOutcome refused = replica.one(other);

    assertThat(reason(refused)).isEqualTo(RejectionReason.REQUEST_ID_REUSED);
    assertThat(replica.lastRecord().reason()).isEqualTo("REQUEST_ID_REUSED");
    assertThat(replica.one(create)).isEqualTo(first);
  }

  @Test
  void givenRequestIdOfOneCaller_whenAnotherUsesIt_thenTheyDoNotMeet() {
    replica.one(requests.create(KEY));
    replica.one(requests.grant("g", APP, ResourcePattern.EVERYTHING, Permission.RETRIEVE_KEY));
    Command mine = requests.use(ADMIN, KEY, 0);
    replica.one(mine);
    Command theirs =
        new Command(requests.use(APP, KEY, 0).origin(), mine.requestId(), 99, mine.body());

    assertThat(reason(replica.one(theirs))).isNull();
    assertThat(replica.machine().usage(KEY, 1).count()).isEqualTo(2);
  }

  @Test
  void givenChange_whenItComesAgain_thenTheReplyIsTheFirstOne() {
    Command create = requests.create(KEY);
    CommandOutcome first = replica.one(create);
    replica.one(requests.suspend(KEY, 0));

    assertThat(replica.one(create)).isEqualTo(first);
    assertThat(replica.audit()).hasSize(3);
  }

  @Test
  void givenGrantRevokedInABatch_whenUsedLaterInIt_thenDenied() {
    replica.one(requests.create(KEY));
    replica.one(requests.grant("g", APP, ResourcePattern.EVERYTHING, Permission.RETRIEVE_KEY));

    List<CommandOutcome> outcomes =
        replica.apply(requests.use(APP, KEY, 0), requests.ungrant("g"), requests.use(APP, KEY, 0));

    assertThat(reason(outcomes.get(0))).isNull();
    assertThat(reason(outcomes.get(1))).isNull();
    assertThat(reason(outcomes.get(2))).isEqualTo(RejectionReason.PERMISSION_DENIED);
  }

  @Test
  void givenKeyMadeInABatch_whenUsedLaterInIt_thenReleasedAndCounted() {
    List<CommandOutcome> outcomes =
        replica.apply(
            requests.create(KEY),
            requests.use(ADMIN, KEY, 0),
            requests.use(ADMIN, KEY, 0),
            requests.suspend(KEY, 0),
            requests.use(ADMIN, KEY, 0));

    assertThat(outcomes)
        .extracting(ClusterStateMachineTest::reason)
        .containsExactly(null, null, null, null, RejectionReason.KEY_STATE_FORBIDS);
    assertThat(replica.machine().usage(KEY, 1).count()).isEqualTo(2);
  }

  @Test
  void givenGrantMadeAndRevokedInOneEntry_thenItIsNotInTheStore() {
    replica.apply(
        requests.grant("a", APP, ResourcePattern.EVERYTHING, Permission.RETRIEVE_KEY),
        requests.ungrant("a"),
        requests.grant("b", APP, ResourcePattern.EVERYTHING, Permission.RETRIEVE_KEY));
    replica.apply(
        requests.ungrant("b"),
        requests.grant("b", APP, ResourcePattern.EVERYTHING, Permission.GET_KEY));
    replica.reopen();

    assertThat(replica.state().grants("", 10))
        .extracting(grant -> grant.id() + grant.permissions())
        .containsExactly("b[GET_KEY]", "bootstrap-admin[" + all() + "]");
  }

  private static String all() {
    return String.join(", ", Permission.OF_THE_FIRST_LEVEL.stream().map(Permission::name).toList());
  }

  @Test
  void givenClockRunsBackwards_whenApplied_thenLogTimeStays() {
    UsagePeriods hour = new UsagePeriods(Duration.ofHours(1), null);
    replica.one(requests.create(KEY, hour, false));
    replica.setClock(StateMachineFixture.START.plus(Duration.ofHours(2)));
    assertThat(reason(replica.one(requests.use(ADMIN, KEY, 0))))
        .isEqualTo(RejectionReason.OUTSIDE_CRYPTOPERIOD);
    Instant later = replica.machine().facts().logTime();

    replica.setClock(StateMachineFixture.START.minus(Duration.ofDays(3650)));
    CommandOutcome used = replica.one(requests.use(ADMIN, KEY, 0));

    assertThat(reason(used)).isEqualTo(RejectionReason.OUTSIDE_CRYPTOPERIOD);
    assertThat(replica.machine().facts().logTime()).isEqualTo(later);
    assertThat(replica.lastRecord().timeMs()).isEqualTo(later.toEpochMilli());
  }

  @Test
  void givenRotationLostTheRace_whenApplied_thenNoRecordAndTheSameIdMayRotateLater() {
    replica.one(requests.create(KEY));
    replica.one(requests.rotate(KEY, 2));
    Command lost = requests.rotate(KEY, 2);

    CommandOutcome taken = replica.one(lost);
    int records = replica.audit().size();
    Command again =
        new Command(
            lost.origin(), lost.requestId(), lost.requestHash(), requests.rotate(KEY, 3).body());
    CommandOutcome rotated = replica.one(again);

    assertThat(reason(taken)).isEqualTo(RejectionReason.VERSION_TAKEN);
    assertThat(taken.sequence()).isZero();
    assertThat(records).isEqualTo(3);
    assertThat(key(rotated).currentVersion()).isEqualTo(3);
    // The first proposal may still be on its way somewhere.
    assertThat(replica.one(lost)).isEqualTo(rotated);
    assertThat(replica.state().key(KEY)).isEqualTo(key(rotated));
  }

  @Test
  void givenRecords_whenRead_thenDenseAndChained() {
    replica.one(requests.create(KEY));
    for (int i = 0; i < 5; i++) {
      replica.apply(requests.use(ADMIN, KEY, 0), requests.use(APP, KEY, 0));
    }
    ChainHead head = ChainHead.start();
    for (AuditRecord record : replica.audit()) {
      assertThat(record.sequence()).isEqualTo(head.sequence() + 1);
      head = head.next(AuditRecordEncoding.encode(record), new JcaSha256());
    }

    assertThat(head.sequence()).isEqualTo(12);
    assertThat(replica.machine().facts().auditHead()).isEqualTo(head);
  }

  @Test
  void givenBatchesOfOthers_whenApplied_thenOnlyOwnOnesAreTold() {
    Command mine = requests.create(KEY);
    Command theirs = requests.create(new KeyName("payments", "other"));
    Command before = requests.create(new KeyName("payments", "before"));
    replica.outcomes.clear();

    replica.apply(
        StateMachineFixture.START,
        new Batch("n2", 7, 50, List.of(theirs)),
        new Batch("n1", 6, 51, List.of(before)),
        new Batch("n1", 7, 52, List.of(mine)),
        new Batch("n1", 7, 53, List.of()));

    assertThat(replica.outcomes).containsOnlyKeys(52L);
    assertThat(replica.audit())
        .extracting(AuditRecord::node)
        .containsExactly("n1", "n2", "n1", "n1");
  }

  @Test
  void givenCluster_whenBootstrappedAgain_thenRefusedWithoutEffect() {
    String digest = replica.digest();
    Command second =
        requests.of(
            APP,
            new CommandBody.Bootstrap(
                "00000000-0000-4000-8000-000000000000", APP, Requests.SECRET, 1));

    CommandOutcome refused = replica.one(second);

    assertThat(reason(refused)).isEqualTo(RejectionReason.ALREADY_BOOTSTRAPPED);
    assertThat(replica.machine().facts().clusterId()).isEqualTo(Requests.CLUSTER);
    assertThat(replica.audit()).hasSize(1);
    assertThat(replica.digest()).isNotEqualTo(digest); // the position moved
  }

  @Test
  void givenBootstrapOfAnEarlierTerm_whenItComesLate_thenWithoutEffect() {
    StateMachineFixture empty = new StateMachineFixture();
    Command late =
        requests.of(ADMIN, new CommandBody.Bootstrap(Requests.CLUSTER, ADMIN, Requests.SECRET, 0));

    CommandOutcome refused = empty.one(late);
    CommandOutcome accepted = empty.one(requests.bootstrap());

    assertThat(reason(refused)).isEqualTo(RejectionReason.ERASURE_STEP_REFUSED);
    assertThat(accepted.rejection()).isNull();
    assertThat(empty.machine().erasure().needed()).containsEntry(1, Requests.SECRET);
  }

  @Test
  void givenCursor_whenAdvanced_thenItNeverPassesTheRecordsNorGoesBack() {
    replica.one(requests.create(KEY));
    replica.apply(requests.advance(1));
    assertThat(replica.machine().facts().publishedSequence()).isEqualTo(1);
    replica.apply(requests.advance(100));
    assertThat(replica.machine().facts().publishedSequence()).isEqualTo(2);
    replica.apply(requests.advance(1));
    assertThat(replica.machine().facts().publishedSequence()).isEqualTo(2);
    assertThat(replica.audit()).hasSize(2);
  }

  static @Nullable RejectionReason reason(CommandOutcome outcome) {
    return outcome.rejection() == null ? null : outcome.rejection().reason();
  }

  private static Key key(CommandOutcome outcome) {
    if (outcome.resource() instanceof Key key) {
      return key;
    }
    throw new AssertionError("no key, but " + outcome.rejection());
  }

  private static KeyVersion version(CommandOutcome outcome) {
    KeyVersion version = outcome.version();
    if (version == null) {
      throw new AssertionError("no version, but " + outcome.rejection());
    }
    return version;
  }
}
