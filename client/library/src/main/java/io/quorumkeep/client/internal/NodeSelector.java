// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.v1.GetNodeStatusResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the connected nodes gets a call. Not thread-safe.
 *
 * <p>Calls go to the ready nodes in the client's site, or else to all ready nodes, or else to all.
 * A node that has just started is slow until the JIT has compiled its code, and that needs calls.
 * So its share starts small and grows with its uptime (slow start).
 *
 * @param <N> identifies a node
 */
final class NodeSelector<N> {
  private static final long WARM_NANOS = Duration.ofMinutes(2).toNanos();
  private static final double MIN_WEIGHT = 0.005;

  /** The client leaves its site while the nodes there are this much less far into their warm-up. */
  private static final double MAX_SITE_LAG = 0.5;

  private static final long PROBE_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long UNREADY_PROBE_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  private final Map<N, Node> nodes = new LinkedHashMap<>();
  private @Nullable Node last;
  private double turn;

  private final class Node {
    private final N id;
    private boolean ready;
    private boolean nearby;
    private boolean offloaded;
    private long startedNanos;
    private boolean probing;
    private long nextProbeNanos;

    /** Stride scheduling: the lowest is picked, and advances by the inverse of its weight. */
    private double nextTurn;

    Node(N id, long now) {
      this.id = id;
      this.startedNanos = now - WARM_NANOS;
      this.nextProbeNanos = now;
    }

    /** From 0 at its start to 1. */
    double warmth(long now) {
      return Math.min(1, (double) (now - startedNanos) / WARM_NANOS);
    }
  }

  /** Forgets what it knew of all other nodes, because they may come back as new processes. */
  void setConnected(Collection<N> connected, long now) {
    nodes.keySet().retainAll(connected);
    connected.forEach(id -> nodes.putIfAbsent(id, new Node(id, now)));
  }

  /** The nodes to ask for their status now. Each must be followed by {@link #probed}. */
  List<N> dueForProbe(long now) {
    List<N> due = new ArrayList<>();
    for (Node node : nodes.values()) {
      if (!node.probing && now - node.nextProbeNanos >= 0) {
        node.probing = true;
        due.add(node.id);
      }
    }
    return due;
  }

  /**
   * Takes a node's status. An older build, which reports no uptime, counts as warm.
   *
   * @param status null if it did not respond
   * @param site of the client; empty for none
   */
  void probed(N id, @Nullable GetNodeStatusResponse status, String site, long now) {
    Node node = nodes.get(id);
    if (node == null) {
      return;
    }
    node.probing = false;
    node.ready = status != null && status.getProblemsCount() == 0;
    node.nearby = status != null && !site.isEmpty() && site.equals(status.getSite());
    node.offloaded = status != null && status.getOffloaded();
    node.nextProbeNanos = now + (node.ready ? PROBE_INTERVAL_NANOS : UNREADY_PROBE_INTERVAL_NANOS);
    if (status != null && status.hasUptime()) {
      double uptimeNanos = status.getUptime().getSeconds() * 1e9 + status.getUptime().getNanos();
      node.startedNanos = now - (long) Math.max(0, Math.min(uptimeNanos, (double) WARM_NANOS));
    }
  }

  /**
   * Picks the node for a call. At least one must be connected.
   *
   * @param elsewhere avoids the client's site, or else the node that was picked last
   */
  N pick(boolean elsewhere, long now) {
    return pick(elsewhere, node -> true, now);
  }

  /** As {@link #pick}, for a batch of retrievals: avoids a leader that asks for it. */
  N pickForBatch(boolean elsewhere, long now) {
    return pick(elsewhere, node -> !node.offloaded, now);
  }

  private N pick(boolean elsewhere, Predicate<Node> preferred, long now) {
    List<Node> candidates = List.copyOf(nodes.values());
    if (prefersSite(now)) {
      candidates = narrow(candidates, node -> (node.nearby && node.ready) != elsewhere);
    } else if (elsewhere) {
      candidates = narrow(candidates, node -> !node.equals(last));
    }
    candidates = narrow(narrow(candidates, node -> node.ready), preferred);
    Node picked = candidates.get(0);
    for (Node node : candidates) {
      node.nextTurn = Math.max(node.nextTurn, turn);
      picked = node.nextTurn < picked.nextTurn ? node : picked;
    }
    double warmth = picked.warmth(now);
    turn = picked.nextTurn;
    picked.nextTurn += 1 / Math.max(MIN_WEIGHT, warmth * warmth);
    last = picked;
    return picked.id;
  }

  private boolean prefersSite(long now) {
    double nearby = -1;
    double anywhere = 0;
    for (Node node : nodes.values()) {
      if (node.ready) {
        anywhere = Math.max(anywhere, node.warmth(now));
        nearby = node.nearby ? Math.max(nearby, node.warmth(now)) : nearby;
      }
    }
    return anywhere - nearby <= MAX_SITE_LAG;
  }

  /** The nodes that match, or all if none does. */
  private List<Node> narrow(List<Node> all, Predicate<Node> wanted) {
    List<Node> matching = new ArrayList<>(all);
    matching.removeIf(wanted.negate());
    return matching.isEmpty() ? all : matching;
  }
}
