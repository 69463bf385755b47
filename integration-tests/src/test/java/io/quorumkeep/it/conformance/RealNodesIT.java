// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.bytes;
import static io.quorumkeep.it.conformance.Lines.line;
import static io.quorumkeep.it.conformance.Lines.list;
import static io.quorumkeep.it.conformance.Lines.text;
import static io.quorumkeep.it.conformance.NumberedKeys.CARD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.scenario.Alone;
import io.quorumkeep.it.scenario.FaultyCluster;
import io.quorumkeep.it.scenario.FaultyCluster.Fault;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The libraries against three real nodes, each with a certificate and with a token. */
@Tag("conformance")
@Alone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealNodesIT {
  /** On a busy machine, an election can outlast the two seconds that a retrieval has by default. */
  private static final String TIMEOUT = System.getProperty("conformance.timeout", "10s");

  private static final byte[] TEXT = "4111".getBytes(UTF_8);
  private static final byte[] ROW = "row 7".getBytes(UTF_8);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path directory;

  private final Map<String, Driver> drivers = new LinkedHashMap<>();
  private final List<Driver> withTokens = new ArrayList<>();
  private FaultyCluster faulty;
  private QuorumkeepAdmin admin;
  private Path token;

  @BeforeAll
  void start() throws IOException {
    faulty = new FaultyCluster(directory);
    admin = faulty.admin().admin();
    token = Files.writeString(directory.resolve("token"), faulty.newToken() + "\n");
    admin.createKey(CommonRequests.createKey(CARD));
    create("other", KeyAlgorithm.KEY_ALGORITHM_AES_256);
    create(
        "signer",
        KeyAlgorithm.KEY_ALGORITHM_EC_P256,
        KeyUsage.KEY_USAGE_SIGN,
        KeyUsage.KEY_USAGE_VERIFY);
    create("mac", KeyAlgorithm.KEY_ALGORITHM_HMAC_SHA256);
    create(
        "pair",
        KeyAlgorithm.KEY_ALGORITHM_X25519,
        KeyUsage.KEY_USAGE_ENCRYPT,
        KeyUsage.KEY_USAGE_DECRYPT);
    Map<String, String> settings =
        new HashMap<>(Driver.settings(faulty.cluster(), faulty.grpcAddresses(), TIMEOUT));
    Library.drivers().forEach(driver -> add(driver.toString(), driver, settings));
    settings.keySet().removeAll(Set.of("QUORUMKEEP_CERT", "QUORUMKEEP_KEY"));
    settings.putAll(
        Map.of(
            "QUORUMKEEP_NODES", faulty.httpAddresses(), "QUORUMKEEP_TOKEN_FILE", token.toString()));
    Library.chosen().forEach(library -> withTokens.add(new Driver(library)));
    withTokens.forEach(driver -> add(driver + " with a token", driver, settings));
  }

  private void add(String name, Driver driver, Map<String, String> settings) {
    driver.run("connect", "env", settings);
    drivers.put(name, driver);
  }

  private String create(String id, KeyAlgorithm algorithm, KeyUsage... usages) {
    return admin
        .createKey(
            CommonRequests.newKey("namespaces/pay/keys/" + id)
                .setAlgorithm(algorithm)
                .clearUsages()
                .addAllUsages(List.of(usages))
                .build())
        .getKey()
        .getName();
  }

  @AfterAll
  void stop() throws IOException {
    withTokens.forEach(Driver::close);
    faulty.close();
    Library.drivers().forEach(driver -> driver.run("simulate"));
  }

  @EachLibrary
  @Rule({"F1", "F3"})
  void givenEnvelopesOfOneLibrary_whenEachReadsThem_thenItGetsThePlaintext(Driver writer) {
    List<ObjectNode> plaintexts =
        Stream.of(0, 1, 16, 65_537).map(length -> line("data", random(length))).toList();
    List<ObjectNode> stored =
        plaintexts.stream()
            .map(each ->
                line(
                    "aad",
                    ROW,
                    "data",
                    writer
                        .run(
                            "envelopeEncrypt",
                            "key",
                            CARD,
                            "context",
                            TEXT,
                            "maxMessages",
                            2,
                            "aad",
                            ROW,
                            "data",
                            each.get("data"))
                        .get("data")))
            .toList();

    for (Driver reader : drivers.values()) {
      assertThat(
              list(
                  reader.run("envelopeDecryptAll", "key", CARD, "context", TEXT, "items", stored),
                  "items"))
          .map(each -> line("data", text(each, "data")))
          .isEqualTo(plaintexts);
      assertThat(reader.outcome("envelopeDecryptAll", "key", CARD, "items", stored))
          .isEqualTo("INPUT_REFUSED");
    }

    assertThat(writer.outcome("envelopeEncrypt", "key", "pay/pair")).isEqualTo("KEY_USAGE_FORBIDS");
  }

  @Test
  void givenKeyPair_whenAskedForALease_thenTheNodeRefuses() {
    GenerateDataKeyRequest request =
        GenerateDataKeyRequest.newBuilder()
            .setName("namespaces/pay/keys/pair")
            .setLease(Times.duration(Duration.ofMinutes(1)))
            .build();

    assertThatThrownBy(() -> admin.call(CryptoServiceGrpc.getGenerateDataKeyMethod(), request))
        .hasMessageContaining("is a key pair");
  }

  @EachLibrary
  @Rule("F4")
  void givenFilesOfOneLibrary_whenEachReadsThem_thenItGetsTheContent(
      Driver writer, @TempDir Path files) throws IOException {
    for (int length : List.of(0, 1, 16_383, 16_384, 16_385, 1 << 20, (4 << 20) + 1)) {
      String key = length == 1 ? "pay/pair" : "pay/card";
      Path plain = Files.write(files.resolve("plain"), random(length));
      Path stored = files.resolve("stored-" + length);
      writer.run("encryptFile", "key", key, "in", plain, "out", stored);

      for (Driver reader : Library.drivers()) {
        Path opened = files.resolve(reader + "-" + length);
        reader.run("decryptFile", "key", key, "in", stored, "out", opened);
        assertThat(Files.mismatch(plain, opened)).as("%s", opened).isEqualTo(-1);
      }
    }
  }

  @EachLibrary
  @Rule("F2")
  void givenResultsOfOneLibrary_whenEachChecksThem_thenOnlyTheRightInputPasses(Driver writer) {
    JsonNode encrypted =
        writer.run("encrypt", "key", "pay/card", "data", TEXT, "aad", ROW).get("data");
    JsonNode dataKey = writer.run("dataKey", "key", "pay/card", "aad", ROW);
    Map<String, JsonNode> proofs =
        Map.of(
            "verify",
            writer.run("sign", "key", "pay/signer", "data", TEXT),
            "verifyMac",
            writer.run("mac", "key", "pay/mac", "data", TEXT));

    for (Driver reader : Library.drivers()) {
      assertThat(bytes(reader.run("decrypt", "key", CARD, "data", encrypted, "aad", ROW), "data"))
          .isEqualTo(TEXT);
      assertThat(reader.outcome("decrypt", "key", "pay/other", "data", encrypted, "aad", ROW))
          .isEqualTo("INPUT_REFUSED");
      assertThat(
              Hashing.sha256(
                  bytes(
                      reader.run("decrypt", "key", CARD, "data", dataKey.get("data"), "aad", ROW),
                      "data")))
          .isEqualTo(bytes(dataKey, "digest"));
      proofs.forEach((op, proof) -> {
        reader.run(op, "key", proof.get("name"), "proof", proof.get("data"), "data", TEXT);
        assertThat(
                reader.outcome(
                    op, "key", proof.get("name"), "proof", proof.get("data"), "data", ROW))
            .isEqualTo("INPUT_REFUSED");
      });
      List<JsonNode> keys =
          list(reader.run("retrieveAll", "keys", List.of("pay/missing", "pay/card/1")), "items");
      assertThat(keys).map(Lines::outcome).containsExactly("KEY_NOT_FOUND", "ok");
      assertThat(text(keys.get(1), "data"))
          .isEqualTo(text(writer.run("retrieve", "key", CARD), "data"));
    }
  }

  @Test
  @Rule("C4")
  void givenReplacedTokenFile_whenCalling_thenTheNewTokenIsSent() throws IOException {
    Files.writeString(token, "expired");
    List<String> codes =
        withTokens.stream()
            .map(driver -> driver.start("retrieve", "key", CARD).join().at("/error/code").asText())
            .toList();
    Files.writeString(token, faulty.newToken());

    assertThat(codes).containsOnly("UNAUTHENTICATED");
    withTokens.forEach(driver -> driver.run("retrieve", "key", CARD));

    Files.writeString(token, "");
    List<String> whileEmpty =
        withTokens.stream()
            .flatMap(
                driver -> Stream.generate(() -> driver.outcome("retrieve", "key", CARD)).limit(4))
            .toList();
    Files.writeString(token, faulty.newToken());

    assertThat(whileEmpty).containsOnly("ok");
  }

  @Test
  @Rule("L5")
  @Order(Order.DEFAULT + 1)
  void givenCachedKeys_whenTheKeyIsSuspended_thenEachCacheIsEmptyWithinASecond() {
    ObjectNode decrypt = cacheEverywhere("suspended");
    long start = suspend(decrypt);

    ScriptedNodes.until(() ->
        drivers.values().stream()
            .allMatch(driver ->
                driver.run("envelopeCount", "key", decrypt.get("key")).path("count").asInt() == 0));

    Duration time = Duration.ofNanos(System.nanoTime() - start);
    System.out.println("all caches were empty after " + time.toMillis() + " ms");
    assertThat(time).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  @Rule("L7")
  @Order(Order.DEFAULT + 1)
  void givenPausedProcesses_whenTheyResumeAfterASuspension_thenTheFirstCallIsRefused()
      throws IOException, InterruptedException {
    ObjectNode decrypt = cacheEverywhere("paused");
    List<CompletableFuture<JsonNode>> calls;
    try {
      for (Driver driver : drivers.values()) {
        driver.signal("STOP");
      }
      awaitOneSecondAfter(suspend(decrypt));
      calls = drivers.values().stream().map(driver -> driver.send(decrypt)).toList();
    } finally {
      for (Driver driver : drivers.values()) {
        driver.signal("CONT");
      }
    }

    assertThat(calls).map(call -> Lines.outcome(call.join())).containsOnly("KEY_STATE_FORBIDS");
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void givenOverlappingCalls_whenOneNodeIsBad_thenNoneFailsAndRevocationsArrive() throws Exception {
    Map<String, List<String>> failures = new LinkedHashMap<>();
    List<NodeProcess> nodes = faulty.cluster().nodes();
    for (NodeProcess node : nodes) {
      faulty.lead(node);
      failures.put("warming up " + node.name(), OverlappingCalls.warmUp(drivers));
    }
    int round = 0;
    try (OverlappingCalls calls = new OverlappingCalls(drivers)) {
      for (Fault fault : List.of(Fault.FROZEN, Fault.CUT_OFF, Fault.KILLED, Fault.SEALED)) {
        NodeProcess node = nodes.get(round++ % nodes.size());
        faulty.lead(node);
        failures.put("before " + fault, calls.failuresAfter(8));
        AutoCloseable injected = faulty.inject(fault, node);
        try (injected) {
          failures.put(fault.name(), calls.failuresAfter(24));
          ObjectNode decrypt = cacheEverywhere("fault-" + round);
          awaitOneSecondAfter(suspend(decrypt));
          assertThat(drivers.values().stream().map(driver -> driver.send(decrypt)).toList())
              .map(call -> Lines.outcome(call.join()))
              .as("%s", fault)
              .containsOnly("KEY_STATE_FORBIDS");
        }
        faulty.cluster().awaitReady();
      }
      failures.put("at the end", calls.failuresAfter(8));
    }

    failures.values().removeIf(List::isEmpty);
    assertThat(failures).isEmpty();
  }

  /** Makes a key, and returns a command that each driver now serves from its cache. */
  private ObjectNode cacheEverywhere(String id) {
    String key = create(id, KeyAlgorithm.KEY_ALGORITHM_AES_256);
    ObjectNode decrypt =
        line(
            "op",
            "envelopeDecrypt",
            "key",
            key,
            "data",
            Library.drivers().get(0).run("envelopeEncrypt", "key", key).get("data"));
    assertThat(drivers.values())
        .map(driver -> Lines.outcome(driver.send(decrypt).join()))
        .containsOnly("ok");
    return decrypt;
  }

  /** Returns the time of the acknowledgment. */
  private long suspend(ObjectNode command) {
    admin.suspendKey(SuspendKeyRequest.newBuilder().setName(text(command, "key")).build());
    return System.nanoTime();
  }

  private static void awaitOneSecondAfter(long startNanos) {
    ScriptedNodes.until(() -> System.nanoTime() - startNanos >= Duration.ofSeconds(1).toNanos());
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }
}
