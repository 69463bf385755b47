// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.fault.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Leaves on the disks what SIGKILL would, and keeps the JVMs for {@link ReusedJvms}. */
final class Crash {
  private Crash() {}

  /** Copies the data of the paused nodes, stops them, and puts the copies in place of the data. */
  static void ofAll(LocalCluster cluster) throws IOException {
    List<NodeProcess> nodes = cluster.nodes().stream().filter(NodeProcess::isAlive).toList();
    nodes.forEach(NodeProcess::pause);
    nodes.forEach(node -> FileDamage.copy(node.data(), copyOf(node)));
    nodes.forEach(NodeProcess::resume);
    cluster.stop();
    for (NodeProcess node : nodes) {
      node.loseDisk();
      Files.move(copyOf(node), node.data());
    }
  }

  private static Path copyOf(NodeProcess node) {
    return node.directory().resolve("data-at-crash");
  }
}
