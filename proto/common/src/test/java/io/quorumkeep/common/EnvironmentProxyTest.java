// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentProxyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://kms.example.org       | ''                   | HTTP
          http://kms.example.org        | ''                   | DIRECT
          https://localhost:8200        | ''                   | DIRECT
          https://127.0.0.2             | ''                   | DIRECT
          https://[::1]                 | ''                   | DIRECT
          https://kms.example.org       | *                    | DIRECT
          https://kms.example.org       | a.test, .EXAMPLE.org | DIRECT
          https://kms.example.org       | example.org          | DIRECT
          https://notexample.org        | example.org          | HTTP
          https://kms.example.org       | example.org:443      | DIRECT
          https://kms.example.org:8200  | example.org:443      | HTTP
          https://192.0.2.130           | 192.0.2.128/25       | DIRECT
          https://192.0.2.127           | 192.0.2.128/25       | HTTP
          https://[2001:db8::7]         | 2001:db8::/32        | DIRECT
          """)
  void givenProxy_whenSelecting_thenOnlyHttpsToOtherHostsTakesIt(
      String url, String exceptions, Proxy.Type expected) {
    EnvironmentProxy selector =
        new EnvironmentProxy(Map.of("https_proxy", "proxy.test:3128", "NO_PROXY", exceptions));

    assertThat(selector.select(URI.create(url)).get(0).type()).isEqualTo(expected);
  }

  @Test
  void givenCredentialsInTheProxy_whenSelecting_thenRefusedWithoutThem() {
    EnvironmentProxy selector =
        new EnvironmentProxy(Map.of("HTTPS_PROXY", "http://user:secret@proxy.test:3128"));

    assertThatThrownBy(() -> selector.select(URI.create("https://kms.test")))
        .hasMessageContaining("add kms.test to NO_PROXY")
        .hasMessageNotContaining("secret");
  }

  @Test
  void givenProxy_whenJavasClientSends_thenItAsksForATunnel() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      proxy.setSoTimeout(60_000);
      Map<String, String> environment =
          Map.of("HTTPS_PROXY", "http://127.0.0.1:" + proxy.getLocalPort());
      HttpClient client = HttpClient.newBuilder().proxy(new EnvironmentProxy(environment)).build();

      var unused =
          client.sendAsync(
              HttpRequest.newBuilder(URI.create("https://kms.invalid/")).build(),
              HttpResponse.BodyHandlers.discarding());

      try (Socket accepted = proxy.accept()) {
        String line =
            new BufferedReader(
                    new InputStreamReader(accepted.getInputStream(), StandardCharsets.US_ASCII))
                .readLine();
        assertThat(line).startsWith("CONNECT kms.invalid:443 ");
      }
    }
  }
}
