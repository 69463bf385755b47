// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.testing.Seeds;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A script reaches its aim with any seed, so each seed must pass by itself. */
@Tag("slow")
@Tag("sweep")
class AimedSimulationTest {
  private static final int SEEDS = 4;

  @BeforeAll
  static void silence() {
    SimulationMain.silence();
  }

  @Test
  void givenEveryAim_whenRunWithoutBug_thenEveryPromiseHoldsAndEverythingIsReached() {
    for (long seed : Seeds.sweep(SEEDS).toArray()) {
      Reach reach = new Reach();
      for (Aim aim : Aim.values()) {
        Simulation.Result result = Simulation.run(seed, aim, SeededBug.NONE, null);
        assertThat(result.violations()).as("sim --seed %s --aim %s", seed, aim).isEmpty();
        reach.add(result);
      }
      for (DisasterAim aim : DisasterAim.values()) {
        Simulation.Result result = DisasterSimulation.run(seed, aim, DisasterBug.NONE, null);
        assertThat(result.violations())
            .as("sim --disaster --seed %s --aim %s", seed, aim)
            .isEmpty();
        reach.add(result);
      }
      reach.assertComplete();
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void givenBugInTheWiring_whenSimulated_thenFound(SeededBug bug) {
    for (long seed : Seeds.sweep(SEEDS).toArray()) {
      assertThat(Simulation.run(seed, bug.aim(), bug, null).violations())
          .as("sim --seed %s --aim %s --bug %s", seed, bug.aim(), bug)
          .anyMatch(found -> !found.startsWith(SimulationTrace.MISSED));
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void givenBugInTheBackup_whenAllNodesAreLost_thenFound(DisasterBug bug) {
    for (long seed : Seeds.sweep(SEEDS).toArray()) {
      List<String> found = DisasterSimulation.run(seed, bug.aim(), bug, null).violations();

      assertThat(found.isEmpty() ? "not found" : found.get(0))
          .as("sim --disaster --seed %s --aim %s --bug %s", seed, bug.aim(), bug)
          .containsAnyOf(
              "is lost", "the restore fails", "an erased epoch", "is free after the restore");
    }
  }

  @Test
  void givenTrailIsWithheld_whenRestored_thenEachKindOfHarmIsFound() {
    SeededBug bug = SeededBug.RESTORE_WITHOUT_TRAIL;

    List<String> found = Simulation.run(Seeds.first(), bug.aim(), bug, null).violations();

    assertThat(found).allMatch(each -> each.startsWith("R17: "));
    assertThat(String.join("\n", found))
        .contains(
            "PERMISSION_DENIED",
            "KEY_STATE_FORBIDS",
            "DESTRUCTION_SCHEDULED",
            "credential",
            "key name");
  }
}
