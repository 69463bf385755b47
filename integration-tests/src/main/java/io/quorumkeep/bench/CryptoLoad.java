// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.CryptoServiceGrpc;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Calls of the crypto service: the same requests repeatedly, in turn. */
final class CryptoLoad {
  private final List<Channel> channels;
  private final List<? extends Message> requests;
  private final MethodDescriptor<Message, Message> method;
  private final int items;
  private final ErrorCounts errors;
  private final AtomicLong turn = new AtomicLong();

  /**
   * Calls over connections in turn.
   *
   * @param requests all of one kind; many of them go in a call, if the shape says so
   */
  CryptoLoad(List<Channel> channels, List<Message> requests, CallMode mode, ErrorCounts errors) {
    this.channels = channels;
    this.items = mode.keysPerCall();
    this.requests =
        items == 1 ? requests : requests.stream().map(one -> computing(one, items)).toList();
    this.method = methodFor(this.requests.get(0));
    this.errors = errors;
  }

  private static Message computing(Message request, int items) {
    FieldDescriptor operation =
        ComputeItem.getDescriptor().getFields().stream()
            .filter(field -> field.getMessageType() == request.getDescriptorForType())
            .findFirst()
            .orElseThrow();
    ComputeItem item = ComputeItem.newBuilder().setField(operation, request).build();
    ComputeRequest.Builder all = ComputeRequest.newBuilder();
    for (int i = 0; i < items; i++) {
      all.addItems(item);
    }
    return all.build();
  }

  @SuppressWarnings("unchecked") // all messages are a Message
  private static MethodDescriptor<Message, Message> methodFor(Message request) {
    for (MethodDescriptor<?, ?> method : CryptoServiceGrpc.getServiceDescriptor().getMethods()) {
      if (method.getRequestMarshaller()
              instanceof MethodDescriptor.PrototypeMarshaller<?> marshaller
          && request.getClass().isInstance(marshaller.getMessagePrototype())) {
        return (MethodDescriptor<Message, Message>) method;
      }
    }
    throw new IllegalArgumentException("no method takes " + request.getClass().getSimpleName());
  }

  /** How large a call is. */
  int bytes() {
    return requests.get(0).getSerializedSize();
  }

  void call(LoadTarget.Call call) {
    long now = turn.getAndIncrement();
    Channel channel = channels.get((int) (now % channels.size()));
    ClientCalls.asyncUnaryCall(
        channel.newCall(method, CallOptions.DEFAULT),
        requests.get((int) (now % requests.size())),
        new Answer(call));
  }

  private final class Answer implements StreamObserver<Message> {
    private final LoadTarget.Call call;

    Answer(LoadTarget.Call call) {
      this.call = call;
    }

    @Override
    public void onNext(Message answer) {
      int bad =
          answer instanceof ComputeResponse all
              ? (int) all.getResultsList().stream().filter(result -> result.hasError()).count()
              : 0;
      if (bad > 0) {
        errors.add(new IllegalStateException("items of a call failed"));
      }
      call.answered(items - bad, bad);
    }

    @Override
    public void onError(Throwable failure) {
      errors.end(call, failure, items);
    }

    @Override
    public void onCompleted() {}
  }
}
