// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.domain.offsite.OffsitePolicy;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.state.store.StateReader;
import java.nio.file.Path;
import java.util.ArrayList;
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

  void printStart(String clusterId) {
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
  }

  /** What is left once the node runs, in the order in which it can be done. */
  void printRest(StateReader state) {
    Ancestors ancestors = state.ancestors();
    List<String> steps = new ArrayList<>();
    if (node.seal().unsealKey() != null) {
      steps.add(
          "If shares are its only seal, each holder runs:"
              + " quorumkeep cluster unseal < unseal.share");
    }
    if (state.seal().inForce()) {
      steps.add("Lift the seal: quorumkeep cluster lift-seal");
    }
    if (!node.audit().evidence().witnesses().isEmpty() && !ancestors.isClone()) {
      steps.add(
          "Introduce the new cluster to each witness: quorumkeep audit keys"
              + " | ssh WITNESS sudo tee -a /etc/quorumkeep/clusters.keys");
    }
    if (ancestors.hasUnknownLoss()) {
      steps.add("Repeat what was lost, then: quorumkeep cluster accept-loss --reason TEXT");
    }
    for (String copy : state.offsite().policy().copies()) {
      steps.add(
          "The off-site policy stays in force, so new keys wait for "
              + copy
              + (copy.startsWith(OffsitePolicy.ARCHIVES)
                  ? ": quorumkeep backup follow --name "
                      + copy.substring(OffsitePolicy.ARCHIVES.length())
                      + " --to NEW-LOCATION"
                  : ": add this listener again"));
    }
    if (ancestors.isClone()) {
      steps.add("Keep your services away, because " + ancestors.cloneWarning().orElseThrow());
    } else {
      others.forEach(other ->
          steps.add(
              "Allow "
                  + other
                  + ", and start it with an empty data directory:"
                  + " quorumkeep cluster member add "
                  + other));
      steps.add("Check the result: quorumkeep cluster check");
      steps.add(
          "When a new backup has passed a drill, delete the former disks and backups,"
              + " and record that: quorumkeep cluster accept-loss --deleted-cluster "
              + ancestors.clusterIds().get(ancestors.clusterIds().size() - 1));
    }
    long destroyed = state.erasure().destroyed().total();
    if (destroyed > 0) {
      say.accept(
          "warning: the first start erases "
              + destroyed
              + " destroyed versions. If you need one, restore a point before its destruction.");
    }
    say.accept("Then:");
    for (int i = 0; i < steps.size(); i++) {
      say.accept("  " + (i + 1) + ". " + steps.get(i));
    }
  }
}
