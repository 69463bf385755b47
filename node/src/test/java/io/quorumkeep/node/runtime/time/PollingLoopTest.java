// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PollingLoopTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private final ManualScheduler scheduler = new ManualScheduler();
  private final PollingLoop loop = new PollingLoop(scheduler, SECOND);
  private final CompletableFuture<String> work = new CompletableFuture<>();
  private final List<Throwable> failures = new ArrayList<>();
  private int polls;

  @Test
  void givenWorkUnderWay_whenItFails_thenLooksGoOnOnlyAfterThat() {
    loop.start(() -> {
      if (++polls == 1) {
        loop.await(work, failures::add);
      }
    });
    scheduler.runFor(SECOND.multipliedBy(5));
    assertThat(polls).isEqualTo(1);

    work.completeExceptionally(new IllegalStateException("no leader"));
    scheduler.runFor(SECOND);

    assertThat(failures).hasSize(1);
    assertThat(polls).isEqualTo(2);
  }

  @Test
  void givenHurry_whenTheWorkEnds_thenOneLookComesAtOnceAndThePaceStays() {
    loop.start(() -> {
      if (++polls == 1) {
        loop.await(work, failures::add);
        loop.hurry();
      }
    });

    work.complete("done");
    scheduler.runFor(Duration.ZERO);

    assertThat(polls).isEqualTo(2);
    scheduler.runFor(SECOND.multipliedBy(3));
    assertThat(polls).isEqualTo(5);
  }

  @Test
  void givenStoppedLoop_whenHurriedWorkEnds_thenNoLookComes() {
    loop.start(() -> {
      polls++;
      loop.await(work, failures::add);
      loop.hurry();
    });
    scheduler.runFor(Duration.ZERO);

    loop.stop();
    work.complete("done");
    scheduler.runFor(SECOND.multipliedBy(3));

    assertThat(polls).isEqualTo(1);
  }
}
