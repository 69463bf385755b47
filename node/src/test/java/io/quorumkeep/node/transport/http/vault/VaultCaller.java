// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.testing.Patience;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * Calls the protocol adapter as Vault's clients do. In a body, ' stands for ".
 *
 * @param certificate empty for none
 * @param token empty for none
 */
record VaultCaller(HttpFixture http, String certificate, String token) {
  /** A response. A path into it has dots between the names, and the index of an item as a name. */
  record Reply(int code, String body) {
    JsonValue at(String path) {
      JsonValue value = JsonValue.parse(body.getBytes(StandardCharsets.UTF_8));
      for (String step : path.split("\\.", -1)) {
        value =
            value.kind() == JsonValue.Kind.LIST
                ? value.list().get(Integer.parseInt(step))
                : value.get(step);
      }
      return value;
    }

    /** A field of the data of a good answer. */
    String data(String path) {
      assertThat(code).as(body).isEqualTo(200);
      return at("data." + path).text();
    }

    /** The code, and the one message of an error. */
    String error() {
      assertThat(at("errors").list()).as(body).hasSize(1);
      return code + " " + at("errors.0").text();
    }
  }

  static VaultCaller admin(HttpFixture http) {
    return new VaultCaller(http, "admin", "");
  }

  Reply read(String path) {
    return send("GET", path, "");
  }

  Reply write(String path, String body) {
    return send("PUT", path, body);
  }

  Reply send(String verb, String path, String body, String... headers) {
    HttpRequest.Builder request =
        http.request("/v1/" + path)
            .header("X-Vault-Request", "true")
            .method(verb, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    if (!token.isEmpty()) {
      request.header("X-Vault-Token", token);
    }
    HttpResponse<String> response =
        http.send(certificate, headers.length == 0 ? request : request.headers(headers));
    return new Reply(response.statusCode(), response.body());
  }

  /** Asks the gateway as the administrator, for what Vault has no path for. */
  <A extends Message, T> T gateway(Message request, Function<A, T> reader) {
    return http.node()
        .gateway()
        .answer(new Origin(SingleNode.ADMIN, "test"), Patience.LIMIT, request, reader)
        .join();
  }

  void gateway(Message request) {
    var unused = gateway(request, answer -> true);
  }
}
