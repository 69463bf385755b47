// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import io.grpc.Status;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** The metrics of the provider. docs/guides/kubernetes-kms.md lists them. */
final class KmsMetrics {
  static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private static final Duration[] BUCKETS =
      LongStream.of(10, 30, 100, 300, 1000, 3000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  KmsMetrics(KeyHealthCheck check) {
    Gauge.builder("quorumkeep.kms.healthy", () -> check.isHealthy() ? 1 : 0)
        .description("1 if the key was usable at the last check.")
        .register(registry);
    Gauge.builder("quorumkeep.kms.key.version", () -> version(check.last().getKeyId()))
        .description("The version that the API server is told to use, or 0.")
        .register(registry);
  }

  private static long version(String keyId) {
    String name = KeyIds.versionName(keyId);
    return name.isEmpty() ? 0 : Long.parseLong(name.substring(name.lastIndexOf('/') + 1));
  }

  void answered(String method, Status.Code code, long nanos) {
    Timer.builder("quorumkeep.kms.request")
        .description("Count and latency of calls from the API server.")
        .tags("method", method, "code", code.name())
        .serviceLevelObjectives(BUCKETS)
        .register(registry)
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  String scrape() {
    return registry.scrape();
  }
}
