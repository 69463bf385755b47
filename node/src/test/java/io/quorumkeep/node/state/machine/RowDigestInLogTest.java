// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.ReplicaFaultException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowDigestInLogTest {
  private static final KeyName KEY = new KeyName("pay", "card");
  private static final Path SNAPSHOT = Path.of("/snapshot");

  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  @Test
  void givenKeyUses_whenApplied_thenNoCoveredRowIsWritten() {
    begin(Feature.STORED_ROW_DIGEST.level());
    Digest before = replica.machine().rowDigest();

    for (int i = 0; i < 300; i++) {
      assertThat(replica.one(requests.use(Requests.ADMIN, KEY, 0)).rejection()).isNull();
    }

    assertThat(replica.machine().rowDigest()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 11})
  void givenAnyLevel_whenRestarted_thenTheDigestIsTheSameButStoredOnlyFrom11(int level) {
    begin(level);
    Digest before = replica.machine().rowDigest();

    replica.reopen();

    assertThat(replica.machine().rowDigest()).isEqualTo(before);
    assertThat(replica.store.get(Table.CLUSTER, RowKeys.rowDigest()) != null)
        .isEqualTo(level == 11);
  }

  @ParameterizedTest
  @EnumSource(names = {"KEYS", "VERSIONS", "GRANTS", "NAMESPACES", "PROPOSALS", "FEATURES"})
  void givenUnreadableRow_whenStarted_thenTheReplicaHasDiverged(Table table) {
    begin(Feature.STORED_ROW_DIGEST.level());
    edit(batch -> batch.put(table, RowKeys.single(), new byte[] {-1, -1}));

    assertThatThrownBy(replica::reopen).isInstanceOf(ReplicaFaultException.class);
  }

  @Test
  void givenDigestRemoved_whenStarted_thenTheReplicaHasDiverged() {
    begin(Feature.STORED_ROW_DIGEST.level());
    edit(batch -> batch.delete(Table.CLUSTER, RowKeys.rowDigest()));

    assertThatThrownBy(replica::reopen).isInstanceOf(ReplicaFaultException.class);
  }

  @Test
  void givenRowAndDigestRewritten_whenStarted_thenPeersSeeAnotherDigest() {
    begin(Feature.STORED_ROW_DIGEST.level());
    Digest ofPeers = replica.machine().rowDigest();
    edit(batch -> batch.delete(Table.KEYS, RowKeys.key(KEY)));
    RowDigest.rewrite(replica.store);

    replica.reopen();

    assertThat(replica.machine().rowDigest()).isNotEqualTo(ofPeers);
  }

  @Test
  void givenChangedRow_whenItsSnapshotIsTakenReceivedOrInstalled_thenEachStepRefuses() {
    begin(OperationRegistry.all().highestLevel());
    edit(batch -> batch.delete(Table.KEYS, RowKeys.key(KEY)));
    NotifyingStateMachine machine = unconfirmed();

    assertThatThrownBy(() -> machine.checkpoint(SNAPSHOT))
        .isInstanceOf(ReplicaFaultException.class);
    assertThatThrownBy(() -> machine.verify(SNAPSHOT)).isInstanceOf(ReplicaFaultException.class);
    assertThatThrownBy(() -> machine.restore(SNAPSHOT)).isInstanceOf(ReplicaFaultException.class);
  }

  @Test
  void givenNoVoterThatAgrees_whenASnapshotIsDue_thenNoneIsTakenOrPublished() {
    begin(Feature.STORED_ROW_DIGEST.level());
    NotifyingStateMachine machine = unconfirmed();

    assertThat(machine.mayCheckpoint()).isFalse();
    assertThat(machine.confirmCheckpoint(machine.checkpoint(SNAPSHOT))).isNotDone();
  }

  @Test
  void givenCachedActiveKey_whenASnapshotHasItSuspended_thenItIsNotReleased() {
    begin(Feature.STORED_ROW_DIGEST.level());
    long suspension = replica.one(requests.suspend(KEY, 0)).sequence();
    replica.machine().checkpoint(SNAPSHOT);
    replica.apply(requests.reactivate(KEY, 0), requests.use(Requests.ADMIN, KEY, 0));

    replica.machine().restore(SNAPSHOT);

    assertThat(replica.machine().facts().auditHead().sequence()).isEqualTo(suspension);
    assertThat(replica.one(requests.use(Requests.ADMIN, KEY, 0)).rejection())
        .extracting(Rejection::reason)
        .isEqualTo(RejectionReason.KEY_STATE_FORBIDS);
  }

  private NotifyingStateMachine unconfirmed() {
    return new NotifyingStateMachine(
        replica.machine(), () -> {}, () -> false, index -> new CompletableFuture<>());
  }

  private void begin(int level) {
    replica.apply(requests.bootstrap(), requests.create(KEY));
    replica.apply(
        requests.of(
            Requests.ADMIN, new CommandBody.SupportFeatureLevel("n1", level, List.of("n1"))));
  }

  private void edit(Consumer<KeyValueStore.Batch> change) {
    try (KeyValueStore.Batch batch = replica.store.begin()) {
      change.accept(batch);
      batch.commit();
    }
  }
}
