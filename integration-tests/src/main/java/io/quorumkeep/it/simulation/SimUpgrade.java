// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.api.operations.OperationRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Restarts each node with the current build, at a seeded point in the first half of the run. */
final class SimUpgrade {
  private final Map<SimNode, Integer> dueAfterOperations = new LinkedHashMap<>();

  SimUpgrade(SimulationPlan plan, List<SimNode> nodes, SeededRandom random) {
    if (plan.firstLevel() < OperationRegistry.all().highestLevel()) {
      nodes.forEach(
          node -> dueAfterOperations.put(node, random.between(20, plan.operations() / 2)));
    }
  }

  void upgradeIfDue(int operations) {
    var due = dueAfterOperations.entrySet().iterator();
    while (due.hasNext()) {
      var node = due.next();
      if (operations >= node.getValue()) {
        node.getKey().upgrade();
        due.remove();
      }
    }
  }
}
