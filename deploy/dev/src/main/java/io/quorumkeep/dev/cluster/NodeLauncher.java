// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import java.io.IOException;

/** Runs the nodes of one local cluster. By default, each start of a node is a new process. */
@FunctionalInterface
public interface NodeLauncher {
  /** Starts the node that this {@code server} command describes, and does not wait. */
  Process start(ProcessBuilder server) throws IOException;

  /** Is called when the cluster closes, before it kills the nodes that still run. */
  default void release() {}
}
