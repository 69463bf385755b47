// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.cluster.backup.Backups;
import io.quorumkeep.node.cluster.formation.ClusterFormation;
import io.quorumkeep.node.cluster.health.MemberClocks;
import io.quorumkeep.node.cluster.membership.Roster;
import io.quorumkeep.node.keys.erasure.ErasureCoordinator;
import io.quorumkeep.node.keys.unseal.SealOrders;
import io.quorumkeep.node.keys.unseal.ShareEntry;
import io.quorumkeep.node.runtime.time.Job;
import io.quorumkeep.node.runtime.time.Threads;
import io.quorumkeep.node.state.commit.CatchUp;
import io.quorumkeep.node.state.commit.GroupCommit;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** All that one member can ask of another, and which part of a replica answers it. */
public record PeerMethods(
    GroupCommit commit,
    MemberClocks clocks,
    ErasureCoordinator erasure,
    Roster roster,
    Backups backups,
    ShareEntry shares,
    SealOrders seals,
    ClusterFormation formation,
    CatchUp catchUp) {
  /**
   * The handlers by the name of their method.
   *
   * @param raft is asked only later, because it is started with the handlers
   */
  public Map<String, PeerChannel.Handler> handlers(Threads threads, Supplier<RaftNode> raft) {
    Map<String, PeerChannel.Handler> handlers = new LinkedHashMap<>();
    handlers.put(GroupCommit.forwardingMethod(), (caller, batch) -> commit.accept(batch));
    handlers.put(
        MemberClocks.METHOD, (caller, request) -> CompletableFuture.completedFuture(clocks.read()));
    handlers.put(
        ErasureCoordinator.REQUEST_METHOD,
        (caller, request) ->
            CompletableFuture.supplyAsync(
                () -> erasure.onRequest(request), threads.of(Job.ERASURE)));
    handlers.put(CatchUp.METHOD, (caller, nothing) -> catchUp.onAsk());
    handlers.putAll(roster.handlers());
    handlers.put(Backups.METHOD, (caller, request) -> backups.onRead(request));
    handlers.put(ShareEntry.METHOD, (caller, share) -> shares.onShare(share));
    handlers.put(SealOrders.CONFIRM_METHOD, (caller, order) -> seals.onConfirm(order));
    handlers.put(SealOrders.ROTATE_METHOD, (caller, nothing) -> seals.onRotate());
    handlers.put(
        ClusterFormation.KEY_METHOD,
        (caller, nothing) ->
            CompletableFuture.supplyAsync(formation::onKey, threads.of(Job.FORMATION)));
    handlers.put(
        ClusterFormation.OFFER_METHOD,
        (caller, offer) ->
            CompletableFuture.supplyAsync(
                () -> formation.onOffer(offer, raft.get().log()), threads.of(Job.FORMATION)));
    return handlers;
  }
}
