// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.Slf4JLoggerFactory;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeResponses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** An application that logs everything does not log keys. */
@Isolated("reads all that this JVM logs")
class SilentFramesTest {
  /** Short, because Netty shows the first 64 bytes of a message. */
  private static final String KEY = "namespaces/a/keys/b";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String BEGIN_OF_MATERIAL =
      HexFormat.of().formatHex(FakeResponses.MATERIAL, 0, 8);

  /** The fake nodes are in this process too, and say what they send. */
  private static final String SERVER = "NettyServerHandler";

  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final Level before = root.getLevel();
  private final Lines lines = new Lines();

  @TempDir Path directory;

  @BeforeEach
  void logEverything() {
    lines.setContext(root.getLoggerContext());
    lines.start();
    root.detachAppender("STDERR");
    root.addAppender(lines);
    root.setLevel(Level.TRACE);
  }

  @AfterEach
  void logAsBefore() {
    root.setLevel(before);
    root.detachAppender(lines);
  }

  @Test
  void givenApplicationThatLogsEverything_whenItRetrievesAKey_thenTheKeyIsInNoLine() {
    try (FakeCluster cluster = FakeCluster.start(directory, 1)) {
      cluster.onAll("RetrieveKey", request -> Optional.of(FakeResponses.released(request)));

      try (QuorumkeepClient client = cluster.client().build()) {
        retrieve(client);
      }
    }

    assertThat(lines.texts).as("Netty logs at all").anyMatch(line -> line.contains("netty"));
    assertThat(framesAndKeys()).isEmpty();
  }

  @Test
  void givenApplicationThatReplacesNettysLoggers_whenTheClientConnects_thenTheKeyIsInNoLine() {
    InternalLoggerFactory present = InternalLoggerFactory.getDefaultFactory();
    try (FakeCluster cluster = FakeCluster.start(directory, 1)) {
      cluster.onAll("RetrieveKey", request -> Optional.of(FakeResponses.released(request)));

      try (QuorumkeepClient client = cluster.client().build()) {
        InternalLoggerFactory.setDefaultFactory(Slf4JLoggerFactory.INSTANCE);
        retrieve(client);
        InternalLoggerFactory.setDefaultFactory(Slf4JLoggerFactory.INSTANCE);
        cluster.node(0).close();
        cluster
            .restart(0)
            .on("RetrieveKey", request -> Optional.of(FakeResponses.released(request)));
        retrieve(client);
      }
    } finally {
      InternalLoggerFactory.setDefaultFactory(present);
    }

    assertThat(framesAndKeys()).isEmpty();
  }

  private static void retrieve(QuorumkeepClient client) {
    try (RetrievedKey key = client.withDeadline(TIMEOUT).retrieve(KEY)) {
      assertThat(key.name()).startsWith(KEY);
    }
  }

  private List<String> framesAndKeys() {
    return lines.texts.stream()
        .filter(line -> line.contains(" DATA: ") || line.contains(BEGIN_OF_MATERIAL))
        .toList();
  }

  private static final class Lines extends AppenderBase<ILoggingEvent> {
    private final Queue<String> texts = new ConcurrentLinkedQueue<>();

    @Override
    protected void append(ILoggingEvent event) {
      if (!event.getLoggerName().endsWith(SERVER)) {
        texts.add(event.getLoggerName() + " " + event.getFormattedMessage());
      }
    }
  }
}
