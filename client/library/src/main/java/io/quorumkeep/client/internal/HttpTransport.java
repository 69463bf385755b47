// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.quorumkeep.v1.CheckLeasesRequest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.http.HttpConnectTimeoutException;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends unary calls to the HTTP plane, the only one that admits a caller without a certificate. It
 * looks like a gRPC channel, so that retries, errors and all operations are the same for both.
 */
public final class HttpTransport extends Transport {
  /** A connection carries one call at a time, and a node has 2,048 for all its clients. */
  private static final int MAX_RUNNING = 32;

  private static final int MAX_RUNNING_LEASE_CHECKS = 8;
  private static final int MAX_RUNNING_PROBES = 8;

  private final MemberList members;
  private final NodeSelector selector;
  private final TlsCredentials credentials;
  private final ProtobufOverHttp http;
  private final NodeConnectivity nodes;
  private final CallQueue calls = new CallQueue("quorumkeep-client-http", MAX_RUNNING);

  /** A revocation must not wait behind the application's calls. */
  private final CallQueue leaseChecks =
      new CallQueue("quorumkeep-client-leases", MAX_RUNNING_LEASE_CHECKS);

  private final CallQueue probes = new CallQueue("quorumkeep-client-probes", MAX_RUNNING_PROBES);
  private final Set<Call<?, ?>> open = ConcurrentHashMap.newKeySet();

  /** The node of each call that occupies a thread. Guarded by itself. */
  private final List<NodeState> running = new ArrayList<>();

  private final Channel channel =
      new Channel() {
        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
          return new Call<>(method, options);
        }

        @Override
        public String authority() {
          return members.given().get(0).authority();
        }
      };

  /** Takes ownership of the credentials. */
  public HttpTransport(MemberList members, TlsCredentials credentials, Supplier<String> tokens) {
    this.members = members;
    this.selector = new NodeSelector(members, "");
    this.credentials = credentials;
    this.http = new ProtobufOverHttp(credentials.forHttp(), tokens);
    this.nodes = new NodeConnectivity(members.given());
    updateAddresses();
  }

  @Override
  Channel channel() {
    return channel;
  }

  @Override
  NodeConnectivity nodes() {
    return nodes;
  }

  /** Each call connects if it has to. */
  @Override
  void reconnect() {}

  @Override
  void probe() {
    selector.enableProbes();
    NodeProbe.startDue(selector, channel, this::updateAddresses);
  }

  @Override
  boolean mayCancel() {
    return true;
  }

  @Override
  public void close() {
    calls.close();
    leaseChecks.close();
    probes.close();
    open.forEach(call -> call.fail(Status.UNAVAILABLE.withDescription("the client is closed")));
    credentials.close();
    http.close();
  }

  /** Members advertise only their gRPC addresses, so their hosts are tried at the given port. */
  private synchronized void updateAddresses() {
    List<InetSocketAddress> given =
        members.given().stream()
            .map(node -> InetSocketAddress.createUnresolved(node.host(), node.port()))
            .toList();
    Set<InetSocketAddress> all = new LinkedHashSet<>(given);
    members
        .discoveredInGivenDomains()
        .forEach(node ->
            all.add(InetSocketAddress.createUnresolved(node.host(), given.get(0).getPort())));
    selector.setConnected(all, given, System.nanoTime());
  }

  /** A node that hangs must not get all threads, or no call could go to another. */
  private NodeState occupy(Route.Leg leg) {
    synchronized (running) {
      NodeState node =
          Objects.requireNonNull(
              selector.pick(
                  leg,
                  each -> Collections.frequency(running, each) < MAX_RUNNING / 2,
                  each -> true,
                  System.nanoTime()));
      running.add(node);
      return node;
    }
  }

  private void release(NodeState node) {
    synchronized (running) {
      running.remove(node);
    }
  }

  /** One attempt, or a probe. */
  private final class Call<Q, A> extends ClientCall<Q, A> {
    private final MethodDescriptor<Q, A> method;
    private final CallOptions options;
    private final CompletableFuture<A> result = new CompletableFuture<>();
    private final Metadata headers = new Metadata();

    /** The node that may have received the request. */
    private volatile @Nullable NodeAddress asked;

    private volatile @Nullable Future<?> task;

    Call(MethodDescriptor<Q, A> method, CallOptions options) {
      this.method = method;
      this.options = options;
    }

    @Override
    public void start(Listener<A> listener, Metadata given) {
      headers.merge(given);
      open.add(this);
      Deadline deadline = Objects.requireNonNull(options.getDeadline());
      var unused =
          result
              .orTimeout(deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS)
              .whenComplete((response, failure) -> ended(listener, response, failure));
    }

    private void ended(Listener<A> listener, A response, @Nullable Throwable failure) {
      open.remove(this);
      if (failure == null) {
        listener.onMessage(response);
        listener.onClose(Status.OK, new Metadata());
        return;
      }
      Status status = Status.fromThrowable(failure);
      NodeAddress node = asked;
      if (failure instanceof TimeoutException) {
        status = Status.DEADLINE_EXCEEDED;
        if (node != null) {
          nodes.setConnected(node, false);
        }
      } else if (failure instanceof CancellationException) {
        status = Status.CANCELLED;
      }
      listener.onClose(
          status,
          Objects.requireNonNullElseGet(Status.trailersFromThrowable(failure), Metadata::new));
      Future<?> exchange = task;
      if (exchange != null) {
        exchange.cancel(true);
      }
    }

    @Override
    public void sendMessage(Q request) {
      NodeState probed = options.getOption(NodeProbe.TARGET);
      FutureTask<?> exchange =
          new FutureTask<>(
              probed == null ? () -> attempt(request) : () -> exchange(probed, request), true);
      task = exchange;
      try {
        CallQueue ofCallers = request instanceof CheckLeasesRequest ? leaseChecks : calls;
        CallQueue queue = probed == null ? ofCallers : probes;
        if (!queue.offer(exchange, ((Message) request).getSerializedSize())) {
          fail(
              Status.RESOURCE_EXHAUSTED.withDescription(
                  "the client allows "
                      + CallQueue.MAX_CALLS
                      + " calls in progress, with "
                      + CallQueue.MAX_MIB
                      + " MiB of requests"));
        }
      } catch (RejectedExecutionException e) {
        fail(Status.UNAVAILABLE.withDescription("the client is closed"));
      }
    }

    private void attempt(Q request) {
      NodeState node = occupy(options.getOption(Route.LEG));
      try {
        NodeProbe.startDue(selector, channel, HttpTransport.this::updateAddresses);
        exchange(node, request);
      } finally {
        release(node);
      }
    }

    private void exchange(NodeState target, Q request) {
      NodeAddress node =
          new NodeAddress(target.address().getHostString(), target.address().getPort());
      try {
        String token = http.token();
        if (!result.isDone()) {
          asked = node;
          ProtobufOverHttp.Response response = http.post(node, method, request, headers, token);
          nodes.setConnected(node, true);
          result.complete(response.read(method));
        }
      } catch (IOException e) {
        nodes.setConnected(node, false);
        failToReach(e);
      } catch (InterruptedException e) {
        result.cancel(false);
        Thread.currentThread().interrupt();
      } catch (RuntimeException e) {
        result.completeExceptionally(e);
      }
    }

    private void failToReach(IOException e) {
      if (e instanceof ConnectException || e instanceof HttpConnectTimeoutException) {
        asked = null;
        fail(Status.UNAVAILABLE.withDescription("cannot connect"));
      } else if (ExceptionTranslator.causes(e).stream()
          .anyMatch(CertificateException.class::isInstance)) {
        asked = null;
        fail(Status.UNAVAILABLE.withCause(new SSLException(e)));
      } else {
        // Without its cause it is retried: a node that stops also breaks off handshakes.
        fail(
            Status.UNAVAILABLE.withDescription(
                "no response from the HTTP plane, whose address a client with a token needs: "
                    + e.getMessage()));
      }
    }

    void fail(Status status) {
      result.completeExceptionally(status.asRuntimeException());
    }

    @Override
    public Attributes getAttributes() {
      NodeAddress node = asked;
      return node == null
          ? Attributes.EMPTY
          : Attributes.newBuilder()
              .set(
                  Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
                  InetSocketAddress.createUnresolved(node.host(), node.port()))
              .build();
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
      result.cancel(false);
    }

    @Override
    public void request(int messages) {}

    @Override
    public void halfClose() {}
  }
}
