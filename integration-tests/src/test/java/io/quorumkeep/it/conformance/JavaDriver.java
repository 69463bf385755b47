// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.bytes;
import static io.quorumkeep.it.conformance.Lines.line;
import static io.quorumkeep.it.conformance.Lines.list;
import static io.quorumkeep.it.conformance.Lines.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumkeep.client.DataKey;
import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.KeyNames;
import io.quorumkeep.client.MacTag;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.Signature;
import io.quorumkeep.client.envelope.DataKeyCache;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.client.file.DamagedFileException;
import io.quorumkeep.client.file.EncryptedFiles;
import io.quorumkeep.client.settings.ClientSettings;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The driver of the Java library. CONFORMANCE.md has the protocol. */
final class JavaDriver {
  private static final Set<String> SEQUENTIAL =
      Set.of("connect", "simulate", "advance", "jump", "respond", "settle", "cancel");

  private final PrintStream output;
  private final Map<Long, Thread> calls = new ConcurrentHashMap<>();
  private volatile @Nullable QuorumkeepClient client;
  private volatile SimulatedSource source;
  private volatile DataKeyCache cache;

  private JavaDriver(PrintStream output) {
    this.output = output;
    this.source = new SimulatedSource(output);
    this.cache = new DataKeyCache(source, 1);
  }

  public static void main(String[] arguments) {
    JavaDriver driver = new JavaDriver(new PrintStream(System.out, true, UTF_8));
    System.setOut(System.err);
    new BufferedReader(new InputStreamReader(System.in, UTF_8))
        .lines()
        .map(Lines::parse)
        .forEach(driver::accept);
  }

  private void accept(JsonNode command) {
    long id = command.path("id").asLong();
    Runnable call =
        () -> {
          output.println(reply(() -> run(command)).put("id", id));
          calls.remove(id);
        };
    if (SEQUENTIAL.contains(text(command, "op"))) {
      call.run();
      return;
    }
    Thread thread = new Thread(call);
    thread.setDaemon(true);
    calls.put(id, thread);
    thread.start();
  }

  private static ObjectNode reply(Callable<ObjectNode> call) {
    try {
      return call.call();
    } catch (Exception thrown) {
      Throwable cause = CompletionExceptions.unwrap(thrown);
      ObjectNode error = line("message", cause.toString());
      if (cause instanceof QuorumkeepException e) {
        error.setAll(
            line(
                "code",
                e.code(),
                "reason",
                e.reason(),
                "unknown",
                e.outcomeUnknown(),
                "requestId",
                e.requestId()));
      } else if (cause instanceof DamagedFileException) {
        error.put("code", "INVALID_ARGUMENT").put("reason", "INPUT_REFUSED");
      } else if (cause instanceof IllegalArgumentException) {
        error.put("code", "INVALID_ARGUMENT").put("reason", "INVALID_ARGUMENT");
      }
      return line("error", error);
    }
  }

  private ObjectNode run(JsonNode command) throws IOException {
    String op = text(command, "op");
    switch (op) {
      case "connect" -> {
        disconnect();
        Map<String, String> environment = new HashMap<>();
        command.path("env").forEachEntry((name, value) -> environment.put(name, value.asText()));
        client = ClientSettings.load(environment, Path.of(""), Optional.empty()).builder().build();
      }
      case "simulate" -> {
        disconnect();
        source = new SimulatedSource(output);
        cache = new DataKeyCache(source, command.path("maxKeys").asInt(10_000));
      }
      case "advance" -> source.advance(millis(command, "ms"));
      case "jump" -> source.jump(millis(command, "ms"));
      case "respond" -> source.respond(command);
      case "settle" -> settle();
      case "cancel" ->
          Optional.ofNullable(calls.get(command.path("call").asLong()))
              .ifPresent(Thread::interrupt);
      default -> {
        return op.startsWith("envelope")
            ? useEnvelope(command)
            : call(Objects.requireNonNull(client), command);
      }
    }
    return line();
  }

  private void disconnect() {
    Optional.ofNullable(client).ifPresent(QuorumkeepClient::close);
    client = null;
    cache.close();
  }

  /**
   * A thread that waits for a future is parked on a blocker, which knows whether the future is
   * done.
   */
  private void settle() {
    long start = System.nanoTime();
    while (!calls.values().stream()
        .allMatch(call ->
            LockSupport.getBlocker(call) instanceof ForkJoinPool.ManagedBlocker blocker
                && !blocker.isReleasable())) {
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Driver.PATIENCE);
      LockSupport.parkNanos(100_000);
    }
  }

  private static ObjectNode call(QuorumkeepClient client, JsonNode command) throws IOException {
    String key = text(command, "key");
    byte[] data = bytes(command, "data");
    byte[] aad = bytes(command, "aad");
    return switch (text(command, "op")) {
      case "retrieve" -> describe(client.retrieve(key));
      case "retrieveAll" ->
          items(
              client.retrieveAll(list(command, "keys").stream().map(JsonNode::asText).toList()),
              each -> describe(each.orElseThrow()));
      case "encrypt" -> line("data", client.encrypt(key, data, aad));
      case "decrypt" -> line("data", client.decrypt(key, data, aad));
      case "encryptBatch" ->
          items(
              client.batch(
                  list(command, "items"),
                  (crypto, item) -> crypto.encrypt(key, bytes(item, "data"), bytes(item, "aad"))),
              each -> line("data", each.join()));
      case "sign" -> {
        Signature signature = client.sign(key, data);
        yield line("name", signature.keyVersion(), "data", signature.bytes());
      }
      case "mac" -> {
        MacTag tag = client.generateMac(key, data);
        yield line("name", tag.keyVersion(), "data", tag.bytes());
      }
      case "verify" -> {
        client.verify(new Signature(key, bytes(command, "proof")), data);
        yield line();
      }
      case "verifyMac" -> {
        client.verifyMac(new MacTag(key, bytes(command, "proof")), data);
        yield line();
      }
      case "dataKey" -> {
        try (DataKey made = client.generateDataKey(key, aad)) {
          yield line("data", made.ciphertext(), "digest", Hashing.sha256(made.plaintext()));
        }
      }
      case "createKey" -> {
        CreateKeyRequest request =
            CreateKeyRequest.newBuilder()
                .setParent(text(command, "parent"))
                .setKeyId(text(command, "keyId"))
                .setRequestId(text(command, "requestId"))
                .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                .build();
        yield line("name", client.admin().createKey(request).getKey().getName());
      }
      case "encryptFile", "decryptFile" -> convertFile(new EncryptedFiles(client), command);
      default -> throw new UnsupportedOperationException(text(command, "op"));
    };
  }

  private static ObjectNode convertFile(EncryptedFiles files, JsonNode command) throws IOException {
    try (InputStream in = Files.newInputStream(Path.of(text(command, "in")));
        OutputStream out = Files.newOutputStream(Path.of(text(command, "out")))) {
      if (text(command, "op").equals("encryptFile")) {
        files.encrypt(text(command, "key"), in, out, done -> {});
      } else {
        files.decrypt(text(command, "key"), in, out, done -> {});
      }
      return line();
    }
  }

  private ObjectNode useEnvelope(JsonNode command) {
    Envelope envelope = envelope(command);
    List<EncryptedData> stored =
        list(command, "items").stream()
            .map(item -> new EncryptedData(bytes(item, "data"), bytes(item, "aad")))
            .toList();
    return switch (text(command, "op")) {
      case "envelopeEncrypt" ->
          line("data", envelope.encrypt(bytes(command, "data"), bytes(command, "aad")));
      case "envelopeDecrypt" ->
          line("data", envelope.decrypt(bytes(command, "data"), bytes(command, "aad")));
      case "envelopeDecryptAll" -> items(envelope.decryptAll(stored), each -> line("data", each));
      case "envelopeReEncryptAll" ->
          items(envelope.reEncryptAll(stored), each -> line("data", each));
      case "envelopeRefresh" -> line("name", envelope.refresh());
      case "envelopeCount" -> line("count", envelope.cachedKeys());
      default -> throw new UnsupportedOperationException(text(command, "op"));
    };
  }

  private Envelope envelope(JsonNode command) {
    QuorumkeepClient connected = client;
    String key = text(command, "key");
    Envelope envelope =
        connected == null ? cache.envelope(KeyNames.expand(key), source) : connected.envelope(key);
    if (command.has("maxAge")) {
      envelope = envelope.withMaxAge(millis(command, "maxAge"));
    }
    if (command.has("maxMessages")) {
      envelope = envelope.withMaxMessages(command.path("maxMessages").asLong());
    }
    if (command.has("maxBytes")) {
      envelope = envelope.withMaxBytes(command.path("maxBytes").asLong());
    }
    return envelope.withKeyContext(bytes(command, "context"));
  }

  private static ObjectNode describe(RetrievedKey key) {
    try (key) {
      return key.mapMaterial(
          material -> line("name", key.name(), "data", Hashing.sha256(material)));
    }
  }

  private static <T> ObjectNode items(List<T> results, Function<T, ObjectNode> describe) {
    return line("items", results.stream().map(each -> reply(() -> describe.apply(each))).toList());
  }

  private static Duration millis(JsonNode command, String field) {
    return Duration.ofMillis(command.path(field).asLong());
  }
}
