// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import io.grpc.BindableService;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.quorumkeep.client.server.ConnectionLimiter;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Serves gRPC on a local socket. */
final class UnixSocketServer implements AutoCloseable {
  /** An API server has one, and a second while it reads its configuration again. */
  static final int MAX_CONNECTIONS = 16;

  /** A seed has 32 bytes, and a ciphertext and a key id at most 1,024 each. */
  static final int MAX_MESSAGE_BYTES = 4 << 10;

  private static final int MAX_CALLS_OF_CONNECTION = 256;
  private static final long CLOSE_SECONDS = 3;

  private final EventLoopGroup network =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("kms-network", true), NioIoHandler.newFactory());
  private final Path socket;
  private final Server server;

  /** Does not listen yet. The service must never block. */
  UnixSocketServer(Path socket, BindableService service) {
    this.socket = socket;
    this.server =
        NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
            .channelFactory(UnixSocketServer::listener)
            .bossEventLoopGroup(network)
            .workerEventLoopGroup(network)
            .withChildOption(ChannelOption.SO_KEEPALIVE, null)
            .directExecutor()
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .maxConcurrentCallsPerConnection(MAX_CALLS_OF_CONNECTION)
            .addService(service)
            .build();
  }

  private static ServerChannel listener() {
    ServerChannel channel = new NioServerDomainSocketChannel();
    channel.pipeline().addLast(new ConnectionLimiter(MAX_CONNECTIONS, MAX_CONNECTIONS));
    return channel;
  }

  void start() throws IOException {
    server.start();
  }

  /** A connection to this server, as an API server has it. The caller shuts it down. */
  ManagedChannel connect() {
    return connect(socket, network);
  }

  static ManagedChannel connect(Path socket, EventLoopGroup network) {
    return NettyChannelBuilder.forAddress(
            UnixDomainSocketAddress.of(socket), InsecureChannelCredentials.create())
        .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
        .eventLoopGroup(network)
        .withOption(ChannelOption.SO_KEEPALIVE, null)
        .overrideAuthority("localhost")
        .build();
  }

  /** Calls that are in flight get a moment to end. */
  @Override
  public void close() {
    try {
      var unused = server.shutdown().awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    server.shutdownNow();
    var unused = network.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
