// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The part that is specific to one operation of the public API. All the rest is the same for every
 * operation and written once: {@code Api} on the node that takes the request, and {@code
 * RequestHandler} where the log is applied.
 *
 * @param <Q> the request message
 * @param <A> the response
 * @param <D> what it uses on the node that takes the request; {@link #read} has no access to it
 */
public interface Operation<Q extends Message, A extends Message, D> {
  /**
   * Fills in defaults that depend on more than the field itself, and what only this node knows.
   * Only the node that takes the request does this: a default that changes later must not change
   * what the log says.
   */
  default Q complete(Q request, D dependencies) {
    return request;
  }

  /**
   * Whether to settle this takes up to seconds, so that it must not be done on the thread of a
   * connection: other callers wait for that one.
   */
  default boolean settlesSlowly(Q request, D dependencies) {
    return false;
  }

  /**
   * What to submit in place of {@link #settle} for a caller whom the grants refuse, so that the log
   * records the refusal at no cost. It also replaces invalid material, so that a retry gets the
   * outcome of its first attempt. The log must send it back if it allows the request after all.
   * Null if settling is cheap and independent of what exists.
   */
  default @Nullable Settled standIn() {
    return null;
  }

  /**
   * Settles what the log cannot: whatever is random or secret.
   *
   * @param refused why the log sent the request back to be repaired; null at first
   */
  default Settled settle(Q request, D dependencies, @Nullable RejectionReason refused) {
    return Settled.NOTHING;
  }

  /**
   * Reads a request and checks each of its fields. The node that takes the request does this, and
   * every node that applies it, so it must come to the same everywhere.
   *
   * @throws RequestRejectedException if a field is not as it must be
   */
  ParsedRequest.Change read(Q request, Settled settled);

  /** Whether {@link #answer} reads the store, and so must run on a reader thread. */
  default boolean answersFromStore() {
    return false;
  }

  /** Makes the response to a request that was accepted. */
  CompletableFuture<A> answer(Q request, CommandOutcome outcome, D dependencies);
}
