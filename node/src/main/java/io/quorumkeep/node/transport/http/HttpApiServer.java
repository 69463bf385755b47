// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpDecoderConfig;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.auth.SpiffeIdExtractor;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.node.transport.netty.EventLoops;
import io.quorumkeep.node.transport.netty.ReloadingSslContext;
import io.quorumkeep.node.transport.netty.ZeroizingAllocator;
import io.quorumkeep.tls.HandshakeCounts;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for HTTP over TLS. One thread serves all connections, so they share state freely. */
public final class HttpApiServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HttpApiServer.class);

  /** For the first line, and for all headers together. A JWT with many claims must fit. */
  static final int MAX_HEAD_BYTES = 16 << 10;

  private final Dependencies deps;
  private final ReloadingSslContext tls;
  private final EventLoops loops;
  private final HttpConnectionRegistry connections;
  private volatile @Nullable Channel listener;

  /**
   * What all connections use.
   *
   * @param adapters in the order in which they are asked; the last one gets what no other takes
   */
  public record Dependencies(
      HttpSettings settings,
      List<ProtocolAdapter> adapters,
      ApiGateway gateway,
      CallObserver observer,
      TimeSource time) {}

  /**
   * Makes a plane that waits for {@link #start}.
   *
   * @throws IllegalArgumentException if the certificates cannot be used
   */
  public HttpApiServer(Dependencies deps) {
    this.deps = deps;
    this.tls =
        new ReloadingSslContext(
            deps.settings().tls(),
            deps.settings().allowTls12()
                ? ReloadingSslContext.Plane.HTTP_WITH_TLS_12
                : ReloadingSslContext.Plane.HTTP);
    this.loops = EventLoops.start("http", 1);
    this.connections = new HttpConnectionRegistry(deps);
  }

  /**
   * Begins to listen.
   *
   * @throws IllegalStateException if the address cannot be bound
   */
  public void start() {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops.group())
            .channel(loops.channelType())
            .childOption(ChannelOption.ALLOCATOR, new ZeroizingAllocator())
            .childOption(ChannelOption.RECVBUF_ALLOCATOR, EventLoops.readInTurns())
            .childHandler(new Pipeline())
            .bind(deps.settings().address())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IllegalStateException(
          "cannot listen on " + deps.settings().address() + " (http.listen)", bound.cause());
    }
    listener = bound.channel();
    var unused = loops.group().scheduleWithFixedDelay(connections::sweep, 0, 1, TimeUnit.SECONDS);
    log.info("HTTP plane is listening on port {}", port());
  }

  /** The port it listens on. */
  public int port() {
    return ((InetSocketAddress) Objects.requireNonNull(listener).localAddress()).getPort();
  }

  /** The connections that were made since the start. */
  public HandshakeCounts handshakes() {
    return tls.handshakes();
  }

  /** Takes no more requests, and waits for those in progress as long as one may take. */
  @Override
  public void close() {
    Channel open = listener;
    listener = null;
    if (open != null) {
      var unused = open.close().addListener(closed -> connections.drain());
      connections
          .drained()
          .completeOnTimeout(
              null, deps.settings().requestTimeout().toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
    tls.close();
    var unused = loops.group().shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private final class Pipeline extends ChannelInitializer<SocketChannel> {
    private final SpiffeIdExtractor identity = new SpiffeIdExtractor(deps.settings().trustDomain());
    private final HttpDecoderConfig limits =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(MAX_HEAD_BYTES)
            .setMaxHeaderSize(MAX_HEAD_BYTES);

    @Override
    protected void initChannel(SocketChannel channel) {
      HttpConnection connection = new HttpConnection(channel, connections, identity, tls, deps);
      if (!connections.enter(connection)) {
        var unused = channel.close();
        return;
      }
      SslHandler secure = tls.newHandler(channel.alloc());
      secure.setHandshakeTimeoutMillis(deps.settings().handshakeTimeout().toMillis());
      channel.pipeline().addLast(secure, new HttpServerCodec(limits), connection);
      var unused = channel.closeFuture().addListener(closed -> connections.leave(connection));
    }
  }
}
