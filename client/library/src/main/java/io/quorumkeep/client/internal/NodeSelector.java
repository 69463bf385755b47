// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.v1.GetNodeStatusResponse;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the connected nodes gets an attempt, for both transports. Thread-safe.
 *
 * <p>A node that has just started is slow until the JIT has compiled its code, and that needs
 * calls. So its share starts small and grows with its uptime (slow start).
 */
final class NodeSelector {
  /** Unless it has another reason, a client probes only after this many calls. */
  static final int CALLS_BEFORE_PROBING = 100;

  private static final double MIN_WEIGHT = 0.005;

  /** The client leaves its site while the nodes there are this much less far into their warm-up. */
  private static final double MAX_SITE_LAG = 0.5;

  private final MemberList members;
  private final String site;
  private final Map<InetSocketAddress, NodeState> nodes = new LinkedHashMap<>();

  /** Stride scheduling: the lowest is picked, and advances by the inverse of its weight. */
  private final Map<NodeState, Double> nextTurns = new HashMap<>();

  private Set<InetSocketAddress> given = Set.of();
  private double turn;
  private int callsUntilProbing;

  /** The site is that of the client, or empty. */
  NodeSelector(MemberList members, String site) {
    this.members = members;
    this.site = site;
    this.callsUntilProbing = members.discovers() || !site.isEmpty() ? 0 : CALLS_BEFORE_PROBING;
  }

  MemberList members() {
    return members;
  }

  /**
   * Forgets what it knew of all other nodes, because they may come back as new processes.
   *
   * @param givenAddresses what the addresses that the user gave resolve to
   */
  synchronized void setConnected(
      Collection<InetSocketAddress> connected,
      Collection<InetSocketAddress> givenAddresses,
      long now) {
    given = Set.copyOf(givenAddresses);
    nodes.keySet().retainAll(connected);
    connected.forEach(address -> nodes.putIfAbsent(address, new NodeState(address, now)));
    nextTurns.keySet().retainAll(nodes.values());
  }

  synchronized void enableProbes() {
    callsUntilProbing = 0;
  }

  /** The nodes to ask for their status now. Each must be followed by {@link #probed}. */
  synchronized List<NodeState> dueForProbe(long now) {
    return callsUntilProbing > 0
        ? List.of()
        : matching(nodes.values(), node -> node.beginProbe(now));
  }

  /** Takes a node's status, or null if it gave none. Returns whether the members have changed. */
  synchronized boolean probed(NodeState node, @Nullable GetNodeStatusResponse status, long now) {
    node.probed(status, now);
    return status != null && members.learn(status, isGiven(node));
  }

  /**
   * Assigns a node to an attempt. Null if it may use none of the connected ones.
   *
   * @param hasRoom whether a ready node can take another call
   * @param preferred decides among equally healthy nodes
   */
  synchronized @Nullable NodeState pick(
      Route.Leg leg, Predicate<NodeState> hasRoom, Predicate<NodeState> preferred, long now) {
    Route route = leg.route();
    boolean isRetry = leg.number() > 1;
    callsUntilProbing = isRetry ? 0 : Math.max(0, callsUntilProbing - 1);
    // Whoever gives one address and asks about a node means that node.
    boolean isPinned = route.isNodeSpecific() && members.given().size() == 1;
    List<NodeState> usable =
        matching(
            nodes.values(),
            node ->
                isGiven(node)
                    || (!isPinned && node.hasRecentStatus(now) && members.admits(node.status())));
    if (usable.isEmpty()) {
      return null;
    }
    List<NodeState> candidates = isRetry ? forRetry(usable, route, now) : usable;
    candidates = narrow(candidates, node -> !node.isSilent(now));
    candidates = narrow(candidates, NodeState::isReady);
    candidates = narrow(candidates, hasRoom);

    candidates = narrow(candidates, node -> !node.hasFailedLately(now));
    if (prefersSite(usable, now)) {
      // Every second attempt avoids the site, because all of it may be cut off.
      candidates = narrow(candidates, node -> isNearby(node) == (leg.number() % 2 == 1));
    }
    candidates = narrow(candidates, node -> !isAlias(node, usable));
    NodeState picked = takeTurn(narrow(candidates, preferred), now);
    picked.called(now);
    leg.assign(picked, leg.number() < usable.size());
    return picked;
  }

  private static List<NodeState> forRetry(List<NodeState> usable, Route route, long now) {
    List<NodeState> awaited = matching(usable, route::isWaitingFor);
    List<NodeState> others =
        narrow(usable, node -> awaited.stream().noneMatch(each -> isSameNode(each, node)));
    List<NodeState> responsive = narrow(others, node -> !node.isSilent(now));
    long fewest = responsive.stream().mapToLong(route::attemptsAt).min().orElseThrow();
    return narrow(responsive, node -> route.attemptsAt(node) == fewest);
  }

  private NodeState takeTurn(List<NodeState> candidates, long now) {
    NodeState picked = Collections.min(candidates, Comparator.comparingDouble(this::nextTurn));
    double warmth = picked.warmth(now);
    turn = nextTurn(picked);
    nextTurns.put(picked, turn + 1 / Math.max(MIN_WEIGHT, warmth * warmth));
    return picked;
  }

  private double nextTurn(NodeState node) {
    return Math.max(turn, nextTurns.getOrDefault(node, turn));
  }

  private boolean isGiven(NodeState node) {
    return given.contains(node.address());
  }

  /**
   * Whether a given address, such as a load balancer's, leads to a node that is also reached
   * directly.
   */
  private boolean isAlias(NodeState node, List<NodeState> usable) {
    return isGiven(node)
        && usable.stream().anyMatch(other -> !isGiven(other) && isSameNode(node, other));
  }

  private static boolean isSameNode(NodeState one, NodeState other) {
    String name = one.status().getNode();
    return one.equals(other) || (!name.isEmpty() && name.equals(other.status().getNode()));
  }

  private boolean isNearby(NodeState node) {
    return site.equals(node.status().getSite());
  }

  private boolean prefersSite(List<NodeState> usable, long now) {
    if (site.isEmpty()) {
      return false;
    }
    double nearby = -1;
    double anywhere = 0;
    for (NodeState node : matching(usable, NodeState::isReady)) {
      anywhere = Math.max(anywhere, node.warmth(now));
      nearby = isNearby(node) ? Math.max(nearby, node.warmth(now)) : nearby;
    }
    return anywhere - nearby <= MAX_SITE_LAG;
  }

  /** The nodes that match, or all if none does. */
  private static List<NodeState> narrow(List<NodeState> all, Predicate<NodeState> wanted) {
    List<NodeState> matching = matching(all, wanted);
    return matching.isEmpty() ? all : matching;
  }

  private static List<NodeState> matching(Collection<NodeState> all, Predicate<NodeState> wanted) {
    List<NodeState> matching = new ArrayList<>(all);
    matching.removeIf(wanted.negate());
    return matching;
  }
}
