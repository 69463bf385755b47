// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random runs. What they reach only by chance is required in {@link AimedSimulationTest}. */
@Tag("sweep")
class SimulationTest {
  private static final int SEEDS = 200;
  private static final int MAX_SEEDS_TO_REACH_ALL = 2_000;
  private static final int SEEDS_TWICE = 20;
  private static final int LEAST_OPERATIONS = 300;
  private static final int LEAST_FAULTS = 5;

  @BeforeAll
  static void silence() {
    SimulationMain.silence();
  }

  @Test
  void givenManySeeds_whenEverythingGoesWrong_thenEveryPromiseHolds() {
    List<Simulation.Result> results =
        Seeds.sweep(SEEDS).mapToObj(SimulationTest::checkedRun).toList();

    if (results.size() >= SEEDS) {
      assertChanceReachesEverything(results);
    }
  }

  private static Simulation.Result checkedRun(long seed) {
    Simulation.Result result = Simulation.run(seed, null);
    assertThat(result.violations()).as("sim --seed %s", seed).isEmpty();
    assertThat(result.operations()).as("seed %s", seed).isGreaterThanOrEqualTo(LEAST_OPERATIONS);
    assertThat(result.faults().values().stream().mapToInt(Integer::intValue).sum())
        .as("seed %s", seed)
        .isGreaterThanOrEqualTo(LEAST_FAULTS);
    return result;
  }

  /**
   * Scripts cannot show that random runs have lost a case, so a full sweep goes on until it has met
   * all.
   */
  private static void assertChanceReachesEverything(List<Simulation.Result> sweep) {
    Reach reach = new Reach();
    sweep.forEach(reach::add);
    for (int i = 0; i < MAX_SEEDS_TO_REACH_ALL && !reach.isComplete(); i++) {
      long seed = Seeds.first() + sweep.size() + i;
      reach.add(checkedRun(seed));
      reach.add(DisasterSimulationTest.checkedRun(seed));
    }
    reach.assertComplete();
  }

  @Test
  @Tag("slow")
  void givenSeed_whenRunAgainHereAndElsewhere_thenEveryStepIsTheSame(@TempDir Path directory)
      throws IOException, InterruptedException {
    List<List<String>> here = Seeds.sweep(SEEDS_TWICE).mapToObj(SimulationTest::trace).toList();
    List<List<String>> again =
        Seeds.sweep(SEEDS_TWICE).parallel().mapToObj(SimulationTest::trace).toList();
    Path elsewhere = directory.resolve("trace");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                SimulationMain.class.getName(),
                "--seed",
                Long.toString(Seeds.first()),
                "--trace")
            .redirectOutput(elsewhere.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
    List<String> lines = Files.readAllLines(elsewhere);

    assertThat(again).isEqualTo(here);
    assertThat(here).doesNotHaveDuplicates();
    assertThat(lines.subList(0, lines.size() - 1)).isEqualTo(here.get(0));
    assertThat(lines.get(lines.size() - 1)).startsWith("seeds 1, ");
  }

  private static List<String> trace(long seed) {
    List<String> lines = new ArrayList<>();
    var unused = Simulation.run(seed, lines::add);
    return lines;
  }
}
