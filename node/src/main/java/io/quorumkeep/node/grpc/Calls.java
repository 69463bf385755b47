// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.grpc;

import com.google.protobuf.Message;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.node.api.Api;
import io.quorumkeep.node.api.replicated.LongPrincipals;
import io.quorumkeep.node.api.replicated.RefusedException;
import io.quorumkeep.node.api.replicated.SecretFields;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Answers unary calls: each exactly once, with a response or an error, whatever happens. */
final class Calls {
  private final RequestIdReader ids = new RequestIdReader();
  private final Deadlines deadlines;
  private final IntSupplier featureLevel;

  /**
   * Answers calls.
   *
   * @param longest how long a call may take that has no deadline, or a later one
   * @param featureLevel the rules that are in force here
   */
  Calls(Duration longest, IntSupplier featureLevel) {
    this.deadlines = new Deadlines(longest);
    this.featureLevel = featureLevel;
  }

  /**
   * Who makes the call that this thread is handling.
   *
   * @throws RefusedException if older members could not read his name in the log
   */
  Origin origin() {
    Origin origin = Caller.current();
    LongPrincipals.check("your certificate", origin.principal(), featureLevel.getAsInt());
    return origin;
  }

  RequestIdReader ids() {
    return ids;
  }

  Deadlines deadlines() {
    return deadlines;
  }

  /**
   * Does {@code work} and answers what it comes to.
   *
   * @param requestId as the request has it; empty for none
   * @param work may throw {@link RefusedException}, now or later
   */
  <A> void answer(
      StreamObserver<A> observer,
      String requestId,
      Function<Api.Caller, CompletableFuture<? extends Message>> work) {
    expectCancellation(observer);
    RequestId id = null;
    CompletableFuture<? extends Message> answer;
    try {
      id = ids.of(requestId);
      answer = work.apply(new Api.Caller(origin(), id, deadlines.remaining()));
    } catch (RuntimeException e) {
      fail(observer, e, id);
      return;
    }
    RequestId known = id;
    var unused =
        answer.whenComplete(
            (response, failure) -> {
              if (failure == null) {
                succeed(observer, response, known);
              } else {
                fail(observer, failure, known);
              }
            });
  }

  /** From now on, answering a call that the client gave up does nothing rather than throw. */
  static void expectCancellation(StreamObserver<?> observer) {
    ((ServerCallStreamObserver<?>) observer).setOnCancelHandler(() -> {});
  }

  static void fail(StreamObserver<?> observer, Throwable failure, @Nullable RequestId id) {
    observer.onError(Errors.exception(Errors.of(failure, id)));
  }

  /** gRPC has written the answer out when {@code onNext} returns, so its secrets can go. */
  private static <A> void succeed(StreamObserver<A> observer, Message response, RequestId id) {
    try {
      @SuppressWarnings("unchecked") // the answer of the method that was called
      A answer = (A) response;
      observer.onNext(answer);
      SecretFields.wipeAll(response);
      observer.onCompleted();
    } catch (RuntimeException e) {
      fail(observer, e, id);
    }
  }
}
