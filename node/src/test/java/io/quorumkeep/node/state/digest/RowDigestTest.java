// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.node.runtime.time.ThreadScheduler;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.ReplicaFaultException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowDigestTest {
  private static final Duration PASS = Duration.ofSeconds(12);
  private static final Duration INTO_FIRST_PASS = Duration.ofMillis(10_150);

  private final InMemoryKeyValueStore store = new InMemoryKeyValueStore();
  private final ManualScheduler thread = new ManualScheduler();
  private final RowDigestTracker tracker = new RowDigestTracker(store, thread);
  private final List<Throwable> faults = new ArrayList<>();
  private final RowScrubber scrubber =
      new RowScrubber(tracker, thread, thread, (reason, cause) -> faults.add(cause));

  @BeforeEach
  void fillSeveralChunks() {
    try (KeyValueStore.Batch batch = store.begin()) {
      for (int i = 0; i < 100; i++) {
        batch.put(Table.KEYS, RowKeys.sequence(i), new byte[10_000]);
      }
      batch.commit();
    }
    tracker.load(() -> "");
    scrubber.start();
  }

  @Test
  void givenOneRow_whenHashed_thenTheFormatIsAsDocumented() {
    RowDigest digest = new RowDigest();

    digest.add(Table.KEYS, new byte[] {'k'}, new byte[] {'v'});

    assertThat(digest.fingerprint())
        .hasToString("18fadcc0ecef7435bf04eac91dbe4a9b88ffb925fb9c5cfacf2772d10f188aae");
  }

  @Test
  void givenRowsWrittenTwiceInABatch_whenTwoThreadsScan_thenTheyFindTheTrackedDigest() {
    try (KeyValueStore.Batch batch = tracker.begin(Feature.STORED_ROW_DIGEST.level())) {
      batch.put(Table.KEYS, RowKeys.sequence(1), new byte[1]);
      batch.delete(Table.KEYS, RowKeys.sequence(1));
      batch.delete(Table.KEYS, RowKeys.sequence(2));
      batch.put(Table.KEYS, RowKeys.sequence(2), new byte[0]);
      batch.delete(Table.GRANTS, RowKeys.grant("absent"));
      batch.commit();
    }

    try (ThreadScheduler helper = new ThreadScheduler("helper")) {
      RowDigestTracker restarted = new RowDigestTracker(store, helper);
      restarted.load(() -> "");

      assertThat(restarted.fingerprint()).isEqualTo(tracker.fingerprint());
    }
  }

  @Test
  void givenWritesDuringAPass_whenItEnds_thenItSucceeds() {
    thread.runFor(INTO_FIRST_PASS);
    assertThat(scrubber.age()).isEqualTo(INTO_FIRST_PASS);

    putLastRow(tracker.begin(Feature.STORED_ROW_DIGEST.level()), 1);
    thread.runFor(PASS);

    assertThat(faults).isEmpty();
    assertThat(scrubber.age()).isLessThan(Duration.ofSeconds(2));
  }

  @Test
  void givenSnapshotInstalledDuringAPass_whenScrubbed_thenItStartsOver() {
    thread.runFor(INTO_FIRST_PASS);

    store.checkpoint(Path.of("/snapshot"));
    tracker.unload();
    store.restore(Path.of("/snapshot"));
    tracker.load(() -> "");
    thread.runFor(PASS);

    assertThat(faults).isEmpty();
    assertThat(scrubber.age()).isLessThan(Duration.ofSeconds(2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givenChangedRow_whenScrubbed_thenReportedOnceEvenIfOverwritten(boolean overwritten) {
    putLastRow(store.begin(), 1);
    if (overwritten) {
      putLastRow(tracker.begin(Feature.STORED_ROW_DIGEST.level()), 2);
    }

    thread.runFor(PASS.multipliedBy(3));

    assertThat(faults).singleElement().isInstanceOf(ReplicaFaultException.class);
  }

  private static void putLastRow(KeyValueStore.Batch batch, int length) {
    try (batch) {
      batch.put(Table.KEYS, RowKeys.sequence(99), new byte[length]);
      batch.commit();
    }
  }
}
