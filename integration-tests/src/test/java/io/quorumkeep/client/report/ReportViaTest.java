// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.node.transport.http.HttpFixture;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A report says how a caller was authenticated. */
class ReportViaTest {
  @Test
  void givenRequestWithBearerToken_whenReported_thenViaNamesTheToken(
      @TempDir Path home, @TempDir Path certificates) throws IOException {
    SingleNode node = SingleNode.start();
    try (HttpFixture http = HttpFixture.of(node, certificates);
        ApiFixture api = ApiFixture.of(node)) {
      Map<String, String> admin = api.environment("admin");
      assertThat(InProcessCli.run(admin, home, List.of("key", "create", "pay/card")).exitCode())
          .isZero();
      HttpResponse<String> login = http.send("admin", post(http, "/v1/auth/cert/login"));
      assertThat(login.statusCode()).isEqualTo(200);
      String token =
          JsonParser.parseString(login.body())
              .getAsJsonObject()
              .getAsJsonObject("auth")
              .get("client_token")
              .getAsString();
      HttpRequest.Builder rotation =
          post(http, "/v1/namespaces/pay/keys/card:rotate")
              .header("Authorization", "Bearer " + token);
      assertThat(http.send("", rotation).statusCode()).isEqualTo(200);

      assertThat(InProcessCli.run(admin, home, List.of("report", "pci", "7.2.4")).printed())
          .containsPattern("test/admin +gRPC, certificate ")
          .containsPattern("test/admin +JSON API, token \\(from certificate\\)");
    }
  }

  private static HttpRequest.Builder post(HttpFixture http, String path) {
    return http.request(path)
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString("{}"));
  }
}
