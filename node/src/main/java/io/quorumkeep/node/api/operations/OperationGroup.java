// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.governance.Visibility;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The operations of one service. The state machine reads requests with them as they are. To serve
 * them, a node binds the group to its dependencies in an {@link OperationRouter}.
 *
 * @param <D> all that these operations can reach
 */
public final class OperationGroup<D> {
  private final List<Declaration<?, ?, D>> declarations = new ArrayList<>();

  record Declaration<Q extends Message, A extends Message, D>(
      Q request, A answer, Operation<Q, A, D> operation) {}

  OperationGroup() {}

  List<Declaration<?, ?, D>> declarations() {
    return declarations;
  }

  /**
   * Declares an operation.
   *
   * @param request the default instance of its request message
   * @param answer the default instance of its response
   */
  <Q extends Message, A extends Message> void add(
      Q request, A answer, Operation<Q, A, D> operation) {
    declarations.add(new Declaration<>(request, answer, operation));
  }

  /** Declares a change whose response shows what was changed. */
  <Q extends Message, A extends Message> void change(
      Q request, A answer, Function<Q, ParsedRequest.Change> read) {
    add(request, answer, new Change<>(answer, read));
  }

  /**
   * Declares a question, which changes nothing.
   *
   * @param read reads the fields of the request, checks them, and says how it is answered: on a
   *     thread that may read rows
   */
  <Q extends Message, A extends Message> void question(
      Q request, A answer, Function<Q, Reply<A, D>> read) {
    question(request, answer, read, asked -> ParsedRequest.Read.FREE);
  }

  /** Declares a question of which the log judges more than the caller's permission. */
  <Q extends Message, A extends Message> void question(
      Q request,
      A answer,
      Function<Q, Reply<A, D>> read,
      Function<Q, ParsedRequest.Change> judged) {
    Function<Q, Reply<CompletableFuture<A>, D>> completed =
        asked -> {
          Reply<A, D> reply = read.apply(asked);
          return (visibility, dependencies) ->
              CompletableFuture.completedFuture(reply.to(visibility, dependencies));
        };
    add(request, answer, new Question<>(completed, judged, true));
  }

  /** As {@link #question}, for one that sees to its thread itself. */
  <Q extends Message, A extends Message> void longQuestion(
      Q request, A answer, Function<Q, Reply<CompletableFuture<A>, D>> read) {
    add(request, answer, new Question<>(read, asked -> ParsedRequest.Read.FREE, false));
  }

  /** Answers a question of somebody who was authorized. */
  @FunctionalInterface
  interface Reply<A, D> {
    A to(Visibility visibility, D dependencies);
  }

  /** A change that needs nothing but its request. */
  private record Change<Q extends Message, A extends Message, D>(
      A answer, Function<Q, ParsedRequest.Change> read) implements Operation<Q, A, D> {
    @Override
    public ParsedRequest.Change read(Q request, Settled settled) {
      return read.apply(request);
    }

    @Override
    public CompletableFuture<A> answer(Q request, CommandOutcome outcome, D dependencies) {
      return CompletableFuture.completedFuture(OperationRegistry.showing(answer, outcome));
    }
  }

  private record Question<Q extends Message, A extends Message, D>(
      Function<Q, Reply<CompletableFuture<A>, D>> read,
      Function<Q, ParsedRequest.Change> judged,
      boolean answersFromStore)
      implements Operation<Q, A, D> {
    @Override
    public ParsedRequest.Change read(Q request, Settled settled) {
      var unused = read.apply(request);
      return judged.apply(request);
    }

    @Override
    public CompletableFuture<A> answer(Q request, CommandOutcome outcome, D dependencies) {
      return read.apply(request).to(Objects.requireNonNull(outcome.visibility()), dependencies);
    }
  }
}
