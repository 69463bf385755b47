// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.CommonRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Creates some keys each second, and remembers which were acknowledged. */
public final class KeyCreationLoad implements AutoCloseable {
  static final Duration USUAL_REST = Duration.ofMillis(50);

  private final QuorumkeepClient client;
  private final Duration rest;
  private final List<String> acknowledged = Collections.synchronizedList(new ArrayList<>());
  private final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
  private final BackgroundLoops loops;

  private KeyCreationLoad(QuorumkeepClient client, Duration rest, String namespace) {
    this.client = client;
    this.rest = rest;
    this.loops =
        BackgroundLoops.start(1, (thread, turn) -> create(namespace + "/keys/made-" + turn));
  }

  public static KeyCreationLoad start(QuorumkeepClient client) {
    return start(client, USUAL_REST);
  }

  /** As above, with another rest between two keys. */
  public static KeyCreationLoad start(QuorumkeepClient client, Duration rest) {
    return start(client, rest, "namespaces/pay");
  }

  /** As above, in another namespace. */
  public static KeyCreationLoad start(QuorumkeepClient client, Duration rest, String namespace) {
    return new KeyCreationLoad(client, rest, namespace);
  }

  private void create(String name) {
    try {
      client.admin().createKey(CommonRequests.createKey(name));
      acknowledged.add(name);
    } catch (QuorumkeepException e) {
      ChaosInvariants.require(e.retryable() || e.outcomeUnknown(), String.valueOf(e.getMessage()));
      failures.add(e.failure());
    }
    Await.pause(rest);
  }

  public List<String> acknowledged() {
    synchronized (acknowledged) {
      return List.copyOf(acknowledged);
    }
  }

  /** The calls that failed although a later retry could have succeeded. */
  public List<Failure> failures() {
    return List.copyOf(failures);
  }

  @Override
  public void close() {
    stop();
  }

  public void stop() {
    loops.stop();
  }
}
