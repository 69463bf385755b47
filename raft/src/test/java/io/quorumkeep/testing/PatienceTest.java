// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PatienceTest {
  @Test
  void givenNoTimeout_whenATestWaits_thenItHasTheLongDefault() {
    AtomicLong millis = new AtomicLong();

    await()
        .conditionEvaluationListener(
            poll -> millis.set(poll.getElapsedTimeInMS() + poll.getRemainingTimeInMS()))
        .until(() -> true);

    assertThat(millis).hasValue(Patience.LIMIT.toMillis());
  }
}
