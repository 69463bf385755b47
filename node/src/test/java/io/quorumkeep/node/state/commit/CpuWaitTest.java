// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.runtime.time.ManualScheduler;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CpuWaitTest {

  private final ManualScheduler time = new ManualScheduler();
  private final CpuWait wait = new CpuWait(time);

  private void timersFire(int times, Duration late) {
    for (int i = 0; i < times; i++) {
      long due = time.nanos();
      time.runFor(late);
      wait.timerFired(due);
    }
  }

  @Test
  void givenOneLongPause_whenATimerIsSecondsLate_thenItCountsLittle() {
    timersFire(1, Duration.ofSeconds(30));

    assertThat(wait.ofThisNode().toMillis()).isEqualTo(6);
  }

  @Test
  void givenAThrottledNode_whenItsLoadEnds_thenTheShortageIsForgotten() {
    timersFire(40, Duration.ofMillis(30));
    assertThat(wait.ofThisNode().toMillis()).isEqualTo(29);

    time.runFor(CpuWait.EXPIRY);

    assertThat(wait.ofThisNode()).isZero();
  }
}
