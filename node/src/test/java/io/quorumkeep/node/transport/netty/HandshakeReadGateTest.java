// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The tests of the three servers cover whole handshakes. */
class HandshakeReadGateTest {
  private final List<Runnable> turns = new ArrayList<>();
  private final EmbeddedChannel connection = new EmbeddedChannel(new HandshakeReadGate(turns::add));

  @Test
  void givenSeveralReads_whenTheConnectionHasItsTurn_thenTheyPassInOrder() {
    ByteBuf first = receive(1);
    ByteBuf second = receive(2);
    assertThat(connection.inboundMessages()).isEmpty();
    assertThat(turns).hasSize(1);

    turns.remove(0).run();
    connection.runPendingTasks();
    receive(3);

    assertThat(connection.inboundMessages()).containsExactly(first, second);
    assertThat(turns).hasSize(1);
  }

  @Test
  void givenTheLimitIsHeld_whenMoreArrives_thenNothingStays() {
    ByteBuf first = receive(HandshakeReadGate.MAX_HELD_BYTES);
    assertThat(connection.inboundMessages()).isEmpty();

    ByteBuf second = receive(1);

    assertThat(connection.inboundMessages()).containsExactly(first, second);
  }

  @Test
  void givenHeldBytes_whenTheConnectionCloses_thenTheyStillReachTls() {
    ByteBuf alert = receive(7);

    assertThat(connection.finish()).isTrue();

    assertThat(connection.inboundMessages()).containsExactly(alert);
  }

  private ByteBuf receive(int length) {
    ByteBuf bytes = Unpooled.wrappedBuffer(new byte[length]);
    connection.writeInbound(bytes);
    return bytes;
  }
}
