// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderOffloadTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "true, 0 1 1 2, true",
    "false, 0 1 1 2, false",
    "true, 0 0 0, false",
    "true, 0 0 0 6 60, false"
  })
  void givenSecondsSinceEachContact_whenJudged_thenOnlyALeaderWithFourOthersIsAvoided(
      boolean isLeader, String silences, boolean isAvoided) {
    List<Instant> heard =
        Stream.of(silences.split(" ", -1))
            .map(seconds -> NOW.minusSeconds(Long.parseLong(seconds)))
            .toList();

    assertThat(!LeaderOffload.reason(isLeader, heard, NOW).isEmpty()).isEqualTo(isAvoided);
  }
}
