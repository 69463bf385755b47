// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DisasterSimulationTest {
  @BeforeAll
  static void silence() {
    SimulationMain.silence();
  }

  @Test
  @Tag("sweep")
  void givenFaults_whenAllNodesAreLost_thenTheArchiveHasWhatCallersWereTold() {
    for (long seed : Seeds.sweep(20).toArray()) {
      var unused = checkedRun(seed);
    }
  }

  static Simulation.Result checkedRun(long seed) {
    Simulation.Result result = DisasterSimulation.run(seed, null, DisasterBug.NONE, null);
    assertThat(result.violations()).as("sim --disaster --seed %s", seed).isEmpty();
    return result;
  }

  @Test
  @Tag("slow")
  void givenSeed_whenRunTwice_thenEveryStepIsTheSame() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();

    assertThat(DisasterSimulation.run(7, null, DisasterBug.NONE, first::add))
        .isEqualTo(DisasterSimulation.run(7, null, DisasterBug.NONE, second::add));
    assertThat(first).isEqualTo(second);
  }
}
