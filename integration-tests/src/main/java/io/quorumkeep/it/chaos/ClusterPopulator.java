// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievalResult;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.v1.CreateKeyRequest;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * Fills a cluster by its public API, so that all that is stored is what real calls make. A key
 * takes as much room as there is for it, by labels that cannot be compressed.
 */
final class ClusterPopulator {
  static final String NAMESPACE = "namespaces/fill";

  /** What a key without labels takes in the store, with its version, event and audit record. */
  private static final int BARE_KEY_BYTES = 1_000;

  /** Labels are in the key, in its event and in its audit record. */
  private static final int COPIES = 3;

  private static final int MOST_LABELS = 32;
  private static final int LONGEST_LABEL = 128;
  private static final int CALLERS = 512;
  private static final int KEYS_PER_CALL = 256;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int FEWEST_PER_SECOND = 100;

  private final QuorumkeepClient client;
  private final long keys;
  private final int labelCharacters;

  /**
   * Plans so many keys.
   *
   * @param bytes that the store of each node is to take for them
   */
  ClusterPopulator(QuorumkeepClient client, long keys, long bytes) {
    this.client = client;
    this.keys = keys;
    this.labelCharacters =
        (int)
            Math.min(
                Math.max(bytes / keys - BARE_KEY_BYTES, 0) / COPIES, MOST_LABELS * LONGEST_LABEL);
  }

  /** How many keys fill so many bytes with labels as long as they can be. */
  static long fewestKeys(long bytes) {
    return bytes / (BARE_KEY_BYTES + COPIES * MOST_LABELS * LONGEST_LABEL) + 1;
  }

  void createKeys() {
    inParallel(keys, 1, this::createKey);
  }

  /** Leaves so many audit records, or a few more. */
  void useKeys(long times) {
    inParallel(times, KEYS_PER_CALL, this::useSome);
  }

  /** What one of many calls does, from the number of its first item. */
  private interface Call {
    void make(long first);
  }

  private static void inParallel(long items, int itemsPerCall, Call call) {
    AtomicLong next = new AtomicLong();
    AtomicLong done = new AtomicLong();
    BackgroundLoops loops =
        BackgroundLoops.start(
            CALLERS,
            (thread, turn) -> {
              long first = next.getAndAdd(itemsPerCall);
              if (first < items) {
                call.make(first);
                done.addAndGet(itemsPerCall);
              } else {
                Await.pause(Duration.ofMillis(10));
              }
            });
    try {
      Await.until(
          items + " calls were answered",
          TIMEOUT.plusSeconds(items / FEWEST_PER_SECOND),
          () -> done.get() >= items);
    } finally {
      loops.stop();
    }
  }

  private void createKey(long number) {
    CreateKeyRequest.Builder key = CommonRequests.newKey(name(number));
    SplittableRandom random = new SplittableRandom(number);
    for (int left = labelCharacters; left > 0; left -= LONGEST_LABEL) {
      key.putLabels("l" + left, text(random, Math.min(left, LONGEST_LABEL)));
    }
    try {
      client.admin().createKey(key.build());
    } catch (QuorumkeepException e) {
      ChaosInvariants.require(e.retryable() || e.outcomeUnknown(), String.valueOf(e.getMessage()));
    }
  }

  private void useSome(long first) {
    List<String> names =
        LongStream.range(first, first + KEYS_PER_CALL)
            .mapToObj(number -> name(number % keys))
            .toList();
    for (RetrievalResult result : client.retrieveAll(names)) {
      try (RetrievedKey key = result.orElseThrow()) {
        ChaosInvariants.require(key.version() == 1, key.name() + " has version " + key.version());
      }
    }
  }

  static String name(long number) {
    return NAMESPACE + "/keys/k" + number;
  }

  private static String text(SplittableRandom random, int length) {
    StringBuilder text = new StringBuilder(length);
    while (text.length() < length) {
      text.append(Long.toString(random.nextLong() >>> 1, Character.MAX_RADIX));
    }
    return text.substring(0, length);
  }
}
