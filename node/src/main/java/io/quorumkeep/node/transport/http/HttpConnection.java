// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.TooLongFrameException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpDecoderConfig;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.api.auth.ClientCaBinding;
import io.quorumkeep.node.api.auth.SpiffeIdExtractor;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.state.commit.PayloadBudget;
import io.quorumkeep.node.transport.netty.ConnectionTable;
import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.node.transport.netty.ReloadingSslContext;
import io.quorumkeep.node.transport.netty.SourceAddresses;
import io.quorumkeep.node.transport.netty.TlsListener;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * One connection of the HTTP plane. It has one request at a time: what comes meanwhile waits, and
 * no more is read until the caller has taken its response.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter
    implements ConnectionTable.Connection {

  /** Longer than clients keep idle connections, so that they are the ones who close. */
  private static final Duration IDLE = Duration.ofMinutes(2);

  private enum Step {
    IDLE,
    RECEIVING,
    ANSWERING,
    SENDING,
    /** A request was refused before its end. Closing at once would lose the response on its way. */
    DISCARDING
  }

  private final SocketChannel channel;
  private final HttpConnectionRegistry connections;
  private final SpiffeIdExtractor identity;
  private final ReloadingSslContext tls;
  private final HttpApiServer.Dependencies deps;
  private final String caller;
  private final long opened;
  private final Queue<HttpObject> waiting = new ArrayDeque<>(0);
  private @Nullable HttpPeer peer;
  private @Nullable Exchange exchange;
  private Step step = Step.IDLE;
  private long stepBegan;

  /** A request until its response is there. */
  private record Exchange(HttpCall call, RequestBody body, boolean keepsAlive, long began) {}

  HttpConnection(
      SocketChannel channel,
      HttpConnectionRegistry connections,
      SpiffeIdExtractor identity,
      ReloadingSslContext tls,
      HttpApiServer.Dependencies deps) {
    this.channel = channel;
    this.connections = connections;
    this.identity = identity;
    this.tls = tls;
    this.deps = deps;
    this.caller = ConnectionTable.callerAt(ProxyProtocol.callerOf(channel).getAddress());
    this.opened = deps.time().nanos();
    this.stepBegan = opened;
  }

  @Override
  public List<ChannelHandler> handlers() {
    HttpDecoderConfig limits =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(HttpApiServer.MAX_HEAD_BYTES)
            .setMaxHeaderSize(HttpApiServer.MAX_HEAD_BYTES);
    return List.of(new HttpServerCodec(limits), this);
  }

  @Override
  public String caller() {
    return caller;
  }

  @Override
  public long lastUsed() {
    return stepBegan;
  }

  @Override
  public boolean isIdle() {
    return step == Step.IDLE;
  }

  @Override
  public boolean isAnswering() {
    return step == Step.ANSWERING;
  }

  @Override
  public boolean isOverdue() {
    // A new connection gets a second for its request, so that its caller learns the reason.
    Duration idle = shouldReconnect() ? Duration.ofSeconds(1) : IDLE;
    Duration timeout = isIdle() ? idle : deps.settings().requestTimeout();
    return !isAnswering() && deps.time().nanos() - stepBegan > timeout.toNanos();
  }

  @Override
  public void close() {
    var unused = channel.close();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (handshake.isSuccess()) {
        SSLSession session = channel.pipeline().get(SslHandler.class).engine().getSession();
        String keyExchange = tls.established(session).label();
        peer =
            HttpPeer.of(
                SourceAddresses.of(ProxyProtocol.callerOf(channel)),
                caller,
                keyExchange,
                session,
                identity,
                new ClientCaBinding(() -> tls.identity().authorities()));
      } else {
        deps.observer().handshakeFailed();
      }
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (step == Step.ANSWERING || step == Step.SENDING) {
      waiting.add((HttpObject) message);
      channel.config().setAutoRead(false);
    } else {
      take((HttpObject) message);
    }
  }

  private void take(HttpObject part) {
    try {
      if (step == Step.IDLE && part instanceof HttpRequest head) {
        begin(head);
      }
      if (step == Step.RECEIVING && part instanceof HttpContent piece) {
        receive(Objects.requireNonNull(exchange), piece);
      } else if (step == Step.DISCARDING
          && part instanceof LastHttpContent
          && part.decoderResult().isSuccess()) {
        close();
      }
    } finally {
      ReferenceCountUtil.release(part);
    }
  }

  private void begin(HttpRequest head) {
    go(Step.RECEIVING);
    HttpCall call = new HttpCall(head, Objects.requireNonNull(peer), deps);
    if (head.decoderResult().isFailure()) {
      boolean isLong = head.decoderResult().cause() instanceof TooLongFrameException;
      refuseEarly(call, isLong ? HttpErrors.headTooLong() : HttpErrors.malformed());
      return;
    }
    int most = deps.settings().maxBodyBytes();
    long length =
        HttpUtil.isTransferEncodingChunked(head) ? most : HttpUtil.getContentLength(head, 0L);
    if (length > most) {
      refuseEarly(call, HttpErrors.bodyTooLong(most));
      return;
    }
    boolean isCertified = Objects.requireNonNull(peer).certified() != null;
    RequestBody body =
        new RequestBody((int) length, bytes -> connections.room(this, isCertified, bytes));
    exchange = new Exchange(call, body, HttpUtil.isKeepAlive(head), stepBegan);
    if (HttpUtil.is100ContinueExpected(head)) {
      var unused =
          channel.writeAndFlush(
              new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
  }

  private void receive(Exchange current, HttpContent piece) {
    if (piece.decoderResult().isFailure()) {
      refuseEarly(current.call(), HttpErrors.malformed());
    } else if (!current.body().fits(piece.content())) {
      refuseEarly(current.call(), HttpErrors.bodyTooLong(deps.settings().maxBodyBytes()));
    } else if (!current.body().add(piece.content())) {
      refuseEarly(current.call(), HttpErrors.overloaded());
    } else if (piece instanceof LastHttpContent) {
      go(Step.ANSWERING);
      current.call().arrived(current.body().whole());
      var unused =
          answerOf(current.call())
              .whenCompleteAsync(
                  (answer, failure) -> {
                    try {
                      answered(current, answer, failure);
                    } catch (RuntimeException e) {
                      // The future would keep it, and nobody looks there.
                      channel.pipeline().fireExceptionCaught(e);
                    }
                  },
                  channel.eventLoop());
    }
  }

  private static CompletableFuture<HttpApiResponse> answerOf(HttpCall call) {
    if (call.isOfWebPage()) {
      return CompletableFuture.failedFuture(HttpErrors.webPage());
    }
    try {
      return call.audited(call.front().answer(call));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void answered(Exchange current, HttpApiResponse answer, @Nullable Throwable failure) {
    endExchange();
    go(Step.SENDING);
    boolean goesOn =
        current.keepsAlive()
            && !shouldReconnect()
            && !connections.table().isDraining()
            && stepBegan - opened < deps.settings().maxConnectionAge().toNanos();
    PayloadBudget.Reservation room =
        failure == null
            ? connections.room(this, /* isTrusted= */ true, answer.body().length)
            : null;
    HttpRefusal refusal = null;
    if (failure != null) {
      refusal = HttpErrors.of(failure);
      connections.failedLogins().note(current.call(), failure);
    } else if (room == null) {
      Arrays.fill(answer.body(), (byte) 0);
      refusal = HttpErrors.overloaded();
    }
    count(current.call(), refusal, current.began());
    HttpApiResponse sent =
        refusal == null ? answer : current.call().front().refusal(current.call(), refusal);
    var unused =
        channel
            .writeAndFlush(response(current.call(), sent, goesOn))
            .addListener(written -> {
              if (room != null) {
                room.release();
              }
              if (goesOn && written.isSuccess()) {
                next();
              } else {
                close();
              }
            });
  }

  /** Answers a request that is not read to its end. The connection can carry no other. */
  private void refuseEarly(HttpCall call, HttpRefusal refusal) {
    endExchange();
    count(call, refusal, stepBegan);
    go(Step.DISCARDING);
    var unused = channel.writeAndFlush(response(call, call.front().refusal(refusal), false));
  }

  private boolean shouldReconnect() {
    CallerIdentity who = peer == null ? null : peer.certified();
    return who != null
        && deps.gateway().shouldReconnect(new Origin(who.principal(), "", "", "", who.login()));
  }

  private void next() {
    go(Step.IDLE);
    while (step != Step.ANSWERING && !waiting.isEmpty()) {
      take(waiting.remove());
    }
    channel.config().setAutoRead(waiting.isEmpty());
  }

  private FullHttpResponse response(HttpCall call, HttpApiResponse answer, boolean goesOn) {
    byte[] body = answer.body();
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(answer.code()),
            channel.alloc().buffer(body.length).writeBytes(body));
    Arrays.fill(body, (byte) 0);
    HttpHeaders headers = response.headers();
    // libmongocrypt knows this header in no other spelling.
    headers.set("Content-Length", body.length);
    headers.set("Date", connections.date()).set("Cache-Control", "no-store");
    if (answer.code() == 429 || answer.code() == 503) {
      headers.set("Retry-After", "1");
    }
    String idHeader = call.front().requestIdHeader();
    if (!idHeader.isEmpty()) {
      headers.set(idHeader, call.requestId().toString());
    }
    answer.headers().forEach(headers::set);
    if (!goesOn) {
      headers.set("Connection", "close");
    }
    return response;
  }

  private void count(HttpCall call, @Nullable HttpRefusal refusal, long began) {
    Status.Code code =
        Status.fromCodeValue(refusal == null ? 0 : refusal.status().getCode()).getCode();
    call.endSpans(code);
    deps.observer().finished(call.front().name(), call.method(), code, deps.time().nanos() - began);
  }

  private void go(Step next) {
    step = next;
    stepBegan = deps.time().nanos();
  }

  private void endExchange() {
    if (exchange != null) {
      exchange.body().end();
      exchange = null;
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
    // A protocol adapter may still read the body of a request that it is answering.
    if (!isAnswering()) {
      endExchange();
      go(Step.DISCARDING);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    TlsListener.closeAfter(channel, cause);
  }
}
