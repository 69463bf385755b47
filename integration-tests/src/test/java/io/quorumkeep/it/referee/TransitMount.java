// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/**
 * A transit mount of Vault or of the cluster.
 *
 * @param url ends with a slash
 */
record TransitMount(HttpClient http, String url, String token) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  record Response(int status, JsonNode body) {
    boolean isSuccess() {
      return status < 300;
    }
  }

  /** Like Vault's clients, tries again after 429, which has no effect. */
  Response send(TransitRequest request) {
    Response first = sendOnce(request);
    return first.status() != 429
        ? first
        : await().atMost(TIMEOUT).until(() -> sendOnce(request), next -> next.status() != 429);
  }

  private Response sendOnce(TransitRequest request) {
    HttpRequest sent =
        HttpRequest.newBuilder(URI.create(url + request.path()))
            .timeout(TIMEOUT)
            .header("X-Vault-Token", token)
            .method(
                request.verb(),
                request.verb().equals("POST")
                    ? HttpRequest.BodyPublishers.ofString(request.body().toString())
                    : HttpRequest.BodyPublishers.noBody())
            .build();
    try {
      HttpResponse<String> response =
          http.sendAsync(sent, HttpResponse.BodyHandlers.ofString()).join();
      return new Response(response.statusCode(), JSON.readTree(response.body()));
    } catch (JsonProcessingException | CompletionException e) {
      throw new IllegalStateException(url + " did not answer " + request, e);
    }
  }

  @Override
  public String toString() {
    return url;
  }
}
