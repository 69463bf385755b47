// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import java.util.Map;

/** The background services of one feature of a replica. It starts, wires and stops them itself. */
public interface ReplicaArea {
  /** Adds its peer RPCs, by the name of their method. They may be called before {@link #start}. */
  default void addHandlers(Map<String, PeerChannel.Handler> handlers) {}

  /** Is called once, when the log and the request path run. */
  void start(RaftNode raft);

  /** Is called after each entry, on the thread that applies entries. It must not block. */
  default void applied() {}

  /** Begins no more work, without blocking. */
  default void stop() {}
}
