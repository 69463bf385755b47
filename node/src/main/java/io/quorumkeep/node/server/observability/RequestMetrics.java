// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability;

import io.grpc.Status;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quorumkeep.node.transport.netty.CallObserver;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Counts and times requests by method and outcome. */
public final class RequestMetrics implements CallObserver {
  private static final Duration[] DURATIONS = {
    Duration.ofNanos(250_000),
    Duration.ofNanos(500_000),
    Duration.ofMillis(1),
    Duration.ofNanos(2_500_000),
    Duration.ofMillis(5),
    Duration.ofMillis(10),
    Duration.ofMillis(25),
    Duration.ofMillis(50),
    Duration.ofMillis(100),
    Duration.ofMillis(250),
    Duration.ofMillis(500),
    Duration.ofSeconds(1),
    Duration.ofMillis(2_500),
    Duration.ofSeconds(5),
    Duration.ofSeconds(10)
  };

  private final MeterRegistry registry;
  private final Counter denied;
  private final Counter refusedConnections;
  private final Counter failedHandshakes;
  private final Counter expiryWarnings;
  private final Map<Outcome, Meters> outcomes = new ConcurrentHashMap<>();

  private record Outcome(String service, String method, Status.Code code) {}

  private record Meters(Counter requests, Timer duration) {}

  RequestMetrics(MeterRegistry registry) {
    this.registry = registry;
    denied =
        Counter.builder("quorumkeep.authz.denied")
            .description("Requests refused because no grant allows them")
            .register(registry);
    refusedConnections =
        Counter.builder("quorumkeep.connections.refused")
            .description("Client connections closed because there were too many")
            .register(registry);
    failedHandshakes =
        Counter.builder("quorumkeep.handshakes.failed")
            .description("Client connections that ended before their TLS handshake was complete")
            .register(registry);
    expiryWarnings =
        Counter.builder("quorumkeep.kmip.expiry.warnings")
            .description("Warnings that the certificate of a KMIP client is about to expire")
            .register(registry);
  }

  @Override
  public void finished(String service, String method, Status.Code code, long nanos) {
    Meters meters = outcomes.computeIfAbsent(new Outcome(service, method, code), this::register);
    meters.requests().increment();
    meters.duration().record(nanos, TimeUnit.NANOSECONDS);
    if (code == Status.Code.PERMISSION_DENIED) {
      denied.increment();
    }
  }

  @Override
  public void connectionRefused() {
    refusedConnections.increment();
  }

  @Override
  public void handshakeFailed() {
    failedHandshakes.increment();
  }

  @Override
  public void kmipCertificateExpiring() {
    expiryWarnings.increment();
  }

  private Meters register(Outcome outcome) {
    String[] tags = {
      "service", outcome.service(), "method", outcome.method(), "code", outcome.code().name()
    };
    return new Meters(
        Counter.builder("quorumkeep.requests")
            .description("Requests answered")
            .tags(tags)
            .register(registry),
        Timer.builder("quorumkeep.request.duration")
            .description("Request latency, from arrival to response")
            .tags(tags)
            .serviceLevelObjectives(DURATIONS)
            .register(registry));
  }
}
