// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.MetadataUtils;
import io.quorumkeep.common.TraceHeaders;
import io.quorumkeep.testing.Patience;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TraceExporterTest {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

  private final List<String> received = new CopyOnWriteArrayList<>();
  private HttpServer collector;

  @BeforeEach
  void startCollector() throws IOException {
    collector = HttpServer.create(ANY_PORT, 0);
    collector.createContext(
        "/v1/traces",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          received.add(new String(body, StandardCharsets.ISO_8859_1));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
  }

  @AfterEach
  void stopCollector() {
    collector.stop(0);
  }

  @Test
  void givenCallerThatTraces_whenItCalls_thenTheCollectorGetsASpanOfItsTrace() throws Exception {
    call(traced("01"));

    assertThat(received)
        .singleElement()
        .asString()
        .contains("grpc.health.v1.Health/Check", "rpc.status_code", "quorumkeep")
        .contains(new String(hex(TRACE), StandardCharsets.ISO_8859_1));
  }

  @Test
  void givenCoalescedCall_whenItNamesTwoTraces_thenEachGetsASpan() throws Exception {
    String other = "5ce92f3577b34da6a3ce929d0e0e4737";
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of(TraceHeaders.PARENTS, Metadata.ASCII_STRING_MARSHALLER),
        "00-" + TRACE + "-00f067aa0ba902b7-01,00-" + other + "-00f067aa0ba902b8-01");

    call(headers);

    assertThat(String.join("", received))
        .contains(new String(hex(TRACE), StandardCharsets.ISO_8859_1))
        .contains(new String(hex(other), StandardCharsets.ISO_8859_1));
  }

  @Test
  void givenCallerThatDoesNotTrace_whenItCalls_thenThereIsNoSpan() throws Exception {
    call(new Metadata());
    call(traced("00"));

    assertThat(received).isEmpty();
  }

  @Test
  void givenNoCollector_whenStarted_thenNothingLooksAtCalls() {
    try (TraceExporter traces = TraceExporter.of(Map.of("OTEL_SERVICE_NAME", "keys"))) {
      assertThat(traces.tracers()).isEmpty();
    }
  }

  @Test
  void givenMistakeInAVariable_whenStarted_thenTheNodeRunsWithoutTraces() {
    try (TraceExporter traces =
        TraceExporter.of(
            Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                "http://127.0.0.1:1",
                "OTEL_TRACES_EXPORTER",
                "carrier-pigeon"))) {
      assertThat(traces.tracers()).isEmpty();
    }
  }

  /** Returns when the server has seen the end of the call too, which ends the span. */
  private void call(Metadata headers) throws IOException, InterruptedException {
    String endpoint = "http://127.0.0.1:" + collector.getAddress().getPort();
    try (TraceExporter traces = TraceExporter.of(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint))) {
      NettyServerBuilder builder = NettyServerBuilder.forAddress(ANY_PORT);
      traces.tracers().forEach(builder::addStreamTracerFactory);
      Server server =
          builder.addService(new HealthStatusManager().getHealthService()).build().start();
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().build();
      try {
        var unused =
            HealthGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .check(HealthCheckRequest.getDefaultInstance());
      } finally {
        channel.shutdown();
        server.shutdown();
        assertThat(server.awaitTermination(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      }
    }
  }

  private static Metadata traced(String flags) {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER),
        "00-" + TRACE + "-00f067aa0ba902b7-" + flags);
    return headers;
  }

  private static byte[] hex(String text) {
    return java.util.HexFormat.of().parseHex(text);
  }
}
