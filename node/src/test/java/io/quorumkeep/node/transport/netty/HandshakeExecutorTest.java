// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandshakeExecutorTest {

  private static final int STRANGER = 2;
  private static final int POD = 3;
  private static final int FIRST_STEP = -1;
  private static final int NEXT_STEP = -2;

  private final EventLoop loop = EventLoops.start("test", 1).group().next();
  private HandshakeExecutor executor = new HandshakeExecutor(Duration.ofHours(1));
  private final CompletableFuture<Boolean> gate = new CompletableFuture<>();
  private final List<Integer> ran = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    gate.complete(true);
    executor.close();
    var unused = loop.parent().shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  @Test
  void givenAStalledEventLoop_whenManyHandshakesWait_thenOnlyAFewAreResumedOnIt() throws Exception {
    loop.execute(gate::join);

    arrive(POD, 100);

    await()
        .during(Duration.ofMillis(200))
        .untilAsserted(() -> assertThat(ran).hasSize(HandshakeExecutor.MAX_RESUMING));
    gate.complete(true);
    await().untilAsserted(() -> assertThat(ran).hasSize(100));
  }

  @Test
  void givenAnEventLoopThatStaysBusy_whenHandshakesWait_thenTheyDoNotStarve() throws Exception {
    executor.close();
    executor = new HandshakeExecutor(HandshakeExecutor.MAX_RESUME_WAIT);
    loop.execute(gate::join);

    arrive(POD, 3 * HandshakeExecutor.MAX_RESUMING);

    await().untilAsserted(() -> assertThat(ran).hasSize(3 * HandshakeExecutor.MAX_RESUMING));
  }

  @Test
  void givenNewConnectionsWait_whenAnEarlierOneHasItsNextStep_thenThatGoesFirst() throws Exception {
    Executor earlier = executor.of(new Connection(POD));
    earlier.execute(() -> ran.add(FIRST_STEP));
    await().until(() -> !ran.isEmpty());
    holdTheThread();
    arrive(POD, 2);

    earlier.execute(() -> ran.add(NEXT_STEP));
    gate.complete(true);

    await().untilAsserted(() -> assertThat(ran).containsExactly(FIRST_STEP, NEXT_STEP, POD, POD));
  }

  @Test
  void givenOneAddressFillsTheQueue_whenAnotherConnects_thenItIsSecondInLineAtTheFirstOnesCost()
      throws Exception {
    holdTheThread();
    Channel lastOfStranger = arrive(STRANGER, HandshakeExecutor.MAX_QUEUED);

    Channel pod = arrive(POD, 1);
    Channel oneTooMany = arrive(STRANGER, 1);
    gate.complete(true);

    await().untilAsserted(() -> assertThat(ran).hasSize(HandshakeExecutor.MAX_QUEUED));
    assertThat(ran).startsWith(STRANGER, POD);
    assertThat(pod.isOpen()).isTrue();
    assertThat(List.of(lastOfStranger, oneTooMany)).noneMatch(Channel::isOpen);
  }

  @Test
  void givenAConnectionThatClosedWhileItWaited_whenItsTurnComes_thenNoWorkIsDone()
      throws Exception {
    holdTheThread();
    var unused = arrive(STRANGER, 1).close();
    arrive(POD, 1);

    gate.complete(true);

    await().untilAsserted(() -> assertThat(ran).containsExactly(POD));
  }

  private void holdTheThread() throws UnknownHostException {
    CompletableFuture<Boolean> began = new CompletableFuture<>();
    executor
        .of(new Connection(1))
        .execute(() -> {
          began.complete(true);
          gate.join();
        });
    began.join();
  }

  /** Returns the last of the connections. */
  private Channel arrive(int host, int connections) throws UnknownHostException {
    Channel connection = new Connection(host);
    executor.of(connection).execute(() -> ran.add(host));
    for (int i = 1; i < connections; i++) {
      connection = arrive(host, 1);
    }
    return connection;
  }

  /** Comes from a loopback address, and shows the executor the test's event loop. */
  private final class Connection extends EmbeddedChannel {
    private final SocketAddress from;

    Connection(int host) throws UnknownHostException {
      from =
          new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host}), 1);
    }

    @Override
    public SocketAddress remoteAddress() {
      return from;
    }

    @Override
    public EventLoop eventLoop() {
      return Thread.currentThread().getName().startsWith("handshakes") ? loop : super.eventLoop();
    }
  }
}
