// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.Attributes;
import io.grpc.internal.FixedObjectPool;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.NettySslContextServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.ProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.node.transport.netty.ReloadingSslContext;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * gRPC's TLS negotiation, with each connection's own handshake executor. The public API would run
 * handshakes on the executor of the calls, which is the event loop.
 */
final class TlsNegotiator implements ProtocolNegotiator {

  /** Behind a proxy, this differs from the remote address. */
  static final Attributes.Key<InetSocketAddress> CALLER =
      Attributes.Key.create("quorumkeep-caller");

  static final Attributes.Key<Channel> CHANNEL = Attributes.Key.create("quorumkeep-channel");

  private final ReloadingSslContext tls;
  private final ProxyProtocol proxies;
  private final Duration timeout;
  private final InternalProtocolNegotiator.ServerFactory standard;

  TlsNegotiator(ReloadingSslContext tls, ProxyProtocol proxies, Duration timeout) {
    this.proxies = proxies;
    this.timeout = timeout;
    this.tls = tls;
    this.standard =
        InternalNettyServerCredentials.toNegotiator(NettySslContextServerCredentials.create(tls));
  }

  @Override
  public AsciiString scheme() {
    return AsciiString.of("https");
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ProtocolNegotiationEvent start) {
          proxies.accept(context.channel(), timeout, () -> negotiate(context, start));
        } else {
          context.fireUserEventTriggered(event);
        }
      }

      private void negotiate(ChannelHandlerContext context, ProtocolNegotiationEvent start) {
        ProtocolNegotiator negotiator =
            standard.newNegotiator(new FixedObjectPool<>(tls.queueHandshake(context.channel())));
        Attributes attributes =
            InternalProtocolNegotiationEvent.getAttributes(start).toBuilder()
                .set(CHANNEL, context.channel())
                .set(CALLER, ProxyProtocol.callerOf(context.channel()))
                .build();
        context.pipeline().replace(this, null, negotiator.newHandler(connection));
        context.fireUserEventTriggered(
            InternalProtocolNegotiationEvent.withAttributes(start, attributes));
      }
    };
  }

  @Override
  public void close() {
    // The server closes the context.
  }
}
