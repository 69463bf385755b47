// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObjectAggregator;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Connections with HTTP/1.1 over TLS, which are kept: one for each call that is in flight. Like
 * {@link BenchChannels} they share one thread, because the load must leave the CPUs to the nodes.
 */
final class HttpConnectionPool implements AutoCloseable {
  private static final int MAX_ANSWER_BYTES = 4 << 20;
  private static final int SETUP_SECONDS = 60;

  private final EventLoop loop =
      new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory()).next();
  private final List<InetSocketAddress> addresses;
  private final SslContext tls;

  // Only the thread of the connections uses these two.
  private final Deque<Connection> idle = new ArrayDeque<>();
  private int opened;

  /** Is told how one call ended, on the thread of the connections. */
  interface Outcome {
    /** The body is released afterwards. */
    void answered(int code, ByteBuf body);

    void failed(Throwable failure);
  }

  /**
   * Connects when there is something to send.
   *
   * @param addresses each as host and port; new connections go to them in turn
   */
  HttpConnectionPool(List<String> addresses, BenchChannels.Identity identity) {
    this.addresses = addresses.stream().map(BenchChannels::address).toList();
    this.tls = identity.tls(SslContextBuilder.forClient());
  }

  /** Starts a call with the bytes of a whole request. */
  void send(byte[] request, Outcome outcome) {
    if (!loop.inEventLoop()) {
      loop.execute(() -> send(request, outcome));
    } else if (idle.isEmpty()) {
      open(request, outcome);
    } else {
      idle.remove().send(request, outcome);
    }
  }

  /** Waits for the response to a request that sets something up; throws unless it is a success. */
  JsonNode ask(RawHttpRequest request) throws IOException, InterruptedException {
    CompletableFuture<String> answer = new CompletableFuture<>();
    send(
        request.bytes(),
        new Outcome() {
          @Override
          public void answered(int code, ByteBuf body) {
            if (code / 100 == 2) {
              answer.complete(body.toString(UTF_8));
            } else {
              failed(new IOException(code + " " + body.toString(UTF_8)));
            }
          }

          @Override
          public void failed(Throwable failure) {
            answer.completeExceptionally(failure);
          }
        });
    try {
      return new ObjectMapper().readTree(answer.get(SETUP_SECONDS, TimeUnit.SECONDS));
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(request + " failed: " + e, e);
    }
  }

  /**
   * Sends a request with so many items. They are good if the status is 200, and not counted without
   * a response.
   */
  void send(byte[] request, LoadTarget.Call call, int items) {
    send(
        request,
        new Outcome() {
          @Override
          public void answered(int code, ByteBuf body) {
            call.answered(code == 200 ? items : 0, code == 200 ? 0 : items);
          }

          @Override
          public void failed(Throwable failure) {
            call.answered(0, 0);
          }
        });
  }

  private void open(byte[] request, Outcome outcome) {
    InetSocketAddress address = addresses.get(opened++ % addresses.size());
    ChannelFuture connecting =
        new Bootstrap()
            .group(loop)
            .channel(EpollSocketChannel.class)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel
                        .pipeline()
                        .addLast(
                            tls.newHandler(
                                channel.alloc(), address.getHostString(), address.getPort()),
                            new HttpResponseDecoder(),
                            new HttpObjectAggregator(MAX_ANSWER_BYTES),
                            new Connection(channel));
                  }
                })
            .connect(address);
    var unused =
        connecting.addListener(connected -> {
          if (connected.isSuccess()) {
            connecting.channel().pipeline().get(Connection.class).send(request, outcome);
          } else {
            // Not at once: the next call would fail inside of this one, and so on.
            loop.execute(() -> outcome.failed(connected.cause()));
          }
        });
  }

  @Override
  public void close() {
    var unused = loop.parent().shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private final class Connection extends SimpleChannelInboundHandler<FullHttpResponse> {
    private final Channel channel;
    private @Nullable Outcome waiting;

    Connection(Channel channel) {
      this.channel = channel;
    }

    void send(byte[] request, Outcome outcome) {
      waiting = outcome;
      var unused = channel.writeAndFlush(Unpooled.wrappedBuffer(request));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpResponse answer) {
      Outcome outcome = waiting;
      waiting = null;
      if (outcome != null && HttpUtil.isKeepAlive(answer)) {
        idle.add(this);
      } else {
        var unused = channel.close();
      }
      if (outcome != null) {
        outcome.answered(answer.status().code(), answer.content());
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      exceptionCaught(context, new IOException("the server closed the connection"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      Outcome outcome = waiting;
      waiting = null;
      idle.remove(this);
      var unused = channel.close();
      if (outcome != null) {
        outcome.failed(failure);
      }
    }
  }
}
