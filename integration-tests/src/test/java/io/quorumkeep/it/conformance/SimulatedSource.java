// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.bytes;
import static io.quorumkeep.it.conformance.Lines.line;
import static io.quorumkeep.it.conformance.Lines.list;
import static io.quorumkeep.it.conformance.Lines.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.envelope.DataKeySource;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * The clock and the cluster of {@link JavaDriver} after {@code simulate}. The runner controls both.
 */
final class SimulatedSource implements DataKeySource {
  private final PrintStream output;
  private final AtomicLong now = new AtomicLong();
  private final AtomicLong numbers = new AtomicLong();
  private final Map<Long, CompletableFuture<JsonNode>> pending = new ConcurrentHashMap<>();
  private final Queue<Timer> timers =
      new PriorityBlockingQueue<>(1, Comparator.comparingLong(Timer::due));

  private record Timer(long due, Runnable task) {}

  SimulatedSource(PrintStream output) {
    this.output = output;
  }

  void jump(Duration time) {
    now.addAndGet(time.toNanos());
  }

  void advance(Duration time) {
    long end = now.get() + time.toNanos();
    while (!timers.isEmpty() && timers.element().due() <= end) {
      Timer next = timers.remove();
      now.accumulateAndGet(next.due(), Math::max);
      next.task().run();
    }
    now.set(end);
  }

  void respond(JsonNode response) {
    Objects.requireNonNull(pending.remove(response.path("request").asLong())).complete(response);
  }

  private CompletableFuture<JsonNode> request(String method, Object... fields) {
    long number = numbers.incrementAndGet();
    CompletableFuture<JsonNode> response = new CompletableFuture<>();
    pending.put(number, response);
    output.println(line(fields).put("request", number).put("method", method));
    return response;
  }

  @Override
  public CompletableFuture<Leased> generate(String key, byte[] context, Duration lease) {
    return request("generate", "key", key, "context", context, "lease", lease.toMillis())
        .thenApply(SimulatedSource::leased);
  }

  @Override
  public List<CompletableFuture<Leased>> decrypt(
      String key, byte[] context, Duration lease, List<byte[]> encrypted) {
    return encrypted.stream()
        .map(each ->
            request(
                    "decrypt",
                    "key",
                    key,
                    "context",
                    context,
                    "lease",
                    lease.toMillis(),
                    "encrypted",
                    each)
                .thenApply(SimulatedSource::leased))
        .toList();
  }

  private static Leased leased(JsonNode response) {
    if (response.has("error")) {
      throw QuorumkeepException.of(
          Failure.of(ErrorCode.valueOf(text(response.get("error"), "code")), "refused", ""), null);
    }
    return new Leased(
        text(response, "name"),
        bytes(response, "material"),
        bytes(response, "encrypted"),
        response.path("sequence").asLong(),
        Duration.ofMillis(response.path("lease").asLong()));
  }

  @Override
  public CompletableFuture<DataKeySource.Check> check(List<Long> sequences, Duration deadline) {
    return request("check", "sequences", sequences, "deadline", deadline.toMillis())
        .thenApply(response ->
            new DataKeySource.Check(
                DataKeySource.Outcome.valueOf(text(response, "outcome")),
                list(response, "valid").stream().map(JsonNode::asLong).collect(Collectors.toSet()),
                text(response, "restoredClusterId")));
  }

  @Override
  public Duration deadline() {
    return Duration.ofSeconds(10);
  }

  @Override
  public long nanoTime() {
    return now.get();
  }

  @Override
  public boolean schedule(Runnable task, Duration delay) {
    return timers.add(new Timer(now.get() + delay.toNanos(), task));
  }
}
