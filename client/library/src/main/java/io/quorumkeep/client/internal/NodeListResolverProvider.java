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
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Resolves {@code quorumkeep:///} to every address of every node that the client was given.
 *
 * <p>gRPC's own resolvers accept only one host name. Here each address is a group of its own, so
 * that {@code round_robin} uses all of them. It keeps the host that the user wrote for the node,
 * and the certificate of the node is checked against that host.
 */
final class NodeListResolverProvider extends NameResolverProvider {
  static final String SCHEME = "quorumkeep";

  /** The nodes, which the channel hands over beside its target. */
  static final NameResolver.Args.Key<List<NodeAddress>> NODES =
      NameResolver.Args.Key.create("quorumkeep-nodes");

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
    List<NodeAddress> nodes = args.getArg(NODES);
    if (!SCHEME.equals(target.getScheme()) || nodes == null) {
      return null;
    }
    Executor executor = args.getOffloadExecutor();
    return new NodeListResolver(nodes, executor == null ? Runnable::run : executor);
  }

  /** Looks the hosts up again whenever the channel lost a connection. */
  private static final class NodeListResolver extends NameResolver {
    private final List<NodeAddress> nodes;
    private final Executor lookups;
    private @Nullable Listener2 listener;

    NodeListResolver(List<NodeAddress> nodes, Executor lookups) {
      this.nodes = nodes;
      this.lookups = lookups;
    }

    @Override
    public String getServiceAuthority() {
      return nodes.get(0).authority();
    }

    @Override
    public void start(Listener2 newListener) {
      listener = newListener;
      refresh();
    }

    @Override
    public void refresh() {
      FrameLogSuppressor
          .install(); // The application may have replaced it since the last connection.
      Listener2 told = listener;
      if (told != null) {
        lookups.execute(() -> told.onResult(lookUpAll()));
      }
    }

    @Override
    public void shutdown() {}

    private ResolutionResult lookUpAll() {
      List<EquivalentAddressGroup> groups = new ArrayList<>();
      List<String> unknown = new ArrayList<>();
      for (NodeAddress node : nodes) {
        try {
          for (InetAddress address : InetAddress.getAllByName(node.host())) {
            groups.add(
                new EquivalentAddressGroup(
                    new InetSocketAddress(
                        // The address keeps the host as the user wrote it, for messages.
                        InetAddress.getByAddress(node.host(), address.getAddress()), node.port()),
                    Attributes.newBuilder()
                        .set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, node.authority())
                        .build()));
          }
        } catch (UnknownHostException e) {
          unknown.add(node.host());
        }
      }
      StatusOr<List<EquivalentAddressGroup>> result =
          groups.isEmpty()
              ? StatusOr.fromStatus(
                  Status.UNAVAILABLE.withDescription("no such host: " + String.join(", ", unknown)))
              : StatusOr.fromValue(groups);
      return ResolutionResult.newBuilder().setAddressesOrError(result).build();
    }
  }
}
