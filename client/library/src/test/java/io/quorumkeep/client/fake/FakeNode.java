// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.fake;

import com.google.protobuf.Message;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.tls.TestPki;
import io.quorumkeep.v1.ArchiveServiceGrpc;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.BackupServiceGrpc;
import io.quorumkeep.v1.CheckpointServiceGrpc;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.ErasureServiceGrpc;
import io.quorumkeep.v1.EvidenceServiceGrpc;
import io.quorumkeep.v1.GovernanceServiceGrpc;
import io.quorumkeep.v1.GrantServiceGrpc;
import io.quorumkeep.v1.HistoryServiceGrpc;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.OffsiteServiceGrpc;
import io.quorumkeep.v1.PlanServiceGrpc;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.TrustServiceGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A server of the whole protocol whose responses a test writes, by the bare name of the method
 * ({@code "RetrieveKey"}). A handler gives the response, throws the refusal, or gives nothing to
 * leave the caller waiting.
 */
public final class FakeNode implements AutoCloseable {
  /** All services of the public API. */
  public static final List<ServiceDescriptor> SERVICES =
      List.of(
          KeyServiceGrpc.getServiceDescriptor(),
          GrantServiceGrpc.getServiceDescriptor(),
          GovernanceServiceGrpc.getServiceDescriptor(),
          AuditServiceGrpc.getServiceDescriptor(),
          CheckpointServiceGrpc.getServiceDescriptor(),
          CredentialServiceGrpc.getServiceDescriptor(),
          EvidenceServiceGrpc.getServiceDescriptor(),
          PlanServiceGrpc.getServiceDescriptor(),
          TrustServiceGrpc.getServiceDescriptor(),
          OffsiteServiceGrpc.getServiceDescriptor(),
          ClusterServiceGrpc.getServiceDescriptor(),
          RetrievalServiceGrpc.getServiceDescriptor(),
          HistoryServiceGrpc.getServiceDescriptor(),
          ArchiveServiceGrpc.getServiceDescriptor(),
          ErasureServiceGrpc.getServiceDescriptor(),
          CryptoServiceGrpc.getServiceDescriptor(),
          BackupServiceGrpc.getServiceDescriptor());

  private static final long TIMEOUT_SECONDS = FakeCluster.PATIENCE.toSeconds();

  private final Map<String, Function<Message, Optional<Message>>> handlers =
      new ConcurrentHashMap<>();
  private final Queue<Message> requests = new ConcurrentLinkedQueue<>();
  private final Queue<Metadata> headers = new ConcurrentLinkedQueue<>();
  private final CountDownLatch cancelled = new CountDownLatch(1);
  private final AtomicInteger cancellations = new AtomicInteger();
  private final Set<String> sources = ConcurrentHashMap.newKeySet();
  private final Server server;
  private final int port;

  private FakeNode(
      TestPki pki, Path certificate, int wanted, String protocol, Consumer<FakeNode> prepare) {
    prepare.accept(this);
    try {
      NettyServerBuilder builder =
          NettyServerBuilder.forAddress(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), wanted))
              .sslContext(
                  GrpcSslContexts.forServer(
                          certificate.toFile(), TestPki.keyOf(certificate).toFile())
                      .trustManager(pki.authority().toFile())
                      .clientAuth(ClientAuth.REQUIRE)
                      .protocols(protocol)
                      .build());
      for (ServiceDescriptor service : SERVICES) {
        builder.addService(serve(service));
      }
      builder.intercept(
          new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata received, ServerCallHandler<Q, A> next) {
              if (!"GetNodeStatus".equals(call.getMethodDescriptor().getBareMethodName())) {
                headers.add(received);
              }
              sources.add(
                  String.valueOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
              return next.startCall(call, received);
            }
          });
      server = builder.build().start();
      port = server.getPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a node on a free port. */
  public static FakeNode start(TestPki pki) {
    return start(pki, 0);
  }

  /** Starts a node on a port that another one had. */
  public static FakeNode start(TestPki pki, int port) {
    return start(pki, port, node -> {});
  }

  /** The same, with handlers that are in place before the first call. */
  public static FakeNode start(TestPki pki, int port, Consumer<FakeNode> prepare) {
    return new FakeNode(pki, pki.node(), port, "TLSv1.3", prepare);
  }

  /** Starts a node with a certificate, or a TLS version, of one's own. */
  public static FakeNode start(TestPki pki, Path certificate, String protocol) {
    return new FakeNode(pki, certificate, 0, protocol, node -> {});
  }

  /** From now on, {@code method} is answered by {@code handler}. */
  public FakeNode on(String method, Function<Message, Optional<Message>> handler) {
    handlers.put(method, handler);
    return this;
  }

  /** From now on, {@code method} is answered with {@code answer}. */
  public FakeNode answer(String method, Message answer) {
    return on(method, request -> Optional.of(answer));
  }

  /** From now on, {@code method} is refused. */
  public FakeNode refuse(String method, StatusRuntimeException refusal) {
    return on(
        method,
        request -> {
          throw refusal;
        });
  }

  /** From now on, {@code method} is not answered at all. */
  public FakeNode hang(String method) {
    return on(method, request -> Optional.empty());
  }

  /** What was asked so far. */
  public <T extends Message> List<T> requests(Class<T> type) {
    return requests.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Forgets what was asked so far. */
  public void forgetRequests() {
    requests.clear();
  }

  /** The value of a header in each call so far, except probes; empty where it was missing. */
  public List<String> headers(String name) {
    Metadata.Key<String> key = Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    return headers.stream().map(each -> Objects.toString(each.get(key), "")).toList();
  }

  /** Waits until a caller has cancelled a call; false if none does. */
  public boolean awaitCancellation() throws InterruptedException {
    return cancelled.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  public int cancellations() {
    return cancellations.get();
  }

  /** How many connections have carried a call. */
  public int connections() {
    return sources.size();
  }

  /** Where it listens. */
  public String address() {
    return "127.0.0.1:" + port();
  }

  /** The port it listens on. */
  public int port() {
    return port;
  }

  /** Drops every connection, as a process that is killed does. */
  @Override
  public void close() {
    server.shutdownNow();
    try {
      var unused = server.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @SuppressWarnings("unchecked")
  private ServerServiceDefinition serve(ServiceDescriptor service) {
    ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(service);
    for (MethodDescriptor<?, ?> method : service.getMethods()) {
      MethodDescriptor<Message, Message> known = (MethodDescriptor<Message, Message>) method;
      String name = String.valueOf(method.getBareMethodName());
      if (method.getType() == MethodDescriptor.MethodType.UNARY) {
        definition.addMethod(
            known,
            ServerCalls.asyncUnaryCall((request, observer) -> unary(name, request, observer)));
      } else {
        definition.addMethod(
            known,
            ServerCalls.asyncBidiStreamingCall(
                observer -> ServerCalls.asyncUnimplementedStreamingCall(known, observer)));
      }
    }
    return definition.build();
  }

  private void unary(String method, Message request, StreamObserver<Message> observer) {
    requests.add(request);
    ((ServerCallStreamObserver<Message>) observer)
        .setOnCancelHandler(() -> {
          cancellations.incrementAndGet();
          cancelled.countDown();
        });
    try {
      handle(method, request)
          .ifPresent(answer -> {
            observer.onNext(answer);
            observer.onCompleted();
          });
    } catch (StatusRuntimeException refusal) {
      observer.onError(refusal);
    }
  }

  private Optional<Message> handle(String method, Message request) {
    Function<Message, Optional<Message>> handler = handlers.get(method);
    if (handler == null) {
      throw Status.UNIMPLEMENTED.withDescription(method).asRuntimeException();
    }
    return handler.apply(request);
  }
}
