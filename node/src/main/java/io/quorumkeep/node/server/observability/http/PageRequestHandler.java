// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability.http;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMethod;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import io.grpc.netty.shaded.io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One connection: one request, one answer, each within its time, and the end. */
final class PageRequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  private final Channel client;
  private final Map<String, AsyncPageRenderer> pages;
  private final Duration timeout;
  private @Nullable ScheduledFuture<?> end;
  private @Nullable AsyncPageRenderer asked;
  private boolean heard;

  /**
   * @param timeout with the client while it sends its request, and again while it takes the
   *     response
   */
  PageRequestHandler(Channel client, Map<String, AsyncPageRenderer> pages, Duration timeout) {
    this.client = client;
    this.pages = pages;
    this.timeout = timeout;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    endSoon();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    if (heard) {
      return; // It arrived together with the first: one request is all that is answered.
    }
    heard = true;
    client.config().setAutoRead(false);
    stayOpen();
    if (request.decoderResult().isFailure()) {
      answer(PageResponse.text(PageResponse.MALFORMED, "not an HTTP request\n"));
      return;
    }
    AsyncPageRenderer page = find(request.uri());
    if (page == null) {
      answer(PageResponse.notFound());
    } else if (!request.method().equals(HttpMethod.GET)) {
      answer(PageResponse.text(PageResponse.NOT_ALLOWED, "only GET\n"));
    } else {
      asked = page;
      page.ask(this);
    }
  }

  /** {@code ?verbose} asks for the longer form of a page, if it has one. */
  private @Nullable AsyncPageRenderer find(String uri) {
    QueryStringDecoder address = new QueryStringDecoder(uri);
    AsyncPageRenderer verbose =
        address.parameters().containsKey("verbose") ? pages.get(address.path() + "?verbose") : null;
    return verbose == null ? pages.get(address.path()) : verbose;
  }

  private void answer(PageResponse page) {
    answer(page, Unpooled.wrappedBuffer(page.body()));
  }

  /** Sends the response, if the client is still there, and ends the connection. */
  void answer(PageResponse page, ByteBuf body) {
    DefaultFullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(page.status()), body);
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, page.contentType())
        .set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes())
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
        .set("X-Content-Type-Options", "nosniff")
        .set(HttpHeaderNames.CONNECTION, "close");
    if (page.status() == PageResponse.NOT_ALLOWED) {
      response.headers().set(HttpHeaderNames.ALLOW, "GET");
    }
    endSoon();
    var unused = client.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    stayOpen();
    if (asked != null) {
      asked.forget(this);
    }
  }

  /** Such as a reset by the client: nobody is left to be told. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    hangUp();
  }

  private void endSoon() {
    end = client.eventLoop().schedule(this::hangUp, timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void hangUp() {
    var unused = client.close();
  }

  private void stayOpen() {
    if (end != null) {
      end.cancel(false);
    }
  }
}
