// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Takes the caller's address from the header that a load balancer sends before TLS. A connection
 * from a listed address must have one. No other is read, so its header fails the TLS handshake.
 */
public final class ProxyProtocol {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyProtocol.class);
  private static final AttributeKey<InetSocketAddress> CALLER =
      AttributeKey.valueOf("quorumkeep-caller");
  private static final int MAX_WAITING = 1_024;

  private final Predicate<String> isProxy;
  private final Semaphore waiting = new Semaphore(MAX_WAITING);
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /** The predicate gets an address in the form of {@link SourceAddresses}. */
  public ProxyProtocol(Predicate<String> isProxy) {
    this.isProxy = isProxy;
  }

  /**
   * The address of the caller, which is that of the connection unless a proxy has named another.
   */
  public static InetSocketAddress callerOf(Channel connection) {
    InetSocketAddress named = connection.attr(CALLER).get();
    return named == null ? (InetSocketAddress) connection.remoteAddress() : named;
  }

  /** Runs {@code setUp} as soon as {@link #callerOf} is known, or closes the connection. */
  public void accept(Channel connection, Duration timeout, Runnable setUp) {
    if (!isProxy.test(SourceAddresses.of(connection.remoteAddress()))) {
      setUp.run();
    } else if (waiting.tryAcquire()) {
      Future<?> timer =
          connection
              .eventLoop()
              .schedule(
                  () -> refuse(connection, "no header came in time"),
                  timeout.toMillis(),
                  TimeUnit.MILLISECONDS);
      connection.pipeline().addFirst(new HeaderReader(setUp, timer));
    } else {
      refuse(connection, "too many connections are waiting for their headers");
    }
  }

  private void refuse(Channel connection, String reason) {
    LOG.atLevel(hasWarned.getAndSet(true) ? Level.DEBUG : Level.WARN)
        .log(
            "closing a connection from {}, which is in proxyProtocol.from: {}",
            connection.remoteAddress(),
            reason);
    var unused = connection.close();
  }

  private final class HeaderReader extends ChannelInboundHandlerAdapter {
    private final Runnable setUp;
    private final Future<?> timer;
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    HeaderReader(Runnable setUp, Future<?> timer) {
      this.setUp = setUp;
      this.timer = timer;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      received.writeBytes(ByteBufUtil.getBytes((ByteBuf) message));
      ReferenceCountUtil.release(message);
      byte[] bytes = received.toByteArray();
      ProxyHeader header;
      try {
        header = ProxyHeader.parse(bytes);
      } catch (IllegalArgumentException e) {
        refuse(context.channel(), String.valueOf(e.getMessage()));
        return;
      }
      if (header != null) {
        context.channel().attr(CALLER).set(header.source());
        context.pipeline().remove(this);
        setUp.run();
        if (bytes.length > header.length()) {
          context
              .pipeline()
              .fireChannelRead(
                  Unpooled.wrappedBuffer(bytes, header.length(), bytes.length - header.length()));
        }
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      TlsListener.closeAfter(context.channel(), cause);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
      timer.cancel(false);
      waiting.release();
    }
  }
}
