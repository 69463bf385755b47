// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.state.commit.RequestFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the script of an {@link Aim} works with. It sends requests, and waits for their outcome. */
record AimedRun(
    ScriptCluster cluster, SimWorkload workload, SimCredentialClient holder, SeededRandom random) {
  static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_ATTEMPTS = 30;

  SimEnvironment world() {
    return cluster.world();
  }

  ScriptClock clock() {
    return cluster.clock();
  }

  ScriptRequests requests() {
    return new ScriptRequests(workload.calls());
  }

  /** Every script begins with the grants for applications and officers, one key, and a backup. */
  void setUp() {
    clock().awaitEvents("FIRST_FEATURE_LEVEL");
    cluster.catchUp();
    allowed(workload.nextOf(SimOperation.GRANT));
    allowed(workload.nextOf(SimOperation.GRANT));
    allowed(requests().create(ScriptRequests.KEY));
    cluster.backUp();
  }

  void allowed(SimRequest call) {
    allowed(cluster.leader(), call);
  }

  void allowed(SimNode node, SimRequest call) {
    expect(node, call, null);
  }

  void refused(SimRequest call, RejectionReason reason) {
    expect(cluster.leader(), call, reason);
  }

  private void expect(SimNode node, SimRequest call, @Nullable RejectionReason reason) {
    SimResponse response = respond(node, call);
    clock()
        .require(
            response instanceof SimResponse.Decided decided && decided.reason() == reason,
            (reason == null ? "success" : reason.name()) + " for " + call + ": " + response);
  }

  /** Leaves it to the invariants to judge the outcome. */
  void send(SimNode node, SimRequest call) {
    var unused = respond(node, call);
  }

  /** Retrieves the first key so many times, at any node that runs. */
  void useKey(int times) {
    for (int i = 0; i < times; i++) {
      send(anyNode(), requests().retrieve(ScriptRequests.KEY));
    }
  }

  /** Sends what random runs generate for the operation, until each event has happened once more. */
  void generateUntil(SimOperation operation, String... events) {
    clock().repeatUntilEvents(() -> send(anyNode(), workload.nextOf(operation)), events);
  }

  /** Sends one attempt, and does not wait for it. */
  void begin(SimNode node, SimRequest call, Duration timeout) {
    attempt(node, call, world().checker().acknowledged(), timeout, response -> {});
  }

  /** Sends a request again that was answered before, so its record may be of any age. */
  void resend(SimNode node, SimRequest call) {
    var unused = respondOnce(node, call, 0);
  }

  private SimResponse respond(SimNode node, SimRequest call) {
    long since = world().checker().acknowledged();
    SimResponse response = respondOnce(node, call, since);
    for (int i = 1; i < MAX_ATTEMPTS && response instanceof SimResponse.Failed; i++) {
      clock().pass(200);
      response = respondOnce(node, call, since);
    }
    if (response instanceof SimResponse.Failed) {
      world().journal().violated("R6", call + " is never decided: " + response);
    }
    return response;
  }

  private SimResponse respondOnce(SimNode node, SimRequest call, long since) {
    clock().awaitProgress(node + " to start", node::isUp);
    Scope process = node.life();
    List<SimResponse> responses = new ArrayList<>();
    attempt(node, call, since, TIMEOUT, responses::add);
    clock().awaitProgress("a response", () -> !responses.isEmpty() || !process.isAlive());
    return responses.isEmpty()
        ? new SimResponse.Failed(RequestFailure.OUTCOME_UNKNOWN)
        : responses.get(0);
  }

  private void attempt(
      SimNode node, SimRequest call, long since, Duration timeout, Consumer<SimResponse> then) {
    InvariantChecker checker = world().checker();
    String source = "10.0.0.7:script/" + checker.attempts();
    SimRequest.Attempt attempt =
        new SimRequest.Attempt(call, source, since, checker.acknowledged(), timeout);
    checker.sent(attempt);
    world().journal().note(() -> source + " to " + node + ": " + call + ", id " + call.id());
    node.send(
        attempt,
        response -> {
          checker.answered(node, attempt, response);
          then.accept(response);
        });
  }

  private SimNode anyNode() {
    return random.pick(cluster.nodes().stream().filter(SimNode::isUp).toList());
  }
}
