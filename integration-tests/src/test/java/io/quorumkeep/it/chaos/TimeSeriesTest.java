// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimeSeriesTest {
  private static final int STEPS = 60;

  @Test
  void givenSawTeeth_whenEvaluated_thenTheyAreAtRest() {
    assertThat(curve(LongStream.range(0, STEPS).map(i -> 500 + i % 7 * 100)).isAtRest(0)).isTrue();
  }

  @Test
  void givenEvenGrowth_whenEvaluated_thenItIsNotAtRest() {
    assertThat(curve(LongStream.range(0, STEPS).map(i -> 100 + i * 10)).isAtRest(0)).isFalse();
  }

  @Test
  void givenValues_whenDrawn_thenTheHighestFillsItsPlace() {
    assertThat(new TimeSeries(List.of(0L, 50L, 100L)).drawn()).isEqualTo("▁▄█");
  }

  private static TimeSeries curve(LongStream values) {
    return new TimeSeries(values.boxed().toList());
  }
}
