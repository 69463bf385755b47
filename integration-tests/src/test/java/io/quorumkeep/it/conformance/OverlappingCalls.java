// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.line;
import static io.quorumkeep.it.conformance.NumberedKeys.CARD;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts calls of every kind at a fixed rate, so that they overlap when a node stalls. */
final class OverlappingCalls implements AutoCloseable {
  private static final ObjectNode ITEM = line("data", new byte[3]);
  private static final List<ObjectNode> KINDS =
      List.of(
          line("op", "retrieve", "key", CARD),
          line("op", "envelopeEncrypt", "key", CARD),
          line("op", "retrieveAll", "keys", List.of(CARD, CARD)),
          line("op", "encrypt", "key", CARD),
          line("op", "encryptBatch", "key", CARD, "items", List.of(ITEM, ITEM)),
          line("op", "envelopeEncrypt", "key", CARD, "maxMessages", 1),
          line("op", "sign", "key", "pay/signer", "data", new byte[3]),
          line("op", "createKey", "parent", "namespaces/load"));
  private static final int WARM_UP_ROUNDS = 8 * KINDS.size();

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<List<CompletableFuture<String>>> rounds = new CopyOnWriteArrayList<>();
  private int reported;

  OverlappingCalls(Map<String, Driver> drivers) {
    var unused =
        timer.scheduleWithFixedDelay(
            () -> rounds.add(startRound(drivers, rounds.size())), 0, 125, TimeUnit.MILLISECONDS);
  }

  /**
   * Makes the same calls one round at a time, and returns the failures. Until the JIT has compiled
   * their code, three nodes on a slow machine cannot keep up with the fixed rate.
   */
  static List<String> warmUp(Map<String, Driver> drivers) {
    return IntStream.range(0, WARM_UP_ROUNDS)
        .mapToObj(round -> startRound(drivers, round))
        .flatMap(OverlappingCalls::failures)
        .toList();
  }

  private static List<CompletableFuture<String>> startRound(
      Map<String, Driver> drivers, int round) {
    ObjectNode kind = KINDS.get(round % KINDS.size());
    return drivers.entrySet().stream()
        .map(each -> start(each.getKey(), each.getValue(), kind))
        .toList();
  }

  private static Stream<String> failures(List<CompletableFuture<String>> round) {
    return round.stream().map(CompletableFuture::join).filter(failure -> !failure.isEmpty());
  }

  private static CompletableFuture<String> start(String name, Driver driver, ObjectNode kind) {
    ObjectNode command = kind.deepCopy().put("keyId", "key-" + UUID.randomUUID());
    return driver
        .send(command)
        .thenApply(reply ->
            reply.findValue("error") == null
                ? ""
                : name + " " + kind + ": " + reply.findValue("error"));
  }

  /**
   * Waits until each driver has ended so many more calls, and returns the failures since the last
   * time.
   */
  List<String> failuresAfter(int more) {
    int from = reported;
    reported = rounds.size() + more;
    await().atMost(Driver.PATIENCE).until(() -> rounds.size() >= reported);
    return rounds.stream().limit(reported).skip(from).flatMap(OverlappingCalls::failures).toList();
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
