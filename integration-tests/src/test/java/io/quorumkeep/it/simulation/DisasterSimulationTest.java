// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DisasterSimulationTest {
  @BeforeAll
  static void silence() {
    SimulationMain.silence();
  }

  @Test
  void givenFaults_whenAllNodesAreLost_thenTheArchiveHasWhatCallersWereTold() {
    Set<String> checked = new TreeSet<>();
    for (long seed = 1; seed <= 20; seed++) {
      Simulation.Result result = DisasterSimulation.run(seed, DisasterBug.NONE, null);
      assertThat(result.violations()).as("sim --disaster --seed %d", seed).isEmpty();
      checked.addAll(result.recorded().keySet());
    }
    assertThat(checked)
        .contains(
            "ciphertexts checked",
            "restrictions checked",
            "repaired archives",
            "failed drills",
            "replaced recovery keys",
            "refused as not off-site");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("slow")
  void givenBug_whenSeedsRun_thenItIsFound(DisasterBug bug) {
    Optional<String> first =
        LongStream.rangeClosed(1, 200)
            .mapToObj(seed -> DisasterSimulation.run(seed, bug, null))
            .flatMap(result -> result.violations().stream())
            .findFirst();

    assertThat(first.orElse("not found"))
        .containsAnyOf(
            "is lost", "the restore fails", "an erased epoch", "is free after the restore");
  }

  @Test
  void givenSeed_whenRunTwice_thenEveryStepIsTheSame() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();

    assertThat(DisasterSimulation.run(7, DisasterBug.NONE, first::add))
        .isEqualTo(DisasterSimulation.run(7, DisasterBug.NONE, second::add));
    assertThat(first).isEqualTo(second);
  }
}
