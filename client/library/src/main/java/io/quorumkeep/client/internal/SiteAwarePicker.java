// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells a {@link NodeSelector} which nodes are connected and how they are, and sends each call to
 * the node that it picks.
 *
 * <p>While the client makes calls, it probes each node in the background with {@code
 * GetNodeStatus}, which needs no grant and is not audited. It also reconnects to lost nodes every
 * second. With gRPC's backoff alone, a rolling restart could take the last connected node before
 * the client has noticed that the first one is back.
 */
final class SiteAwarePicker {
  /** Set on every second attempt, which avoids the site because all of it may be cut off. */
  static final CallOptions.Key<Boolean> OTHER_SITE =
      CallOptions.Key.createWithDefault("other-site", false);

  /** A client without a site probes only after this many calls, so a short-lived one never does. */
  static final int CALLS_BEFORE_PROBING = 100;

  private static final CallOptions.Key<Caller> CALLER = CallOptions.Key.create("caller");
  private static final CallOptions.Key<Channel> CHANNEL = CallOptions.Key.create("channel");
  private static final CallOptions.Key<PickResult> PROBED = CallOptions.Key.create("probed");
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);

  private final NodeSelector<Subchannel> selector = new NodeSelector<>();
  private final Map<Subchannel, PickResult> connected = new LinkedHashMap<>();
  private @Nullable SubchannelPicker changed;
  private int mostConnected;
  private int calls;
  private long nextReconnectNanos = System.nanoTime() + RECONNECT_INTERVAL.toNanos();

  /**
   * gRPC creates pickers without arguments, so each call carries what they need.
   *
   * @param site empty for none
   * @param nodes how many the user named
   */
  record Caller(String site, int nodes, Runnable reconnect) {}

  /** Marks a channel's calls as coming from {@code caller}. */
  static ClientInterceptor callingFrom(Caller caller) {
    return new ClientInterceptor() {
      @Override
      public <Q, A> ClientCall<Q, A> interceptCall(
          MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withOption(CALLER, caller).withOption(CHANNEL, next));
      }
    };
  }

  /** Takes a picker that cycles through the connected nodes, and returns the one to use instead. */
  synchronized SubchannelPicker update(ConnectivityState state, SubchannelPicker roundRobin) {
    if (state != ConnectivityState.READY) {
      return roundRobin;
    }
    changed = roundRobin;
    return new SubchannelPicker() {
      @Override
      public PickResult pickSubchannel(PickSubchannelArgs args) {
        PickResult probed = args.getCallOptions().getOption(PROBED);
        return probed == null ? pick(args) : probed;
      }
    };
  }

  private PickResult pick(PickSubchannelArgs args) {
    CallOptions options = args.getCallOptions();
    Caller caller = options.getOption(CALLER);
    long now = System.nanoTime();
    List<Subchannel> due = List.of();
    boolean reconnects;
    PickResult picked;
    synchronized (this) {
      refresh(args, now);
      if (calls < CALLS_BEFORE_PROBING && caller.site().isEmpty()) {
        calls++;
      } else {
        due = selector.dueForProbe(now);
      }
      reconnects =
          connected.size() < Math.max(mostConnected, caller.nodes())
              && now - nextReconnectNanos >= 0;
      if (reconnects) {
        nextReconnectNanos = now + RECONNECT_INTERVAL.toNanos();
      }
      boolean elsewhere = options.getOption(OTHER_SITE);
      Subchannel node =
          isCheapToServe(args.getMethodDescriptor())
              ? selector.pickForBatch(elsewhere, now)
              : selector.pick(elsewhere, now);
      picked = Objects.requireNonNull(connected.get(node));
    }
    due.forEach(node -> probe(node, options.getOption(CHANNEL), caller.site()));
    if (reconnects) {
      caller.reconnect().run();
    }
    return picked;
  }

  /** Other batches may hold signatures or large payloads, which need the CPUs of all nodes. */
  private static boolean isCheapToServe(MethodDescriptor<?, ?> called) {
    return called.getFullMethodName().equals(BatchFormat.RETRIEVE.method().getFullMethodName());
  }

  private void refresh(PickSubchannelArgs args, long now) {
    SubchannelPicker roundRobin = changed;
    if (roundRobin == null) {
      return;
    }
    changed = null;
    connected.clear();
    PickResult node;
    do {
      node = roundRobin.pickSubchannel(args);
    } while (connected.put(node.getSubchannel(), node) == null);
    mostConnected = Math.max(mostConnected, connected.size());
    selector.setConnected(connected.keySet(), now);
  }

  private void probe(Subchannel node, Channel channel, String site) {
    ClusterServiceGrpc.newStub(channel)
        .withOption(PROBED, PickResult.withSubchannel(node))
        .withDeadlineAfter(PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .getNodeStatus(
            GetNodeStatusRequest.getDefaultInstance(),
            new StreamObserver<>() {
              private @Nullable GetNodeStatusResponse response;

              @Override
              public void onNext(GetNodeStatusResponse status) {
                response = status;
              }

              @Override
              public void onError(Throwable failure) {
                probed(node, null, site);
              }

              @Override
              public void onCompleted() {
                probed(node, response, site);
              }
            });
  }

  private synchronized void probed(
      Subchannel node, @Nullable GetNodeStatusResponse status, String site) {
    selector.probed(node, status, site, System.nanoTime());
  }
}
