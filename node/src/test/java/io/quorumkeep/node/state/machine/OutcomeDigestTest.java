// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.state.codec.RequestResult;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OutcomeDigestTest {
  private final StateMachineFixture sound = new StateMachineFixture();
  private final StateMachineFixture other = new StateMachineFixture();
  private final Requests requests = new Requests();
  private final Command creation = requests.create(KEY);

  @Test
  void givenRestartedReplica_whenBothApplyTheSame_thenTheDigestsAreEqual() {
    begin(Feature.CONFIRMED_OUTCOMES.level());

    apply(Stream.generate(() -> requests.use(ADMIN, KEY, 0)).limit(150).toArray(Command[]::new));
    apply(creation);

    assertThat(digest(other)).isNotNull().isEqualTo(digest(sound));
  }

  @Test
  void givenOtherMaterial_whenUsed_thenOnlyTheOutcomeDigestShowsIt() {
    begin(Feature.CONFIRMED_OUTCOMES.level());
    KeyVersion version = requireNonNull(other.state().version(KEY, 1));
    KeyVersion changed = version.withMaterial(new WrappedMaterial(1, new byte[] {42}));
    put(Table.VERSIONS, RowKeys.version(KEY, 1), StorageCodec.VERSION.encode(changed));

    apply(requests.use(ADMIN, KEY, 0));

    assertOnlyOutcomesDiffer();
  }

  @Test
  void givenOtherStoredResult_whenRetried_thenOnlyTheOutcomeDigestShowsIt() {
    begin(Feature.CONFIRMED_OUTCOMES.level());
    KeyValueStore.Row row = requireNonNull(other.store.floor(Table.REQUESTS, new byte[] {-1, -1}));
    RequestResult changed = new RequestResult(creation.requestHash(), 99, null, null);
    put(Table.REQUESTS, row.key(), StorageCodec.REQUEST.encode(changed));

    apply(creation);

    assertOnlyOutcomesDiffer();
  }

  @Test
  void givenLevelOfAnOlderBuild_whenApplied_thenNoRowIsWritten() {
    begin(Feature.CONFIRMED_OUTCOMES.level() - 1);

    assertThat(digest(sound)).isNull();
  }

  private void assertOnlyOutcomesDiffer() {
    assertThat(other.machine().facts()).isEqualTo(sound.machine().facts());
    assertThat(other.machine().rowDigest()).isEqualTo(sound.machine().rowDigest());
    assertThat(digest(other)).isNotEqualTo(digest(sound));
  }

  /** Leaves the other replica with empty caches. */
  private void begin(int level) {
    apply(
        requests.bootstrap(),
        requests.of(ADMIN, new CommandBody.SupportFeatureLevel("n1", level, List.of("n1"))),
        creation);
    other.reopen();
  }

  private void apply(Command... commands) {
    sound.apply(commands);
    other.apply(commands);
  }

  private void put(Table table, byte[] key, byte[] value) {
    try (KeyValueStore.Batch batch = other.store.begin()) {
      batch.put(table, key, value);
      batch.commit();
    }
  }

  private static byte @Nullable [] digest(StateMachineFixture replica) {
    return replica.store.get(Table.CLUSTER, RowKeys.outcomeDigest());
  }
}
