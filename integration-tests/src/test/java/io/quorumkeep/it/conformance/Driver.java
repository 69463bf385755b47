// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.line;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.raft.local.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The process that runs commands with one library. CONFORMANCE.md has the protocol. */
final class Driver implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Library library;
  private final Process process;
  private final Map<Long, CompletableFuture<JsonNode>> replies = new ConcurrentHashMap<>();
  private final BlockingQueue<JsonNode> requests = new LinkedBlockingQueue<>();
  private long lastId;

  Driver(Library library) {
    this.library = library;
    ProcessBuilder builder =
        new ProcessBuilder(library.command()).redirectError(ProcessBuilder.Redirect.INHERIT);
    // Nothing listens there, so a library that heeds these variables fails every test (rule C2).
    String proxy = "http://127.0.0.1:" + Ports.free(1).get(0);
    builder
        .environment()
        .putAll(
            Map.of(
                "https_proxy",
                proxy,
                "HTTPS_PROXY",
                proxy,
                "no_proxy",
                "",
                "NO_PROXY",
                "",
                "GORACE",
                "halt_on_error=1"));
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread reader = new Thread(this::read, "driver-" + library);
    reader.setDaemon(true);
    reader.start();
  }

  /** The variables with which a library connects as the administrator. */
  static Map<String, String> settings(LocalCluster cluster, String addresses, String timeout) {
    return Map.of(
        "HOME",
        cluster.clientCa().resolveSibling("home").toString(),
        "QUORUMKEEP_NODES",
        addresses,
        "QUORUMKEEP_TIMEOUT",
        timeout,
        "QUORUMKEEP_CA",
        cluster.clientCa().toString(),
        "QUORUMKEEP_CERT",
        cluster.clientCertificate(LocalCluster.ADMIN).toString(),
        "QUORUMKEEP_KEY",
        cluster.clientKey(LocalCluster.ADMIN).toString());
  }

  Library library() {
    return library;
  }

  private void read() {
    try {
      process.inputReader(UTF_8).lines().map(Lines::parse).forEach(this::receive);
    } finally {
      replies
          .values()
          .forEach(reply ->
              reply.completeExceptionally(
                  new AssertionError("the driver of " + library + " has exited")));
    }
  }

  private void receive(JsonNode line) {
    if (line.has("method")) {
      requests.add(line);
    } else {
      Objects.requireNonNull(replies.remove(line.path("id").asLong())).complete(line);
    }
  }

  CompletableFuture<JsonNode> start(String op, Object... fields) {
    return send(line(fields).put("op", op));
  }

  synchronized CompletableFuture<JsonNode> send(ObjectNode command) {
    CompletableFuture<JsonNode> reply = new CompletableFuture<>();
    replies.put(++lastId, reply);
    try {
      process.outputWriter(UTF_8).append(command.deepCopy().put("id", lastId) + "\n").flush();
    } catch (IOException e) {
      throw new UncheckedIOException("the driver of " + library + " has exited", e);
    }
    return reply.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  synchronized long lastId() {
    return lastId;
  }

  /** Runs a command that must succeed. */
  JsonNode run(String op, Object... fields) {
    JsonNode reply = start(op, fields).join();
    assertThat(reply.has("error"))
        .as("%s: %s failed with %s", library, op, reply.get("error"))
        .isFalse();
    return reply;
  }

  /** Runs a command, and returns the reason of its error, or "ok". */
  String outcome(String op, Object... fields) {
    return Lines.outcome(start(op, fields).join());
  }

  /** The requests to the simulated cluster since the last call. */
  List<JsonNode> takeRequests() {
    List<JsonNode> all = new ArrayList<>();
    requests.drainTo(all);
    return all;
  }

  void signal(String name) throws IOException, InterruptedException {
    assertThat(
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor())
        .isZero();
  }

  @Override
  public void close() {
    process.toHandle().destroyForcibly();
  }

  @Override
  public String toString() {
    return library.toString();
  }
}
