// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.it.simulation.EventLoop.Scope;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Lets simulated time pass for the script of an aimed run, and ends the script at a violation. */
record ScriptClock(SimEnvironment world) {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** The rarest thing that a script repeats a step for has a chance of about 1 in 60. */
  private static final int MAX_REPETITIONS = 2_000;

  /** Unwinds a script. The journal has the reason. */
  private static final class ScriptEndedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  void play(Runnable script) {
    try {
      script.run();
    } catch (ScriptEndedException e) {
      world.journal().note(() -> "the script ends early");
    }
  }

  /** Waits for a situation that the script needs. */
  void await(String what, BooleanSupplier reached) {
    require(passUntil(PATIENCE, reached), what);
  }

  /** Waits for something that the cluster owes, so a timeout violates liveness. */
  void awaitProgress(String what, BooleanSupplier reached) {
    if (!passUntil(PATIENCE, reached)) {
      world.journal().violated("R6", "timed out waiting for " + what);
    }
    endAtViolation();
  }

  /** Waits until the run has counted each of the events. */
  void awaitEvents(String... events) {
    for (String event : events) {
      awaitProgress(event, () -> world.journal().countOf(event) > 0);
    }
  }

  void pass(int milliseconds) {
    var unused = passUntil(Duration.ofMillis(milliseconds), () -> false);
  }

  /** Repeats a step whose effect is random, until it has had the one that the script needs. */
  void repeatUntil(String what, BooleanSupplier reached, Runnable step) {
    for (int i = 0; !reached.getAsBoolean(); i++) {
      require(i < MAX_REPETITIONS, what);
      step.run();
    }
  }

  /** Repeats a step until the run has counted each of the events once more. */
  void repeatUntilEvents(Runnable step, String... events) {
    Map<String, Integer> before = Map.copyOf(world.journal().counts());
    for (String event : events) {
      repeatUntil(
          event, () -> world.journal().countOf(event) > before.getOrDefault(event, 0), step);
    }
  }

  void require(boolean reached, String what) {
    if (!reached) {
      world.journal().violated(SimulationTrace.MISSED, "the script did not get " + what);
    }
    endAtViolation();
  }

  private boolean passUntil(Duration limit, BooleanSupplier reached) {
    Scope waiting = new Scope();
    world.loop().after(limit.toNanos(), waiting, waiting::end);
    endAtViolation();
    while (waiting.isAlive() && !reached.getAsBoolean()) {
      try {
        var unused = world.loop().step();
      } catch (RuntimeException e) {
        world.journal().violated("R8", "thrown: " + e);
      }
      endAtViolation();
    }
    return reached.getAsBoolean();
  }

  private void endAtViolation() {
    if (!world.journal().isClean()) {
      throw new ScriptEndedException();
    }
  }
}
