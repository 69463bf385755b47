// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.cluster.membership.MembershipServices;
import io.quorumkeep.node.keys.unseal.SealCoordinator;
import io.quorumkeep.node.keys.unseal.UnsealShareCollector;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.ThreadRole;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import java.util.Map;

/** Sealing by command, and unsealing with shares. */
public record SealArea(
    UnsealShareCollector shares, SealCoordinator seals, MembershipServices members)
    implements ReplicaArea {
  public static SealArea of(ReplicaServiceFactory factory, MembershipServices members) {
    ReplicaPorts ports = factory.ports();
    Scheduler thread = ports.threads().of(ThreadRole.UNSEALING);
    UnsealShareCollector shares = new UnsealShareCollector(ports.vault(), ports.shares(), thread);
    SealCoordinator seals =
        new SealCoordinator(
            new SealCoordinator.Dependencies(
                factory.settings().node(),
                ports.vault(),
                thread,
                factory.materials(),
                factory.stateMachine()::seal,
                shares::opened));
    return new SealArea(shares, seals, members);
  }

  @Override
  public void addHandlers(Map<String, PeerChannel.Handler> handlers) {
    handlers.put(UnsealShareCollector.METHOD, (caller, share) -> shares.onShare(share));
    handlers.put(SealCoordinator.CONFIRM_METHOD, (caller, order) -> seals.onConfirm(order));
    handlers.put(SealCoordinator.ROTATE_METHOD, (caller, nothing) -> seals.onRotate());
  }

  @Override
  public void start(RaftNode raft) {
    seals.start(raft.channel(), members::others);
    shares.start(raft.channel(), members::others);
  }

  @Override
  public void applied() {
    seals.poll();
  }
}
