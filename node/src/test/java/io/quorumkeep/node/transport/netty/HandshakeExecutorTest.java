// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandshakeExecutorTest {
  private final EventLoop loop = EventLoops.start("test", 1).group().next();
  private final HandshakeExecutor executor = new HandshakeExecutor();
  private final CompletableFuture<Boolean> gate = new CompletableFuture<>();
  private final AtomicInteger ran = new AtomicInteger();

  @AfterEach
  void stop() {
    gate.complete(true);
    executor.close();
    var unused = loop.parent().shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  @Test
  void givenABusyEventLoop_whenManyHandshakesWait_thenOnlyAFewAreResumedOnIt() {
    loop.execute(
        () -> {
          for (int i = 0; i < 100; i++) {
            executor.execute(ran::incrementAndGet);
          }
          gate.join();
        });

    await()
        .during(Duration.ofMillis(200))
        .untilAsserted(() -> assertThat(ran).hasValue(HandshakeExecutor.MAX_RESUMING));
    gate.complete(true);
    await().untilAsserted(() -> assertThat(ran).hasValue(100));
  }

  @Test
  void givenASlowHandshake_whenTooManyOthersArrive_thenTheLoopGoesOnAndTheyAreRejected() {
    CompletableFuture<Void> arrivals =
        CompletableFuture.runAsync(
            () -> {
              executor.execute(gate::join);
              for (int i = 0; i <= HandshakeExecutor.MAX_QUEUED; i++) {
                executor.execute(ran::incrementAndGet);
              }
            },
            loop);

    assertThat(arrivals)
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .withCauseInstanceOf(RejectedExecutionException.class);
    assertThat(ran).hasValue(0);
  }
}
