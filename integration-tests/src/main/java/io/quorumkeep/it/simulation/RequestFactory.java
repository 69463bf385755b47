// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.function.Supplier;

/** What all generators of requests share: the keys in use, the callers, and what is to follow. */
final class RequestFactory {
  static final String APPS = "spiffe://example.org/apps/";
  static final String OFFICERS = "spiffe://example.org/officers/";

  /** So many requests set a run up: two grants and two keys, all by the administrator. */
  static final int FIRST = 4;

  private final SimEnvironment world;
  private final SeededRandom random;
  private final Deque<Supplier<SimRequest>> soon = new ArrayDeque<>();
  private int made;
  private int oldestKey;

  RequestFactory(SimEnvironment world, SeededRandom random) {
    this.world = world;
    this.random = random;
  }

  /** The number of the request that is being generated, from 1. */
  int made() {
    return made;
  }

  void beginNext() {
    made++;
  }

  /** The feature level that the cluster has, or will begin with. */
  int level() {
    return Math.max(world.plan().firstLevel(), world.truth().state().features().level());
  }

  /** Has a request follow soon, though not always from the same client. */
  void soon(Supplier<SimRequest> request) {
    soon.add(request);
  }

  Queue<Supplier<SimRequest>> following() {
    return soon;
  }

  /** Later requests use a new name instead of the oldest, whose key is of no use any more. */
  void retireKey() {
    oldestKey++;
  }

  /** One of the names that are in use. The key may not exist yet. */
  KeyName key() {
    return keyNumbered(oldestKey + random.below(world.plan().keys()));
  }

  private static KeyName keyNumbered(int number) {
    return new KeyName("ns" + number % 2, "key-" + number);
  }

  ResourcePattern resource() {
    return switch (random.below(3)) {
      case 0 -> ResourcePattern.EVERYTHING;
      case 1 -> ResourcePattern.allKeysOf("ns" + random.below(2));
      default -> new ResourcePattern(key().toString());
    };
  }

  /** Applications use keys, and now and then try what only the administrator may do. */
  Principal principal(SimOperation operation) {
    boolean isApplication =
        switch (operation) {
          case RETRIEVE, RETRIEVE_VERSION, COMPUTE -> random.chance(750);
          case ENCRYPT -> true;
          case GET -> random.chance(500);
          default -> random.chance(40);
        };
    return isApplication && made > FIRST
        ? new Principal(APPS + "app-" + random.below(3))
        : Simulation.ADMIN;
  }

  Principal officer() {
    return random.chance(150)
        ? Simulation.ADMIN
        : new Principal(OFFICERS + "officer-" + random.below(3));
  }

  /** Mostly the administrator. */
  Principal anybody() {
    return random.chance(100) ? officer() : Simulation.ADMIN;
  }

  RequestId newId() {
    return new RequestId(random.any(), made);
  }

  SimRequest call(SimOperation operation, Message.Builder request) {
    return call(operation, principal(operation), request.build());
  }

  SimRequest call(SimOperation operation, Principal principal, Message request) {
    return call(operation, principal, new KeyVersionName(key(), 0), request);
  }

  SimRequest call(
      SimOperation operation, Principal principal, KeyVersionName name, Message request) {
    return new SimRequest(operation, principal, newId(), name, 0, 0, request);
  }
}
