// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.ScheduledActionDecider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A key of very many versions: no entry is more work than a node can do at once. */
@Tag("slow")
class LargeKeyTest {
  private static final int VERSIONS = 50_000;
  private static final int MOST_ROWS = 2_000;
  private static final long MOST_BYTES = 512 << 10;
  private static final Duration WEEK = Duration.ofDays(7);

  private final List<MeasuredStore> stores = new ArrayList<>();
  private final StateMachineFixture replica = new StateMachineFixture("n1", 7, 100, this::measured);
  private final Requests requests = new Requests();

  private MeasuredStore measured(io.quorumkeep.node.state.store.KeyValueStore store) {
    MeasuredStore measured = new MeasuredStore(store);
    stores.add(measured);
    return measured;
  }

  @BeforeEach
  void rotateOften() {
    replica.apply(requests.bootstrap(), requests.create(Requests.KEY));
    List<Command> rotations = new ArrayList<>();
    for (int version = 2; version <= VERSIONS; version++) {
      rotations.add(requests.rotate(Requests.KEY, version));
      if (rotations.size() == 500 || version == VERSIONS) {
        replica.apply(rotations);
        rotations.clear();
      }
    }
    replica.one(requests.change(new KeyCommand.ScheduleDestruction(Requests.KEY, 0, WEEK, "")));
    replica.setClock(StateMachineFixture.START.plus(WEEK));
    // The audit records of the rotations are now due to be summed, in batches with their own bound.
    for (int i = 0; i < 2; i++) {
      replica.apply(requests.advance(i + 1));
    }
  }

  @Test
  void givenVeryManyVersions_whenDestroyed_thenInStepsAndWhollyAtTheEnd() {
    int before = stores.get(0).batches.size();

    int entries = workOff();

    assertThat(stores.get(0).batches.subList(before, before + entries))
        .allSatisfy(batch -> {
          assertThat(batch.rows()).isLessThan(MOST_ROWS);
          assertThat(batch.bytes()).isLessThan(MOST_BYTES);
        });
    assertThat(Objects.requireNonNull(replica.state().key(Requests.KEY)).state())
        .isEqualTo(KeyState.DESTROYED);
    for (int version = 1; version <= VERSIONS; version++) {
      assertThat(Objects.requireNonNull(replica.state().version(Requests.KEY, version)).material())
          .isNull();
    }
    assertThat(replica.machine().erasure().materials().total()).isZero();
    assertThat(replica.machine().erasure().destroyed().total()).isEqualTo(VERSIONS);
    assertReplays();
  }

  /** What the leader does, until nothing is due. */
  private int workOff() {
    int entries = 0;
    List<KeyDeadline> due = due();
    while (!due.isEmpty()) {
      replica.apply(due.stream().map(this::ask).toList());
      entries++;
      assertThat(entries).isLessThan(VERSIONS / 500);
      due = due();
    }
    return entries;
  }

  private List<KeyDeadline> due() {
    return replica.state().dueAt(StateMachineFixture.START.plus(WEEK), null, 64);
  }

  private Command ask(KeyDeadline deadline) {
    return requests.of(
        Requests.ADMIN,
        new CommandBody.Due(
            deadline.key(),
            new ScheduledActionDecider.Due(deadline.kind(), deadline.version(), 0, null)));
  }

  private void assertReplays() {
    var unused = EventReplay.check(replica.store);
  }
}
