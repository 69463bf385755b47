// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.rpc.Status;
import io.grpc.MethodDescriptor;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.BatchCreateKeysResponse;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.BatchRetrieveKeysResponse;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A batch method of the API.
 *
 * @param pack makes its request from those of the plain methods
 * @param unpack returns each item's plain response, or its {@link Status} if it failed
 */
record BatchFormat<Q, A>(
    MethodDescriptor<Q, A> method,
    Function<List<Message>, Q> pack,
    Function<A, List<Message>> unpack) {
  static final BatchFormat<BatchRetrieveKeysRequest, BatchRetrieveKeysResponse> RETRIEVE =
      new BatchFormat<>(
          RetrievalServiceGrpc.getBatchRetrieveKeysMethod(),
          requests -> {
            BatchRetrieveKeysRequest.Builder batch = BatchRetrieveKeysRequest.newBuilder();
            requests.forEach(request -> batch.addRequests((RetrieveKeyRequest) request));
            return batch.build();
          },
          response ->
              response.getResultsList().stream()
                  .<Message>map(result -> result.hasKey() ? result.getKey() : result.getError())
                  .toList());

  static final BatchFormat<BatchCreateKeysRequest, BatchCreateKeysResponse> CREATE =
      new BatchFormat<>(
          KeyServiceGrpc.getBatchCreateKeysMethod(),
          requests -> {
            BatchCreateKeysRequest.Builder batch = BatchCreateKeysRequest.newBuilder();
            requests.forEach(request -> batch.addRequests((CreateKeyRequest) request));
            return batch.build();
          },
          response ->
              response.getResultsList().stream()
                  .<Message>map(
                      result -> result.hasCreated() ? result.getCreated() : result.getError())
                  .toList());

  static final BatchFormat<ComputeRequest, ComputeResponse> COMPUTE =
      new BatchFormat<>(
          CryptoServiceGrpc.getComputeMethod(),
          requests -> {
            ComputeRequest.Builder batch = ComputeRequest.newBuilder();
            requests.forEach(request -> batch.addItems(itemOf(request)));
            return batch.build();
          },
          response -> response.getResultsList().stream().map(BatchFormat::outcomeOf).toList());

  /** The field of an item, by the type of its request. */
  private static final Map<Descriptor, FieldDescriptor> FIELDS =
      ComputeItem.getDescriptor().getFields().stream()
          .collect(Collectors.toUnmodifiableMap(FieldDescriptor::getMessageType, field -> field));

  static ComputeItem itemOf(Message request) {
    FieldDescriptor field = Objects.requireNonNull(FIELDS.get(request.getDescriptorForType()));
    return ComputeItem.newBuilder().setField(field, request).build();
  }

  private static Message outcomeOf(ComputeResult result) {
    FieldDescriptor field =
        ComputeResult.getDescriptor().findFieldByNumber(result.getOutcomeCase().getNumber());
    return field == null ? result.getError() : (Message) result.getField(field);
  }
}
