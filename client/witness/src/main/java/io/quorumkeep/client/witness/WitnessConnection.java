// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMethod;
import io.quorumkeep.client.server.SingleRequestConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One connection to a witness. */
final class WitnessConnection extends SingleRequestConnection {
  private static final Pattern LAST_CHECKPOINT = Pattern.compile("/([0-9a-f]{64})/checkpoint");
  private static final Pattern NAMED = Pattern.compile("/named/([0-9a-f]{64})");
  private static final Pattern NO_NAME_OR_HASH = Pattern.compile("([0-9a-f]{64})?");
  private static final String NAME_HEADER = "Quorumkeep-Cluster";

  private final Witness witness;
  private final Executor signing;

  WitnessConnection(Witness witness, Executor signing) {
    this.witness = witness;
    this.signing = signing;
  }

  @Override
  protected void answer(ChannelHandlerContext context, FullHttpRequest request) {
    Channel channel = context.channel();
    Matcher last = LAST_CHECKPOINT.matcher(request.uri());
    Matcher named = NAMED.matcher(request.uri());
    String nameHash = request.headers().get(NAME_HEADER, "");
    if (!NO_NAME_OR_HASH.matcher(nameHash).matches()) {
      String problem = NAME_HEADER + " must be a SHA-256 hash in lowercase hex\n";
      reply(channel, new WitnessResponse(WitnessResponse.MALFORMED, problem));
    } else if (request.method().equals(HttpMethod.GET) && named.matches()) {
      reply(channel, witness.named(named.group(1)));
    } else if (request.method().equals(HttpMethod.GET) && last.matches()) {
      reply(channel, witness.checkpoint(last.group(1)));
    } else if (request.method().equals(HttpMethod.POST)
        && request.uri().equals("/add-checkpoint")) {
      sign(context, request, body -> witness.add(body, nameHash));
    } else if (request.method().equals(HttpMethod.POST) && request.uri().equals("/add-successor")) {
      sign(context, request, witness::addSuccessor);
    } else {
      // Not 404, which a node with a wrong URL would take for "nothing was signed yet".
      String paths = "a witness serves POST /add-checkpoint and GET /ORIGIN-HASH/checkpoint\n";
      reply(channel, new WitnessResponse(WitnessResponse.MALFORMED, paths));
    }
  }

  private void sign(
      ChannelHandlerContext context,
      FullHttpRequest request,
      Function<String, WitnessResponse> handler) {
    String body = request.content().toString(UTF_8);
    Channel channel = context.channel();
    // The connection keeps its place until it is answered, so one caller cannot fill the queue.
    channel.config().setAutoRead(false);
    try {
      var unused =
          CompletableFuture.runAsync(
                  () -> {
                    if (channel.isActive()) {
                      reply(channel, handler.apply(body));
                    }
                  },
                  signing)
              .exceptionally(failure -> {
                exceptionCaught(context, failure);
                return null;
              });
    } catch (RejectedExecutionException e) {
      reply(
          channel,
          new WitnessResponse(WitnessResponse.UNAVAILABLE, "the witness is busy; try again\n"));
    }
  }

  private static void reply(Channel channel, WitnessResponse reply) {
    reply(channel, reply.status(), reply.contentType(), reply.body());
  }
}
