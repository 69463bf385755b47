// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves {@code quorumkeep:///} to every address of every node that the client was given or has
 * discovered.
 *
 * <p>gRPC's own resolvers accept only one host name. Here each address is a group of its own, so
 * that the balancer uses all of them. It keeps the host that the user wrote for the node, and the
 * certificate of the node is checked against that host.
 */
final class NodeListResolverProvider extends NameResolverProvider {
  static final String SCHEME = "quorumkeep";

  /** The channel hands this over beside its target. */
  static final NameResolver.Args.Key<GrpcTransport> TRANSPORT =
      NameResolver.Args.Key.create("quorumkeep-transport");

  private static final Logger LOG = LoggerFactory.getLogger(NodeListResolverProvider.class);

  /** Lower than that of DNS, which must stay the default for other channels in this process. */
  private static final int PRIORITY = 4;

  @Override
  protected boolean isAvailable() {
    return true;
  }

  @Override
  protected int priority() {
    return PRIORITY;
  }

  @Override
  public String getDefaultScheme() {
    return SCHEME;
  }

  @Override
  public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
    return Set.of(InetSocketAddress.class);
  }

  @Override
  public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
    GrpcTransport transport = args.getArg(TRANSPORT);
    if (!SCHEME.equals(target.getScheme()) || transport == null) {
      return null;
    }
    Executor executor = args.getOffloadExecutor();
    return new NodeListResolver(transport, executor == null ? Runnable::run : executor);
  }

  static Status noSuchHost(MemberList members) {
    return Status.UNAVAILABLE.withDescription(
        "no such host: "
            + String.join(", ", members.given().stream().map(NodeAddress::host).toList()));
  }

  private static final class NodeListResolver extends NameResolver {
    private final GrpcTransport transport;
    private final MemberList members;
    private final Executor lookups;
    private final AtomicInteger requested = new AtomicInteger();

    /** A name that stops resolving keeps its addresses, so an outage of DNS ends no connection. */
    private final Map<NodeAddress, List<InetSocketAddress>> resolved = new HashMap<>();

    private @Nullable Listener2 listener;

    NodeListResolver(GrpcTransport transport, Executor lookups) {
      this.transport = transport;
      this.members = transport.selector().members();
      this.lookups = lookups;
    }

    @Override
    public String getServiceAuthority() {
      return members.given().get(0).authority();
    }

    @Override
    public void start(Listener2 newListener) {
      listener = newListener;
      refresh();
    }

    /** One round of lookups runs at a time. */
    @Override
    public void refresh() {
      // The application may have replaced it since the last connection.
      FrameLogSuppressor.install();
      Listener2 told = listener;
      if (told != null && requested.getAndIncrement() == 0) {
        lookups.execute(() -> {
          for (int due = requested.get(); due > 0; due = requested.addAndGet(-due)) {
            lookUpAll(told);
          }
        });
      }
    }

    @Override
    public void shutdown() {}

    /** The given names come first, because the others may take long to fail. */
    private void lookUpAll(Listener2 told) {
      List<NodeAddress> all =
          Stream.concat(members.given().stream(), members.discovered().stream())
              .distinct()
              .toList();
      resolved.keySet().retainAll(all);
      members.given().forEach(this::lookUp);
      told.onResult(result(all));
      if (!members.given().containsAll(all)) {
        all.stream().filter(node -> !members.given().contains(node)).forEach(this::lookUp);
        told.onResult(result(all));
      }
    }

    private void lookUp(NodeAddress node) {
      try {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (InetAddress address : InetAddress.getAllByName(node.host())) {
          // The address keeps the host as the user wrote it, for messages.
          addresses.add(
              new InetSocketAddress(
                  InetAddress.getByAddress(node.host(), address.getAddress()), node.port()));
        }
        resolved.put(node, addresses);
      } catch (UnknownHostException e) {
        LOG.debug("cannot resolve {}: {}", node, e.getMessage());
      }
    }

    private ResolutionResult result(List<NodeAddress> all) {
      Map<InetSocketAddress, EquivalentAddressGroup> groups = new LinkedHashMap<>();
      for (NodeAddress node : all) {
        Attributes attributes =
            Attributes.newBuilder()
                .set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, node.authority())
                .set(NodeBalancer.GIVEN, members.given().contains(node))
                .build();
        resolved
            .getOrDefault(node, List.of())
            .forEach(address ->
                groups.putIfAbsent(address, new EquivalentAddressGroup(address, attributes)));
      }
      return ResolutionResult.newBuilder()
          .setAddressesOrError(
              groups.isEmpty()
                  ? StatusOr.fromStatus(noSuchHost(members))
                  : StatusOr.fromValue(List.copyOf(groups.values())))
          .setAttributes(Attributes.newBuilder().set(NodeBalancer.TRANSPORT, transport).build())
          .build();
    }
  }
}
