// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.cluster.healing.ReplicaFault;
import io.quorumkeep.raft.HaltPolicy;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fences the node if its data is at fault, and passes all other failures on. One for each start.
 */
public final class FencingHaltPolicy implements HaltPolicy {
  private static final Logger LOG = LoggerFactory.getLogger(FencingHaltPolicy.class);

  private final HaltPolicy fallback;
  private final CompletableFuture<ReplicaFault> first = new CompletableFuture<>();

  public FencingHaltPolicy(HaltPolicy fallback) {
    this.fallback = fallback;
  }

  @Override
  public void halt(String reason, Throwable cause) {
    if (!tryFence(reason, cause)) {
      fallback.halt(reason, cause);
    }
  }

  /** Returns whether the node is fenced now. Later failures only follow from the first. */
  public boolean tryFence(String reason, Throwable cause) {
    ReplicaFault fault = ReplicaFault.of(cause, Instant.now());
    if (fault != null && first.complete(fault)) {
      LOG.error("fencing this node while {}: {}", reason, fault.description(), cause);
    } else if (first.isDone()) {
      LOG.debug("the fenced node failed while {}", reason, cause);
    }
    return first.isDone();
  }

  /** Fences the node for a fault that an earlier process found. */
  public void fence(ReplicaFault fault) {
    first.complete(fault);
  }

  public Optional<ReplicaFault> fault() {
    return Optional.ofNullable(first.getNow(null));
  }

  /**
   * Runs {@code action} on the detecting thread, or now if the node is fenced. It must not block.
   */
  public void onFault(Runnable action) {
    var unused =
        first
            .thenRun(action)
            .exceptionally(failure -> {
              fallback.halt("fencing this node", failure);
              return null;
            });
  }
}
