// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.quorumkeep.client.server.SingleRequestConnection;

/** One probe or scrape. Its caller is not authenticated, so it never causes a use of the key. */
final class ProbeConnection extends SingleRequestConnection {
  private final KeyHealthCheck check;
  private final KmsMetrics metrics;

  ProbeConnection(KeyHealthCheck check, KmsMetrics metrics) {
    this.check = check;
    this.metrics = metrics;
  }

  @Override
  protected void answer(ChannelHandlerContext context, FullHttpRequest request) {
    Channel channel = context.channel();
    switch (request.method() + " " + request.uri().split("\\?", 2)[0]) {
      case "GET /livez" -> reply(channel, 200, PLAIN_TEXT, "ok\n");
      case "GET /readyz" -> {
        String health = check.last().getHealthz();
        reply(
            channel, health.equals(KeyHealthCheck.HEALTHY) ? 200 : 503, PLAIN_TEXT, health + "\n");
      }
      case "GET /metrics" -> reply(channel, 200, KmsMetrics.CONTENT_TYPE, metrics.scrape());
      default ->
          reply(channel, 404, PLAIN_TEXT, "the endpoints are GET /livez, /readyz and /metrics\n");
    }
  }
}
