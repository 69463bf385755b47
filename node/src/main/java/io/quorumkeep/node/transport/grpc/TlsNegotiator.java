// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.internal.FixedObjectPool;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.NettySslContextServerCredentials;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import io.quorumkeep.node.transport.netty.ReloadingSslContext;

/**
 * gRPC's TLS negotiation, with each connection's own handshake executor. The public API would run
 * handshakes on the executor of the calls, which is the event loop.
 */
final class TlsNegotiator implements ProtocolNegotiator {

  private final ReloadingSslContext tls;
  private final InternalProtocolNegotiator.ServerFactory standard;

  TlsNegotiator(ReloadingSslContext tls) {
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
      public void handlerAdded(ChannelHandlerContext context) {
        ProtocolNegotiator negotiator =
            standard.newNegotiator(new FixedObjectPool<>(tls.queueHandshake(context.channel())));
        context.pipeline().replace(this, null, negotiator.newHandler(connection));
      }
    };
  }

  @Override
  public void close() {
    // The server closes the context.
  }
}
