// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The answering side of {@link PeerChannel}: one gRPC service with a method of raw bytes per
 * handler.
 */
public final class PeerService {
  /** The largest message on the peer plane, of Ratis or of {@code PeerChannel}. */
  public static final int MAX_MESSAGE_BYTES = 8 << 20;

  /** Who called; set for every call that was authorized. */
  public static final Context.Key<PeerId> CALLER = Context.key("peer");

  /** Whether the caller would still be authorized. A stream must ask for each message. */
  public static final Context.Key<BooleanSupplier> IS_WELCOME = Context.key("welcome");

  public static final String NAME = "quorumkeep.raft.Peers";

  private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);
  private static final Pattern METHOD = Pattern.compile("[A-Za-z][A-Za-z0-9]{0,63}");
  private static final MethodDescriptor.Marshaller<ByteString> BYTES = new Bytes();

  private PeerService() {}

  static ServerServiceDefinition definition(
      Map<String, PeerChannel.Handler> handlers, PeerStreamServer streams) {
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(NAME);
    handlers.forEach((name, handler) ->
        service.addMethod(
            method(name),
            ServerCalls.asyncUnaryCall(
                (request, observer) -> answer(name, handler, request, observer))));
    service.addMethod(
        PeerStreamServer.METHOD,
        ServerCalls.asyncBidiStreamingCall(responses -> streams.open(handlers, responses)));
    return service.build();
  }

  /** The full names of the methods that answer nodes which are not members. */
  public static Set<String> openMethods(Map<String, PeerChannel.Handler> handlers) {
    return handlers.entrySet().stream()
        .filter(each -> each.getValue() instanceof PeerChannel.OpenHandler)
        .map(each -> method(each.getKey()).getFullMethodName())
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Describes a method of the service.
   *
   * @throws IllegalArgumentException if the name is not letters and digits
   */
  public static MethodDescriptor<ByteString, ByteString> method(String name) {
    if (!METHOD.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a peer method name must be letters and digits, not " + name);
    }
    return MethodDescriptor.<ByteString, ByteString>newBuilder()
        .setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName(MethodDescriptor.generateFullMethodName(NAME, name))
        .setRequestMarshaller(BYTES)
        .setResponseMarshaller(BYTES)
        .build();
  }

  private static void answer(
      String name,
      PeerChannel.Handler handler,
      ByteString request,
      StreamObserver<ByteString> observer) {
    if (observer instanceof ServerCallStreamObserver<ByteString> call) {
      // Without a handler, answering a call that the caller gave up would throw.
      call.setOnCancelHandler(() -> LOG.debug("the caller canceled {}", name));
    }
    handle(
        name,
        handler,
        CALLER.get(),
        request,
        response -> {
          observer.onNext(response);
          observer.onCompleted();
        },
        () -> observer.onError(Status.INTERNAL.asRuntimeException()));
  }

  /** The text of a failure stays here; the caller learns only that there was one. */
  static void handle(
      String name,
      PeerChannel.Handler handler,
      PeerId caller,
      ByteString request,
      Consumer<ByteString> respond,
      Runnable fail) {
    CompletableFuture<ByteString> answer;
    try {
      answer = handler.handle(caller, request);
    } catch (RuntimeException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    CompletableFuture<ByteString> unused =
        answer.whenComplete((response, failure) -> {
          if (response != null && response.size() <= MAX_MESSAGE_BYTES) {
            respond.accept(response);
          } else {
            LOG.warn("peer method {} failed", name, failure);
            fail.run();
          }
        });
  }

  /** Bytes as they are. */
  private static final class Bytes implements MethodDescriptor.Marshaller<ByteString> {
    @Override
    public InputStream stream(ByteString value) {
      return value.newInput();
    }

    @Override
    public ByteString parse(InputStream stream) {
      try {
        return ByteString.readFrom(stream, Math.max(stream.available(), 1));
      } catch (IOException e) {
        throw Status.INTERNAL.withCause(e).asRuntimeException();
      }
    }
  }
}
