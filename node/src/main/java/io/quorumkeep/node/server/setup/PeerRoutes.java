// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.cluster.backup.BackupSessions;
import io.quorumkeep.node.cluster.formation.ClusterBootstrap;
import io.quorumkeep.node.cluster.health.ClockSkewMonitor;
import io.quorumkeep.node.cluster.health.MemberProbe;
import io.quorumkeep.node.cluster.membership.MembershipServices;
import io.quorumkeep.node.keys.erasure.ErasureCoordinator;
import io.quorumkeep.node.keys.unseal.SealCoordinator;
import io.quorumkeep.node.keys.unseal.UnsealShareCollector;
import io.quorumkeep.node.runtime.time.ReplicaThreads;
import io.quorumkeep.node.runtime.time.ThreadRole;
import io.quorumkeep.node.state.commit.GroupCommit;
import io.quorumkeep.node.state.commit.ReadBarrier;
import io.quorumkeep.node.state.commit.confirm.FingerprintExchange;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Maps each peer RPC to the part of a replica that handles it. */
public record PeerRoutes(
    GroupCommit commit,
    ClockSkewMonitor clocks,
    ErasureCoordinator erasure,
    MembershipServices roster,
    BackupSessions backups,
    UnsealShareCollector shares,
    SealCoordinator seals,
    ClusterBootstrap formation,
    ReadBarrier catchUp) {
  /**
   * The handlers by the name of their method.
   *
   * @param raft is asked only later, because it is started with the handlers
   */
  public Map<String, PeerChannel.Handler> handlers(
      ReplicaThreads threads, Supplier<RaftNode> raft, FingerprintExchange fingerprints) {
    Map<String, PeerChannel.Handler> handlers = new LinkedHashMap<>();
    handlers.putAll(commit.peerHandlers());
    handlers.put(
        ClockSkewMonitor.METHOD,
        (caller, request) -> CompletableFuture.completedFuture(clocks.read()));
    handlers.put(
        ErasureCoordinator.REQUEST_METHOD,
        (caller, request) ->
            CompletableFuture.supplyAsync(
                () -> erasure.onRequest(request), threads.of(ThreadRole.ERASURE)));
    handlers.put(MemberProbe.METHOD, MemberProbe.handler(() -> raft.get().log().status()));
    handlers.put(ReadBarrier.METHOD, (caller, nothing) -> catchUp.onAsk());
    handlers.putAll(roster.handlers());
    handlers.put(BackupSessions.METHOD, (caller, request) -> backups.onRead(request));
    handlers.put(UnsealShareCollector.METHOD, (caller, share) -> shares.onShare(share));
    handlers.put(SealCoordinator.CONFIRM_METHOD, (caller, order) -> seals.onConfirm(order));
    handlers.put(SealCoordinator.ROTATE_METHOD, (caller, nothing) -> seals.onRotate());
    handlers.put(
        ClusterBootstrap.KEY_METHOD,
        (caller, nothing) ->
            CompletableFuture.supplyAsync(formation::onKey, threads.of(ThreadRole.FORMATION)));
    handlers.put(
        ClusterBootstrap.OFFER_METHOD,
        (caller, offer) ->
            CompletableFuture.supplyAsync(
                () -> formation.onOffer(offer, raft.get().log()),
                threads.of(ThreadRole.FORMATION)));
    return fingerprints.extend(handlers);
  }
}
