// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.Attributes;
import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC load balancer that connects to every address, and lets a {@link NodeSelector} pick. Except
 * for its picker and the results of probes, it runs in the channel's synchronization context.
 */
final class NodeBalancer extends LoadBalancer implements NodeProbe.Listener {
  static final String POLICY = "quorumkeep_nodes";

  /** gRPC creates balancers without arguments, so the resolver passes the transport on. */
  static final Attributes.Key<GrpcTransport> TRANSPORT =
      Attributes.Key.create("quorumkeep-transport");

  /** On an address that the user gave, in contrast to a discovered one. */
  static final Attributes.Key<Boolean> GIVEN = Attributes.Key.create("quorumkeep-given");

  private static final long MAINTENANCE_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long LOOKUP_NANOS = Duration.ofSeconds(5).toNanos();

  /** While the whole cluster is down, its clients should not add many handshakes. */
  private static final long REPLACEMENT_NANOS = Duration.ofSeconds(5).toNanos();

  /** A load balancer may send one of them to the frozen node again. */
  private static final int REPLACEMENTS = 2;

  private final Helper helper;

  /** New connections to the only given address. The first to be ready replaces the present one. */
  private final List<Connection> replacements = new CopyOnWriteArrayList<>();

  private final Map<InetSocketAddress, Connection> connections = new LinkedHashMap<>();
  private @Nullable GrpcTransport transport;
  private volatile long maintainedNanos = System.nanoTime();
  private volatile long replacedNanos = System.nanoTime() - REPLACEMENT_NANOS;
  private long lookedUpNanos = System.nanoTime();

  private NodeBalancer(Helper helper) {
    this.helper = helper;
  }

  @Override
  public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
    transport = Objects.requireNonNull(resolved.getAttributes().get(TRANSPORT));
    transport.setBalancer(this);
    Map<InetSocketAddress, Connection> old = new HashMap<>(connections);
    connections.clear();
    for (EquivalentAddressGroup group : resolved.getAddresses()) {
      InetSocketAddress address = (InetSocketAddress) group.getAddresses().get(0);
      Connection connection = old.remove(address);
      if (connection == null) {
        connection = connect(group);
      } else {
        connection.subchannel.updateAddresses(List.of(group));
      }
      connections.put(address, connection);
    }
    publish();
    old.values().forEach(Connection::close);
    return Status.OK;
  }

  private Connection connect(EquivalentAddressGroup group) {
    Connection connection =
        new Connection(
            helper.createSubchannel(CreateSubchannelArgs.newBuilder().setAddresses(group).build()));
    connection.subchannel.start(connection::onState);
    connection.subchannel.requestConnection();
    return connection;
  }

  @Override
  public void handleNameResolutionError(Status error) {
    if (connections.isEmpty()) {
      helper.updateBalancingState(
          ConnectivityState.TRANSIENT_FAILURE, new FixedResultPicker(PickResult.withError(error)));
    }
  }

  @Override
  public void shutdown() {
    closeReplacements();
    connections.values().forEach(Connection::close);
    connections.clear();
  }

  @Override
  public void membersChanged() {
    helper.getSynchronizationContext().execute(helper::refreshNameResolution);
  }

  @Override
  public void timedOut(NodeState node) {
    replaceIfOnly(node.address());
  }

  /** The only given address may be a load balancer, which has other nodes for a new connection. */
  private void replaceIfOnly(InetSocketAddress address) {
    helper
        .getSynchronizationContext()
        .execute(() -> {
          if (mayReplace(System.nanoTime()) && readyAndGiven().equals(List.of(address))) {
            openReplacements(Objects.requireNonNull(connections.get(address)));
          }
        });
  }

  private boolean mayReplace(long now) {
    return replacements.isEmpty() && now - replacedNanos >= REPLACEMENT_NANOS;
  }

  private void openReplacements(Connection present) {
    List<Connection> opened =
        Stream.generate(() -> connect(present.subchannel.getAddresses()))
            .limit(REPLACEMENTS)
            .toList();
    replacements.addAll(opened);
    var unused =
        helper
            .getSynchronizationContext()
            .schedule(
                () -> opened.forEach(this::abandon),
                REPLACEMENT_NANOS,
                TimeUnit.NANOSECONDS,
                helper.getScheduledExecutorService());
  }

  private void abandon(Connection replacement) {
    if (replacements.contains(replacement)) {
      replacedNanos = System.nanoTime();
      replacements.remove(replacement);
      replacement.close();
      publish();
    }
  }

  private void switchTo(Connection replacement) {
    Connection old =
        connections.replace(
            (InetSocketAddress) replacement.subchannel.getAddresses().getAddresses().get(0),
            replacement);
    // It does not count as ready yet, so the selector forgets the node that was behind the address.
    publish();
    replacedNanos = System.nanoTime();
    replacements.remove(replacement);
    closeReplacements();
    Objects.requireNonNullElse(old, replacement).close();
  }

  private void closeReplacements() {
    replacements.forEach(Connection::close);
    replacements.clear();
  }

  private List<InetSocketAddress> readyAndGiven() {
    return addresses(each -> each.isReady && each.isGiven());
  }

  /**
   * Runs while the client makes calls. With gRPC's backoff alone, a rolling restart could take the
   * last connected node before the client has noticed that the first one is back.
   */
  private void maintain(long now) {
    if (connections.values().stream().anyMatch(Connection::isMissed)) {
      Objects.requireNonNull(transport).reconnect();
    }
    if (now - lookedUpNanos >= LOOKUP_NANOS) {
      lookedUpNanos = now;
      helper.refreshNameResolution();
    }
  }

  private List<InetSocketAddress> addresses(Predicate<Connection> wanted) {
    return connections.entrySet().stream()
        .filter(each -> wanted.test(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private void publish() {
    Picker picker = new Picker(Objects.requireNonNull(transport));
    picker
        .owner
        .selector()
        .setConnected(picker.ready.keySet(), addresses(Connection::isGiven), System.nanoTime());
    ConnectivityState unready =
        picker.isConnecting ? ConnectivityState.CONNECTING : ConnectivityState.TRANSIENT_FAILURE;
    helper.updateBalancingState(picker.ready.isEmpty() ? unready : ConnectivityState.READY, picker);
  }

  private final class Connection {
    private final Subchannel subchannel;
    private boolean isReady;
    private boolean wasReady;
    private boolean isClosed;

    /** Stays during further tries, so that calls do not wait for a node that is probably down. */
    private @Nullable Status failure;

    Connection(Subchannel subchannel) {
      this.subchannel = subchannel;
    }

    boolean isGiven() {
      return Boolean.TRUE.equals(subchannel.getAddresses().getAttributes().get(GIVEN));
    }

    /** A discovered address that never worked may be unreachable from here. */
    boolean isMissed() {
      return failure != null && (wasReady || isGiven());
    }

    void onState(ConnectivityStateInfo info) {
      if (isClosed) {
        return;
      }
      ConnectivityState state = info.getState();
      if (state == ConnectivityState.TRANSIENT_FAILURE) {
        abandon(this);
      } else if (state == ConnectivityState.READY && replacements.contains(this)) {
        switchTo(this);
      }
      isReady = state == ConnectivityState.READY;
      if (isReady) {
        wasReady = true;
        failure = null;
      } else if (state == ConnectivityState.TRANSIENT_FAILURE) {
        failure = info.getStatus();
      } else if (state == ConnectivityState.IDLE) {
        subchannel.requestConnection();
        helper.refreshNameResolution();
      }
      publish();
    }

    /** Calls in progress go on. */
    void close() {
      isClosed = true;
      subchannel.shutdown();
    }
  }

  /** A snapshot of the connections. Only those to given addresses delay or fail a call. */
  private final class Picker extends SubchannelPicker {
    private final GrpcTransport owner;
    private final Map<InetSocketAddress, PickResult> ready = new LinkedHashMap<>();
    private final List<Status> failures = new ArrayList<>();
    private final List<InetSocketAddress> given = readyAndGiven();
    private final boolean isConnecting =
        connections.values().stream().anyMatch(each -> each.isGiven() && each.failure == null);

    Picker(GrpcTransport owner) {
      this.owner = owner;
      connections.forEach((address, connection) -> {
        if (connection.isReady) {
          ready.put(address, PickResult.withSubchannel(connection.subchannel));
        } else if (connection.failure != null && connection.isGiven()) {
          failures.add(connection.failure);
        }
      });
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs args) {
      NodeState probed = args.getCallOptions().getOption(NodeProbe.TARGET);
      if (probed != null) {
        return ready.getOrDefault(probed.address(), PickResult.withError(Status.UNAVAILABLE));
      }
      long now = System.nanoTime();
      Route.Leg leg = args.getCallOptions().getOption(Route.LEG);
      // Other batches may hold signatures or large payloads, which need the CPUs of all nodes.
      boolean isCheap =
          args.getMethodDescriptor()
              .getFullMethodName()
              .equals(BatchFormat.RETRIEVE.method().getFullMethodName());
      NodeState node =
          owner
              .selector()
              .pick(leg, each -> true, each -> !(isCheap && each.status().getOffloaded()), now);
      NodeProbe.startDue(owner.selector(), owner.channel(), NodeBalancer.this);
      if (now - maintainedNanos >= MAINTENANCE_NANOS) {
        maintainedNanos = now;
        helper.getSynchronizationContext().execute(() -> maintain(now));
      }
      if (node != null && needsNewConnection(leg, node, now)) {
        replaceIfOnly(node.address());
        return PickResult.withNoResult();
      }
      if (node != null) {
        // If the selector is ahead of this snapshot, the next picker is on its way.
        return ready.getOrDefault(node.address(), PickResult.withNoResult());
      }
      if (isConnecting) {
        return PickResult.withNoResult();
      }
      return PickResult.withError(
          failures.isEmpty()
              ? NodeListResolverProvider.noSuchHost(owner.selector().members())
              : failures.get(leg.number() % failures.size()));
    }

    /** Whether a retry would use the only connection again, although its node is at fault. */
    private boolean needsNewConnection(Route.Leg leg, NodeState node, long now) {
      return leg.number() > 1
          && !leg.route().isNodeSpecific()
          && node.hasFailedLately(now)
          && owner.selector().members().given().size() == 1
          && given.equals(List.of(node.address()))
          && (!replacements.isEmpty() || mayReplace(now));
    }
  }

  static final class Provider extends LoadBalancerProvider {
    private static final int DEFAULT_PRIORITY = 5;

    @Override
    public boolean isAvailable() {
      return true;
    }

    @Override
    public int getPriority() {
      return DEFAULT_PRIORITY;
    }

    @Override
    public String getPolicyName() {
      return POLICY;
    }

    @Override
    public LoadBalancer newLoadBalancer(Helper channel) {
      return new NodeBalancer(channel);
    }
  }
}
