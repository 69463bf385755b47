// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How paths, queries and bodies become requests. */
class JsonOverHttpTest {
  private static final Routes ROUTES = new Routes();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /v1/namespaces/p%61y/keys?pageSize=2&order_by=name+desc |  | parent: "namespaces/pay" page_size: 2 order_by: "name desc"
          GET /v1/namespaces/a/keys/b:at?at.sequence=7                |  | name: "namespaces/a/keys/b" at { sequence: 7 }
          GET /v1/cluster?stateDigest=true                            |  | state_digest: true
          POST /v1/grants/a:revoke                                    |  | name: "grants/a"
          POST /v1/grants/a:revoke | {"name":"grants/a"}                 | name: "grants/a"
          PATCH /v1/namespaces/a/keys/b | {"key":{"labels":{"x":"y"}},"updateMask":"labels"} | key { name: "namespaces/a/keys/b" labels { key: "x" value: "y" } } update_mask { paths: "labels" }
          """)
  void givenARequest_whenRead_thenItIsItsMessage(String line, String body, String message) {
    assertThat(
            TextFormat.printer().emittingSingleLine(true).printToString(read(line, body)).strip())
        .isEqualTo(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /v1/grants?colour=hush                |                       | no field "colour"
          GET /v1/grants?pageSize.x=1               |                       | no field "pageSize.x"
          GET /v1/grants?pageSize=hush              |                       | "pageSize" must be
          GET /v1/grants?pageSize=1e999999999       |                       | "pageSize" must be
          GET /v1/grants?pageSize=1&pageSize=2      |                       | only once
          GET /v1/grants                            | {}                    | in the query
          GET /v1/namespaces/a%2Fkeys%2Fb/keys      |                       | slashes
          GET /v1/namespaces/a%/keys                |                       | hex digits
          POST /v1/grants/a:revoke                  | {"name":"grants/b"}   | differs from the path
          POST /v1/grants?grantId=a                 | {}                    | in the body
          POST /v1/grants                           | []                    | one JSON object
          POST /v1/grants                           | {} {}                 | one JSON object
          POST /v1/grants                           | {grantId:hush}        | one JSON object
          POST /v1/grants                           | {"effect":"hush"}     | quorumkeep.v1.Effect
          POST /v1/grants                           | {"permissions":[[]]}  | a list
          POST /v1/grants | {"grantId":"a","grant_id":"hush"}                | given once
          POST /v1/grants | {"conditions":{"colour":"hush"}}                 | no field "conditions.colour"
          POST /v1/keys:compute | {"items":[{"encrypt":{"plaintext":"hush!"}}]} | "items[0].encrypt.plaintext" must be given once, as base64
          GET /v1/grants?pageSize=2147483648        |                       | fits the field
          GET /v1/namespaces/a/keys/b:at?at.time=hush |                     | google.protobuf.Timestamp
          GET /v1/namespaces/a/keys/b:at?at.time=0000-01-01T00:00:00Z |     | google.protobuf.Timestamp
          GET /v1/namespaces/a/keys/b:at?at.sequence=1&at.time=2030-01-01T00:00:00Z | | together with "sequence"
          POST /v1/grants | {"a":[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]}        | levels deep
          """)
  void givenBadInput_whenRead_thenTheFaultIsNamedAndNoValue(String line, String body, String why) {
    assertThatThrownBy(() -> read(line, body))
        .isInstanceOfSatisfying(HttpRefusal.class, e -> assertThat(e.httpCode()).isEqualTo(400))
        .hasMessageContaining(why)
        .hasMessageNotContaining("hush");
  }

  private static Message read(String line, String body) {
    String[] words = line.split(" ", -1);
    QueryStringDecoder address = new QueryStringDecoder(words[1]);
    return JsonMessages.read(
        ROUTES.find(words[0], address.rawPath()),
        address.parameters(),
        body == null ? new byte[0] : body.getBytes(UTF_8));
  }
}
