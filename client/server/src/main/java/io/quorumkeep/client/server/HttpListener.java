// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.server;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A port, and the one thread that serves its connections. */
public final class HttpListener implements AutoCloseable {
  private final EventLoopGroup network;
  private final Channel listener;

  /**
   * Begins to listen.
   *
   * @param name of the server, for its thread
   * @param connections gives each new connection its handlers
   * @throws IOException if the address cannot be had; the message does not name it
   */
  public HttpListener(
      String name,
      InetSocketAddress address,
      ConnectionLimiter limit,
      Consumer<SocketChannel> connections)
      throws IOException {
    network =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory(name + "-network", true), NioIoHandler.newFactory());
    ChannelFuture bound =
        new ServerBootstrap()
            .group(network)
            .channel(NioServerSocketChannel.class)
            .handler(limit)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    connections.accept(channel);
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    listener = bound.channel();
    if (!bound.isSuccess()) {
      close();
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
  }

  /** Where it listens, without a slash at the end. */
  public URI address(String scheme) {
    InetSocketAddress bound = (InetSocketAddress) listener.localAddress();
    String host = bound.getAddress().getHostAddress();
    return URI.create(
        scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + bound.getPort());
  }

  /** Waits until it is closed. */
  public void awaitEnd() throws InterruptedException {
    var unused = listener.closeFuture().await();
  }

  @Override
  public void close() {
    var unused = network.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
