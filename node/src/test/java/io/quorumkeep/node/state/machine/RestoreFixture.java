// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.APP;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static io.quorumkeep.node.state.machine.StateMachineFixture.START;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.ScheduledActionDecider;
import io.quorumkeep.node.domain.key.ScheduledActionKind;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** One replica is the former cluster. The others stop at the backup, and are restored. */
abstract class RestoreFixture {
  static final Duration WEEK = Duration.ofDays(7);
  static final KeyName OTHER = new KeyName("payments", "other");

  final StateMachineFixture former = new StateMachineFixture();
  final StateMachineFixture restored = new StateMachineFixture();
  final StateMachineFixture restoredEarlier = new StateMachineFixture();
  final Requests requests = new Requests();
  Instant now = START.plusSeconds(120);

  @BeforeEach
  void begin() {
    beforeBackup(
        requests.bootstrap(),
        requests.of(ADMIN, new CommandBody.SupportFeatureLevel("n1", 10, List.of("n1"))),
        requests.create(KEY),
        requests.grant("app", APP, ResourcePattern.EVERYTHING, Permission.RETRIEVE_KEY));
  }

  void beforeBackup(Command... commands) {
    afterBackup(commands);
    restored.apply(commands);
    restoredEarlier.apply(commands);
  }

  void afterBackup(Command... commands) {
    assertThat(former.apply(commands)).extracting(CommandOutcome::rejection).containsOnlyNulls();
  }

  Command request(Message message) {
    return requests.of(ADMIN, ApiRequests.logged(message, Settled.NOTHING));
  }

  Command destruction() {
    return requests.of(
        ADMIN,
        new CommandBody.Due(
            KEY, new ScheduledActionDecider.Due(ScheduledActionKind.DESTROY, 0, 0, null)));
  }

  LostAuditRecords nothing() {
    return new LostAuditRecords(restored.store, ReplicaSettings.rulesOfThisBuild());
  }

  LostAuditRecords trail() {
    return read(former, 1, nothing());
  }

  static LostAuditRecords read(StateMachineFixture cluster, long from, LostAuditRecords lost) {
    String clusterId = cluster.machine().facts().clusterId();
    AuditRows.read(
        cluster.store,
        new JcaSha256(),
        from,
        (record, before, after) -> lost.add(clusterId, record, after));
    return lost;
  }

  RestoreEntry.Result restore(LostAuditRecords lost, boolean hold) {
    return restore(restored, lost, hold);
  }

  RestoreEntry.Result restore(StateMachineFixture replica, LostAuditRecords lost, boolean hold) {
    RestoreEntry.Result result =
        new RestoreEntry(
                replica.store,
                ReplicaSettings.rulesOfThisBuild(),
                new RestoreEntry.Cause("RESTORE_BACKUP", "n1", ADMIN, List.of(), now, hold),
                lost,
                new RequestId(1, 1))
            .write("restored");
    RowDigest.rewrite(replica.store);
    replica.reopen();
    return result;
  }

  @Nullable RejectionReason refusalAfterRestore() {
    restore(trail(), false);
    return refusal();
  }

  @Nullable RejectionReason refusal() {
    return refusal(requests.use(APP, KEY, 0));
  }

  static Key key(StateMachineFixture replica) {
    return requireNonNull(replica.state().key(KEY));
  }

  @Nullable RejectionReason refusal(Command command) {
    Rejection rejection = restored.one(command).rejection();
    return rejection == null ? null : rejection.reason();
  }

  void raiseTo(int level) {
    beforeBackup(
        requests.of(
            Requests.ADMIN, new CommandBody.SupportFeatureLevel("n1", level, List.of("n1"))),
        requests.of(
            Requests.ADMIN,
            ApiRequests.logged(
                RaiseFeatureLevelRequest.getDefaultInstance(), Settled.ofMembers(List.of("n1")))));
  }
}
