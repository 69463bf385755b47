// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievalStream;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Starts calls of every kind at a fixed rate, so that they overlap when a node stalls. */
final class MixedCalls implements AutoCloseable {
  private static final String CARD = "namespaces/pay/keys/card";
  private static final String SIGNER = "namespaces/pay/keys/signer";
  private static final byte[] TEXT = {1, 2, 3};
  private static final int INTERVAL_MILLIS = 40;
  private static final int MAX_RUNNING = 512;

  private static final List<Consumer<QuorumkeepClient>> KINDS =
      List.of(
          client -> client.retrieve(CARD).close(),
          client ->
              client.retrieveAll(List.of(CARD, CARD)).forEach(each -> each.orElseThrow().close()),
          client -> client.decrypt(client.encrypt(CARD, TEXT, TEXT), TEXT),
          client ->
              client
                  .batch(List.of(TEXT, TEXT), (crypto, text) -> crypto.encrypt(CARD, text, text))
                  .forEach(CompletableFuture::join),
          client -> client.sign(SIGNER, TEXT),
          client -> client.envelope(CARD).encrypt(TEXT, TEXT),
          client -> client.admin().createKey(CommonRequests.createKey(CARD + UUID.randomUUID())),
          client -> client.admin().getKey(CommonRequests.getKey(CARD)),
          client -> {
            try (RetrievalStream stream = client.openRetrievalStream()) {
              stream.retrieve(CARD).join().close();
            }
          });

  private final List<QuorumkeepClient> clients;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService callers = Executors.newFixedThreadPool(MAX_RUNNING);
  private final List<CompletableFuture<Void>> calls = new CopyOnWriteArrayList<>();
  private int reported;

  /** Takes ownership of the clients. */
  MixedCalls(List<QuorumkeepClient> clients) {
    this.clients = clients;
    QuorumkeepAdmin admin = clients.get(0).withDeadline(ChaosInvariants.TIMEOUT).admin();
    admin.createKey(CommonRequests.createKey(CARD));
    admin.createKey(
        CommonRequests.newKey(SIGNER)
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_EC_P256)
            .clearUsages()
            .addUsages(KeyUsage.KEY_USAGE_SIGN)
            .build());
    var unused =
        timer.scheduleWithFixedDelay(this::startNext, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void startNext() {
    QuorumkeepClient client = clients.get(calls.size() % clients.size());
    Consumer<QuorumkeepClient> kind = KINDS.get(calls.size() / clients.size() % KINDS.size());
    calls.add(CompletableFuture.runAsync(() -> kind.accept(client), callers));
  }

  /** Waits until so many more calls have ended, and returns the failures since the last time. */
  List<String> failuresAfter(int more) {
    int from = reported;
    reported = calls.size() + more;
    await().atMost(ProxiedCluster.TIMEOUT).until(() -> calls.size() >= reported);
    return IntStream.range(from, reported)
        .mapToObj(each ->
            calls
                .get(each)
                .handle((done, failure) ->
                    failure == null ? "" : "call " + each + ": " + failure.getCause())
                .join())
        .filter(failure -> !failure.isEmpty())
        .toList();
  }

  @Override
  public void close() {
    timer.shutdownNow();
    callers.shutdownNow();
    clients.forEach(QuorumkeepClient::close);
  }
}
