// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Collects operations, and then sends them in a few {@link ComputeCall}s at a time. */
final class CryptoBatch {
  private final ClusterConnection connection;
  private final CallContext context;
  private final Executor caller;
  private final Queue<Pending> waiting = new ArrayDeque<>();
  private boolean open = true;

  private record Pending(ComputeItem item, CompletableFuture<Message> response) {
    void settle(ComputeResult result) {
      int number = item.getOperationCase().getNumber();
      if (result.getOutcomeCase().getNumber() == number) {
        response.complete(
            (Message) result.getField(ComputeResult.getDescriptor().findFieldByNumber(number)));
        return;
      }
      Failure failure =
          result.hasError()
              ? ExceptionTranslator.decode(result.getError(), "")
              : Failure.of(ErrorCode.INTERNAL, "the result does not match the operation", "");
      response.completeExceptionally(QuorumkeepException.of(failure, null));
    }
  }

  CryptoBatch(ClusterConnection connection, CallContext context) {
    this.connection = connection;
    this.context = context;
    this.caller = connection.captureContext();
  }

  /** Returns the future response, or null if the batch is no longer open. */
  @SuppressWarnings("unchecked") // Items and results use the same field number for a method.
  synchronized <Q extends Message, A extends Message> @Nullable CompletableFuture<A> add(
      MethodDescriptor<Q, A> unusedMethod, Q request) {
    if (!open) {
      return null;
    }

    CompletableFuture<Message> response = new CompletableFuture<>();
    waiting.add(new Pending(BatchFormat.itemOf(request), response));
    return (CompletableFuture<A>) response;
  }

  void send() {
    for (int i = 0; i < ComputeCall.MAX_CALLS; i++) {
      sendNext();
    }
  }

  /** Fails all operations that were not sent. */
  void abandon(Throwable failure) {
    for (List<Pending> next = take(); !next.isEmpty(); next = take()) {
      next.forEach(each -> each.response().completeExceptionally(failure));
    }
  }

  private void sendNext() {
    List<Pending> next = take();
    if (next.isEmpty()) {
      return;
    }
    var unused =
        ComputeCall.start(connection, context, next.stream().map(Pending::item).toList())
            .whenComplete((results, failure) -> {
              // The timer keeps the stack flat when calls fail at once.
              if (isOutage(failure) || !connection.later(() -> caller.execute(this::sendNext), 0)) {
                abandon(notSent(failure));
              }
              for (int i = 0; i < next.size(); i++) {
                if (failure == null) {
                  next.get(i).settle(results.get(i));
                } else {
                  next.get(i).response().completeExceptionally(failure);
                }
              }
            });
  }

  /** Each further call would wait for its own deadline. */
  private static boolean isOutage(@Nullable Throwable failure) {
    return failure instanceof QuorumkeepException.Unavailable
        || failure instanceof QuorumkeepException.DeadlineExceeded;
  }

  private static QuorumkeepException notSent(@Nullable Throwable cause) {
    return QuorumkeepException.of(
        cause instanceof QuorumkeepException earlier
            ? earlier
                .failure()
                .explained(
                    "not sent, because an earlier call failed: " + earlier.failure().description())
            : Failure.of(ErrorCode.CANCELLED, "the client is closed", ""),
        cause);
  }

  /** Closes the batch, and removes what fits in one call. Cancelled operations are dropped. */
  private synchronized List<Pending> take() {
    open = false;
    List<Pending> next = new ArrayList<>();
    long bytes = 0;
    while (!waiting.isEmpty() && next.size() < ComputeCall.MAX_ITEMS) {
      if (waiting.element().response().isDone()) {
        waiting.remove();
        continue;
      }
      bytes += ComputeCall.sizeOf(waiting.element().item());
      if (bytes > ComputeCall.MAX_BYTES && !next.isEmpty()) {
        break;
      }
      next.add(waiting.remove());
    }
    return next;
  }
}
