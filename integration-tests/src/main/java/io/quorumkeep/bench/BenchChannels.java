// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Connections of the load process: one event loop for all, calls on its thread. */
final class BenchChannels implements AutoCloseable {
  private static final int WINDOW = 4 << 20;

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());

  private final Set<ManagedChannel> channels = ConcurrentHashMap.newKeySet();
  private final Map<Identity, SslContext> contexts = new ConcurrentHashMap<>();

  /** What a client shows and trusts. */
  record Identity(Path certificate, Path key, Path ca) {
    static Identity ofAdmin(LocalCluster cluster) {
      return new Identity(
          cluster.clientCertificate(LocalCluster.ADMIN),
          cluster.clientKey(LocalCluster.ADMIN),
          cluster.clientCa());
    }

    SslContext tls(SslContextBuilder client) {
      try {
        return client
            .keyManager(certificate.toFile(), key.toFile())
            .trustManager(ca.toFile())
            .protocols("TLSv1.3")
            .build();
      } catch (SSLException e) {
        throw new IllegalStateException("cannot use the certificates of the load process", e);
      }
    }
  }

  static InetSocketAddress address(String hostAndPort) {
    String[] both = hostAndPort.split(":", 2);
    return new InetSocketAddress(both[0], Integer.parseInt(both[1]));
  }

  /** Adds a connection; plaintext if there is no identity. */
  ManagedChannel open(String address, @Nullable Identity identity) {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(address(address))
            .eventLoopGroup(loop)
            .channelType(EpollSocketChannel.class)
            .flowControlWindow(WINDOW)
            .directExecutor();
    if (identity == null) {
      builder.usePlaintext();
    } else {
      builder.sslContext(
          contexts.computeIfAbsent(identity, each -> each.tls(GrpcSslContexts.forClient())));
    }
    ManagedChannel channel = builder.build();
    channels.add(channel);
    return channel;
  }

  void close(ManagedChannel channel) {
    channels.remove(channel);
    channel.shutdown();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    var unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
