// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.bytes;
import static io.quorumkeep.it.conformance.Lines.line;
import static io.quorumkeep.it.conformance.Lines.list;
import static io.quorumkeep.it.conformance.Lines.text;
import static io.quorumkeep.it.conformance.NumberedKeys.CARD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetryRulesIT extends ScriptedNodes {
  private final StatusRuntimeException sealed = error(Code.UNAVAILABLE, "SEALED");
  private final StatusRuntimeException lost = Code.UNAVAILABLE.toStatus().asRuntimeException();
  private final StatusRuntimeException exhausted =
      error(Code.RESOURCE_EXHAUSTED, "USAGE_BUDGET_EXHAUSTED");

  private static StatusRuntimeException error(Code code, String reason) {
    return FakeErrors.of(code, reason, "refused");
  }

  /** Makes a call whose first attempts get these errors, at whichever node. */
  private JsonNode callAfter(Driver driver, StatusRuntimeException... errors) {
    AtomicInteger attempts = new AtomicInteger();
    nodes.forEach(FakeNode::forgetRequests);
    onAll(
        "CreateKey",
        request -> {
          int attempt = attempts.getAndIncrement();
          if (attempt < errors.length) {
            throw errors[attempt];
          }
          return CREATED;
        });
    return create(driver).join();
  }

  @EachLibrary
  @Rule("R1")
  void givenEachKindOfError_whenCalling_thenOnlyTransientOnesAreRetried(Driver driver) {
    connectToAll(driver);

    for (StatusRuntimeException passing :
        List.of(
            sealed,
            lost,
            Code.CANCELLED.toStatus().asRuntimeException(),
            error(Code.INTERNAL, "INTERNAL"),
            FakeErrors.retryable(Code.ABORTED, "BUSY", Duration.ofMillis(1)),
            FakeErrors.retryable(Code.RESOURCE_EXHAUSTED, "OVERLOADED", Duration.ofMillis(1)))) {
      assertThat(Lines.outcome(callAfter(driver, passing))).as("%s", passing).isEqualTo("ok");
    }
    for (Code code :
        List.of(
            Code.ABORTED,
            Code.RESOURCE_EXHAUSTED,
            Code.NOT_FOUND,
            Code.ALREADY_EXISTS,
            Code.PERMISSION_DENIED,
            Code.UNAUTHENTICATED,
            Code.FAILED_PRECONDITION,
            Code.INVALID_ARGUMENT)) {
      JsonNode error = callAfter(driver, error(code, "SOME_REASON")).path("error");
      assertThat(text(error, "code") + " " + text(error, "reason"))
          .isEqualTo(code + " SOME_REASON");
    }
  }

  @EachLibrary
  @Rule({"R2", "R5"})
  void givenTwoFailures_whenRetrying_thenEachNodeGetsOneAttemptWithTheSameId(Driver driver) {
    connectToAll(driver);
    Set<UUID> ids = new HashSet<>();

    for (int call = 1; call <= 3; call++) {
      callAfter(driver, sealed, sealed);
      requests(CreateKeyRequest.class)
          .forEach(each -> ids.add(UUID.fromString(each.getRequestId())));

      assertThat(nodes).map(ScriptedNodes::calls).containsExactly(1, 1, 1);
      assertThat(ids).hasSize(call);
    }
    String chosen = UUID.randomUUID().toString();
    driver.run("createKey", "requestId", chosen);
    assertThat(requests(CreateKeyRequest.class))
        .map(CreateKeyRequest::getRequestId)
        .contains(chosen);
  }

  @EachLibrary
  @Rule("R2")
  void givenNodeThatFailed_whenOthersCall_thenTheyAvoidIt(Driver driver) {
    connectToAll(driver);
    FakeNode bad = nodes.get(0).refuse("CreateKey", sealed);
    long start = System.nanoTime();

    createMany(driver, 30);

    assertThat((long) calls(bad)).isLessThanOrEqualTo(1 + since(start).toSeconds() / 2);
  }

  @EachLibrary
  @Rule("R2")
  void givenNodeWithProblems_whenItsStatusIsKnown_thenItGetsNoCalls(Driver driver) {
    FakeNode bad = nodes.get(0).answer("GetNodeStatus", status(0).addProblems("sealed").build());
    connect(driver);
    callUntil(driver, () -> !bad.requests(GetNodeStatusRequest.class).isEmpty());

    until(() -> {
      bad.forgetRequests();
      createMany(driver, 30);
      return calls(bad) == 0;
    });
  }

  @EachLibrary
  @Rule("R3")
  void givenRetryInfo_whenRetrying_thenItCountsUnlessAnotherNodeCanServe(Driver driver) {
    connectToAll(driver);
    long start = System.nanoTime();

    callAfter(
        driver,
        FakeErrors.retryable(Code.RESOURCE_EXHAUSTED, "OVERLOADED", Duration.ofMillis(300)));

    assertThat(since(start)).isGreaterThan(Duration.ofMillis(300));
    assertThat(
            Lines.outcome(
                callAfter(
                    driver, FakeErrors.retryable(Code.UNAVAILABLE, "SEALED", Duration.ofHours(1)))))
        .isEqualTo("ok");
  }

  /** The libraries wait side by side. */
  @Test
  @Rule("R3")
  void givenLastingFailure_whenRetrying_thenItBacksOffAndStopsAfterSixteenAttemptsWithALeader() {
    Library.drivers().forEach(this::connectToAll);
    Map<Message, Integer> attempts = new ConcurrentHashMap<>();
    onAll(
        "CreateKey",
        request -> {
          throw attempts.merge(request, 1, Integer::sum) <= 2 ? FakeErrors.noLeader() : sealed;
        });
    long start = System.nanoTime();

    List<CompletableFuture<Duration>> times =
        Library.drivers().stream()
            .map(driver -> create(driver).thenApply(reply -> since(start)))
            .toList();

    assertThat(times).map(CompletableFuture::join).allMatch(time -> time.toMillis() > 3_000);
    assertThat(attempts.values()).hasSameSizeAs(times).containsOnly(18);
  }

  @EachLibrary
  @Rule("R4")
  void givenSilentNodes_whenRetrievingWithTheDefaultDeadline_thenOneMoreIsAsked(Driver driver) {
    set("TIMEOUT", "");
    connectToAll(driver);
    nodes.forEach(node -> node.hang("RetrieveKey"));
    long start = System.nanoTime();

    assertThat(driver.outcome("retrieve", "key", CARD)).isEqualTo("DEADLINE_EXCEEDED");

    assertThat(since(start)).isBetween(Duration.ofMillis(1_900), Duration.ofSeconds(8));
    assertThat(nodes)
        .map(node -> node.requests(RetrieveKeyRequest.class).size())
        .containsExactlyInAnyOrder(0, 1, 1);
  }

  @Test
  @Rule("R4")
  void givenLongDeadline_whenTheNodeFailsItsStatusCheck_thenAnotherIsAskedEarly() {
    set("TIMEOUT", "10m");
    Library.drivers().forEach(this::connectToAll);
    FakeNode frozen = nodes.get(0).hang("CreateKey").hang("GetNodeStatus");

    Library.drivers().stream()
        .map(driver ->
            CompletableFuture.runAsync(
                () -> createMany(driver, 20), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);

    assertThat(calls(frozen)).isPositive();
  }

  @EachLibrary
  @Rule("R6")
  void givenAttemptWithoutADecision_whenTheCallFails_thenItsOutcomeIsUnknown(Driver driver) {
    connectToAll(driver);

    for (StatusRuntimeException open :
        List.of(
            lost,
            error(Code.UNAVAILABLE, "OUTCOME_UNKNOWN"),
            FakeErrors.of(Code.UNAVAILABLE, "SHUTTING_DOWN", Map.of("outcome", "UNKNOWN")))) {
      JsonNode error = callAfter(driver, open, sealed, exhausted).path("error");

      assertThat(error.path("unknown").asBoolean()).as("%s", open).isTrue();
      assertThat(requests(CreateKeyRequest.class))
          .map(CreateKeyRequest::getRequestId)
          .containsOnly(text(error, "requestId"));
    }
    assertThat(
            List.of(
                callAfter(driver, sealed, exhausted),
                callAfter(driver, lost, error(Code.ALREADY_EXISTS, "KEY_ALREADY_EXISTS"))))
        .allMatch(reply -> reply.has("error") && !reply.at("/error/unknown").asBoolean());
  }

  @EachLibrary
  @Rule("R7")
  void givenLongBatch_whenItemsFail_thenOnlyTheTransientFailuresAreRepeated(Driver driver) {
    Map<String, Integer> attempts = new ConcurrentHashMap<>();
    Function<EncryptRequest, ComputeResult> echo =
        item -> {
          String text = item.getPlaintext().toStringUtf8();
          boolean isFirst = attempts.merge(text, 1, Integer::sum) == 1;
          ComputeResult.Builder result =
              ComputeResult.newBuilder()
                  .setEncrypt(EncryptResponse.newBuilder().setCiphertext(item.getPlaintext()));
          if (text.equals("5")) {
            result.setError(FakeErrors.status(Code.PERMISSION_DENIED, "PERMISSION_DENIED", "no"));
          } else if (text.endsWith("7") && isFirst) {
            result.setError(FakeErrors.status(Code.UNAVAILABLE, "NO_LEADER", "not now"));
          }
          return result.build();
        };
    onAll("Encrypt", request -> Optional.of(echo.apply((EncryptRequest) request).getEncrypt()));
    onAll(
        "Compute",
        request ->
            Optional.of(
                ComputeResponse.newBuilder()
                    .addAllResults(
                        ((ComputeRequest) request)
                            .getItemsList().stream()
                                .map(ComputeItem::getEncrypt)
                                .map(echo)
                                .toList())
                    .build()));
    connectToAll(driver);
    List<String> texts = IntStream.range(0, 300).mapToObj(Integer::toString).toList();

    JsonNode reply =
        driver.run(
            "encryptBatch",
            "key",
            CARD,
            "items",
            texts.stream().map(each -> line("data", each.getBytes(UTF_8))).toList());

    assertThat(list(reply, "items"))
        .map(item ->
            item.has("error") ? Lines.outcome(item) : new String(bytes(item, "data"), UTF_8))
        .isEqualTo(
            texts.stream().map(each -> each.equals("5") ? "PERMISSION_DENIED" : each).toList());
    assertThat(attempts)
        .allSatisfy((text, count) -> assertThat(count).isEqualTo(text.endsWith("7") ? 2 : 1));
    assertThat(requests(ComputeRequest.class))
        .map(ComputeRequest::getItemsCount)
        .isNotEmpty()
        .allMatch(count -> count <= 256);
  }

  @EachLibrary
  @Rule("R8")
  void givenManyCanceledCalls_whenTheyEnd_thenAtMostFortyResetTheirStreams(Driver driver) {
    FakeNode only = nodes.get(0).hang("CreateKey");
    set("NODES", only.address());
    connect(driver);

    for (int i = 0; i < 50; i++) {
      only.forgetRequests();
      CompletableFuture<JsonNode> call = create(driver);
      until(() -> calls(only) > 0);
      driver.run("cancel", "call", driver.lastId());
      assertThat(call.join().has("error")).isTrue();
    }
    driver.run("retrieve", "key", CARD);

    assertThat(only.cancellations()).isLessThanOrEqualTo(40);
  }

  @EachLibrary
  @Rule("R9")
  void givenSite_whenCalling_thenItsNodesComeFirstAndARetryLeavesIt(Driver driver) {
    IntStream.range(0, 3)
        .forEach(i ->
            nodes
                .get(i)
                .answer("GetNodeStatus", status(i).setSite(i == 2 ? "far" : "near").build()));
    set("SITE_NAME", "near");
    connect(driver);

    until(() -> {
      nodes.forEach(FakeNode::forgetRequests);
      createMany(driver, 30);
      return calls(nodes.get(2)) == 0 && nodes.stream().allMatch(node -> node.connections() > 0);
    });
    createMany(driver, 30);
    callAfter(driver, sealed);

    assertThat(calls(nodes.get(2))).isOne();
  }

  private static Duration since(long startNanos) {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }
}
