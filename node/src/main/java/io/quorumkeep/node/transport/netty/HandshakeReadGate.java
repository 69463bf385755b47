// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Holds what a client sends during its handshake until the connection has its turn at the {@link
 * HandshakeExecutor}. Otherwise the event loop would finish hundreds of handshakes in one pass over
 * its sockets, before it writes any response. It goes first in the pipeline, and removes itself.
 */
final class HandshakeReadGate extends ChannelInboundHandlerAdapter {

  /** More than a handshake needs. Whoever sends more is not held back. */
  static final int MAX_HELD_BYTES = 32 << 10;

  private final Executor turns;
  private final Queue<ByteBuf> held = new ArrayDeque<>();
  private int heldBytes;
  private boolean isQueued;

  HandshakeReadGate(Executor turns) {
    this.turns = turns;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    held.add(bytes);
    heldBytes += bytes.capacity();
    SslHandler tls = context.pipeline().get(SslHandler.class);
    if (tls != null && tls.handshakeFuture().isDone()) {
      pass(context);
      if (!context.isRemoved()) {
        context.pipeline().remove(this);
      }
    } else if (heldBytes > MAX_HELD_BYTES) {
      pass(context);
    } else if (!isQueued) {
      isQueued = true;
      turns.execute(() -> context.executor().execute(() -> takeTurn(context)));
    }
  }

  /** The last bytes may be an alert that says why the client left. */
  @Override
  public void channelInactive(ChannelHandlerContext context) {
    pass(context);
    context.fireChannelInactive();
  }

  private void takeTurn(ChannelHandlerContext context) {
    isQueued = false;
    if (!held.isEmpty()) {
      pass(context);
      context.fireChannelReadComplete();
    }
  }

  private void pass(ChannelHandlerContext context) {
    heldBytes = 0;
    for (ByteBuf next = held.poll(); next != null; next = held.poll()) {
      context.fireChannelRead(next);
    }
  }
}
