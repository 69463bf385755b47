// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.quorumkeep.node.state.commit.PayloadBudget;
import io.quorumkeep.node.transport.netty.ConnectionTable;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What the connections of the HTTP plane share. Of the plane's thread only. */
final class HttpConnectionRegistry {
  /** A body up to this size needs no room: the number of connections bounds those. */
  static final int SMALL_BODY = 16 << 10;

  private static final int MAX_BODIES = 8_192;
  private static final long ROOM_BYTES = 32L << 20;
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  private final HttpApiServer.Dependencies deps;
  private final ConnectionTable table;
  private final PayloadBudget trusted = new PayloadBudget(MAX_BODIES, ROOM_BYTES);
  private final PayloadBudget untrusted = new PayloadBudget(MAX_BODIES, ROOM_BYTES);
  private String date = "";

  private final FailedLoginLogger failedLogins;

  HttpConnectionRegistry(HttpApiServer.Dependencies deps) {
    this.failedLogins = new FailedLoginLogger(deps.time());
    this.deps = deps;
    this.table = new ConnectionTable(deps.settings().maxConnections(), deps.observer());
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

  /** Runs once a second. */
  void updateDate() {
    date = DATE.format(deps.time().now());
  }

  /** The header {@code Date}, by which clients of AWS correct their clocks. */
  String date() {
    return date;
  }

  ConnectionTable table() {
    return table;
  }

  FailedLoginLogger failedLogins() {
    return failedLogins;
  }
}
