// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status.Code;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.quorumkeep.client.CallInterceptor;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class InterceptorsTest {
  private static final byte[] DATA = {1};

  @TempDir Path directory;

  private final List<SpanData> spans = new CopyOnWriteArrayList<>();
  private final OpenTelemetrySdk telemetry =
      OpenTelemetrySdk.builder()
          .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(new Collector()).build())
          .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
          .build();
  private FakeCluster cluster;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cluster
        .node(0)
        .answer("Encrypt", EncryptResponse.getDefaultInstance())
        .refuse("Decrypt", FakeErrors.noLeader());
  }

  @AfterEach
  void stop() {
    cluster.close();
    telemetry.close();
  }

  private QuorumkeepClient client(CallInterceptor interceptor) {
    return cluster
        .client()
        .adminDeadline(Duration.ofSeconds(40))
        .maxAttempts(2)
        .interceptor(interceptor)
        .build();
  }

  @Test
  void givenOpenTelemetry_whenACallIsRetried_thenAllAttemptsCarryItsOneSpan() {
    try (QuorumkeepClient client = client(new OpenTelemetryInterceptor(telemetry))) {
      assertThatThrownBy(() -> client.decrypt(DATA, DATA))
          .isInstanceOf(QuorumkeepException.Unavailable.class);
    }

    assertThat(spans).hasSize(1);
    SpanData span = spans.get(0);
    assertThat(span.getName()).isEqualTo("quorumkeep.v1.CryptoService/Decrypt");
    assertThat(span.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
    assertThat(cluster.node(0).headers("traceparent"))
        .hasSize(2)
        .allMatch(header -> header.startsWith("00-" + span.getTraceId() + "-" + span.getSpanId()));
  }

  @Test
  @Tag("slow")
  void givenCurrentSpan_whenABatchTakesManyCalls_thenAllAreItsChildren() {
    cluster.node(0).refuse("Compute", FakeErrors.of(Code.PERMISSION_DENIED, "DENIED", "no"));
    Span parent = telemetry.getTracer("test").spanBuilder("request").startSpan();
    try (QuorumkeepClient client = client(new OpenTelemetryInterceptor(telemetry))) {
      Supplier<List<CompletableFuture<byte[]>>> batch =
          () ->
              client.batch(
                  Collections.nCopies(6 * 256, DATA), (crypto, data) -> crypto.decrypt(data, data));
      assertThat(Context.current().with(parent).wrapSupplier(batch).get())
          .allSatisfy(result -> assertThatThrownBy(result::join).hasMessageContaining("DENIED"));
    }

    assertThat(spans)
        .hasSize(6)
        .extracting(SpanData::getParentSpanId)
        .containsOnly(parent.getSpanContext().getSpanId());
  }

  @Test
  @Tag("slow")
  void givenMicrometer_whenCallsEnd_thenTheyAreTimedByMethodAndOutcome() {
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    ObservationRegistry observations = ObservationRegistry.create();
    observations
        .observationConfig()
        .observationHandler(DefaultMeterObservationHandler.builder(meters).build());

    try (QuorumkeepClient client = client(new MicrometerInterceptor(observations))) {
      client.encrypt("pay/card", DATA, DATA);
      client.async().encrypt("pay/card", DATA, DATA).join();
      assertThatThrownBy(() -> client.decrypt(DATA, DATA)).isInstanceOf(QuorumkeepException.class);
    }

    assertThat(meters.get("quorumkeep.client.calls").timers())
        .extracting(timer ->
            timer.getId().getTag("method")
                + " "
                + timer.getId().getTag("outcome")
                + " "
                + timer.count())
        .containsExactlyInAnyOrder("Encrypt OK 2", "Decrypt NO_LEADER 1");
  }

  @Test
  void givenInterceptorThatThrowsAtTheStart_whenCalling_thenNothingIsSent() {
    CallInterceptor wrong =
        call -> {
          call.setHeader("tenant", "a\nb");
          return failure -> {};
        };
    try (QuorumkeepClient client = client(wrong)) {
      assertThatThrownBy(() -> client.encrypt("pay/card", DATA, DATA))
          .isInstanceOf(QuorumkeepException.Cancelled.class)
          .hasRootCauseMessage("the header tenant must be printable ASCII");
    }

    assertThat(cluster.requests(EncryptRequest.class)).isEmpty();
  }

  @Test
  void givenListenerThatThrows_whenCalling_thenTheCallerStillGetsTheResult() {
    CallInterceptor broken =
        call ->
            failure -> {
              throw new IllegalStateException("broken on purpose");
            };
    try (QuorumkeepClient client = client(broken)) {
      assertThat(client.encrypt("pay/card", DATA, DATA)).isEmpty();
    }
  }

  private final class Collector implements SpanProcessor {
    @Override
    public void onStart(Context parent, ReadWriteSpan span) {}

    @Override
    public boolean isStartRequired() {
      return false;
    }

    @Override
    public void onEnd(ReadableSpan span) {
      spans.add(span.toSpanData());
    }

    @Override
    public boolean isEndRequired() {
      return true;
    }
  }
}
