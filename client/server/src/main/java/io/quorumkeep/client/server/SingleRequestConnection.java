// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.DecoderException;
import io.grpc.netty.shaded.io.netty.handler.codec.PrematureChannelClosureException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObjectAggregator;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/** A connection that carries one request of HTTP, and one answer in text. */
public abstract class SingleRequestConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
  protected static final String PLAIN_TEXT = "text/plain; charset=utf-8";

  private static final Logger LOG = Logger.getLogger(SingleRequestConnection.class.getName());

  private boolean hasRequest;

  /**
   * Takes a new connection over.
   *
   * @param timeout from the first byte of the connection to its last
   */
  public final void serve(Channel channel, int maxBodyBytes, Duration timeout) {
    Runnable end =
        () -> {
          var unusedClosing = channel.close();
        };
    Future<?> deadline =
        channel.eventLoop().schedule(end, timeout.toMillis(), TimeUnit.MILLISECONDS);
    var unused = channel.closeFuture().addListener(closed -> deadline.cancel(false));
    channel
        .pipeline()
        .addLast(new HttpServerCodec(), new HttpObjectAggregator(maxBodyBytes, true), this);
  }

  /** Has {@link #reply} called, now or later. It runs on the thread of the network. */
  protected abstract void answer(ChannelHandlerContext context, FullHttpRequest request);

  @Override
  protected final void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    if (hasRequest) {
      return;
    }
    hasRequest = true;
    if (request.decoderResult().isSuccess()) {
      answer(context, request);
    } else {
      reply(context.channel(), 400, PLAIN_TEXT, "not an HTTP request\n");
    }
  }

  /** Sends the response, and closes the connection. */
  protected static void reply(Channel channel, int status, String contentType, String body) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status),
            Unpooled.copiedBuffer(body, UTF_8));
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, contentType)
        .setInt(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
        .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    var unused = channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    boolean isOfCaller =
        failure instanceof IOException
            || failure instanceof DecoderException
            || failure instanceof PrematureChannelClosureException;
    LOG.log(isOfCaller ? Level.FINE : Level.WARNING, "a request failed", failure);
    var unused = context.close();
  }
}
