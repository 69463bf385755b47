// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.trace;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.semconv.RpcAttributes;
import io.quorumkeep.common.TraceHeaders;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes a span of each call, below that of the caller, or one for each caller of a coalesced batch.
 */
public final class CallTracer extends ServerStreamTracer.Factory {
  private static final TextMapGetter<UnaryOperator<String>> HEADERS = new Headers();

  private final Tracer tracer;
  private final TextMapPropagator propagator;

  CallTracer(OpenTelemetry telemetry) {
    this.tracer = telemetry.getTracer("io.quorumkeep.node");
    this.propagator = telemetry.getPropagators().getTextMapPropagator();
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
    return start(
        "grpc",
        method,
        name ->
            Objects.requireNonNullElse(
                headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)), ""));
  }

  /**
   * Starts the spans of a call.
   *
   * @param system the protocol
   * @param headers returns an empty text for a header that is missing
   */
  public CallSpans start(String system, String method, UnaryOperator<String> headers) {
    String coalesced = headers.apply(TraceHeaders.PARENTS);
    if (coalesced.isEmpty()) {
      return CallSpans.of(List.of(span(system, method, headers)));
    }
    return CallSpans.of(
        Arrays.stream(coalesced.split(",", -1))
            .limit(TraceHeaders.MAX_PARENTS)
            .map(parent ->
                span(system, method, name -> name.equals(TraceHeaders.PARENT) ? parent : ""))
            .toList());
  }

  private Span span(String system, String method, UnaryOperator<String> headers) {
    return tracer
        .spanBuilder(method)
        .setParent(propagator.extract(Context.root(), headers, HEADERS))
        .setSpanKind(SpanKind.SERVER)
        .setAttribute(RpcAttributes.RPC_SYSTEM_NAME, system)
        .setAttribute(RpcAttributes.RPC_METHOD, method)
        .startSpan();
  }

  private static final class Headers implements TextMapGetter<UnaryOperator<String>> {
    @Override
    public @Nullable String get(@Nullable UnaryOperator<String> headers, String name) {
      String value = headers == null ? "" : headers.apply(name);
      return value.isEmpty() ? null : value;
    }
  }
}
