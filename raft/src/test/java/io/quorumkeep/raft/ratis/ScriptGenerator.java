// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.ratis.ExplorerStep.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Draws a script as a series of episodes. In each, some faults hit one node, the cluster works on,
 * and the faults mostly end, in any order. Each seed favors some actions and all but omits others,
 * because an even mix rarely lets the same few faults meet (swarm testing).
 */
final class ScriptGenerator {
  private final SplittableRandom random;
  private final List<Action> work;
  private final List<Action> faults;
  private final List<ExplorerStep> script = new ArrayList<>();

  private ScriptGenerator(long seed) {
    random = new SplittableRandom(seed);
    work = pool(ExplorerStep.WORK);
    faults = pool(ExplorerStep.FAULTS);
  }

  static List<ExplorerStep> draw(long seed, int episodes) {
    ScriptGenerator generator = new ScriptGenerator(seed);
    for (int i = 0; i < episodes; i++) {
      generator.episode();
    }
    return generator.script;
  }

  private List<Action> pool(Set<Action> actions) {
    List<Action> pool = new ArrayList<>();
    for (Action action : actions) {
      pool.addAll(Collections.nCopies(1 + action.weight * pick(List.of(0, 1, 2, 4)), action));
    }
    return pool;
  }

  private void episode() {
    add(pick(faults), random.nextBoolean() ? "leader" : pick(ExplorerStep.NODES));
    for (int more = random.nextInt(3); more > 0; more--) {
      add(pick(faults), "same");
    }
    // Clients have writes in flight when a fault hits.
    add(pick(List.of(Action.WRITE, Action.FILL)), "");
    work(3);
    add(Action.COMMIT, "");
    work(3);
    Action network =
        pick(List.of(Action.RETURN, Action.RETURN, Action.HEAL, Action.HEAL, Action.WAIT));
    for (Action end :
        random.nextBoolean() ? List.of(network, Action.RESUME) : List.of(Action.RESUME, network)) {
      add(end, "same");
      add(Action.WAIT, "");
      work(3);
    }
  }

  private void work(int mostSteps) {
    for (int left = random.nextInt(mostSteps + 1); left > 0; left--) {
      Action action = pick(work);
      add(
          action,
          action == Action.REPLAY || action == Action.SNAPSHOT ? "same" : pick(ExplorerStep.NODES));
    }
  }

  private void add(Action action, String node) {
    script.add(
        new ExplorerStep(
            action,
            action.hasNode ? node : "",
            action.maxAmount == 0 ? 0 : 1 + random.nextInt(action.maxAmount)));
  }

  private <T> T pick(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }
}
