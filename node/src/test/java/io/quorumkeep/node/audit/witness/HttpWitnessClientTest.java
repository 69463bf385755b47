// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.witness;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.VerifierKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Witnesses that misbehave. {@code RollbackIT} has a good one. */
class HttpWitnessClientTest {
  private static final VerifierKey KEY =
      new VerifierKey("w", VerifierKey.Type.COSIGNATURE, new byte[32]);

  @Test
  void givenAnswerWithoutEnd_whenRead_thenItIsGivenUpAtTheLengthOfANote() throws IOException {
    assertFails(
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          for (int i = 0; i < 1_000; i++) {
            exchange.getResponseBody().write(new byte[SignedNote.MAX_LENGTH]);
          }
        },
        "its response is longer than");
  }

  @Test
  @Tag("slow")
  void givenAnswerThatStopsAfterItsHeaders_whenRead_thenItIsGivenUpInTime() throws IOException {
    assertFails(exchange -> exchange.sendResponseHeaders(200, 100), "TimeoutException");
  }

  @Test
  void givenWitnessThatDistrustsTheCluster_whenAsked_thenTheErrorSaysWhatToDo() throws IOException {
    assertFails(exchange -> exchange.sendResponseHeaders(403, -1), "quorumkeep audit keys");
  }

  private static void assertFails(HttpHandler handler, String words) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", handler);
    server.start();
    try {
      WitnessClient witness =
          new HttpWitnessClient(
              "http://127.0.0.1:" + server.getAddress().getPort(), KEY, null, "test");
      assertThatThrownBy(() -> witness.last("any").get(30, TimeUnit.SECONDS))
          .isInstanceOf(ExecutionException.class)
          .hasMessageContaining(words);
    } finally {
      server.stop(0);
    }
  }
}
