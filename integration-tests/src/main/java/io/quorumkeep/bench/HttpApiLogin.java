// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.util.Locale;
import java.util.UUID;

/** The protocol adapters of the HTTP plane, and how the administrator proves at each who asks. */
enum HttpApiLogin {
  JSON,
  VAULT,
  AWS;

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  static HttpApiLogin of(String label) {
    for (HttpApiLogin httpApi : values()) {
      if (httpApi.label().equals(label)) {
        return httpApi;
      }
    }
    throw new IllegalArgumentException("there is no front " + label + ": take json, vault or aws");
  }

  /**
   * Gets what the protocol adapter asks of a caller.
   *
   * @param connections show the certificate of the administrator
   */
  HttpApiDialect logIn(HttpConnectionPool connections) throws IOException, InterruptedException {
    return switch (this) {
      case JSON -> new JsonDialect();
      case VAULT ->
          new TransitDialect(
              connections
                  .ask(TransitDialect.ANYBODY.post("auth/cert/login", "{}"))
                  .at("/auth/client_token")
                  .asText());
      case AWS -> withCredential(connections);
    };
  }

  private static HttpApiDialect withCredential(HttpConnectionPool connections)
      throws IOException, InterruptedException {
    String id = "bench-" + UUID.randomUUID();
    String principal = LocalCluster.principal(LocalCluster.ADMIN);
    JsonNode made =
        connections.ask(
            RawHttpRequest.post(
                "/v1/credentials",
                JsonDialect.HEADERS,
                "{\"credentialId\":\"" + id + "\",\"principal\":\"" + principal + "\"}"));
    return new AwsDialect(id, new String(made.path("secret").binaryValue(), US_ASCII));
  }
}
