// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import io.quorumkeep.tls.HandshakeCounts;
import io.quorumkeep.tls.KeyExchange;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOutboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPromise;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/**
 * Secures the connections that other nodes make, and counts them by their key exchange. The Netty
 * inside of Ratis does not tell which one it chose, so this reads it from the {@link
 * TlsServerHello}.
 */
final class PeerHandshakes implements ProtocolNegotiator {
  private final ProtocolNegotiator tls;
  private final HandshakeCounts counts;

  PeerHandshakes(SslContext server, HandshakeCounts counts) {
    this.tls = InternalProtocolNegotiators.serverTls(server);
    this.counts = counts;
  }

  @Override
  public AsciiString scheme() {
    return tls.scheme();
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
    return new FirstBytes(tls.newHandler(connection));
  }

  @Override
  public void close() {
    tls.close();
  }

  /** Sits between TLS and the socket until the first bytes have gone out. */
  private final class FirstBytes extends ChannelOutboundHandlerAdapter {
    private final ChannelHandler negotiation;

    FirstBytes(ChannelHandler negotiation) {
      this.negotiation = negotiation;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      context.pipeline().addAfter(context.name(), null, negotiation);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      if (message instanceof ByteBuf bytes && bytes.isReadable()) {
        countOnSuccess(context.pipeline().get(SslHandler.class), TlsServerHello.keyExchange(bytes));
        context.pipeline().remove(this);
      }
      var unused = context.write(message, promise);
    }

    private void countOnSuccess(SslHandler handler, KeyExchange chosen) {
      var unused =
          handler
              .handshakeFuture()
              .addListener(handshake -> {
                if (handshake.isSuccess()) {
                  counts.add(chosen);
                }
              });
    }
  }
}
