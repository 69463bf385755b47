// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.BackgroundLoops;
import io.quorumkeep.it.storm.Call.Outcome;
import io.quorumkeep.it.storm.Call.Result;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Paced callers that race on a few keys, and the history of their calls. Most are pinned to one
 * node, so a node that is isolated or has diverged keeps getting requests.
 */
final class Workload implements AutoCloseable {
  private static final int LIVE_KEYS = 4;
  private static final int THREADS_PER_CALLER = 2;
  private static final int TURNS_PER_NEW_KEY = 150;
  private static final int TURNS_PER_OLD_KEY = 8;
  private static final int RETRIES = 2;
  private static final List<Operation> USES =
      Stream.of(Operation.values()).filter(Operation::isUse).toList();

  /** Revocations are lifted more often than made, so that most uses are allowed. */
  private static final List<Operation> MIX =
      Stream.of(
              Collections.nCopies(14, Operation.RETRIEVE_KEY),
              Collections.nCopies(5, Operation.ENCRYPT),
              Collections.nCopies(8, Operation.DECRYPT),
              Collections.nCopies(3, Operation.ROTATE_KEY),
              Collections.nCopies(4, Operation.REACTIVATE_KEY),
              Collections.nCopies(4, Operation.CREATE_GRANT),
              List.of(Operation.CREATE_KEY, Operation.SUSPEND_KEY, Operation.REVOKE_GRANT))
          .flatMap(List::stream)
          .toList();

  private final Queue<Call> history = new ConcurrentLinkedQueue<>();
  private final Map<String, byte[]> ciphertexts = new ConcurrentHashMap<>();
  private final AtomicInteger keys = new AtomicInteger();
  private final AtomicLong turns = new AtomicLong();
  private final AtomicLong acknowledged = new AtomicLong();
  private final List<NodeProcess> nodes;
  private final List<Caller> pinned;
  private final Caller failingOver;
  private final Random random;

  Workload(LocalCluster cluster, long seed) {
    cluster.addClient(Caller.SERVICE);
    nodes = cluster.nodes();
    pinned =
        nodes.stream().map(node -> new Caller(cluster, node.clientAddress(), ciphertexts)).toList();
    failingOver = new Caller(cluster, cluster.addresses(), ciphertexts);
    random = new Random(seed);
  }

  void createFirstKeys() {
    for (int i = 0; i < LIVE_KEYS; i++) {
      replaceOldestKey();
    }
  }

  /** Starts callers that make up to about {@code rate} calls a second in all. */
  BackgroundLoops start(int rate) {
    int callers = pinned.size() + 1;
    // One node is a spare, whose threads are idle.
    long meanPause = TimeUnit.SECONDS.toNanos(THREADS_PER_CALLER) * (callers - 1) / rate;
    return BackgroundLoops.start(
        THREADS_PER_CALLER * callers,
        (thread, turn) -> {
          Await.pause(Duration.ofNanos(random.nextLong(2 * meanPause)));
          int node = thread % callers;
          if (node == pinned.size()) {
            takeTurn(failingOver);
          } else if (nodes.get(node).isAlive()) {
            takeTurn(pinned.get(node));
          }
        });
  }

  long acknowledged() {
    return acknowledged.get();
  }

  List<Call> history() {
    return List.copyOf(history);
  }

  private void takeTurn(Caller caller) {
    long turn = turns.getAndIncrement();
    if (turn % TURNS_PER_NEW_KEY == 0) {
      replaceOldestKey();
    } else if (turn % TURNS_PER_OLD_KEY == 0) {
      // Changed rows make the first keys usable again.
      int key = random.nextInt(random.nextBoolean() ? LIVE_KEYS : keys.get());
      call(caller, USES.get(random.nextInt(USES.size())), key);
    } else {
      call(caller, MIX.get(random.nextInt(MIX.size())), keys.get() - 1 - random.nextInt(LIVE_KEYS));
    }
  }

  private void replaceOldestKey() {
    int key = keys.getAndIncrement();
    call(failingOver, Operation.CREATE_KEY, key);
    call(failingOver, Operation.CREATE_GRANT, key);
    if (key >= LIVE_KEYS) {
      call(failingOver, Operation.REVOKE_KEY, key - LIVE_KEYS);
    }
  }

  private void call(Caller caller, Operation wanted, int number) {
    String key = ("namespaces/storm/keys/key-" + number).intern();
    boolean lacksInput = wanted == Operation.DECRYPT && !ciphertexts.containsKey(key);
    Operation operation = lacksInput ? Operation.ENCRYPT : wanted;
    UUID requestId = UUID.randomUUID();
    long start = System.nanoTime();
    Result result = caller.send(requestId, operation, key);
    for (int i = 0; i < RETRIES && !operation.isUse() && result.outcome() == Outcome.UNKNOWN; i++) {
      Result retried = failingOver.send(requestId, operation, key);
      // A failed retry says nothing about the first attempt.
      if (retried.outcome() != Outcome.FAILED) {
        result = retried;
      }
    }
    history.add(new Call(requestId.toString(), operation, key, start, System.nanoTime(), result));
    if (result.outcome() == Outcome.ACKNOWLEDGED) {
      acknowledged.incrementAndGet();
    }
  }

  @Override
  public void close() {
    pinned.forEach(Caller::close);
    failingOver.close();
  }
}
