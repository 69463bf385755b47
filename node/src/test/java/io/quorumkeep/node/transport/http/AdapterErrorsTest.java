// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.state.commit.RequestFailure;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What the plane or a busy node refuses, each protocol adapter tells in the form of its protocol.
 */
class AdapterErrorsTest {
  private static HttpFixture http;

  @BeforeAll
  static void start(@TempDir Path directory) {
    http = HttpFixture.of(SingleNode.start(), directory);
  }

  @AfterAll
  static void stop() {
    http.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          json  | none         | 200 | "secret":
          json  | web page     | 403 | "reason":"ORIGIN_FOREIGN"
          json  | long body    | 413 | "reason":"MESSAGE_TOO_LARGE"
          json  | long headers | 431 | "reason":"MESSAGE_TOO_LARGE"
          json  | OVERLOADED   | 429 | "reason":"OVERLOADED"
          json  | SEALED       | 503 | "reason":"SEALED"
          vault | none         | 200 | "client_token":
          vault | web page     | 403 | {"errors":["permission denied"]}
          vault | long body    | 413 | {"errors":["a body may have
          vault | long headers | 413 | {"errors":["the request line
          vault | OVERLOADED   | 429 | {"errors":["
          vault | SEALED       | 503 | {"errors":["
          aws   | web page     | 400 | "__type":"AccessDeniedException"
          aws   | long body    | 413 | "__type":"RequestEntityTooLargeException"
          """)
  void givenAFault_whenAClientOfAnAdapterAsks_thenTheErrorHasItsForm(
      String front, String fault, int code, String part) {
    HttpRequest.Builder request =
        http.request(front.equals("vault") ? "/v1/auth/cert/login" : "/v1/tokens")
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{}"));
    if (front.equals("aws")) {
      request.header("X-Amz-Target", "TrentService.ListKeys");
    }
    switch (fault) {
      case "none" -> {}
      case "web page" -> request.header("Origin", "https://shop.example");
      case "long headers" -> request.header("X-Long", "a".repeat(HttpApiServer.MAX_HEAD_BYTES));
      case "long body" ->
          request.POST(HttpRequest.BodyPublishers.ofByteArray(new byte[HttpFixture.MAX_BODY + 1]));
      default -> http.node().refuse(RequestFailure.valueOf(fault));
    }

    HttpResponse<String> answer = http.send("admin", request);
    http.node().refuse(null);

    assertThat(answer.statusCode()).isEqualTo(code);
    assertThat(answer.body()).contains(part);
    assertThat(answer.headers().firstValue("Retry-After").isPresent())
        .isEqualTo(code == 429 || code == 503);
  }
}
