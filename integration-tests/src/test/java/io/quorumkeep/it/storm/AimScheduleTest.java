// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.it.storm.AimSchedule.Aim;
import io.quorumkeep.it.storm.AimSchedule.Procedure;
import io.quorumkeep.it.storm.AimSchedule.Round;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AimScheduleTest {
  private static final Set<Moment> ALL = EnumSet.allOf(Moment.class);

  @Test
  void givenSeed_whenDrawnTwice_thenTheScheduleIsTheSame() {
    assertThat(rounds(ALL, 7, 20)).isEqualTo(rounds(ALL, 7, 20)).isNotEqualTo(rounds(ALL, 8, 20));
  }

  @Test
  void givenTwoRaises_whenSixRoundsAreDrawn_thenTheyComeFirstAndEveryMomentIsAimedAt() {
    List<Round> rounds = rounds(ALL, 1, 6);

    assertThat(rounds).extracting(Round::procedure).startsWith(Procedure.RAISE, Procedure.RAISE);
    assertThat(aims(rounds).map(Aim::moment)).hasSameElementsAs(ALL);
  }

  @Test
  void givenManyRounds_whenDrawn_thenNoAimedFaultDestroysASecondReplica() {
    assertThat(aims(rounds(ALL, 1, 1_000)).map(Aim::fault))
        .contains(Fault.FREEZE)
        .noneMatch(Fault::destroysReplica)
        .isSubsetOf(Fault.tolerated());
  }

  @Test
  void givenOneMoment_whenDrawn_thenNoOtherIsAimedAt() {
    Set<Moment> moments = Set.of(Moment.PROMOTION);

    assertThat(aims(rounds(moments, 1, 10)).map(Aim::moment)).containsOnly(Moment.PROMOTION);
  }

  @Test
  void givenOnlyRaises_whenTheLevelsRunOut_thenThereIsNoRound() {
    assertThat(rounds(Set.of(Moment.LEVEL_RAISE), 1, 10)).hasSize(2);
  }

  @Test
  void givenNoFaultThatCanBeAimed_whenDrawn_thenThereIsNoRound() {
    assertThat(new AimSchedule(ALL, Set.of(Fault.FLIPPED_BIT), 1, 1).nextRound()).isEmpty();
  }

  private static List<Round> rounds(Set<Moment> moments, long seed, int count) {
    return Stream.generate(new AimSchedule(moments, Fault.tolerated(), 2, seed)::nextRound)
        .limit(count)
        .flatMap(Optional::stream)
        .toList();
  }

  private static Stream<Aim> aims(List<Round> rounds) {
    return rounds.stream().flatMap(round -> round.aims().stream());
  }
}
