// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.server;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * The handler of a listening channel that closes new connections while too many are open. The
 * listener and its connections must share one thread.
 */
public final class ConnectionLimiter extends ChannelInboundHandlerAdapter {
  private final int ofAll;
  private final int ofOneCaller;
  private final Map<String, Integer> open = new HashMap<>();

  /** Callers differ by their IP address. All callers of a local socket count as one. */
  public ConnectionLimiter(int ofAll, int ofOneCaller) {
    this.ofAll = ofAll;
    this.ofOneCaller = ofOneCaller;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    Channel connection = (Channel) accepted;
    String caller =
        connection.remoteAddress() instanceof InetSocketAddress address
            ? address.getAddress().getHostAddress()
            : "";
    if (open.getOrDefault(caller, 0) >= ofOneCaller
        || open.values().stream().mapToInt(count -> count).sum() >= ofAll) {
      // It has no thread yet, which the usual way to close would need.
      connection.unsafe().closeForcibly();
      return;
    }
    open.merge(caller, 1, Integer::sum);
    var unused =
        connection
            .closeFuture()
            .addListener(closed ->
                open.computeIfPresent(caller, (key, count) -> count > 1 ? count - 1 : null));
    context.fireChannelRead(connection);
  }
}
