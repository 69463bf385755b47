// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;

/** The faults that can be injected into a node. */
enum NodeFault {
  /** The process dies at once, and is started again. */
  KILLED {
    @Override
    void strike(NodeProcess node) {
      node.kill();
    }

    @Override
    void heal(NodeProcess node) {
      node.start();
    }
  },
  /**
   * The process stands still, and goes on later. Its connections stay open and answer nothing, as
   * if it was cut off.
   */
  PAUSED {
    @Override
    void strike(NodeProcess node) {
      node.pause();
    }

    @Override
    void heal(NodeProcess node) {
      node.resume();
    }
  };

  abstract void strike(NodeProcess node);

  abstract void heal(NodeProcess node);

  /** Heals a node, and waits until it serves. */
  void healFully(NodeProcess node) {
    heal(node);
    LocalCluster.awaitReady(node);
  }
}
