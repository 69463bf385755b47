// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.keys.erasure.ErasureCoordinator;
import io.quorumkeep.node.keys.lifecycle.KeyLifecycleScheduler;
import io.quorumkeep.node.runtime.time.ReplicaThreads;
import io.quorumkeep.node.runtime.time.ThreadRole;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** What happens to keys without a request: scheduled changes, and the steps of an erasure. */
public record KeyLifecycleArea(
    KeyLifecycleScheduler scheduler, ErasureCoordinator erasure, ReplicaThreads threads)
    implements ReplicaArea {
  @Override
  public void addHandlers(Map<String, PeerChannel.Handler> handlers) {
    handlers.put(
        ErasureCoordinator.REQUEST_METHOD,
        (caller, request) ->
            CompletableFuture.supplyAsync(
                () -> erasure.onRequest(request), threads.of(ThreadRole.ERASURE)));
  }

  @Override
  public void start(RaftNode raft) {
    scheduler.start(raft.log());
    erasure.start(raft.log(), raft.channel());
  }

  @Override
  public void stop() {
    scheduler.stop();
    erasure.stop();
  }
}
