// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.state.machine.TextRequests;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.node.transport.http.aws.KmsUser;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One node with all its APIs, and the ways of {@code ways.txt} to use or change a key there. */
final class KeyWays implements AutoCloseable {
  static final String NAMESPACE = "namespaces/pay";

  private static final String TRANSPORT = "io.quorumkeep.node.transport.";
  private static final String EXEMPT = "-";

  /** A line of the file. */
  record Way(String api, String operation, String kind, String request) {
    @Override
    public String toString() {
      return api + " " + operation + " " + request;
    }
  }

  private final KmipFixture kmip;
  private final HttpFixture http;
  private final KmipTestClient client;
  private final KmsUser aws;

  KeyWays(Path directory) throws IOException {
    SingleNode node = SingleNode.start();
    kmip =
        new KmipFixture(
            node,
            Files.createDirectory(directory.resolve("kmip")),
            KmipFixture.Option.OPAQUE_ENCRYPTION);
    http = HttpFixture.of(node, Files.createDirectory(directory.resolve("http")));
    client = kmip.enroll("pay", io.quorumkeep.v1.Permission.PERMISSION_RETRIEVE_COMPROMISED_KEY);
    aws = KmsUser.of(http, "admin");
  }

  private static Stream<Way> lines() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/ways.txt")).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(line -> line.split(" ", 4))
        .map(words -> new Way(words[0], words[1], words[2], words[3]));
  }

  static List<Way> all() throws IOException {
    return lines().filter(way -> !way.kind().equals(EXEMPT)).toList();
  }

  /** The operations of an API that the file names, as a way or as exempt. */
  static List<String> listed(String api) throws IOException {
    return lines()
        .filter(way -> way.api().equals(api))
        .flatMap(way -> Stream.of(way.operation().split(",", -1)))
        .toList();
  }

  /**
   * The operations that an API serves. Of the native one, only the uses: its changes have no
   * adapter.
   */
  static List<String> served(String api) throws ReflectiveOperationException {
    return switch (api) {
      case "native" ->
          TextRequests.METHODS.keySet().stream()
              .filter(
                  method -> KeyUseKind.of(TextRequests.schema(method).permissions().get(0)) != null)
              .toList();
      case "vault" -> keysOf(Class.forName(TRANSPORT + "http.vault.TransitRoutes"), "WRITES", null);
      case "aws" -> {
        Constructor<?> actions =
            Class.forName(TRANSPORT + "http.aws.KmsActions").getDeclaredConstructor();
        actions.setAccessible(true);
        yield keysOf(actions.getDeclaringClass(), "byTarget", actions.newInstance());
      }
      default ->
          Stream.of(Class.forName(TRANSPORT + "kmip.operations.KmipOperation").getEnumConstants())
              .map(Object::toString)
              .toList();
    };
  }

  private static List<String> keysOf(Class<?> registry, String name, @Nullable Object instance)
      throws ReflectiveOperationException {
    Field map = registry.getDeclaredField(name);
    map.setAccessible(true);
    return ((Map<?, ?>) map.get(instance))
        .keySet().stream().map(key -> key.toString().replace("TrentService.", "")).toList();
  }

  SingleNode node() {
    return kmip.node();
  }

  List<io.quorumkeep.v1.AuditRecord> recordsAfter(long sequence) {
    return kmip.recordsAfter(sequence);
  }

  /** Sends the request of a way, and says whether its caller got a result. */
  boolean succeeds(Way way, String id, ByteString ciphertext) {
    String encoded =
        switch (way.api()) {
          case "native" -> TextFormat.escapeBytes(ciphertext);
          case "kmip" -> HexFormat.of().formatHex(ciphertext.toByteArray());
          default -> Base64.getEncoder().encodeToString(ciphertext.toByteArray());
        };
    String request =
        way.request()
            .replace("$KEY", NAMESPACE + "/keys/" + id)
            .replace("$ID", id)
            .replace("$CIPHERTEXT", encoded);
    return switch (way.api()) {
      case "native" -> succeedsNatively(way.operation() + " " + request);
      case "vault" -> succeedsInVault((request + " ").split(" ", 3));
      case "aws" -> aws.send(aws.signed(way.operation(), "%s", request)).statusCode() == 200;
      default ->
          KmipTestClient.messagesIn(client.send(KmipTestClient.request("1.4", request))).isEmpty();
    };
  }

  private boolean succeedsNatively(String request) {
    try {
      // An item of a batch fails by itself.
      return !node()
          .ask(SingleNode.ADMIN, TextRequests.parse(request))
          .toString()
          .contains("google.rpc.ErrorInfo");
    } catch (CompletionException refused) {
      return false;
    }
  }

  private boolean succeedsInVault(String[] request) {
    HttpRequest.BodyPublisher body =
        HttpRequest.BodyPublishers.ofString(request[2].strip().replace('\'', '"'));
    HttpResponse<String> response =
        http.send(
            "admin",
            http.request("/v1/pay/" + request[1])
                .header("X-Vault-Request", "true")
                .method(request[0], body));
    return response.statusCode() / 100 == 2 && !response.body().contains("\"error\":");
  }

  @Override
  public void close() {
    http.closePlane();
    kmip.close();
  }
}
