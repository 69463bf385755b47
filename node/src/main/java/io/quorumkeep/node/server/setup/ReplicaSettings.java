// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.cluster.formation.ClusterBootstrap;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.member.ScaleTarget;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.commit.AdmissionControl;
import io.quorumkeep.node.state.commit.BatchSettings;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.query.history.ScanLimits;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The settings of a replica.
 *
 * @param admission makes what decides, by the latest facts, whether requests of callers are taken
 * @param erasesDaily whether to begin an erasure each day that versions were destroyed
 * @param signsRegularly whether the leader has checkpoints signed that no caller waits for
 * @param witnessesAtStart so many witnesses must have answered before the node serves
 * @param maxClockOffset how far the clocks of two members may be apart and still agree
 */
public record ReplicaSettings(
    Place place,
    ClusterStateMachine.Rules rules,
    ClusterStateMachine.Capacity capacity,
    BatchSettings batches,
    Function<Supplier<ClusterFacts>, AdmissionControl> admission,
    ScanLimits scans,
    boolean erasesDaily,
    boolean signsRegularly,
    int witnessesAtStart,
    Duration maxClockOffset) {

  /**
   * The place of a replica in its cluster.
   *
   * @param cluster the name of the cluster with its trust domain
   * @param contact how this node is reached
   * @param known the members that the configuration names
   * @param formsAlone whether the configuration lets it form a cluster without any other node
   * @param scales how many members there are to be, if Kubernetes decides that
   */
  public record Place(
      String cluster,
      PeerId self,
      ClusterBootstrap.Identity identity,
      Contact contact,
      List<Peer> known,
      boolean formsAlone,
      Supplier<List<ScaleTarget>> scales) {}

  /** What this build evaluates by. */
  public static ClusterStateMachine.Rules rulesOfThisBuild() {
    OperationRegistry operations = OperationRegistry.all();
    return new ClusterStateMachine.Rules(new JcaSha256(), operations, operations.highestLevel());
  }

  /** The name of this node. */
  public String node() {
    return place.self().value();
  }
}
