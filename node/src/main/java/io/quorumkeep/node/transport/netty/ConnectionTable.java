// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The open connections of a plane that serves one request at a time on each. Of the plane's thread
 * only.
 *
 * <p>Anybody can connect, so callers are told apart by their addresses. When all places are taken,
 * the address that holds the most gives one up. So nobody can keep others out by holding places.
 */
public final class ConnectionTable {
  private static final int IPV6_NETWORK_BYTES = 8;

  private final int capacity;
  private final CallObserver observer;
  private final Map<String, Set<Connection>> byCaller = new HashMap<>();
  private final CompletableFuture<@Nullable Void> drained = new CompletableFuture<>();
  private int total;
  private boolean draining;

  /** What the table must know of a connection. */
  public interface Connection {
    /** Who it counts for: see {@link #callerAt}. */
    String caller();

    /** What reads it, after TLS. */
    List<ChannelHandler> handlers();

    long lastUsed();

    boolean isIdle();

    /** Whether it waits for the cluster. */
    boolean isAnswering();

    /** Whether it has waited for its caller too long. The gateway bounds its own time. */
    boolean isOverdue();

    void close();
  }

  public ConnectionTable(int capacity, CallObserver observer) {
    this.capacity = capacity;
    this.observer = observer;
  }

  /** Who a connection counts for. With IPv6, one machine has a whole network of addresses. */
  public static String callerAt(InetAddress address) {
    byte[] bytes = address.getAddress();
    return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, IPV6_NETWORK_BYTES));
  }

  /** Takes a place for a connection. False if there is none. */
  boolean enter(Connection connection) {
    if (draining) {
      return false;
    }
    if (total >= capacity) {
      observer.connectionRefused();
      if (!makePlace(byCaller.getOrDefault(connection.caller(), Set.of()))) {
        return false;
      }
    }
    byCaller.computeIfAbsent(connection.caller(), none -> new LinkedHashSet<>()).add(connection);
    total++;
    return true;
  }

  /** Closes the connection that can be spared best. One that waits for the cluster cannot. */
  private boolean makePlace(Set<Connection> own) {
    Set<Connection> most = Collections.max(byCaller.values(), Comparator.comparingInt(Set::size));
    boolean holdsMost = own.size() >= most.size();
    Optional<Connection> spared =
        (holdsMost ? own : most)
            .stream()
                .filter(each -> !holdsMost || !each.isAnswering())
                .min(
                    Comparator.comparing(Connection::isAnswering)
                        .thenComparingLong(Connection::lastUsed));
    spared.ifPresent(each -> {
      leave(each);
      each.close();
    });
    return spared.isPresent();
  }

  /** Gives a place back. May be called twice. */
  void leave(Connection connection) {
    Set<Connection> own = byCaller.get(connection.caller());
    if (own != null && own.remove(connection)) {
      total--;
      if (own.isEmpty()) {
        byCaller.remove(connection.caller());
      }
    }
    if (draining && total == 0) {
      drained.complete(null);
    }
  }

  /** Closes the connections whose callers are too slow. */
  void sweep() {
    all().stream().filter(Connection::isOverdue).forEach(Connection::close);
  }

  /** Closes idle connections now, and the others after their responses. */
  void drain() {
    draining = true;
    all().stream().filter(Connection::isIdle).forEach(Connection::close);
    if (total == 0) {
      drained.complete(null);
    }
  }

  /** Done when the last connection has ended after {@link #drain}. For any thread. */
  CompletableFuture<@Nullable Void> drained() {
    return drained;
  }

  public boolean isDraining() {
    return draining;
  }

  private List<Connection> all() {
    return byCaller.values().stream().flatMap(Set::stream).toList();
  }
}
