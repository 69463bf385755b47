// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import io.quorumkeep.client.witness.FileCosigner;
import io.quorumkeep.client.witness.Witness;
import io.quorumkeep.client.witness.WitnessServer;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.http.Routes;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.server.observability.Metrics;
import io.quorumkeep.node.server.observability.OperationsServer;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.node.transport.http.aws.AwsKmsAdapter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * The routes of the JSON, Vault and AWS APIs, of the operations plane and of a witness. Servers
 * without a table of their routes are asked for each route that is listed here: add new ones.
 */
final class RouteSurface {
  private static final String VAULT =
      """
      GET,HEAD /v1/sys/health
      GET /v1/sys/seal-status
      GET /v1/sys/init
      GET /v1/sys/leader
      GET /v1/sys/internal/ui/mounts/transit
      POST,PUT /v1/auth/approle/login
      POST,PUT /v1/auth/cert/login
      POST,PUT /v1/auth/jwt/login
      POST,PUT /v1/auth/kubernetes/login
      POST,PUT /v1/auth/any/path/login
      GET,POST,PUT /v1/auth/token/lookup-self
      POST,PUT /v1/auth/token/renew-self
      POST,PUT /v1/auth/token/revoke-self
      POST,PUT,GET /v1/transit/keys/key
      GET,LIST /v1/transit/keys
      POST,PUT /v1/transit/keys/key/rotate
      POST,PUT /v1/transit/encrypt/key
      POST,PUT /v1/transit/decrypt/key
      POST,PUT /v1/transit/rewrap/key
      POST,PUT /v1/transit/datakey/plaintext/key
      POST,PUT /v1/transit/datakey/wrapped/key
      POST,PUT /v1/transit/random
      POST,PUT /v1/transit/random/16
      POST,PUT /v1/transit/random/platform/16
      POST,PUT /v1/transit/sign/key
      POST,PUT /v1/transit/sign/key/sha2-256
      POST,PUT /v1/transit/verify/key
      POST,PUT /v1/transit/verify/key/sha2-256
      POST,PUT /v1/transit/hmac/key
      POST,PUT /v1/transit/hmac/key/sha2-256
      """;
  private static final String OPERATIONS =
      """
      GET /livez
      GET /livez?verbose
      GET /readyz
      GET /readyz?verbose
      GET /metrics
      GET /threads
      GET /digest
      """;
  private static final String WITNESS =
      "POST /add-checkpoint\nGET /" + "0".repeat(64) + "/checkpoint";

  private static final String UNKNOWN_PATH = "/v1/no/such/route";
  private static final int WRONG_VERB = 405;

  private final Set<String> lines = new TreeSet<>();

  private RouteSurface() {}

  static Set<String> lines() {
    RouteSurface surface = new RouteSurface();
    new Routes()
        .all()
        .forEach(each -> surface.lines.add("json " + each.verb() + " " + each.path()));
    surface.addAwsActions();
    try {
      Path directory = Files.createTempDirectory("routes");
      try {
        surface.probeHttpPlane(directory);
        surface.probeOperationsPlane();
        surface.probeWitness(directory);
      } finally {
        LocalCluster.delete(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot probe the routes", e);
    }
    return surface.lines;
  }

  /** With the parameters that each takes. */
  private void addAwsActions() {
    try {
      Constructor<?> actions =
          Class.forName(AwsKmsAdapter.class.getPackageName() + ".KmsActions")
              .getDeclaredConstructor();
      actions.setAccessible(true);
      for (var action : ((Map<?, ?>) field(actions.newInstance(), "byTarget")).entrySet()) {
        lines.add("aws " + action.getKey());
        for (Object parameter : (Set<?>) field(action.getValue(), "parameters")) {
          lines.add("aws " + action.getKey() + " " + parameter);
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot list the AWS actions", e);
    }
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private void probeHttpPlane(Path directory) {
    try (HttpFixture plane = HttpFixture.of(SingleNode.start(), directory)) {
      probe(
          "json",
          "GET /openapi.json",
          (verb, path) -> plane.send("admin", withoutBody(plane.request(path), verb)));
      probe(
          "vault",
          VAULT,
          (verb, path) ->
              plane.send(
                  "admin",
                  withoutBody(plane.request(path), verb).header("X-Vault-Request", "true")));
    }
  }

  private void probeOperationsPlane() {
    try (Metrics metrics = new Metrics("test");
        OperationsServer server =
            OperationsServer.start(OperationsServer.loopback(0), metrics, List.of(), List.of())) {
      server.serveDigest(() -> "");
      probe("operations", OPERATIONS, plain("http://127.0.0.1:" + server.port()));
    }
  }

  private void probeWitness(Path directory) throws IOException {
    Path memory = directory.resolve("witness");
    Path trust = Files.createFile(directory.resolve("trusted.keys"));
    Witness.Dependencies deps =
        new Witness.Dependencies(memory, FileCosigner.in(memory), null, trust, List.of());
    try (Witness witness = new Witness(deps, line -> {});
        WitnessServer server = new WitnessServer(witness, OperationsServer.loopback(0), null)) {
      probe("witness", WITNESS, plain(server.address().toString()));
    }
  }

  /** A route is served if it is answered differently from a path that does not exist. */
  private void probe(
      String server, String routes, BiFunction<String, String, HttpResponse<String>> client) {
    for (String route : routes.lines().toList()) {
      String[] verbsAndPath = route.split(" ", 2);
      for (String verb : verbsAndPath[0].split(",", -1)) {
        HttpResponse<String> answer = client.apply(verb, verbsAndPath[1]);
        HttpResponse<String> unknown = client.apply(verb, UNKNOWN_PATH);
        if (answer.statusCode() != WRONG_VERB
            && (answer.statusCode() != unknown.statusCode()
                || !answer.body().equals(unknown.body()))) {
          lines.add(server + " " + verb + " " + verbsAndPath[1]);
        }
      }
    }
  }

  private static BiFunction<String, String, HttpResponse<String>> plain(String url) {
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    return (verb, path) ->
        http.sendAsync(
                withoutBody(HttpRequest.newBuilder(URI.create(url).resolve(path)), verb).build(),
                HttpResponse.BodyHandlers.ofString())
            .join();
  }

  private static HttpRequest.Builder withoutBody(HttpRequest.Builder request, String verb) {
    return request.method(verb, HttpRequest.BodyPublishers.noBody());
  }
}
