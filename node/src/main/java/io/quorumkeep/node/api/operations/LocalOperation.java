// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An operation that must work while no node leads, so a node answers it alone. The log only records
 * that it happened, and evaluates nothing.
 */
public interface LocalOperation<Q extends Message, A extends Message, D>
    extends Operation<Q, A, D> {
  /**
   * What came of a request.
   *
   * @param record what the log is to record; null for nothing
   */
  record Done<Q extends Message, A extends Message>(A answer, @Nullable Q record) {}

  /** Whether a JWT, a credential or a token is not enough to ask for it. */
  default boolean needsCertificate() {
    return false;
  }

  /**
   * Carries a request out. The future fails with {@link RequestRejectedException} if it is refused.
   */
  CompletableFuture<Done<Q, A>> answerHere(Q request, D dependencies);

  @Override
  default ParsedRequest.Change read(Q request, Settled settled) {
    return new ParsedRequest.Happened();
  }

  @Override
  default CompletableFuture<A> answer(Q request, CommandOutcome outcome, D dependencies) {
    throw new IllegalStateException("the log only records this operation");
  }
}
