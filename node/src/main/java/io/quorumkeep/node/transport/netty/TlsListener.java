// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.DecoderException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for TLS connections. One thread serves all of them, so they share state freely. */
public final class TlsListener implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(TlsListener.class);

  private final Settings settings;
  private final ReloadingSslContext tls;
  private final ConnectionTable connections;
  private final EventLoops loops;
  private volatile @Nullable Channel listener;

  /**
   * Where and how to listen.
   *
   * @param plane its section in the configuration
   * @param drainTimeout how long closing waits for requests in progress
   */
  public record Settings(
      String plane,
      InetSocketAddress address,
      Duration handshakeTimeout,
      Duration drainTimeout,
      ProxyProtocol proxies) {}

  /** Takes over {@code tls}, and waits for {@link #start}. */
  public TlsListener(Settings settings, ReloadingSslContext tls, ConnectionTable connections) {
    this.settings = settings;
    this.tls = tls;
    this.connections = connections;
    this.loops = EventLoops.start(settings.plane(), 1);
  }

  /**
   * Begins to listen.
   *
   * @throws IllegalStateException if the address cannot be bound
   */
  public void start(Function<SocketChannel, ConnectionTable.Connection> newConnection) {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops.group())
            .channel(loops.channelType())
            .option(ChannelOption.RECVBUF_ALLOCATOR, EventLoops.acceptInTurns())
            .childOption(ChannelOption.ALLOCATOR, new ZeroizingAllocator())
            .childOption(ChannelOption.RECVBUF_ALLOCATOR, EventLoops.readInTurns())
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    settings
                        .proxies()
                        .accept(
                            channel,
                            settings.handshakeTimeout(),
                            () -> accept(channel, newConnection.apply(channel)));
                  }
                })
            .bind(settings.address())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IllegalStateException(
          "cannot listen on " + settings.address() + " (" + settings.plane() + ".listen)",
          bound.cause());
    }
    listener = bound.channel();
    everySecond(connections::sweep);
    log.info("{} plane is listening on port {}", settings.plane().toUpperCase(Locale.ROOT), port());
  }

  private void accept(SocketChannel channel, ConnectionTable.Connection connection) {
    if (!connections.enter(connection)) {
      var unused = channel.close();
      return;
    }
    SslHandler secure = tls.newHandler(channel.alloc(), tls.queueHandshake(channel));
    secure.setHandshakeTimeoutMillis(settings.handshakeTimeout().toMillis());
    channel.pipeline().addLast(secure);
    connection.handlers().forEach(channel.pipeline()::addLast);
    var unused = channel.closeFuture().addListener(closed -> connections.leave(connection));
  }

  /** Runs a task on the thread of the connections, now and then once a second. */
  public void everySecond(Runnable task) {
    var unused = loops.group().scheduleWithFixedDelay(task, 0, 1, TimeUnit.SECONDS);
  }

  public int port() {
    return ((InetSocketAddress) Objects.requireNonNull(listener).localAddress()).getPort();
  }

  /** A connection that breaks, or whose TLS is wrong, is the caller's affair. */
  public static void closeAfter(Channel channel, Throwable cause) {
    if (cause instanceof IOException || cause instanceof DecoderException) {
      log.debug(
          "connection from {} closed: {}", channel.remoteAddress(), cause.getClass().getName());
    } else {
      log.error("connection from {} closed unexpectedly", channel.remoteAddress(), cause);
    }
    var unused = channel.close();
  }

  /** Takes no more requests, and waits for those in progress. */
  @Override
  public void close() {
    Channel open = listener;
    listener = null;
    if (open != null) {
      var unused = open.close().addListener(closed -> connections.drain());
      connections
          .drained()
          .completeOnTimeout(null, settings.drainTimeout().toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
    tls.close();
    var unused = loops.group().shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
