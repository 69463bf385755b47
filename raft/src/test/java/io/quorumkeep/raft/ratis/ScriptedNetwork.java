// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Sees every message between the nodes of one cluster, and loses those that a test names. As with
 * TCP, a call that has lost a message delivers no later one in that direction.
 */
final class ScriptedNetwork {
  /** Decides by content which messages arrive. */
  interface Rule {
    Rule NONE = new Rule() {};

    /** Returns what arrives, or null. */
    default @Nullable Object request(Route route, Object message) {
      return message;
    }

    default boolean deliversResponse(Route route, Object message) {
      return true;
    }
  }

  /** Sees messages, whether they arrive or not. */
  interface Observer {
    void sent(Route route, Object request);

    void handled(Route route, Object request);

    /** Only for votes, and for appends with entries. */
    void responding(Route route, Object request, Object response);
  }

  /**
   * Marks a call that carries old messages. They are past all faults, so their sender may be down
   * by now.
   */
  static final Metadata.Key<String> LATE =
      Metadata.Key.of("late", Metadata.ASCII_STRING_MARSHALLER);

  record Route(String caller, String callee, String method) {}

  private final Set<String> deaf = ConcurrentHashMap.newKeySet();
  private final Set<String> mute = ConcurrentHashMap.newKeySet();
  private final Set<Call<?, ?>> broken = ConcurrentHashMap.newKeySet();
  private final Map<Long, Set<String>> leaders = new ConcurrentHashMap<>();
  private final Set<String> sendersToThemselves = ConcurrentHashMap.newKeySet();
  private volatile Rule rule = Rule.NONE;

  private final Observer observer;

  ScriptedNetwork(Observer observer) {
    this.observer = observer;
  }

  void deafen(String node) {
    deaf.add(node);
  }

  void mute(String node) {
    mute.add(node);
  }

  void isolate(String node) {
    deafen(node);
    mute(node);
  }

  void mend(String node) {
    deaf.remove(node);
    mute.remove(node);
    resetBrokenCalls();
  }

  void apply(Rule next) {
    rule = next;
    resetBrokenCalls();
  }

  /** Who has sent appends, by term. */
  Map<Long, Set<String>> leaders() {
    return leaders;
  }

  /** Who has sent appends to itself. */
  Set<String> sendersToThemselves() {
    return sendersToThemselves;
  }

  ServerInterceptor at(String callee) {
    return new ServerInterceptor() {
      @Override
      public <Q, A> ServerCall.Listener<Q> interceptCall(
          ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String method = String.valueOf(call.getMethodDescriptor().getBareMethodName());
        Call<Q, A> scripted = new Call<>(call, new Route(caller(call), callee, method));
        return scripted.listen(next.startCall(scripted, headers), headers.containsKey(LATE));
      }
    };
  }

  private void resetBrokenCalls() {
    List.copyOf(broken).forEach(Call::reset);
  }

  private boolean carries(String from, String to) {
    return !mute.contains(from) && !deaf.contains(to);
  }

  private static String caller(ServerCall<?, ?> call) {
    try {
      X509Certificate certificate =
          (X509Certificate)
              call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION).getPeerCertificates()[0];
      return certificate.getSubjectAlternativeNames().stream()
          .map(name -> String.valueOf(name.get(1)))
          .filter(name -> name.startsWith("spiffe:"))
          .map(name -> name.substring(name.lastIndexOf('/') + 1))
          .findFirst()
          .orElseThrow();
    } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
      throw new IllegalStateException(e);
    }
  }

  private final class Call<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private final Route route;
    private final Map<Long, Object> unanswered = new ConcurrentHashMap<>();
    private volatile boolean losesRequests;
    private boolean losesResponses;
    private boolean sentHeaders;
    private boolean closed;

    Call(ServerCall<Q, A> call, Route route) {
      super(call);
      this.route = route;
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
      if (!closed && !sentHeaders) {
        sentHeaders = true;
        super.sendHeaders(headers);
      }
    }

    @Override
    public void sendMessage(A message) {
      Object request =
          unanswered.remove(
              message instanceof AppendEntriesReplyProto reply
                  ? reply.getServerReply().getCallId()
                  : 0L);
      if (request != null) {
        observer.responding(route, request, message);
      }
      deliver(message);
    }

    private void expectResponse(Object request) {
      if (request instanceof RequestVoteRequestProto) {
        unanswered.put(0L, request);
      } else if (request instanceof AppendEntriesRequestProto append
          && append.getEntriesCount() > 0) {
        unanswered.put(append.getServerRequest().getCallId(), request);
      }
    }

    private synchronized void deliver(A message) {
      if (responds() && rule.deliversResponse(route, message)) {
        super.sendMessage(message);
      } else {
        losesResponses = true;
        broken.add(this);
      }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (responds() && carries(route.caller(), route.callee())) {
        closed = true;
        super.close(status, trailers);
      } else {
        losesResponses = true;
        broken.add(this);
      }
    }

    private boolean responds() {
      return !closed && !losesResponses && carries(route.callee(), route.caller());
    }

    synchronized void reset() {
      broken.remove(this);
      losesRequests = true;
      if (!closed) {
        closed = true;
        try {
          super.close(Status.UNAVAILABLE, new Metadata());
        } catch (RejectedExecutionException e) {
          // The callee has crashed since, which ended the call.
        }
      }
    }

    @SuppressWarnings("unchecked")
    ServerCall.Listener<Q> listen(ServerCall.Listener<Q> next, boolean isLate) {
      return new SimpleForwardingServerCallListener<>(next) {
        @Override
        public void onMessage(Q message) {
          if (message instanceof AppendEntriesRequestProto append) {
            leaders
                .computeIfAbsent(append.getLeaderTerm(), term -> ConcurrentHashMap.newKeySet())
                .add(route.caller());
            if (route.caller().equals(route.callee())) {
              sendersToThemselves.add(route.caller());
            }
          }
          observer.sent(route, message);
          boolean isOpen = !losesRequests && carries(route.caller(), route.callee());
          Object arriving = isLate ? message : isOpen ? rule.request(route, message) : null;
          if (arriving == null) {
            losesRequests = true;
            broken.add(Call.this);
          } else {
            expectResponse(arriving);
            super.onMessage((Q) arriving);
            observer.handled(route, arriving);
          }
        }

        @Override
        public void onHalfClose() {
          if (!losesRequests) {
            super.onHalfClose();
          }
        }
      };
    }
  }
}
