// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.PeerChannel;
import java.util.concurrent.CompletableFuture;

/**
 * Cuts a faulty replica off from callers and peers. It is never lifted: a heal makes a new replica.
 */
public final class ReplicaFence {
  private volatile boolean fenced;

  public void engage() {
    fenced = true;
  }

  public boolean isEngaged() {
    return fenced;
  }

  /** Wraps a peer handler, so that neither new calls nor those in flight get a response. */
  public PeerChannel.Handler guard(PeerChannel.Handler handler) {
    PeerChannel.Handler guarded =
        (caller, request) ->
            fenced ? refusal() : handler.handle(caller, request).thenCompose(this::release);
    return handler instanceof PeerChannel.OpenHandler
        ? (PeerChannel.OpenHandler) guarded::handle
        : guarded;
  }

  private CompletableFuture<ByteString> release(ByteString response) {
    return fenced ? refusal() : CompletableFuture.completedFuture(response);
  }

  private static CompletableFuture<ByteString> refusal() {
    return CompletableFuture.failedFuture(new IllegalStateException("this node is fenced"));
  }
}
