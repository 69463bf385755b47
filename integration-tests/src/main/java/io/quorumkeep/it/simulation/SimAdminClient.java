// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Message;
import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.v1.ReadLogRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Calls a random node, by default as the administrator. Responses arrive only while {@code life}
 * lasts.
 */
record SimAdminClient(SimEnvironment world, List<SimNode> nodes, SeededRandom random, Scope life) {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** A call also fails when its node dies, as a connection would. */
  <A extends Message> CompletableFuture<A> call(Message request, Class<A> type) {
    return call(Simulation.ADMIN, request, type);
  }

  <A extends Message> CompletableFuture<A> call(Principal caller, Message request, Class<A> type) {
    CompletableFuture<A> result = new CompletableFuture<>();
    SimNode node = random.pick(nodes);
    boolean isLongPoll = request instanceof ReadLogRequest;
    Duration timeout = isLongPoll ? TIMEOUT.multipliedBy(15) : TIMEOUT;
    if (node.isUp()) {
      var unused =
          node.edge()
              .gateway()
              .answer(new Origin(caller, "10.0.0.1:1"), timeout, request, BatchCalls::copy)
              .whenComplete((response, failure) ->
                  world
                      .loop()
                      .after(
                          random.between(0, world.plan().networkNanos()),
                          life,
                          () -> {
                            if (failure != null) {
                              result.completeExceptionally(failure);
                            } else if (world.journal().strikes(Fault.CLIENT_ANSWER_LOST, 20)) {
                              result.completeExceptionally(
                                  new IOException("the response was lost"));
                            } else {
                              world.journal().served(request);
                              result.complete(type.cast(response));
                            }
                          }));
    }
    watch(result, node.life(), world.loop().nowNanos() + timeout.toNanos());
    return result;
  }

  private void watch(CompletableFuture<?> call, Scope server, long deadline) {
    world
        .loop()
        .after(
            TIMEOUT.toNanos() / 20,
            life,
            () -> {
              if (call.isDone()) {
                return;
              }
              if (server.isAlive() && world.loop().nowNanos() < deadline) {
                watch(call, server, deadline);
              } else {
                call.completeExceptionally(new IOException("the node does not respond"));
              }
            });
  }
}
