// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.trace;

import io.grpc.ServerStreamTracer;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a span of each traced call to a collector, if the variables of OpenTelemetry name one.
 * Without them, a call costs nothing more.
 */
public final class TraceExporter implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(TraceExporter.class);
  private static final String PREFIX = "OTEL_";
  private static final List<String> COLLECTORS =
      List.of("OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT");
  private static final long SECONDS_TO_SEND_THE_LAST = 2;

  /** What holds unless a variable says otherwise. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "otel.service.name", "quorumkeep",
          "otel.exporter.otlp.protocol", "http/protobuf",
          "otel.metrics.exporter", "none",
          "otel.logs.exporter", "none",
          // The caller decides what is traced: a span for each use of a key would be too much.
          "otel.traces.sampler", "parentbased_always_off");

  private final @Nullable OpenTelemetrySdk sdk;

  private TraceExporter(@Nullable OpenTelemetrySdk sdk) {
    this.sdk = sdk;
  }

  /**
   * Traces as the variables in {@code environment} say. A mistake in them is logged, and nothing is
   * traced.
   */
  public static TraceExporter of(Map<String, String> environment) {
    if (COLLECTORS.stream().noneMatch(environment::containsKey)) {
      return new TraceExporter(null);
    }
    Map<String, String> properties = new TreeMap<>(DEFAULTS);
    environment.forEach((name, value) -> {
      if (name.startsWith(PREFIX)) {
        properties.put(name.toLowerCase(Locale.ROOT).replace('_', '.'), value);
      }
    });
    try {
      return new TraceExporter(
          AutoConfiguredOpenTelemetrySdk.builder()
              .addPropertiesSupplier(() -> properties)
              .disableShutdownHook()
              .build()
              .getOpenTelemetrySdk());
    } catch (ConfigurationException e) {
      log.error("tracing is disabled: correct the OTEL_… variables", e);
      return new TraceExporter(null);
    }
  }

  /** What the server of the client plane tells of each call. */
  public List<ServerStreamTracer.Factory> tracers() {
    return sdk == null ? List.of() : List.of(tracer());
  }

  public CallTracer tracer() {
    return new CallTracer(sdk == null ? OpenTelemetry.noop() : sdk);
  }

  @Override
  public void close() {
    if (sdk != null) {
      var unused = sdk.shutdown().join(SECONDS_TO_SEND_THE_LAST, TimeUnit.SECONDS);
    }
  }
}
