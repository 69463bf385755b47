// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.ScheduledActionDecider;
import io.quorumkeep.node.domain.key.ScheduledActionKind;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without a restore, only the numbers below a key's first version have no row. */
class MissingVersionTest {
  private static final Duration WEEK = Duration.ofDays(7);

  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();

  @Test
  void givenHighFirstVersion_whenTheKeyIsDestroyed_thenNoMaterialIsLeft() {
    create(1_000_000);

    destroy();

    assertThat(requireNonNull(replica.state().key(KEY)).isUnfinished()).isFalse();
    assertThat(requireNonNull(replica.state().version(KEY, 1_000_000)).material()).isNull();
    EventReplay.check(replica.store);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "0, 2", "5, 5", "5, 6"})
  void givenMissingVersionRow_whenTheKeyIsDestroyed_thenTheNodeStops(int imported, int missing) {
    create(imported);
    try (KeyValueStore.Batch batch = replica.store.begin()) {
      batch.delete(Table.VERSIONS, RowKeys.version(KEY, missing));
      batch.commit();
    }
    RowDigest.rewrite(replica.store);
    replica.reopen();

    assertThatThrownBy(this::destroy).hasStackTraceContaining("cannot follow nothing");
  }

  /** A key with three versions, whose destruction is scheduled. */
  private void create(int imported) {
    int first = Math.max(1, imported);
    CreateKeyRequest create =
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/" + KEY.namespace())
            .setKeyId(KEY.key())
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
            .setFirstVersion(imported)
            .build();
    assertThat(
            replica.apply(
                requests.bootstrap(),
                requests.of(
                    ADMIN,
                    new CommandBody.SupportFeatureLevel(
                        "n1", Feature.KEY_TRAITS.level(), List.of("n1")))))
        .allMatch(outcome -> outcome.rejection() == null);
    assertThat(
            replica.apply(
                requests.of(
                    ADMIN, ApiRequests.logged(create, Settled.ofMaterial(Requests.material(1), 0))),
                requests.rotate(KEY, first + 1),
                requests.rotate(KEY, first + 2),
                requests.change(new KeyCommand.ScheduleDestruction(KEY, 0, WEEK, ""))))
        .allMatch(outcome -> outcome.rejection() == null);
  }

  private void destroy() {
    replica.setClock(StateMachineFixture.START.plus(WEEK).plusSeconds(60));
    ScheduledActionDecider.Due due =
        new ScheduledActionDecider.Due(ScheduledActionKind.DESTROY, 0, 0, null);
    assertThat(replica.one(requests.of(ADMIN, new CommandBody.Due(KEY, due))).rejection()).isNull();
  }
}
