// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.keys.lifecycle.KeyLifecycleScheduler;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.node.state.store.Table;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The road of what is due goes on, whatever happens on it. */
class KeyLifecycleSchedulerTest {
  @Test
  void givenReadThatFails_whenLookedForWhatIsDue_thenTheNextLookComes() {
    Steps steps = new Steps();
    try (SingleNode node = SingleNode.start()) {
      Failing rows = new Failing(node.store());
      KeyLifecycleScheduler work =
          new KeyLifecycleScheduler(
              new KeyLifecycleScheduler.Ports(
                  steps, new AdjustableTime(), name -> new CompletableFuture<>(), () -> null),
              node.commands(),
              node.materials(),
              new StateReader(rows));
      work.start(node.log());

      rows.failing = true;
      steps.next();
      assertThat(rows.failures).isPositive();
      rows.failing = false;
      int before = rows.reads;
      steps.next();

      assertThat(rows.reads).isGreaterThan(before);
      assertThat(steps.tasks).hasSize(1);
      work.stop();
      steps.next();
      assertThat(steps.tasks).isEmpty();
    }
  }

  /** Runs tasks when it is told to, however long they were to wait. */
  private static final class Steps implements Scheduler {
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
      tasks.add(task);
    }

    void next() {
      tasks.remove().run();
    }
  }

  /** The rows of a store that cannot be read for a while. */
  private static final class Failing implements RowReader {
    private final RowReader rows;
    private boolean failing;
    private int failures;
    private int reads;

    Failing(RowReader rows) {
      this.rows = rows;
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
      read();
      return rows.get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, Visitor visitor) {
      read();
      rows.scan(table, from, visitor);
    }

    @Override
    public void scanBack(Table table, byte[] from, Visitor visitor) {
      read();
      rows.scanBack(table, from, visitor);
    }

    private void read() {
      if (failing) {
        failures++;
        throw new StoreException("cannot be read for the moment");
      }
      reads++;
    }
  }
}
