// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.CommonRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Callers that create and rotate keys, encrypt under each new version, and keep what they get. */
final class EncryptionLoad implements AutoCloseable {
  private static final int CALLERS = 4;
  private static final int KEYS_PER_CALLER = 1_000;
  private static final int VERSIONS_PER_KEY = 3;
  private static final int USES_PER_VERSION = 3;
  private static final byte[] CONTEXT = {};
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Queue<Encrypted> returned = new ConcurrentLinkedQueue<>();
  private final ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
  private final List<CompletableFuture<Void>> callers = new ArrayList<>();

  /** The plaintext names the version that was current. */
  private record Encrypted(String plaintext, byte[] ciphertext) {}

  /** Each caller runs until a request fails. */
  EncryptionLoad(QuorumkeepClient client) {
    for (int caller = 0; caller < CALLERS; caller++) {
      String prefix = "namespaces/load/keys/k" + caller + "-";
      callers.add(CompletableFuture.runAsync(() -> call(client, prefix), threads));
    }
  }

  private void call(QuorumkeepClient client, String prefix) {
    for (int number = 0; number < KEYS_PER_CALLER; number++) {
      String key = prefix + number;
      client.admin().createKey(CommonRequests.createKey(key));
      for (int version = 1; version <= VERSIONS_PER_KEY; version++) {
        String text = key + "/versions/" + version;
        for (int use = 0; use < USES_PER_VERSION; use++) {
          returned.add(new Encrypted(text, client.encrypt(key, text.getBytes(UTF_8), CONTEXT)));
        }
        client.admin().rotateKey(CommonRequests.rotateKey(key));
      }
    }
  }

  /** Waits for more ciphertexts, and throws if a request has failed. */
  void awaitMore(int more) {
    int wanted = ciphertexts() + more;
    Await.until(
        more + " more ciphertexts are returned",
        TIMEOUT,
        () -> {
          callers.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
          return ciphertexts() >= wanted;
        });
  }

  int ciphertexts() {
    return returned.size();
  }

  long versions() {
    return returned.stream().map(Encrypted::plaintext).distinct().count();
  }

  boolean allDecryptWith(QuorumkeepClient client) {
    return returned.stream()
        .allMatch(each ->
            new String(client.decrypt(each.ciphertext(), CONTEXT), UTF_8).equals(each.plaintext()));
  }

  @Override
  public void close() {
    threads.shutdownNow();
    Await.until("the callers end", TIMEOUT, threads::isTerminated);
  }
}
