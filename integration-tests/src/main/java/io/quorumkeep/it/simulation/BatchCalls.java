// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Descriptors;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Puts a request into the batch call of its service, and takes its responses out again. */
final class BatchCalls {
  private BatchCalls() {}

  /** How many equal items a computation has. */
  static int itemsOf(SimRequest call) {
    return Math.toIntExact(Math.max(1, call.uses()));
  }

  static Message of(SimRequest call, Message request) {
    Descriptors.Descriptor type = request.getDescriptorForType();
    Message item =
        request.toBuilder()
            .setField(type.findFieldByName("request_id"), call.id().toString())
            .build();
    if (item instanceof RetrieveKeyRequest retrieval) {
      return BatchRetrieveKeysRequest.newBuilder().addRequests(retrieval).build();
    }
    if (item instanceof CreateKeyRequest creation) {
      return BatchCreateKeysRequest.newBuilder().addRequests(creation).build();
    }
    Descriptors.FieldDescriptor operation =
        ComputeItem.getDescriptor().getFields().stream()
            .filter(field -> field.getMessageType().equals(type))
            .findFirst()
            .orElseThrow();
    ComputeItem one = ComputeItem.newBuilder().setField(operation, item).build();
    return ComputeRequest.newBuilder().addAllItems(Collections.nCopies(itemsOf(call), one)).build();
  }

  /**
   * The response to each item.
   *
   * @throws ApiException if one has failed
   */
  static List<Message> results(Message response) {
    List<Message> results = new ArrayList<>();
    for (Object result :
        (List<?>) response.getField(response.getDescriptorForType().findFieldByName("results"))) {
      Message outcome = (Message) ((Message) result).getAllFields().values().iterator().next();
      if (outcome instanceof com.google.rpc.Status error) {
        throw new ApiException(error);
      }
      results.add(outcome);
    }
    return results;
  }

  /** A node zeroizes the secrets in the messages that it has received or made. */
  static Message copy(Message message) {
    try {
      return message.getParserForType().parseFrom(message.toByteArray());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(e);
    }
  }
}
