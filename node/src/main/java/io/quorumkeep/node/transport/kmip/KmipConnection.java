// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.quorumkeep.node.state.commit.PayloadBudget;
import io.quorumkeep.node.transport.kmip.operations.KmipExchange;
import io.quorumkeep.node.transport.kmip.operations.KmipSession;
import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.node.transport.kmip.wire.TtlvDecoder;
import io.quorumkeep.node.transport.netty.ConnectionTable;
import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.node.transport.netty.TlsListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One connection of the KMIP plane. It has one message at a time, and reads no more until the
 * caller has taken the response.
 *
 * <p>An idle connection stays open as long as its certificate is trusted, because several clients
 * never reconnect.
 */
final class KmipConnection extends ChannelInboundHandlerAdapter
    implements ConnectionTable.Connection {
  private static final int REQUEST_STRUCTURE = Tag.REQUEST_MESSAGE.number() << Byte.SIZE | 1;

  /** What a decoded item takes beside its value. */
  private static final int ITEM_BYTES = 96;

  /** A response up to this size needs no reservation: the number of connections bounds those. */
  private static final int SMALL_RESPONSE = 512;

  private enum Step {
    IDLE,
    RECEIVING,
    ANSWERING,
    SENDING,
    /** A message was refused by its header. Closing at once could lose the response. */
    DISCARDING
  }

  private final SocketChannel channel;
  private final KmipServer.Shared shared;
  private final String caller;
  private final List<PayloadBudget.Reservation> reserved = new ArrayList<>(1);
  private ByteBuf inbound = Unpooled.EMPTY_BUFFER;
  private @Nullable KmipPeer peer;
  private @Nullable KmipException unauthenticated;
  private Step step = Step.IDLE;
  private long stepBegan;

  KmipConnection(SocketChannel channel, KmipServer.Shared shared) {
    this.channel = channel;
    this.shared = shared;
    this.caller = ConnectionTable.callerAt(ProxyProtocol.callerOf(channel).getAddress());
    this.stepBegan = shared.time().nanos();
  }

  @Override
  public String caller() {
    return caller;
  }

  @Override
  public List<ChannelHandler> handlers() {
    return List.of(this);
  }

  @Override
  public long lastUsed() {
    return stepBegan;
  }

  @Override
  public boolean isIdle() {
    return step == Step.IDLE;
  }

  @Override
  public boolean isAnswering() {
    return step == Step.ANSWERING;
  }

  @Override
  public boolean isOverdue() {
    if (isIdle() && peer != null) {
      return !peer.isTrusted();
    }
    return !isAnswering()
        && shared.time().nanos() - stepBegan > shared.settings().requestTimeout().toNanos();
  }

  @Override
  public void close() {
    var unused = channel.close();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (!handshake.isSuccess()) {
        shared.observer().handshakeFailed();
        return;
      }
      try {
        peer = KmipPeer.of(channel, shared);
      } catch (KmipException e) {
        unauthenticated = e;
      }
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (step == Step.DISCARDING) {
      bytes.release();
      return;
    }
    inbound = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(channel.alloc(), inbound, bytes);
    advance();
  }

  /** Goes on with the bytes that have arrived. */
  private void advance() {
    if (step == Step.IDLE && inbound.isReadable()) {
      go(Step.RECEIVING);
    }
    if (step == Step.RECEIVING && inbound.readableBytes() >= Ttlv.HEADER_BYTES) {
      long size = Ttlv.HEADER_BYTES + inbound.getUnsignedInt(inbound.readerIndex() + Integer.BYTES);
      KmipException refusal = reserved.isEmpty() ? admit(size) : null;
      if (refusal != null) {
        Ttlv response = refusalOf(refusal);
        discardInput();
        var unused =
            write(response)
                .addListener(sent -> {
                  var unusedClosing = channel.pipeline().get(SslHandler.class).closeOutbound();
                });
      } else if (inbound.readableBytes() >= size) {
        begin((int) size);
      }
    }
    boolean isBusy = step == Step.ANSWERING || step == Step.SENDING;
    channel.config().setAutoRead(!isBusy || !inbound.isReadable());
  }

  /** Checks the header of a message, and reserves the memory for all of it. */
  private @Nullable KmipException admit(long size) {
    if (inbound.getInt(inbound.readerIndex()) != REQUEST_STRUCTURE) {
      return ResultReason.INVALID_MESSAGE.because("this port speaks only KMIP in TTLV encoding");
    }
    if (size > shared.settings().maxMessageBytes()) {
      return ResultReason.INVALID_MESSAGE.because(
          "a message may have at most " + shared.settings().maxMessageBytes() + " bytes");
    }
    if (peer == null) {
      return Objects.requireNonNull(unauthenticated);
    }
    if (!peer.isTrusted()) {
      return ResultReason.AUTHENTICATION_NOT_SUCCESSFUL.because(
          "the certificate has expired, or its CA is no longer trusted");
    }
    peer.warnIfExpiring();
    long items = Math.min(TtlvDecoder.MAX_ITEMS, size / Ttlv.HEADER_BYTES);
    // It is held as it arrived, decoded, and in the request to the gateway.
    return reserve((int) (3 * size + ITEM_BYTES * items)) ? null : KmipExchange.overloaded();
  }

  private boolean reserve(int bytes) {
    PayloadBudget.Reservation room =
        shared.memory().take(Objects.requireNonNull(peer).session().origin().principal(), bytes);
    return room != null && reserved.add(room);
  }

  private void begin(int size) {
    go(Step.ANSWERING);
    Ttlv request;
    try {
      request = TtlvDecoder.decode(inbound.nioBuffer(inbound.readerIndex(), size));
    } catch (KmipException malformed) {
      Ttlv response = refusalOf(malformed);
      consume(size);
      send(response);
      return;
    }
    consume(size);
    var unused =
        KmipExchange.answer(
                Objects.requireNonNull(peer).session(),
                request,
                shared.settings().maxMessageBytes(),
                bytes -> bytes <= SMALL_RESPONSE || reserve(2 * bytes))
            .thenAccept(response -> response.ifPresentOrElse(this::send, this::abandon))
            .whenComplete((sent, failure) -> {
              request.wipe();
              if (failure != null) {
                TlsListener.closeAfter(channel, failure);
                abandon();
              }
            });
  }

  private Ttlv refusalOf(KmipException why) {
    shared.observer().finished(KmipSession.FRONT, "none", Status.Code.INVALID_ARGUMENT, 0);
    return KmipExchange.refusal(
        ProtocolVersion.guess(inbound.nioBuffer()), shared.time().now(), why);
  }

  private void send(Ttlv response) {
    go(Step.SENDING);
    var unused =
        write(response)
            .addListener(written -> {
              if (!written.isSuccess() || shared.connections().isDraining()) {
                abandon();
                return;
              }
              release();
              go(Step.IDLE);
              // Later, so that the other connections have their turn.
              channel.eventLoop().execute(this::advance);
            });
  }

  private ChannelFuture write(Ttlv response) {
    int size = response.size();
    ByteBuf out = channel.alloc().directBuffer(size, size);
    response.writeTo(out.nioBuffer(0, size));
    response.wipe();
    return channel.writeAndFlush(out.writerIndex(size));
  }

  /** Releasing a buffer overwrites it, so what follows a message moves to a new one. */
  private void consume(int bytes) {
    ByteBuf old = inbound.skipBytes(bytes);
    inbound =
        old.isReadable()
            ? channel.alloc().directBuffer(old.readableBytes()).writeBytes(old)
            : Unpooled.EMPTY_BUFFER;
    old.release();
  }

  private void discardInput() {
    go(Step.DISCARDING);
    consume(inbound.readableBytes());
    release();
  }

  private void abandon() {
    discardInput();
    close();
  }

  private void release() {
    reserved.forEach(PayloadBudget.Reservation::release);
    reserved.clear();
  }

  private void go(Step next) {
    step = next;
    stepBegan = shared.time().nanos();
  }

  /** A message that is being answered keeps its memory until it ends. */
  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (!isAnswering()) {
      discardInput();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    TlsListener.closeAfter(channel, cause);
  }
}
