// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability.http;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObjectAggregator;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Serves pages by GET. One thread has all connections and never waits for any of them.
 *
 * <p>There are so many connections at most. When all are taken, a new one is accepted and the
 * oldest is closed: so connections that hang cannot keep others out.
 */
public final class PageServer implements AutoCloseable {
  static final int MAX_CONNECTIONS = 256;

  private static final int MAX_BODY_BYTES = 8 << 10;
  private static final int BACKLOG = 1024;

  private final EventLoop loop;
  private final Map<String, AsyncPageRenderer> pages = new TreeMap<>();
  private final Map<String, AsyncPageRenderer> pagesForAll;
  private final Set<Channel> connections = new LinkedHashSet<>();
  private final Duration timeout;
  private final Channel listener;

  /**
   * Starts serving.
   *
   * @param address port 0 takes any that is free
   * @param sources make the pages, by their paths. A path that ends with {@code ?verbose} is the
   *     longer form of a page
   * @param local those of the paths that there are only for callers on this machine
   * @param timeout with a client while it sends its request, and again while it takes the response
   * @throws UncheckedIOException if the address cannot be had
   */
  public PageServer(
      InetSocketAddress address,
      Map<String, Supplier<PageResponse>> sources,
      Set<String> local,
      Duration timeout) {
    this.timeout = timeout;
    this.loop =
        new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("operations", true), NioIoHandler.newFactory())
            .next();
    sources.forEach((path, source) -> pages.put(path, new AsyncPageRenderer(path, source, loop)));
    this.pagesForAll = new TreeMap<>(pages);
    pagesForAll.keySet().removeAll(local);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .childHandler(new ConnectionSetup())
            .bind(address)
            .awaitUninterruptibly();
    this.listener = bound.channel();
    if (!bound.isSuccess()) {
      close();
      throw new UncheckedIOException(
          "cannot listen on " + address, new IOException(bound.cause().getMessage()));
    }
  }

  public int port() {
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  @Override
  public void close() {
    // The thread closes all that it has before it ends: the connections and the port.
    var unused = loop.parent().shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    pages.values().forEach(AsyncPageRenderer::close);
  }

  /**
   * What there is for a caller. One on this machine calls a loopback address, or comes from the
   * address that it calls. A loopback source proves nothing, because the sidecar of a service mesh
   * has one.
   */
  Map<String, AsyncPageRenderer> pagesFor(SocketAddress caller, SocketAddress called) {
    InetAddress from = ((InetSocketAddress) caller).getAddress();
    InetAddress to = ((InetSocketAddress) called).getAddress();
    boolean here = (from.isLoopbackAddress() && to.isLoopbackAddress()) || from.equals(to);
    return here ? pages : pagesForAll;
  }

  private void accept(Channel connection) {
    if (connections.size() >= MAX_CONNECTIONS) {
      Channel oldest = connections.iterator().next();
      connections.remove(oldest);
      var unused = oldest.close();
    }
    connections.add(connection);
    var unused = connection.closeFuture().addListener(closed -> connections.remove(connection));
  }

  private final class ConnectionSetup extends ChannelInitializer<Channel> {
    @Override
    protected void initChannel(Channel channel) {
      accept(channel);
      channel
          .pipeline()
          .addLast(new HttpServerCodec())
          .addLast(new HttpObjectAggregator(MAX_BODY_BYTES))
          .addLast(
              new PageRequestHandler(
                  channel, pagesFor(channel.remoteAddress(), channel.localAddress()), timeout));
    }
  }
}
