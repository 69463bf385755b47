// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.console;

import com.google.rpc.Code;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.PrematureChannelClosureException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonMessages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a browser. It has one request at a time, which is checked before its body is
 * read. If the browser leaves, the call to the cluster is cancelled.
 *
 * <p>Only {@link #work} runs on a worker; all fields belong to the thread of the network.
 */
final class BrowserConnection extends SimpleChannelInboundHandler<HttpObject> {
  static final int MAX_BODY_BYTES = 256 << 10;

  private static final Logger log = Logger.getLogger(BrowserConnection.class.getName());

  /** Pages load and ask nothing but the console, run no inline code, and are in no frame. */
  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
              "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                  + " connect-src 'self'; base-uri 'none'; form-action 'none';"
                  + " frame-ancestors 'none'; require-trusted-types-for 'script'",
          "Cross-Origin-Opener-Policy", "same-origin",
          "Cross-Origin-Resource-Policy", "same-origin",
          "X-Content-Type-Options", "nosniff",
          "Referrer-Policy", "no-referrer",
          "Cache-Control", "no-store");

  private final SessionGuard guard;
  private final ConsoleRouter site;
  private final ExecutorService workers;
  private final Duration timeout;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();

  /** The request that is being read. */
  private @Nullable HttpRequest head;

  /** Why it will be refused. The rest of its body is read and dropped. */
  private @Nullable HttpRefusal refusal;

  /** From the end of a request until its response is written. */
  private boolean isAnswering;

  /** What closes a connection that keeps us waiting, or else the work on its request. */
  private @Nullable Future<?> pending;

  /**
   * Makes the handler of a new connection.
   *
   * @param timeout how long the browser has to take a response and to send its next request
   */
  BrowserConnection(
      SessionGuard guard, ConsoleRouter site, ExecutorService workers, Duration timeout) {
    this.guard = guard;
    this.site = site;
    this.workers = workers;
    this.timeout = timeout;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    awaitBrowser(context);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    replacePending(null);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    boolean hasLeft =
        cause instanceof IOException || cause instanceof PrematureChannelClosureException;
    log.log(hasLeft ? Level.FINE : Level.WARNING, "a console connection failed", cause);
    var unused = context.close();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (isAnswering) {
      // No browser sends a request before it has the last response, and we keep no queue.
      var unused = context.close();
      return;
    }
    if (part.decoderResult().isFailure()) {
      isAnswering = true;
      send(
          context, response(HttpRefusal.invalid("", "malformed or oversized HTTP request")), false);
      return;
    }
    if (part instanceof HttpRequest request) {
      begin(request, ((InetSocketAddress) context.channel().localAddress()).getPort());
    }
    if (part instanceof HttpContent content && refusal == null) {
      if (content.content().readableBytes() > MAX_BODY_BYTES - body.size()) {
        String message = "a body may have at most " + MAX_BODY_BYTES + " bytes";
        refusal = refusal(413, Code.RESOURCE_EXHAUSTED, "MESSAGE_TOO_LARGE", message);
      } else {
        body.writeBytes(ByteBufUtil.getBytes(content.content()));
      }
    }
    if (part instanceof LastHttpContent && head != null) {
      end(context, head);
    }
  }

  private void begin(HttpRequest request, int port) {
    head = request;
    refusal = null;
    body.reset();
    try {
      guard.requireOwnSite(request.headers(), port);
      if (ConsoleRouter.needsSecret(request.uri())) {
        guard.requireSecret(request.headers());
      }
    } catch (HttpRefusal e) {
      refusal = e;
    }
  }

  private void end(ChannelHandlerContext context, HttpRequest request) {
    isAnswering = true;
    if (refusal != null) {
      send(context, response(refusal), false);
      return;
    }
    byte[] bytes = body.toByteArray();
    try {
      replacePending(
          workers.submit(() -> {
            FullHttpResponse response = work(request, bytes);
            boolean keep = HttpUtil.isKeepAlive(request);
            context.executor().execute(() -> send(context, response, keep));
          }));
    } catch (RejectedExecutionException e) {
      String message = "the console is busy; try again";
      send(context, response(refusal(429, Code.RESOURCE_EXHAUSTED, "OVERLOADED", message)), false);
    }
  }

  private FullHttpResponse work(HttpRequest request, byte[] bytes) {
    try {
      return response(200, site.answer(decode(request, bytes)));
    } catch (HttpRefusal e) {
      return response(e);
    } catch (RuntimeException e) {
      log.log(Level.WARNING, "the console failed to answer a request", e);
      return response(
          refusal(500, Code.INTERNAL, "INTERNAL", "the console failed; see its output"));
    }
  }

  private static BrowserRequest decode(HttpRequest request, byte[] bytes) {
    QueryStringDecoder address =
        QueryStringDecoder.builder().semicolonIsNormalChar(true).build(request.uri());
    try {
      return new BrowserRequest(
          request.method().name(), address.rawPath(), address.parameters(), bytes);
    } catch (IllegalArgumentException e) {
      throw HttpRefusal.invalid("", "a % in the query must be followed by two hex digits");
    }
  }

  private void send(ChannelHandlerContext context, FullHttpResponse response, boolean keep) {
    if (!context.channel().isActive()) {
      return;
    }
    HttpUtil.setKeepAlive(response, keep);
    awaitBrowser(context);
    var unused =
        context
            .writeAndFlush(response)
            .addListener(written -> {
              if (keep && written.isSuccess()) {
                isAnswering = false;
              } else {
                var unusedClosing = context.close();
              }
            });
  }

  private void awaitBrowser(ChannelHandlerContext context) {
    Runnable close =
        () -> {
          var unused = context.close();
        };
    replacePending(context.executor().schedule(close, timeout.toNanos(), TimeUnit.NANOSECONDS));
  }

  private void replacePending(@Nullable Future<?> next) {
    if (pending != null) {
      pending.cancel(true);
    }
    pending = next;
  }

  private static HttpRefusal refusal(int httpCode, Code code, String reason, String message) {
    return new HttpRefusal(httpCode, HttpRefusal.status(code, reason, message, Map.of()));
  }

  private static FullHttpResponse response(HttpRefusal refused) {
    FullHttpResponse response =
        response(refused.httpCode(), ResponseBody.json(JsonMessages.write(refused.status())));
    refused.headers().forEach(response.headers()::set);
    return response;
  }

  private static FullHttpResponse response(int httpCode, ResponseBody content) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(httpCode),
            Unpooled.wrappedBuffer(content.bytes()));
    HEADERS.forEach(response.headers()::set);
    response.headers().set("Content-Type", content.type());
    response.headers().setInt("Content-Length", content.bytes().length);
    return response;
  }
}
