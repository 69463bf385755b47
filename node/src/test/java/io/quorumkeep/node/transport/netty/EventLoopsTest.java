// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EventLoopsTest {
  private static final int SENT = 4 << 20;

  @Test
  void givenAConnectionThatSendsMegabytes_whenRead_thenEachTurnTakesOneTlsRecord()
      throws Exception {
    EventLoops loops = EventLoops.start("test", 1);
    List<Integer> turns = new CopyOnWriteArrayList<>();
    ChannelHandler counter =
        new SimpleChannelInboundHandler<ByteBuf>() {
          private int bytes;

          @Override
          protected void channelRead0(ChannelHandlerContext context, ByteBuf read) {
            bytes += read.readableBytes();
          }

          @Override
          public void channelReadComplete(ChannelHandlerContext context) {
            turns.add(bytes);
            bytes = 0;
          }
        };
    try (Socket socket = new Socket()) {
      socket.connect(
          new ServerBootstrap()
              .group(loops.group())
              .channel(loops.channelType())
              .childOption(ChannelOption.RECVBUF_ALLOCATOR, EventLoops.readInTurns())
              .childHandler(counter)
              .bind(InetAddress.getLoopbackAddress(), 0)
              .sync()
              .channel()
              .localAddress());

      socket.getOutputStream().write(new byte[SENT]);

      await().until(() -> turns.stream().mapToInt(bytes -> bytes).sum() == SENT);
      assertThat(Collections.max(turns)).isEqualTo(16 << 10);
    } finally {
      loops.group().shutdownGracefully(0, 1, TimeUnit.SECONDS).get();
    }
  }
}
