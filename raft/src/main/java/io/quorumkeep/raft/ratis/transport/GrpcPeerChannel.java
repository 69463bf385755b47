// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerCallException.Outcome;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientStreamTracer;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/**
 * The asking side of {@link PeerChannel}: a connection to each peer, made at the first call and
 * again after a failure.
 *
 * <p>A call to a peer that is down fails at once rather than at its deadline. Answers come on the
 * connection's own thread: a continuation must not block.
 */
public final class GrpcPeerChannel implements PeerChannel, AutoCloseable {
  /**
   * How long a connection may answer nothing before it is replaced. That is enough for a slow
   * handshake.
   */
  static final Duration LONGEST_SILENCE = Duration.ofSeconds(3);

  /** gRPC takes nothing shorter. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

  private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(2);
  private static final int FLOW_CONTROL_WINDOW_BYTES = 1 << 20;

  private final RaftMembership members;
  private final Supplier<SslContext> tls;
  private final @Nullable CommitPiggyback piggyback;
  private final Map<PeerId, Connection> connections = new ConcurrentHashMap<>();
  private final Map<String, MethodDescriptor<ByteString, ByteString>> methods =
      new ConcurrentHashMap<>();
  private volatile boolean closed;

  /** Without a piggyback, as for a caller that runs no Raft, it opens no streams. */
  public GrpcPeerChannel(
      RaftMembership members, Supplier<SslContext> tls, @Nullable CommitPiggyback piggyback) {
    this.piggyback = piggyback;
    this.members = members;
    this.tls = tls;
  }

  @Override
  public CompletableFuture<ByteString> call(
      PeerId peer, String method, ByteString request, Duration timeout) {
    return call(peer, method, request, timeout, null);
  }

  @Override
  public CompletableFuture<ByteString> callOverStream(
      PeerId peer, String method, ByteString request, Duration timeout) {
    return call(peer, method, request, timeout, piggyback);
  }

  private CompletableFuture<ByteString> call(
      PeerId peer,
      String method,
      ByteString request,
      Duration timeout,
      @Nullable CommitPiggyback streamed) {
    MethodDescriptor<ByteString, ByteString> descriptor =
        methods.computeIfAbsent(method, PeerService::method);
    Peer member = members.get(peer);
    if (member == null) {
      return notDelivered(peer + " is not a member");
    }
    if (request.size() > PeerService.MAX_MESSAGE_BYTES) {
      return notDelivered("the request has " + request.size() + " bytes");
    }
    if (closed) {
      return notDelivered("this node is closing");
    }
    Connection connection = connection(member);
    if (streamed != null) {
      Answer answer = new Answer(peer, method, () -> true, connection);
      if (connection.stream(streamed).trySend(method, request, timeout, answer)) {
        return answer.future;
      }
    }
    Delivery delivery = new Delivery();
    CallOptions options =
        CallOptions.DEFAULT
            .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
            .withStreamTracerFactory(delivery);
    Answer answer = new Answer(peer, method, () -> delivery.started, connection);
    ClientCalls.asyncUnaryCall(connection.ready().newCall(descriptor, options), request, answer);
    return answer.future;
  }

  /** Lets the next calls make connections of their own. Calls in flight end where they are. */
  public void reconnect() {
    List.copyOf(connections.keySet()).forEach(this::reconnect);
  }

  /** As {@link #reconnect()}, for one peer. */
  public void reconnect(PeerId peer) {
    Connection old = connections.remove(peer);
    if (old != null) {
      old.shutdown();
    }
  }

  @Override
  public void close() {
    closed = true;
    connections.values().forEach(connection -> connection.channel().shutdownNow());
  }

  private Connection connection(Peer member) {
    return connections.compute(
        member.id(),
        (id, known) -> {
          if (known != null && known.address().equals(member.peerAddress())) {
            return known;
          }
          if (known != null) {
            known.shutdown();
          }
          return new Connection(
              member.peerAddress(),
              open(member.peerAddress(), tls.get()),
              new AtomicLong(System.nanoTime()),
              new AtomicReference<>());
        });
  }

  /** Connects with the first call, and notices within seconds that nobody is there any more. */
  static ManagedChannel open(String address, SslContext tls) {
    return NettyChannelBuilder.forTarget(address)
        .proxyDetector(uri -> null)
        .useTransportSecurity()
        .sslContext(tls)
        .disableRetry()
        .directExecutor()
        .maxInboundMessageSize(PeerService.MAX_MESSAGE_BYTES)
        .flowControlWindow(FLOW_CONTROL_WINDOW_BYTES)
        .keepAliveTime(KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS)
        .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .build();
  }

  private static CompletableFuture<ByteString> notDelivered(String why) {
    return CompletableFuture.failedFuture(new PeerCallException(Outcome.NOT_DELIVERED, why));
  }

  /**
   * The way to one peer.
   *
   * @param heardNanos when it was made, or last answered a call
   */
  private record Connection(
      String address,
      ManagedChannel channel,
      AtomicLong heardNanos,
      AtomicReference<@Nullable PeerStreamClient> current) {
    synchronized PeerStreamClient stream(CommitPiggyback piggyback) {
      PeerStreamClient stream = current.get();
      if (stream == null || stream.needsReplacement()) {
        stream = PeerStreamClient.open(channel, piggyback);
        current.set(stream);
      }
      return stream;
    }

    /** Calls in flight go on. */
    synchronized void shutdown() {
      channel.shutdown();
      PeerStreamClient stream = current.get();
      if (stream != null) {
        stream.retire();
      }
    }

    boolean isSilent() {
      return System.nanoTime() - heardNanos.get() > LONGEST_SILENCE.toNanos();
    }

    /**
     * The channel, told to connect now rather than after gRPC's growing delay, which would keep a
     * peer that is back waiting for minutes.
     */
    ManagedChannel ready() {
      if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
        channel.resetConnectBackoff();
      }
      return channel;
    }
  }

  /** Whether a call got as far as a connection. */
  private static final class Delivery extends ClientStreamTracer.Factory {
    private volatile boolean started;

    @Override
    public ClientStreamTracer newClientStreamTracer(
        ClientStreamTracer.StreamInfo info, Metadata headers) {
      return new ClientStreamTracer() {
        @Override
        public void streamCreated(Attributes transport, Metadata sent) {
          started = true;
        }
      };
    }
  }

  /** Turns the events of a call into a future. */
  private final class Answer implements StreamObserver<ByteString> {
    private final CompletableFuture<ByteString> future = new CompletableFuture<>();
    private final PeerId peer;
    private final String method;
    private final BooleanSupplier wasSent;
    private final Connection connection;
    private @Nullable ByteString value;

    Answer(PeerId peer, String method, BooleanSupplier wasSent, Connection connection) {
      this.peer = peer;
      this.method = method;
      this.wasSent = wasSent;
      this.connection = connection;
    }

    @Override
    public void onNext(ByteString response) {
      value = response;
      connection.heardNanos().set(System.nanoTime());
    }

    @Override
    public void onError(Throwable failure) {
      Status status = Status.fromThrowable(failure);
      // Even a short outage can leave a connection dead, and gRPC would notice only after 12
      // seconds.
      if (status.getCode() == Status.Code.DEADLINE_EXCEEDED
          && connection.isSilent()
          && connections.remove(peer, connection)) {
        connection.shutdown();
      }
      boolean refusedUnread = status.getCode() == Status.Code.PERMISSION_DENIED;
      Outcome outcome =
          refusedUnread || !wasSent.getAsBoolean() ? Outcome.NOT_DELIVERED : Outcome.UNKNOWN;
      String message = method + " at " + peer + " failed: " + status.getCode();
      future.completeExceptionally(
          status.getCode() == Status.Code.UNIMPLEMENTED
              ? PeerCallException.unknownMethod(message)
              : new PeerCallException(outcome, message, failure));
    }

    @Override
    public void onCompleted() {
      if (value == null) {
        onError(Status.INTERNAL.asRuntimeException());
      } else {
        future.complete(value);
      }
    }
  }
}
