// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Calls any unary method of the public API, with its own messages. */
public final class UnaryCalls {
  private static final String REQUEST_ID = "request_id";

  /** More than any node waits. */
  private static final long MAX_WAIT_SECONDS = 3_600;

  private UnaryCalls() {}

  /** Starts a call. An empty request id is filled in, if the request has a field for one. */
  public static <Q extends Message, A extends Message> CompletableFuture<A> start(
      ClusterConnection connection, CallContext context, MethodDescriptor<Q, A> method, Q request) {
    if (method.getType() != MethodDescriptor.MethodType.UNARY) {
      throw new IllegalArgumentException(method.getFullMethodName() + " is a stream");
    }
    Q identified = withItemIds(withRequestId(request, context::newRequestId), context);
    String id = idOf(identified);
    Duration deadline = context.adminDeadline().plus(waitOf(request));
    return request instanceof CreateKeyRequest
        ? connection.callCoalesced(method, identified, id, deadline)
        : connection.call(method, identified, id, deadline);
  }

  /**
   * Starts a computation, whose request has no ID yet. It may share a batch with concurrent calls.
   */
  static <Q extends Message, A extends Message> CompletableFuture<A> compute(
      ClusterConnection connection, CallContext context, MethodDescriptor<Q, A> method, Q request) {
    String id = context.newUseId();
    Duration deadline = context.adminDeadline();
    Q identified = withRequestId(request, () -> id);
    return context.requestId().isPresent()
        ? connection.call(method, identified, id, deadline)
        : connection.callCoalesced(method, identified, id, deadline);
  }

  /** A batch goes by the ID of its first item. */
  private static String idOf(Message request) {
    if (request instanceof BatchCreateKeysRequest batch && batch.getRequestsCount() > 0) {
      return batch.getRequests(0).getRequestId();
    }
    FieldDescriptor field = request.getDescriptorForType().findFieldByName(REQUEST_ID);
    return field == null ? "" : (String) request.getField(field);
  }

  /** Without an ID for each item, a retry would be told that its own keys exist. */
  @SuppressWarnings("unchecked") // A builder of a message builds that kind of message.
  private static <Q extends Message> Q withItemIds(Q request, CallContext context) {
    if (!(request instanceof BatchCreateKeysRequest batch)) {
      return request;
    }
    if (context.requestId().isPresent()) {
      throw new IllegalArgumentException("a batch has no request ID: set one in each item");
    }
    BatchCreateKeysRequest.Builder identified = batch.toBuilder().clearRequests();
    batch
        .getRequestsList()
        .forEach(item -> identified.addRequests(withRequestId(item, context::newRequestId)));
    return (Q) identified.build();
  }

  /** Twice what the node is asked to wait, because a call hedges after half of its time. */
  private static Duration waitOf(Message request) {
    long seconds =
        request instanceof ListAuditRecordsRequest list && list.hasWait()
            ? Math.max(0, Math.min(list.getWait().getSeconds(), MAX_WAIT_SECONDS)) + 1
            : 0;
    return Duration.ofSeconds(2 * seconds);
  }

  @SuppressWarnings("unchecked") // A builder of a message builds that kind of message.
  private static <Q extends Message> Q withRequestId(Q request, Supplier<String> id) {
    FieldDescriptor field = request.getDescriptorForType().findFieldByName(REQUEST_ID);
    if (field == null || !((String) request.getField(field)).isEmpty()) {
      return request;
    }
    return (Q) request.toBuilder().setField(field, id.get()).build();
  }
}
