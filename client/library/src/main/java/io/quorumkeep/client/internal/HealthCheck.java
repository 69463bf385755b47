// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.client.ClusterHealth;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Looks for a ready node with {@code GetNodeStatus}, which needs no grant and is not audited. */
public final class HealthCheck {
  private HealthCheck() {}

  public static ClusterHealth run(ClusterConnection connection, Duration deadline) {
    long end = System.nanoTime() + deadline.toNanos();
    Failure unready = null;
    Route route = new Route();
    try {
      for (int attempt = 1; ; attempt++) {
        GetNodeStatusResponse status = ask(connection, route, end);
        if (status.getProblemsCount() == 0) {
          return new ClusterHealth.Up(status.getNode(), status.getLeader());
        }
        String problems = String.join("; ", status.getProblemsList());
        unready =
            Failure.of(ErrorCode.UNAVAILABLE, status.getNode() + " is not ready: " + problems, "");
        long wait = connection.backOff(route.answered(), unready);
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        if (!connection.allowsAttempt(attempt, route)
            || System.nanoTime() + wait - end >= 0
            || !connection.later(() -> pause.complete(true), wait)) {
          return new ClusterHealth.Down(QuorumkeepException.of(unready, null));
        }
        var unused = ResultHandoff.await(pause);
      }
    } catch (QuorumkeepException e) {
      // What a node said is more useful than the timeout of the last attempt.
      return new ClusterHealth.Down(unready == null ? e : QuorumkeepException.of(unready, e));
    }
  }

  private static GetNodeStatusResponse ask(ClusterConnection connection, Route route, long end) {
    return ResultHandoff.await(
        new RetryingCall<>(
                connection,
                new UnarySender<>(
                    connection.channel(),
                    ClusterServiceGrpc.getGetNodeStatusMethod(),
                    GetNodeStatusRequest.getDefaultInstance()),
                "",
                Duration.ofNanos(Math.max(1, end - System.nanoTime())),
                route)
            .start());
  }
}
