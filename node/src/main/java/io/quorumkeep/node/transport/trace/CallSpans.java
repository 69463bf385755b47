// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.trace;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.semconv.ErrorAttributes;
import io.opentelemetry.semconv.RpcAttributes;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The spans of one call, in the order of its callers. Thread-safe. */
public final class CallSpans extends ServerStreamTracer {
  private static final CallSpans NONE = new CallSpans(List.of());
  private static final Context.Key<CallSpans> CURRENT = Context.keyWithDefault("spans", NONE);
  private static final AttributeKey<List<String>> REQUEST_IDS =
      AttributeKey.stringArrayKey("quorumkeep.request.ids");
  private static final AttributeKey<List<Long>> SEQUENCES =
      AttributeKey.longArrayKey("quorumkeep.audit.sequences");
  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /** The fields that hold the items of a batch. */
  private static final Set<String> ITEMS = Set.of("requests", "items", "results");

  private static final int MAX_VALUES = 256;

  private final List<Span> spans;
  private final List<String> requestIds = new ArrayList<>(0);
  private final List<Long> sequences = new ArrayList<>(0);

  private CallSpans(List<Span> spans) {
    this.spans = spans;
  }

  static CallSpans of(List<Span> spans) {
    return spans.stream().anyMatch(Span::isRecording) ? new CallSpans(spans) : NONE;
  }

  /** Those of the gRPC call that this thread is handling. */
  public static CallSpans current() {
    return CURRENT.get();
  }

  public boolean isRecording() {
    return !spans.isEmpty();
  }

  @Override
  public Context filterContext(Context context) {
    return isRecording() ? context.withValue(CURRENT, this) : context;
  }

  /** Notes under which IDs the audit trail will have a request. */
  public void requested(Message request, @Nullable RequestId defaultId) {
    if (isRecording()) {
      List<String> ids =
          values(request, "request_id")
              .map(String.class::cast)
              .filter(UUID_TEXT.asMatchPredicate())
              .map(id -> id.toLowerCase(Locale.ROOT))
              .toList();
      // The items of these batches get new IDs instead.
      boolean takesDefault =
          !(request instanceof BatchRetrieveKeysRequest
              || request instanceof BatchCreateKeysRequest);
      add(
          requestIds,
          ids.isEmpty() && takesDefault && defaultId != null ? List.of(defaultId.toString()) : ids);
    }
  }

  /** Notes the audit records of the key uses in a response. */
  public void responded(Message response) {
    // The sequence number in a cluster's status is that of its last record.
    if (isRecording() && !(response instanceof GetClusterStatusResponse)) {
      add(sequences, values(response, "audit_sequence").map(Long.class::cast).toList());
    }
  }

  /** Over HTTP, the method is known only after the request was translated. */
  public void rename(String system, String method) {
    spans.forEach(span ->
        span.updateName(system + "/" + method).setAttribute(RpcAttributes.RPC_METHOD, method));
  }

  /** Ends the spans. */
  @Override
  public void streamClosed(Status status) {
    String code = status.getCode().name();
    for (int i = 0; i < spans.size(); i++) {
      Span span = spans.get(i);
      span.setAttribute(REQUEST_IDS, ofCaller(i, requestIds));
      span.setAttribute(SEQUENCES, ofCaller(i, sequences));
      span.setAttribute(RpcAttributes.RPC_STATUS_CODE, code);
      if (!status.isOk()) {
        span.setAttribute(ErrorAttributes.ERROR_TYPE, code);
        span.setStatus(StatusCode.ERROR);
      }
      span.end();
    }
  }

  private synchronized <T> void add(List<T> all, List<T> more) {
    all.addAll(more.subList(0, Math.min(more.size(), MAX_VALUES - all.size())));
  }

  /** Unless every item of a batch is traced, a span gets the values of all. */
  private synchronized <T> List<T> ofCaller(int caller, List<T> all) {
    return all.size() == spans.size() && requestIds.size() == spans.size()
        ? List.of(all.get(caller))
        : all.stream().distinct().toList();
  }

  /** The values of a field in a message, in its items, or in what an item wraps. */
  private static Stream<Object> values(Message message, String name) {
    return message.getAllFields().entrySet().stream()
        .flatMap(each -> {
          FieldDescriptor field = each.getKey();
          if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return field.getName().equals(name) ? Stream.of(each.getValue()) : Stream.empty();
          }
          if (field.isRepeated() && ITEMS.contains(field.getName())) {
            return ((List<?>) each.getValue())
                .stream().flatMap(item -> values((Message) item, name));
          }
          return field.getRealContainingOneof() == null
              ? Stream.empty()
              : values((Message) each.getValue(), name);
        });
  }
}
