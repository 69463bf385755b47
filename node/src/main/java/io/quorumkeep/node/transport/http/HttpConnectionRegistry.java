// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.quorumkeep.node.state.commit.PayloadBudget;
import java.net.InetAddress;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The open connections of the HTTP plane, and the memory budget for their request bodies. Of the
 * plane's thread only.
 *
 * <p>Anybody can connect, so callers are told apart by their addresses. When all places are taken,
 * the address that holds the most gives one up. So nobody can keep others out by holding places.
 */
final class HttpConnectionRegistry {
  /** A body up to this size needs no room: the number of connections bounds those. */
  static final int SMALL_BODY = 16 << 10;

  private static final int MAX_BODIES = 8_192;
  private static final long ROOM_BYTES = 32L << 20;
  private static final int IPV6_NETWORK_BYTES = 8;
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  private final HttpApiServer.Dependencies deps;
  private final Map<String, Set<HttpConnection>> byCaller = new HashMap<>();
  private final PayloadBudget trusted = new PayloadBudget(MAX_BODIES, ROOM_BYTES);
  private final PayloadBudget untrusted = new PayloadBudget(MAX_BODIES, ROOM_BYTES);
  private final CompletableFuture<@Nullable Void> drained = new CompletableFuture<>();
  private int total;
  private boolean draining;
  private String date = "";

  private final FailedLoginLogger failedLogins;

  HttpConnectionRegistry(HttpApiServer.Dependencies deps) {
    this.failedLogins = new FailedLoginLogger(deps.time());
    this.deps = deps;
  }

  /** Who a connection counts for. With IPv6, one machine has a whole network of addresses. */
  static String callerAt(InetAddress address) {
    byte[] bytes = address.getAddress();
    return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, IPV6_NETWORK_BYTES));
  }

  /** Takes a place for a connection. False if there is none. */
  boolean enter(HttpConnection connection) {
    if (draining) {
      return false;
    }
    if (total >= deps.settings().maxConnections()) {
      deps.observer().connectionRefused();
      if (!makePlace(byCaller.getOrDefault(connection.caller(), Set.of()))) {
        return false;
      }
    }
    byCaller.computeIfAbsent(connection.caller(), none -> new LinkedHashSet<>()).add(connection);
    total++;
    return true;
  }

  /** Closes the connection that can be spared best. One that waits for the cluster cannot. */
  private boolean makePlace(Set<HttpConnection> own) {
    Set<HttpConnection> most = Collections.max(byCaller.values(), Comparator.comparing(Set::size));
    boolean holdsMost = own.size() >= most.size();
    Optional<HttpConnection> spared =
        (holdsMost ? own : most)
            .stream()
                .filter(each -> !holdsMost || !each.isAnswering())
                .min(
                    Comparator.comparing(HttpConnection::isAnswering)
                        .thenComparingLong(HttpConnection::lastUsed));
    spared.ifPresent(
        each -> {
          leave(each);
          each.close();
        });
    return spared.isPresent();
  }

  /** Gives a place back. May be called twice. */
  void leave(HttpConnection connection) {
    Set<HttpConnection> own = byCaller.get(connection.caller());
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

  /**
   * Takes room for a body. Null if there is none.
   *
   * @param isTrusted whether it is a response, or comes with a client certificate. Those have room
   *     of their own, which strangers cannot fill
   */
  PayloadBudget.@Nullable Reservation room(
      HttpConnection connection, boolean isTrusted, int bytes) {
    PayloadBudget bodies = isTrusted ? trusted : untrusted;
    return bytes <= SMALL_BODY ? () -> {} : bodies.take(connection.caller(), bytes);
  }

  /** Closes the connections whose callers are too slow. Runs once a second. */
  void sweep() {
    date = DATE.format(deps.time().now());
    all().stream().filter(HttpConnection::isOverdue).forEach(HttpConnection::close);
  }

  /** The header {@code Date}, by which clients of AWS correct their clocks. */
  String date() {
    return date;
  }

  /** Closes idle connections now, and the others after their responses. */
  void drain() {
    draining = true;
    all().stream().filter(HttpConnection::isIdle).forEach(HttpConnection::close);
    if (total == 0) {
      drained.complete(null);
    }
  }

  /** Done when the last connection has ended after {@link #drain}. For any thread. */
  CompletableFuture<@Nullable Void> drained() {
    return drained;
  }

  boolean isDraining() {
    return draining;
  }

  private List<HttpConnection> all() {
    return byCaller.values().stream().flatMap(Set::stream).toList();
  }

  FailedLoginLogger failedLogins() {
    return failedLogins;
  }
}
