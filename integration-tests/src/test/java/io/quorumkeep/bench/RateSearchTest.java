// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RateSearchTest {
  private final RateSearch search = new RateSearch(1_000);

  @ParameterizedTest
  @ValueSource(ints = {300, 1_100, 3_000})
  void givenCapacity_whenSearched_thenItIsFoundFromBelow(int capacity) {
    IntStream.range(0, 10).forEach(trial -> search.record(search.next() <= capacity));

    assertThat(search.capacity()).isBetween(0.93 * capacity, (double) capacity);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void givenOnlyOneOutcome_whenSearched_thenTheCapacityIsUnknown(boolean passes) {
    IntStream.range(0, 10).forEach(trial -> search.record(passes));

    assertThat(search.capacity()).isNaN();
  }

  @Test
  void givenUnluckyTrials_whenALowerRatePassesLast_thenTheHighestCounts() {
    List.of(true, false, false, false, true).forEach(search::record);

    assertThat(search.capacity()).isEqualTo(1_000);
  }
}
