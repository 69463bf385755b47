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
import io.quorumkeep.node.api.Door;
import io.quorumkeep.node.api.auth.PeerIdentity;
import io.quorumkeep.node.runtime.time.Time;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.node.transport.netty.EventLoops;
import io.quorumkeep.node.transport.netty.RenewedSslContext;
import io.quorumkeep.node.transport.netty.WipedBuffers;
import io.quorumkeep.tls.HandshakeCounts;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for HTTP over TLS. One thread serves all connections, so they share state freely. */
public final class HttpPlane implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HttpPlane.class);

  /** For the first line, and for all headers together. A JWT with many claims must fit. */
  static final int MAX_HEAD_BYTES = 16 << 10;

  private final Parts parts;
  private final RenewedSslContext tls;
  private final EventLoops loops;
  private final HttpConnections connections;
  private volatile @Nullable Channel listener;

  /**
   * What all connections use.
   *
   * @param fronts in the order in which they are asked; the last one gets what no other takes
   */
  public record Parts(
      HttpSettings settings, List<Front> fronts, Door door, CallObserver observer, Time time) {}

  /**
   * Makes a plane that waits for {@link #start}.
   *
   * @throws IllegalArgumentException if the certificates cannot be used
   */
  public HttpPlane(Parts parts) {
    this.parts = parts;
    this.tls = new RenewedSslContext(parts.settings().tls(), RenewedSslContext.Plane.HTTP);
    this.loops = EventLoops.start("http", 1);
    this.connections = new HttpConnections(parts);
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
            .childOption(ChannelOption.ALLOCATOR, new WipedBuffers())
            .childHandler(new Pipeline())
            .bind(parts.settings().address())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IllegalStateException(
          "cannot listen on " + parts.settings().address() + " (http.listen)", bound.cause());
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

  /** Takes no more requests, and waits for those under way as long as one may take. */
  @Override
  public void close() {
    Channel open = listener;
    listener = null;
    if (open != null) {
      var unused = open.close().addListener(closed -> connections.drain());
      connections
          .drained()
          .completeOnTimeout(
              null, parts.settings().requestTimeout().toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
    tls.close();
    var unused = loops.group().shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private final class Pipeline extends ChannelInitializer<SocketChannel> {
    private final PeerIdentity identity = new PeerIdentity(parts.settings().trustDomain());
    private final HttpDecoderConfig limits =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(MAX_HEAD_BYTES)
            .setMaxHeaderSize(MAX_HEAD_BYTES);

    @Override
    protected void initChannel(SocketChannel channel) {
      HttpConnection connection = new HttpConnection(channel, connections, identity, tls, parts);
      if (!connections.enter(connection)) {
        var unused = channel.close();
        return;
      }
      SslHandler secure = tls.newHandler(channel.alloc());
      secure.setHandshakeTimeoutMillis(parts.settings().handshakeTimeout().toMillis());
      channel.pipeline().addLast(secure, new HttpServerCodec(limits), connection);
      var unused = channel.closeFuture().addListener(closed -> connections.leave(connection));
    }
  }
}
