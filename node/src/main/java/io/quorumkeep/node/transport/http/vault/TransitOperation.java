// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An operation that takes one item in the body, or many in {@code batch_input}. Many go through the
 * gateway as one request.
 *
 * @param options the parameters that hold for all items
 * @param fields the parameters of an item
 * @param failure the code of a batch in which an item failed; Vault has 200 for some operations
 */
record TransitOperation(Set<String> options, Set<String> fields, int failure) {
  private static final int MAX_ITEMS = 1_000;
  private static final String BATCH = "batch_input";
  private static final String PARTIAL = "partial_failure_response_code";
  private static final String REFERENCE = "reference";
  private static final Set<String> OF_THE_KEY =
      Set.of(VaultResponses.KEY_NOT_FOUND, "KEY_USAGE_FORBIDS");

  /**
   * Answers a call.
   *
   * @param reader reads one item. It reads secrets last, since only the gateway overwrites them
   */
  CompletableFuture<HttpApiResponse> answer(
      TransitCall call, Function<JsonValue, TransitItem> reader) {
    JsonValue body = call.body();
    JsonValue batch = body.get(BATCH);
    if (!batch.isPresent()) {
      VaultParameters.requireOnly(body, options, fieldsOf(body));
      String reference = body.get(REFERENCE).text("");
      return reader.apply(body).askAlone(call, reference);
    }
    VaultParameters.requireOnly(body, options, Set.of(BATCH, PARTIAL));
    if (batch.list().isEmpty() || batch.list().size() > MAX_ITEMS) {
      throw batch.refusal("must have 1 to " + MAX_ITEMS + " items");
    }
    int partial = VaultParameters.code(body.get(PARTIAL), failure);
    List<Row> rows = batch.list().stream().map(item -> row(call, item, reader)).toList();
    List<Row> asked = rows.stream().filter(row -> row.item != null).toList();
    if (asked.isEmpty()) {
      return CompletableFuture.completedFuture(results(rows, partial));
    }
    ComputeRequest.Builder request = ComputeRequest.newBuilder();
    asked.forEach(row -> request.addItems(Objects.requireNonNull(row.item).inBatch()));
    return call.ask(
        request.build(),
        (ComputeResponse answer) -> {
          for (int i = 0; i < asked.size(); i++) {
            asked.get(i).take(answer.getResults(i));
          }
          return results(rows, partial);
        });
  }

  /** A response of datakey may be handed back as it came, with the plaintext. */
  private Set<String> fieldsOf(JsonValue item) {
    Set<String> all = new HashSet<>(fields);
    all.add(REFERENCE);
    if (fields.contains("ciphertext") && item.get("key_version").isPresent()) {
      all.add("plaintext");
    }
    return all;
  }

  private Row row(TransitCall call, JsonValue item, Function<JsonValue, TransitItem> reader) {
    Row row = new Row();
    try {
      row.reference = item.get(REFERENCE).text("");
      VaultParameters.requireOnly(item, fieldsOf(item));
      call.requireOwnName(item);
      row.item = reader.apply(item);
    } catch (HttpRefusal refusal) {
      row.fail(refusal);
    }
    return row;
  }

  private HttpApiResponse results(List<Row> rows, int partial) {
    long failed = rows.stream().filter(row -> row.hasFailed).count();
    int ifFailed = failed == rows.size() ? failure : partial;
    return VaultResponses.transit(
        failed == 0 ? 200 : ifFailed,
        out -> out.list("batch_results", rows, (each, row) -> row.write(each)),
        List.of());
  }

  /** An item of a batch on its way. */
  private static final class Row {
    private String reference = "";
    private @Nullable TransitItem item;
    private Consumer<JsonOutput> result = out -> {};
    private boolean hasFailed;

    /** What is not the fault of the item, such as a missing right or leader, fails the call. */
    void take(ComputeResult outcome) {
      try {
        result = Objects.requireNonNull(item).resultInBatch(outcome);
      } catch (HttpRefusal refusal) {
        if (VaultResponses.code(refusal) != 400
            || OF_THE_KEY.contains(VaultResponses.reason(refusal.status()))) {
          throw refusal;
        }
        fail(refusal);
      }
    }

    void fail(HttpRefusal refusal) {
      hasFailed = true;
      result = out -> out.text("error", VaultResponses.message(refusal));
    }

    void write(JsonOutput out) {
      result.accept(out.text(REFERENCE, reference));
    }
  }
}
