// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import static io.quorumkeep.bench.TransitDialect.ANYBODY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.raft.local.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Three servers of the program {@code vault}: Raft storage, TLS, the transit engine, and one audit
 * device that writes a file. Only the first one answers; the others stand by.
 */
final class VaultCluster implements AutoCloseable {
  private static final int SERVERS = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration VALIDITY = Duration.ofDays(1);
  private static final Duration POLL = Duration.ofMillis(200);

  /** Vault writes one line for the request, and one for the response. */
  private static final int LINES_FOR_EACH_CALL = 2;

  private final Path directory;
  private final List<Integer> ports = Ports.free(2 * SERVERS);
  private final Map<String, Process> servers = new LinkedHashMap<>();
  private final List<HttpConnectionPool> connections = new ArrayList<>();
  private final TransitDialect caller;
  private long bytesRead;
  private long lines;

  /** Starts the servers, and makes the keys. */
  VaultCluster(Path directory, boolean asRoot) throws InterruptedException {
    this.directory = directory;
    boolean started = false;
    try {
      startAll();
      String rootToken = unsealAll();
      TransitDialect service = setUp(rootToken);
      this.caller = asRoot ? new TransitDialect(rootToken) : service;
      started = true;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start Vault: " + e.getMessage(), e);
    } finally {
      if (!started) {
        close();
      }
    }
  }

  private void startAll() throws IOException {
    CertificateDirectory pki =
        new CertificateDirectory(
            directory, new DevelopmentPki(Clock.systemUTC(), VALIDITY, VALIDITY));
    Files.createDirectories(directory);
    pki.createCas("vault.local");
    pki.addClient("load");
    BenchChannels.Identity load =
        new BenchChannels.Identity(
            directory.resolve("clients/load.pem"), directory.resolve("clients/load.key"), ca());
    for (int i = 0; i < SERVERS; i++) {
      pki.addNode(name(i));
      Files.createDirectories(home(i).resolve("data"));
      Path config = Files.writeString(home(i).resolve("vault.json"), config(i).toString());
      ProcessBuilder builder =
          new ProcessBuilder("vault", "server", "-config=" + config)
              .redirectErrorStream(true)
              .redirectOutput(output(i).toFile());
      // Variables such as VAULT_API_ADDR would win over the configuration.
      builder.environment().keySet().retainAll(List.of("PATH"));
      builder.environment().put("HOME", home(i).toString());
      servers.put(name(i), builder.start());
      connections.add(new HttpConnectionPool(List.of(address(i)), load));
    }
  }

  private ObjectNode config(int server) {
    ObjectNode config = JsonNodeFactory.instance.objectNode();
    String clusterAddress = "127.0.0.1:" + ports.get(SERVERS + server);
    config.put("api_addr", "https://" + address(server));
    config.put("cluster_addr", "https://" + clusterAddress);
    config.put("disable_mlock", true);
    config
        .putObject("storage")
        .putObject("raft")
        .put("path", home(server).resolve("data").toString())
        .put("node_id", name(server));
    config
        .putObject("listener")
        .putObject("tcp")
        .put("address", address(server))
        .put("cluster_address", clusterAddress)
        .put("tls_cert_file", home(server).resolve("server.pem").toString())
        .put("tls_key_file", home(server).resolve("server.key").toString())
        .put("tls_min_version", "tls13")
        .put("tls_disable_client_certs", true);
    return config;
  }

  /** Returns the root token. */
  private String unsealAll() throws IOException, InterruptedException {
    for (int i = 0; i < SERVERS; i++) {
      awaitHealth(i, "?uninitcode=200");
    }
    JsonNode init =
        active().ask(ANYBODY.post("sys/init", "{\"secret_shares\":1,\"secret_threshold\":1}"));
    RawHttpRequest unseal = ANYBODY.post("sys/unseal", "{\"key\":" + init.at("/keys/0") + "}");
    active().ask(unseal);
    awaitHealth(0, "");
    ObjectNode join = JsonNodeFactory.instance.objectNode();
    join.put("leader_api_addr", "https://" + address(0));
    join.put("leader_ca_cert", Files.readString(ca()));
    for (int i = 1; i < SERVERS; i++) {
      connections.get(i).ask(ANYBODY.post("sys/storage/raft/join", join.toString()));
      connections.get(i).ask(unseal);
    }
    for (int i = 1; i < SERVERS; i++) {
      awaitHealth(i, "?standbyok=true");
    }
    return init.path("root_token").asText();
  }

  /** The load gets a token with a policy, because Vault checks no rights of its root token. */
  private TransitDialect setUp(String rootToken) throws IOException, InterruptedException {
    TransitDialect root = new TransitDialect(rootToken);
    String mount = BenchRequests.NAMESPACE;
    active().ask(root.post("sys/mounts/" + mount, "{\"type\":\"transit\"}"));
    for (int key = 0; key < BenchRequests.COMPUTING_KEYS; key++) {
      active().ask(root.post(mount + "/keys/" + BenchRequests.keyId(key), "{}"));
    }
    ObjectNode policy = JsonNodeFactory.instance.objectNode();
    policy.put("policy", "path \"" + mount + "/*\" { capabilities = [\"update\"] }");
    active().ask(root.post("sys/policies/acl/load", policy.toString()));
    JsonNode token = active().ask(root.post("auth/token/create", "{\"policies\":[\"load\"]}"));
    ObjectNode device = JsonNodeFactory.instance.objectNode().put("type", "file");
    device.putObject("options").put("file_path", auditFile().toString());
    active().ask(root.post("sys/audit/file", device.toString()));
    return new TransitDialect(token.at("/auth/client_token").asText());
  }

  /** Waits until the page about its health says 200. */
  private void awaitHealth(int server, String query) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (true) {
      try {
        connections.get(server).ask(RawHttpRequest.get("/v1/sys/health" + query));
        return;
      } catch (IOException e) {
        if (System.nanoTime() - start > TIMEOUT.toNanos()
            || !servers.values().stream().allMatch(Process::isAlive)) {
          throw new IOException(name(server) + " says: " + Files.readString(output(server)), e);
        }
      }
      Await.pause(POLL);
    }
  }

  private static String name(int server) {
    return "vault-" + (server + 1);
  }

  private String address(int server) {
    return "127.0.0.1:" + ports.get(server);
  }

  private Path home(int server) {
    return directory.resolve("nodes").resolve(name(server));
  }

  private Path output(int server) {
    return home(server).resolve("output.log");
  }

  private Path ca() {
    return directory.resolve("client-ca.pem");
  }

  private Path auditFile() {
    return directory.resolve("audit.log");
  }

  /** To the server that answers. */
  HttpConnectionPool active() {
    return connections.get(0);
  }

  /** May use the keys. */
  TransitDialect caller() {
    return caller;
  }

  /** How many calls the audit file has. */
  long recordedCalls() {
    try (InputStream file = Files.newInputStream(auditFile())) {
      file.skipNBytes(bytesRead);
      byte[] part = new byte[1 << 20];
      for (int length = file.read(part); length >= 0; length = file.read(part)) {
        bytesRead += length;
        for (int i = 0; i < length; i++) {
          lines += part[i] == '\n' ? 1 : 0;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the audit file of Vault", e);
    }
    return lines / LINES_FOR_EACH_CALL;
  }

  Map<String, Long> processes() {
    Map<String, Long> processes = new LinkedHashMap<>();
    servers.forEach((name, process) -> processes.put(name, process.pid()));
    return processes;
  }

  @Override
  public void close() {
    connections.forEach(HttpConnectionPool::close);
    servers.values().forEach(server -> server.destroyForcibly().onExit().join());
  }
}
