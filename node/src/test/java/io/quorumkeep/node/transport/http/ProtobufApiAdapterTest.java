// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.http.Route;
import io.quorumkeep.http.Routes;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.grpc.ApiMethods;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the adapter refuses. {@code ClientIT} covers the calls that succeed. */
class ProtobufApiAdapterTest {
  private static final String PROTOBUF = "application/x-protobuf";
  private static final String KEY_SERVICE = "/rpc/quorumkeep.v1.KeyService/";

  private static HttpFixture http;

  @BeforeAll
  static void start(@TempDir Path directory) {
    http = HttpFixture.of(SingleNode.start(), directory);
  }

  @AfterAll
  static void stop() {
    http.close();
  }

  @Test
  @Tag("slow")
  void givenEveryUnaryMethod_whenAskedWithoutAGrantOrAnIdentity_thenItIsRefused() {
    for (Route route : new Routes().all()) {
      String method = route.schema().getName();
      HttpRequest.Builder request =
          request(
              "POST",
              "/rpc/" + route.method().getFullMethodName(),
              ApiMethods.wellFormed(route.method()));

      assertThat(http.send("", request).statusCode()).as(method).isEqualTo(401);
      if (!method.matches(JsonApiAdapterTest.WITHOUT_GRANT)) {
        assertThat(http.send("nobody", request).body()).as(method).contains("PERMISSION_DENIED");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "POST, None,               '',   Accept,        */*,                  404, PATH_UNKNOWN",
    "POST, StreamRetrieveKeys, '',   Accept,        */*,                  404, PATH_UNKNOWN",
    "GET,  GetKey,             '',   Accept,        */*,                  405, VERB_NOT_ALLOWED",
    "POST, GetKey?name=a,      '',   Accept,        */*,                  400, no query",
    "POST, GetKey,             '',   Content-Type,  text/plain,           400, " + PROTOBUF,
    "POST, GetKey,             '',   Origin,        https://shop.example, 403, ORIGIN_FOREIGN",
    "POST, GetKey,             '',   Authorization, Bearer qkt_00,        401, INVALID_IDENTITY",
    "POST, GetKey,             0a7f, Accept,        */*,                  400, MALFORMED_MESSAGE"
  })
  void givenAWrongRequest_whenSent_thenABinaryStatusSaysWhy(
      String verb, String method, String hex, String header, String value, int code, String why) {
    HttpResponse<String> response =
        http.send(
            "admin",
            request(verb, KEY_SERVICE + method, HexFormat.of().parseHex(hex))
                .setHeader(header, value));

    assertThat(response.statusCode()).isEqualTo(code);
    assertThat(response.headers().firstValue("Content-Type")).contains(PROTOBUF);
    assertThat(response.body()).contains(why);
  }

  private static HttpRequest.Builder request(String verb, String path, byte[] body) {
    return http.request(path)
        .header("Content-Type", PROTOBUF)
        .method(verb, HttpRequest.BodyPublishers.ofByteArray(body));
  }
}
