// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * A cluster-wide read that a caller repeats all day. The log authorizes and records the first call
 * of a session. The node checks later calls against its own grants, and leaves refusals to the log.
 */
public interface PolledOperation<Q extends Message, A extends Message, D>
    extends Operation<Q, A, D> {
  boolean hasSession(Principal caller, D dependencies);

  /** Responds to an authorized caller, and opens or renews its session. */
  CompletableFuture<A> poll(Q request, Principal caller, D dependencies);

  @Override
  default CompletableFuture<A> answer(Q request, CommandOutcome outcome, D dependencies) {
    return poll(request, Objects.requireNonNull(outcome.visibility()).principal(), dependencies);
  }
}
