// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.backup.azure.AzureStoreProvider;
import io.quorumkeep.backup.gcs.GcsStoreProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The emulators have no soft delete, and Azurite has no versions. This server follows the API
 * references of both clouds, for one object with two versions.
 */
class SoftDeleteTest {
  private static final String ACCOUNT = "https://pay.blob.core.windows.net";

  private final Set<String> stored = new ConcurrentSkipListSet<>(List.of("1", "2"));
  private final Set<String> softDeleted = new ConcurrentSkipListSet<>();
  private volatile String current = "2";
  private volatile boolean hasPolicy = true;
  private volatile String marker = "";
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/storage/", this::google);
    server.createContext("/upload/", this::upload);
    server.createContext("/pay/", this::azure);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gs://backups", ACCOUNT + "/backups"})
  @Tag("slow")
  void givenSoftDelete_whenDestroyed_thenItFailsUntilTheRetentionHasEnded(String url)
      throws IOException {
    ObjectStore store = open(url);

    assertThatThrownBy(() -> store.destroy("keys")).hasMessageContaining("is soft-deleted");

    assertThat(stored).isEmpty();
    assertThatThrownBy(() -> store.destroyAll("")).hasMessageContaining("is soft-deleted");
    store.delete("keys");
    softDeleted.clear();
    store.destroy("keys");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gs://backups", ACCOUNT + "/backups"})
  @Tag("slow")
  void givenNoSoftDelete_whenDestroyed_thenNoVersionIsLeft(String url) throws IOException {
    hasPolicy = false;

    open(url).destroy("keys");

    assertThat(stored).isEmpty();
  }

  @Test
  void givenSasTokenOrAnotherAccount_whenOpened_thenRefused() {
    assertThatThrownBy(() -> open(ACCOUNT + "/backups/live?sig=secret"))
        .hasMessageContaining("SAS token")
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> open("https://other.blob.core.windows.net/backups"))
        .hasMessageContaining("is not for the account other");
  }

  @Test
  @Tag("slow")
  void givenSoftDeletedObject_whenGoogleStopsListingIt_thenItStillCounts() {
    assertThatThrownBy(() -> open("gs://backups").destroy("keys"))
        .hasMessageContaining("is soft-deleted");

    hasPolicy = false;

    assertThatThrownBy(() -> open("gs://backups").destroy("keys"))
        .hasMessageContaining("keys is soft-deleted");
  }

  private void upload(HttpExchange http) throws IOException {
    marker =
        new String(http.getRequestBody().readAllBytes(), UTF_8)
            .replaceFirst("(?s).*\"(keys[^\"]*).*", "$1");
    respond(http, 200, "json", "{}");
  }

  private ObjectStore open(String url) {
    String address = "http://127.0.0.1:" + server.getAddress().getPort();
    String connection = "AccountName=pay;AccountKey=AAAA;BlobEndpoint=" + address + "/pay";
    return url.startsWith("gs:")
        ? GcsStoreProvider.at(url, Map.of("STORAGE_EMULATOR_HOST", address))
        : AzureStoreProvider.at(url, Map.of("AZURE_STORAGE_CONNECTION_STRING", connection));
  }

  private void delete(String version) {
    if (stored.remove(version) && hasPolicy) {
      softDeleted.add(version);
    }
  }

  private void google(HttpExchange http) throws IOException {
    String query = http.getRequestURI().getQuery();
    if (http.getRequestMethod().equals("DELETE")) {
      delete(query.replace("generation=", ""));
      respond(http, 204, "json", "");
    } else if (!query.contains("softDeleted=true")) {
      Set<String> listed = new TreeSet<>(stored);
      listed.removeIf(id -> !query.contains("versions=true") && !id.equals(current));
      respond(
          http,
          200,
          "json",
          hasPolicy || marker.isEmpty()
              ? items(listed, "timeDeleted")
              : items(Set.of("9"), "updated").replace("keys", marker));
    } else {
      respond(http, hasPolicy ? 200 : 400, "json", items(softDeleted, "softDeleteTime"));
    }
  }

  private String items(Set<String> versions, String deletion) {
    String time = "'2030-01-01T00:00:00Z'";
    return versions.stream()
        .map(id ->
            String.format(
                Locale.ROOT,
                "{'name': 'keys', 'generation': '%s', 'size': '1',"
                    + " 'hardDeleteTime': '2999-01-01T00:00:00Z',"
                    + " 'timeCreated': %s, '%s': %s}",
                id,
                time,
                deletion,
                time))
        .collect(Collectors.joining(",", "{'items': [", "]}"));
  }

  private void azure(HttpExchange http) throws IOException {
    String query = Objects.requireNonNullElse(http.getRequestURI().getQuery(), "");
    if (!http.getRequestMethod().equals("DELETE")) {
      String blobs = blobs(stored, false) + blobs(softDeleted, true);
      respond(
          http,
          200,
          "xml",
          "<EnumerationResults><Blobs>" + blobs + "</Blobs></EnumerationResults>");
    } else if (query.isEmpty()) {
      current = "";
      respond(http, 202, "xml", "");
    } else if (query.equals("versionid=" + current)) {
      respond(http, 403, "xml", "<Error><Code>OperationNotAllowedOnRootBlob</Code></Error>");
    } else {
      delete(query.replace("versionid=", ""));
      respond(http, 202, "xml", "");
    }
  }

  private String blobs(Set<String> versions, boolean deleted) {
    return versions.stream()
        .map(id ->
            String.format(
                Locale.ROOT,
                """
                <Blob><Name>keys</Name><Deleted>%s</Deleted><VersionId>%s</VersionId>
                <IsCurrentVersion>%s</IsCurrentVersion><Properties><Content-Length>1</Content-Length>
                <Last-Modified>Tue, 01 Jan 2030 00:00:00 GMT</Last-Modified></Properties></Blob>
                """,
                deleted,
                id,
                id.equals(current)))
        .collect(Collectors.joining());
  }

  private static void respond(HttpExchange http, int status, String type, String text)
      throws IOException {
    try (http) {
      byte[] body = text.replace('\'', '"').getBytes(UTF_8);
      http.getResponseHeaders().add("Content-Type", "application/" + type);
      http.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      http.getResponseBody().write(body);
    }
  }
}
