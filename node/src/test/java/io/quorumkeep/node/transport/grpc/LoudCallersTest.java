// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.quorumkeep.node.server.observability.LogGuard;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.KeyServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Whatever callers do to the client plane, they cannot fill a disk with what it logs. */
@Isolated("counts all that this JVM logs")
@Tag("slow")
class LoudCallersTest {
  private static final int TIMES = 40;
  private static final int OWN_CONNECTIONS = 1;
  private static final int MOST_LINES = 20; // 10 a minute, and a minute may begin meanwhile.

  private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
  private final Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
  private final Level before = root.getLevel();
  private final Lines lines = new Lines();
  private LogGuard guard;
  private ApiFixture api;

  @BeforeEach
  void start() {
    guard = LogGuard.install();
    root.setLevel(Level.INFO);
    lines.setContext(context);
    lines.start();
    root.addAppender(lines);
    ApiLimits usual = ApiLimits.DEFAULTS;
    api =
        ApiFixture.start(
            new ApiLimits(
                4 * 1024,
                usual.maxMetadataBytes(),
                usual.maxCallsPerConnection(),
                OWN_CONNECTIONS,
                usual.maxConnections(),
                usual.maxResetsPerWindow(),
                usual.resetWindow(),
                usual.keepAlive(),
                Duration.ofSeconds(5)),
            CallObserver.NONE);
  }

  @AfterEach
  void stop() {
    api.close();
    root.detachAppender(lines);
    root.setLevel(before);
    context.getTurboFilterList().remove(guard);
    SLF4JBridgeHandler.uninstall();
  }

  @Test
  void givenCallersThatDoEverythingWrong_whenTheyGoOn_thenOnlyAFewLinesOfEachKind()
      throws IOException {
    ManagedChannel first = api.connect(api.pki().client("loud"), "TLSv1.3");
    for (int i = 0; i < TIMES; i++) {
      call(first, 64 * 1024);
      ManagedChannel another = api.connect(api.pki().client("loud"), "TLSv1.3");
      call(another, 1);
      another.shutdownNow();
      ManagedChannel nobody = api.connect(null, "TLSv1.3");
      call(nobody, 1);
      nobody.shutdownNow();
      speakNoTls();
    }

    assertThat(lines.ofLogger).isNotEmpty();
    assertThat(lines.ofLogger.values()).as("%s", lines.ofLogger).allMatch(n -> n <= MOST_LINES);
  }

  @Test
  void givenServerThatStoppedServing_whenClosed_thenItsHealthServiceLogsNothing() {
    api.server().stopServing();

    api.server().close();

    assertThat(lines.ofLogger.keySet()).noneMatch(logger -> logger.contains("Health"));
  }

  private static void call(ManagedChannel channel, int size) {
    assertThatThrownBy(
            () -> {
              var unused =
                  KeyServiceGrpc.newBlockingStub(channel)
                      .getKey(GetKeyRequest.newBuilder().setName("a".repeat(size)).build());
            })
        .isInstanceOf(StatusRuntimeException.class);
  }

  private void speakNoTls() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), api.server().port())) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII));
      assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThan(100);
    } catch (SocketException e) {
      assertThat(e).hasMessageContaining("reset"); // That is an end too.
    }
  }

  /** How many lines each logger wrote at each level. */
  private static final class Lines extends AppenderBase<ILoggingEvent> {
    private final Map<String, Integer> ofLogger = new ConcurrentSkipListMap<>();

    @Override
    protected void append(ILoggingEvent event) {
      ofLogger.merge(event.getLevel() + " " + event.getLoggerName(), 1, Integer::sum);
    }
  }
}
