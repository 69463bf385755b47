// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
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
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Sends calls to the ready nodes in the client's site, or to all connected nodes if there are none.
 *
 * <p>While the client makes calls, it probes each node in the background with {@code
 * GetNodeStatus}, which needs no grant and is not audited.
 */
final class SiteAwarePicker extends SubchannelPicker {
  /** Set on every second attempt, which avoids the site because all of it may be cut off. */
  static final CallOptions.Key<Boolean> OTHER_SITE =
      CallOptions.Key.createWithDefault("other-site", false);

  private static final CallOptions.Key<Caller> CALLER = CallOptions.Key.create("caller");
  private static final CallOptions.Key<PickResult> PROBED = CallOptions.Key.create("probed");
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  private final SubchannelPicker roundRobin;
  private final List<PickResult> connected = new ArrayList<>();
  private final List<PickResult> nearby = new ArrayList<>();
  private long nextProbeNanos = System.nanoTime();
  private int calls;
  private int remoteCalls;

  /** gRPC creates pickers without arguments, so each call carries what they need. */
  private record Caller(String site, Channel channel) {}

  /** Wraps a picker that cycles through a fixed set of connected nodes. */
  SiteAwarePicker(SubchannelPicker roundRobin) {
    this.roundRobin = roundRobin;
  }

  /** Marks a channel's calls as coming from {@code site}. */
  static ClientInterceptor callingFrom(String site) {
    return new ClientInterceptor() {
      @Override
      public <Q, A> ClientCall<Q, A> interceptCall(
          MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withOption(CALLER, new Caller(site, next)));
      }
    };
  }

  @Override
  public PickResult pickSubchannel(PickSubchannelArgs args) {
    CallOptions options = args.getCallOptions();
    PickResult probed = options.getOption(PROBED);
    if (probed != null) {
      return probed;
    }
    for (PickResult node : dueForProbe(args)) {
      probe(node, options.getOption(CALLER));
    }
    return next(options.getOption(OTHER_SITE));
  }

  private synchronized List<PickResult> dueForProbe(PickSubchannelArgs args) {
    if (connected.isEmpty()) {
      Set<Subchannel> seen = new HashSet<>();
      for (PickResult node = roundRobin.pickSubchannel(args);
          seen.add(node.getSubchannel());
          node = roundRobin.pickSubchannel(args)) {
        connected.add(node);
      }
    }
    long now = System.nanoTime();
    if (now - nextProbeNanos < 0) {
      return List.of();
    }
    nextProbeNanos = now + PROBE_INTERVAL.toNanos();
    return List.copyOf(connected);
  }

  private synchronized PickResult next(boolean otherSite) {
    List<PickResult> nodes = nearby.isEmpty() ? connected : nearby;
    if (otherSite && nodes.size() < connected.size()) {
      List<PickResult> remote = connected.stream().filter(node -> !nearby.contains(node)).toList();
      return remote.get(Math.floorMod(remoteCalls++, remote.size()));
    }
    return nodes.get(Math.floorMod(calls++, nodes.size()));
  }

  private void probe(PickResult node, Caller caller) {
    ClusterServiceGrpc.newStub(caller.channel())
        .withOption(PROBED, node)
        .withDeadlineAfter(PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .getNodeStatus(
            GetNodeStatusRequest.getDefaultInstance(),
            new StreamObserver<>() {
              @Override
              public void onNext(GetNodeStatusResponse status) {
                setNearby(
                    node, status.getSite().equals(caller.site()) && status.getProblemsCount() == 0);
              }

              @Override
              public void onError(Throwable failure) {
                setNearby(node, false);
              }

              @Override
              public void onCompleted() {}
            });
  }

  private synchronized void setNearby(PickResult node, boolean isNearby) {
    nearby.remove(node);
    if (isNearby) {
      nearby.add(node);
    }
  }
}
