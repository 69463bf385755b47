// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.audit.witness.WitnessClient;
import io.quorumkeep.node.cluster.formation.PreviousClusterSources;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.EscrowSealer;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.keys.seal.ShamirSeal;
import io.quorumkeep.node.runtime.time.ReplicaThreads;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.ReplicatedStateMachine;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The external dependencies of a replica. A node gives it the real things, and tests and the
 * simulation give it their own. The replica closes the log, the store, the keyring and the threads.
 *
 * @param shares takes the shares of people who open the keyring; null if there is no unseal key
 * @param algorithms says whether a kind of keys, by its label, passes the self-test of this node
 * @param halt is told when this replica can no longer be trusted
 */
public record ReplicaPorts(
    Log log,
    KeyValueStore store,
    EpochKeyring vault,
    @Nullable ShamirSeal shares,
    Predicate<String> algorithms,
    EscrowSealer sealer,
    List<WitnessClient> witnesses,
    PreviousClusterSources earlier,
    ReplicaThreads threads,
    TimeSource time,
    EntropySource entropy,
    HaltPolicy halt) {

  /** Starts this member of the log. */
  @FunctionalInterface
  public interface Log {
    /**
     * Entries and calls may arrive before this returns.
     *
     * @param handlers answer the other members, by the name of the method
     */
    RaftNode start(ReplicatedStateMachine stateMachine, Map<String, PeerChannel.Handler> handlers);
  }
}
