// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.SingleNode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsVersionsTest {
  @Test
  void givenTheDefault_whenTls12IsOffered_thenThereIsNoConnection(@TempDir Path directory) {
    try (HttpFixture http = HttpFixture.of(SingleNode.start(), directory)) {
      assertThatThrownBy(() -> connect(http, "TLSv1.2", suite -> true))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void givenTheSetting_whenTls12IsOffered_thenOnlyEcdheWithAeadIsAccepted(@TempDir Path directory)
      throws IOException {
    Predicate<String> isStrong = suite -> suite.matches("TLS_ECDHE_.*(GCM|POLY1305).*");
    try (HttpFixture http = HttpFixture.withTls12(SingleNode.start(), directory)) {
      assertThat(connect(http, "TLSv1.2", suite -> true)).matches(isStrong);
      assertThat(connect(http, "TLSv1.3", suite -> true)).doesNotContain("_WITH_");
      assertThatThrownBy(() -> connect(http, "TLSv1.2", isStrong.negate()))
          .isInstanceOf(IOException.class);
    }
  }

  /** Returns the cipher suite. */
  private static String connect(HttpFixture http, String protocol, Predicate<String> offered)
      throws IOException {
    try (SSLSocket socket =
        (SSLSocket)
            http.tls("admin")
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), http.port())) {
      socket.setEnabledProtocols(new String[] {protocol});
      socket.setEnabledCipherSuites(
          Arrays.stream(socket.getSupportedCipherSuites()).filter(offered).toArray(String[]::new));
      socket.startHandshake();
      return socket.getSession().getCipherSuite();
    }
  }
}
