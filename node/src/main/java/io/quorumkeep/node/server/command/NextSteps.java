// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.runtime.config.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells the operator how to start a restored cluster.
 *
 * @param newName null if the configuration file is already that of the new cluster
 * @param others the other members in the old cluster's file
 */
record NextSteps(
    Path file,
    NodeConfig node,
    @Nullable String newName,
    List<String> others,
    Consumer<String> say) {

  /** Turn a configuration of the old cluster into one of the new cluster. */
  static Map<String, String> variables(String newName) {
    return Map.of("QUORUMKEEP_CLUSTER_NAME", newName, "QUORUMKEEP_BOOTSTRAP_JOIN_ONLY", "true");
  }

  void warnOfTakenTrail() {
    boolean hasTopic = node.audit().kafka() != null;
    if (newName == null || !hasTopic) {
      say.accept(
          "warning: the new cluster cannot publish to the old one's trail. Before you start it,"
              + " set a new "
              + (hasTopic ? "audit.kafka.topic" : "audit.file.path"));
    }
  }

  void print(String clusterId) {
    say.accept("cluster " + clusterId + " is ready; start it with");
    if (newName == null) {
      say.accept("  quorumkeep server --config " + file);
      say.accept("When you add other nodes, list them under 'members' in that file too.");
      return;
    }
    Map<String, String> variables = new TreeMap<>(variables(newName));
    NodeConfig.Kafka kafka = node.audit().kafka();
    if (kafka != null) {
      variables.put("QUORUMKEEP_AUDIT_KAFKA_TOPIC", kafka.topic() + "." + newName);
    }
    String environment =
        variables.entrySet().stream()
            .map(each -> each.getKey() + "=" + each.getValue())
            .collect(Collectors.joining(" "));
    say.accept("  " + environment + " quorumkeep server --config " + file);
    say.accept("Every node needs these variables at each start, or the same settings in its file.");
    if (!others.isEmpty()) {
      say.accept("Then allow each other node, and start it with an empty data directory:");
      others.forEach(other -> say.accept("  quorumkeep cluster member add " + other));
    }
  }
}
