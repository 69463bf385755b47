// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import io.quorumkeep.dev.cluster.NodeProcess;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Holds a cluster at one moment, so that a fault hits that moment however slow the machine is.
 *
 * <p>The proxies look for the sign of the moment on a node before they pass on any of its bytes.
 * Once a node shows it, they hold back all peer traffic until this is closed. A follower writes an
 * entry before it acknowledges it, so an entry that a {@link LogWatch} waits for cannot be
 * committed unnoticed.
 */
public final class Tripwire implements AutoCloseable {
  private final AtomicReference<NodeProcess> first = new AtomicReference<>();
  private final List<NodeProcess> nodes;
  private final Predicate<NodeProcess> sign;
  private final PeerNetwork.Partition hold;

  /** Arms it. Several threads test the {@code sign} at once, and often. */
  public Tripwire(PeerNetwork network, List<NodeProcess> nodes, Predicate<NodeProcess> sign) {
    this.nodes = nodes;
    this.sign = sign;
    this.hold = network.block(flow -> isTripped(flow.from()));
  }

  /** The node that showed the sign first. This also looks at nodes that send nothing. */
  public Optional<NodeProcess> poll() {
    return nodes.stream().anyMatch(this::isTripped)
        ? Optional.ofNullable(first.get())
        : Optional.empty();
  }

  private boolean isTripped(NodeProcess node) {
    if (first.get() == null && node.isAlive() && sign.test(node)) {
      first.compareAndSet(null, node);
    }
    return first.get() != null;
  }

  /** Lets the traffic go on. It may be called more than once. */
  @Override
  public void close() {
    hold.close();
  }
}
