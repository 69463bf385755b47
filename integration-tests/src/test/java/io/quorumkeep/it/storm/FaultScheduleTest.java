// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FaultScheduleTest {
  @Test
  void givenSeed_whenDrawnTwice_thenTheScheduleIsTheSame() {
    assertThat(rounds(7, 20)).isEqualTo(rounds(7, 20)).isNotEqualTo(rounds(8, 20));
  }

  @Test
  void givenAnySeed_whenSevenRoundsAreDrawn_thenEveryToleratedFaultOccurs() {
    for (long seed = 0; seed < 100; seed++) {
      assertThat(rounds(seed, 7).stream().flatMap(List::stream).map(FaultSchedule.Step::fault))
          .as("seed %d", seed)
          .hasSameElementsAs(Fault.tolerated());
    }
  }

  @Test
  void givenManyRounds_whenDrawn_thenNoneDestroysTwoReplicas() {
    assertThat(rounds(1, 1_000))
        .allMatch(
            round -> round.stream().filter(step -> step.fault().destroysReplica()).count() < 2);
  }

  private static List<List<FaultSchedule.Step>> rounds(long seed, int count) {
    return Stream.generate(new FaultSchedule(Fault.tolerated(), seed)::nextRound)
        .limit(count)
        .toList();
  }
}
