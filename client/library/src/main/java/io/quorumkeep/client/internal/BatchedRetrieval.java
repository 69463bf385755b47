// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievalResult;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.BatchRetrieveKeysResponse;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Retrieves many keys. If a node cannot answer for some of them now, those are asked for again in a
 * smaller batch, with the request ids they have, until the deadline.
 */
final class BatchedRetrieval {
  private final ClusterConnection connection;
  private final Executor caller;
  private final List<String> names;
  private final List<RetrieveKeyRequest> requests;
  private final Route route = new Route();
  private final long deadlineNanos;
  private final CompletableFuture<List<RetrievalResult>> result = new CompletableFuture<>();

  /** The last outcome of each item, by its place. Touched by one round at a time. */
  private final Map<Integer, RetrievalResult> outcomes = new TreeMap<>();

  private int rounds;

  private BatchedRetrieval(
      ClusterConnection connection,
      CallContext context,
      List<String> names,
      List<RetrieveKeyRequest> requests) {
    this.connection = connection;
    this.caller = connection.captureContext();
    this.names = names;
    this.requests = requests;
    this.deadlineNanos = System.nanoTime() + context.retrieveDeadline().toNanos();
  }

  /**
   * Completes with an outcome for each request, in their order.
   *
   * @param names of the requests, as the caller wrote them
   */
  static CompletableFuture<List<RetrievalResult>> start(
      ClusterConnection connection,
      CallContext context,
      List<String> names,
      List<RetrieveKeyRequest> requests) {
    BatchedRetrieval batch = new BatchedRetrieval(connection, context, names, requests);
    batch.round(IntStream.range(0, requests.size()).boxed().toList());
    return batch.result;
  }

  private void round(List<Integer> items) {
    if (items.isEmpty()) {
      finish();
      return;
    }
    rounds++;
    BatchRetrieveKeysRequest.Builder batch = BatchRetrieveKeysRequest.newBuilder();
    items.forEach(item -> batch.addRequests(requests.get(item)));
    CompletableFuture<BatchRetrieveKeysResponse> call =
        connection.call(
            RetrievalServiceGrpc.getBatchRetrieveKeysMethod(),
            batch.build(),
            batch.getRequests(0).getRequestId(),
            Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime())),
            route);
    var unused =
        call.whenComplete((response, thrown) -> {
          if (thrown == null) {
            take(items, response);
          } else if (thrown instanceof QuorumkeepException e) {
            items.forEach(item -> refuse(item, e.failure(), e));
            finish();
          }
        });
    var unusedToo =
        result.whenComplete((results, thrown) -> {
          if (result.isCancelled()) {
            call.cancel(true);
          }
        });
  }

  private void take(List<Integer> items, BatchRetrieveKeysResponse response) {
    if (response.getResultsCount() != items.size()) {
      String problem = response.getResultsCount() + " results for " + items.size() + " items";
      items.forEach(item -> refuse(item, Failure.of(ErrorCode.INTERNAL, problem, ""), null));
      finish();
      return;
    }
    List<Integer> again = new ArrayList<>();
    long wait = 0;
    for (int i = 0; i < items.size(); i++) {
      int item = items.get(i);
      RetrieveKeyResult answer = response.getResults(i);
      if (answer.hasKey()) {
        outcomes.put(
            item,
            new RetrievalResult.Released(
                names.get(item), RetrievalCalls.retrieved(answer.getKey())));
        continue;
      }
      Failure refusal = ExceptionTranslator.decode(answer.getError(), "");
      refuse(item, refusal, null);
      if (refusal.retryable()) {
        again.add(item);
        wait = Math.max(wait, connection.backOff(route.answered(), refusal));
      }
    }
    boolean goOn =
        !result.isDone()
            && connection.allowsAttempt(rounds, route)
            && System.nanoTime() + wait - deadlineNanos < 0;
    if (again.isEmpty()
        || !goOn
        || !connection.later(() -> caller.execute(() -> round(again)), wait)) {
      finish();
    }
  }

  /** Each item fails with an exception of its own, which has its request id. */
  private void refuse(int item, Failure failure, @Nullable Throwable cause) {
    RetrieveKeyRequest request = requests.get(item);
    outcomes.put(
        item,
        new RetrievalResult.Refused(
            names.get(item),
            QuorumkeepException.of(
                failure.of(request.getRequestId(), rounds, failure.outcomeUnknown()), cause)));
  }

  private void finish() {
    List<RetrievalResult> results = List.copyOf(outcomes.values());
    if (!result.complete(results)) {
      ResultHandoff.discard(results);
    }
  }
}
