// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.semconv.ErrorAttributes;
import io.opentelemetry.semconv.RpcAttributes;
import io.quorumkeep.common.TraceHeaders;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a span of each call, below that of the caller, or one for each caller of a coalesced batch.
 * It has the method, the result and the times, and nothing of what is in a message.
 */
final class CallTracer extends ServerStreamTracer.Factory {
  private static final Metadata.Key<String> PARENTS = key(TraceHeaders.PARENTS);
  private static final ServerStreamTracer UNTRACED = new ServerStreamTracer() {};
  private static final TextMapGetter<Metadata> HEADERS = new Headers();

  private final Tracer tracer;
  private final TextMapPropagator propagator;

  CallTracer(OpenTelemetry telemetry) {
    this.tracer = telemetry.getTracer("io.quorumkeep.node");
    this.propagator = telemetry.getPropagators().getTextMapPropagator();
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
    String coalesced = headers.get(PARENTS);
    Stream<Metadata> callers =
        coalesced == null
            ? Stream.of(headers)
            : Arrays.stream(coalesced.split(",", -1))
                .limit(TraceHeaders.MAX_PARENTS)
                .map(CallTracer::headersOf);
    List<Span> spans =
        callers.map(caller -> start(method, caller)).filter(Span::isRecording).toList();
    return spans.isEmpty() ? UNTRACED : new CallSpans(spans);
  }

  private Span start(String method, Metadata headers) {
    return tracer
        .spanBuilder(method)
        .setParent(propagator.extract(Context.root(), headers, HEADERS))
        .setSpanKind(SpanKind.SERVER)
        .setAttribute(RpcAttributes.RPC_SYSTEM_NAME, "grpc")
        .setAttribute(RpcAttributes.RPC_METHOD, method)
        .startSpan();
  }

  private static Metadata headersOf(String traceparent) {
    Metadata headers = new Metadata();
    headers.put(key(TraceHeaders.PARENT), traceparent);
    return headers;
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private static final class CallSpans extends ServerStreamTracer {
    private final List<Span> spans;

    CallSpans(List<Span> spans) {
      this.spans = spans;
    }

    @Override
    public void streamClosed(Status status) {
      String code = status.getCode().name();
      for (Span span : spans) {
        span.setAttribute(RpcAttributes.RPC_STATUS_CODE, code);
        if (!status.isOk()) {
          span.setAttribute(ErrorAttributes.ERROR_TYPE, code);
          span.setStatus(StatusCode.ERROR);
        }
        span.end();
      }
    }
  }

  private static final class Headers implements TextMapGetter<Metadata> {
    @Override
    public @Nullable String get(@Nullable Metadata headers, String name) {
      return headers == null ? null : headers.get(key(name));
    }
  }
}
