// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.Message;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.CryptoServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/**
 * One call with many cryptographic operations. Those that a node cannot serve now are sent again,
 * without the others, until the deadline.
 */
final class ComputeCall {
  /** How many calls one batch may have in flight. */
  static final int MAX_CALLS = 4;

  static final int MAX_ITEMS = 256;

  /** Nodes take 256 KiB in a request, unless they are configured to take more. */
  static final int MAX_BYTES = 192 << 10;

  private static final int BYTES_AROUND_AN_ITEM = 64;

  private final ClusterConnection connection;
  private final Executor caller;
  private final List<ComputeItem> items;
  private final Route route = new Route();
  private final long deadlineNanos;
  private final CompletableFuture<List<ComputeResult>> done = new CompletableFuture<>();

  // Touched by one round at a time.
  private final ComputeResult[] results;
  private int rounds;

  private ComputeCall(ClusterConnection connection, CallContext context, List<ComputeItem> items) {
    this.connection = connection;
    this.caller = connection.captureContext();
    this.items = items;
    this.deadlineNanos = System.nanoTime() + context.adminDeadline().toNanos();
    this.results = new ComputeResult[items.size()];
  }

  /** What an item counts toward {@link #MAX_BYTES}. */
  static int sizeOf(Message item) {
    return item.getSerializedSize() + BYTES_AROUND_AN_ITEM;
  }

  /** Completes with a result for each item, in their order. */
  static CompletableFuture<List<ComputeResult>> start(
      ClusterConnection connection, CallContext context, List<ComputeItem> items) {
    if (items.isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    ComputeCall call = new ComputeCall(connection, context, items);
    call.round(IntStream.range(0, items.size()).boxed().toList());
    return call.done;
  }

  private void round(List<Integer> places) {
    rounds++;
    ComputeRequest.Builder request = ComputeRequest.newBuilder();
    places.forEach(place -> request.addItems(items.get(place)));
    Duration remaining = Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
    var unused =
        connection
            .call(CryptoServiceGrpc.getComputeMethod(), request.build(), "", remaining, route)
            .whenComplete((response, failure) -> {
              if (failure == null) {
                take(places, response);
              } else if (rounds == 1) {
                done.completeExceptionally(failure);
              } else {
                // Keeps what succeeded. The other items have their errors of the last round.
                done.complete(List.of(results));
              }
            });
  }

  private void take(List<Integer> places, ComputeResponse response) {
    if (response.getResultsCount() != places.size()) {
      String problem = "the number of results does not match the number of items";
      done.completeExceptionally(
          QuorumkeepException.of(Failure.of(ErrorCode.INTERNAL, problem, ""), null));
      return;
    }
    List<Integer> again = new ArrayList<>();
    long wait = 0;
    for (int i = 0; i < places.size(); i++) {
      ComputeResult result = response.getResults(i);
      results[places.get(i)] = result;
      Failure refusal =
          result.hasError() ? ExceptionTranslator.decode(result.getError(), "") : null;
      if (refusal != null && refusal.retryable()) {
        again.add(places.get(i));
        wait = Math.max(wait, connection.backOff(route.answered(), refusal));
      }
    }
    boolean goOn =
        !again.isEmpty()
            && !done.isDone()
            && connection.allowsAttempt(rounds, route)
            && System.nanoTime() + wait - deadlineNanos < 0;
    if (!goOn || !connection.later(() -> caller.execute(() -> round(again)), wait)) {
      done.complete(List.of(results));
    }
  }
}
