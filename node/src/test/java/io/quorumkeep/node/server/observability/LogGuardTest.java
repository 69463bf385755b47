// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogGuardTest {
  private static final int MANY = 1_000;
  private static final int MOST = LogGuard.LINES_PER_MINUTE;

  private final LoggerContext context = new LoggerContext();
  private final Logger gate = context.getLogger("io.quorumkeep.Gate");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final AtomicLong nanos = new AtomicLong();
  private final LogGuard guard = new LogGuard(context, nanos::get);

  @BeforeEach
  void guardEverything() {
    log.start();
    guard.stand(context);
    configure(Level.TRACE);
  }

  private void configure(Level level) {
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(level);
    root.addAppender(log);
  }

  @Test
  void givenSomethingThatWarnsAllTheTime_whenAMinuteIsOver_thenAFewLinesAndHowManyWereLeftOut() {
    for (int i = 0; i < MANY; i++) {
      gate.warn("connection {} closed", i);
    }
    gate.error("something else");
    assertThat(lines()).hasSize(MOST + 1).endsWith("something else");

    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    gate.warn("another minute");

    assertThat(lines().subList(MOST + 1, MOST + 3))
        .containsExactly(
            (MANY - MOST) + " WARN lines of io.quorumkeep.Gate were suppressed within a minute",
            "another minute");
    assertThat(guard.leftOut()).isEqualTo(MANY - MOST);
  }

  @Test
  void givenFloodOfOneLogger_whenAnotherLogs_thenItIsHeard() {
    for (int i = 0; i < MANY; i++) {
      gate.atWarn().log("flood");
    }

    context.getLogger("io.quorumkeep.Other").warn("heard");

    assertThat(lines()).hasSize(MOST + 1).endsWith("heard");
  }

  @Test
  void givenDebuggingAskedFor_whenMuchIsLogged_thenAllOfIt() {
    for (int i = 0; i < MANY; i++) {
      gate.debug("step {}", i);
    }

    assertThat(lines()).hasSize(MANY);
  }

  @Test
  void givenLevelThatIsOff_whenAskedForAndUsed_thenItCostsNoRoom() {
    configure(Level.ERROR);
    for (int i = 0; i < MANY; i++) {
      gate.warn("not wanted");
      assertThat(gate.isErrorEnabled()).isTrue();
    }

    gate.error("wanted");

    assertThat(lines()).containsExactly("wanted");
    assertThat(guard.leftOut()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler",
        "org.apache.ratis.thirdparty.io.grpc.netty.NettyClientHandler",
        "io.grpc.netty.shaded.io.netty.handler.logging.LoggingHandler"
      })
  void givenEverythingLoggedAndReconfigured_whenFramesAreLogged_thenNoneIs(String name) {
    context.reset();
    configure(Level.TRACE);
    Logger frames = context.getLogger(name);
    frames.setLevel(Level.TRACE);

    frames.debug("OUTBOUND DATA: {}", "00");
    frames.trace("OUTBOUND DATA: 00");

    assertThat(frames.isDebugEnabled()).isFalse();
    assertThat(lines()).isEmpty();
  }

  private List<String> lines() {
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }
}
