// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.NumberedKeys.CARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.tls.TestPki;
import io.quorumkeep.v1.CheckLeasesRequest;
import io.quorumkeep.v1.CheckLeasesResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.RetrieveKeyResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests against three gRPC servers with mTLS, whose responses the test writes. */
@Tag("conformance")
abstract class ScriptedNodes {
  static final Optional<Message> CREATED = Optional.of(CreateKeyResponse.getDefaultInstance());
  static final RetrieveKeyResponse RETRIEVED =
      RetrieveKeyResponse.newBuilder()
          .setName(CARD + "/versions/1")
          .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
          .setState(KeyState.KEY_STATE_ACTIVE)
          .setMaterial(ByteString.copyFrom(new byte[32]))
          .build();

  @TempDir Path directory;

  final List<FakeNode> nodes = new ArrayList<>();
  final Map<String, String> settings = new HashMap<>();
  private final AtomicLong leases = new AtomicLong();
  TestPki pki;

  @BeforeEach
  void startNodes() {
    pki = TestPki.create(directory, "authority");
    Path caller = pki.caller();
    for (int i = 0; i < 3; i++) {
      nodes.add(
          FakeNode.start(pki)
              .answer("GetNodeStatus", status(i).build())
              .answer("RetrieveKey", RETRIEVED)
              .on("CreateKey", request -> CREATED));
    }
    settings.put("HOME", directory.toString());
    set("NODES", nodes.stream().map(FakeNode::address).collect(Collectors.joining(",")));
    set("CA", pki.authority());
    set("CERT", caller);
    set("KEY", TestPki.keyOf(caller));
    set("TIMEOUT", "50s");
  }

  @AfterEach
  void stopNodes() {
    Library.drivers().forEach(driver -> driver.run("simulate"));
    nodes.forEach(FakeNode::close);
  }

  static GetNodeStatusResponse.Builder status(int index) {
    return GetNodeStatusResponse.newBuilder()
        .setNode("node-" + index)
        .setClusterId("ours")
        .setCallerAddress("127.0.0.1");
  }

  void set(String name, Object value) {
    settings.put("QUORUMKEEP_" + name, value.toString());
  }

  void connect(Driver driver) {
    driver.run("connect", "env", settings);
  }

  /** Returns when each node has served a call. */
  void connectToAll(Driver driver) {
    connect(driver);
    callUntil(driver, () -> nodes.stream().allMatch(node -> calls(node) > 0));
    nodes.forEach(FakeNode::forgetRequests);
  }

  static void callUntil(Driver driver, BooleanSupplier condition) {
    until(() -> Lines.outcome(create(driver).join()).equals("ok") && condition.getAsBoolean());
  }

  static void until(Callable<Boolean> condition) {
    await().atMost(Driver.PATIENCE).pollInterval(Duration.ofMillis(10)).until(condition);
  }

  static CompletableFuture<JsonNode> create(Driver driver) {
    return driver.start("createKey", "parent", "namespaces/pay", "keyId", "card");
  }

  static void createMany(Driver driver, int count) {
    for (int i = 0; i < count; i++) {
      assertThat(Lines.outcome(create(driver).join())).isEqualTo("ok");
    }
  }

  static int calls(FakeNode node) {
    return node.requests(CreateKeyRequest.class).size();
  }

  void onAll(String method, Function<Message, Optional<Message>> handler) {
    nodes.forEach(node -> node.on(method, handler));
  }

  <T extends Message> List<T> requests(Class<T> type) {
    return nodes.stream().flatMap(node -> node.requests(type).stream()).toList();
  }

  /** Leases this data key for five minutes, and confirms every lease. */
  void lease(byte[] material) {
    onAll("Decrypt", request -> Optional.of(leased(material)));
    onAll(
        "CheckLeases",
        request ->
            Optional.of(
                CheckLeasesResponse.newBuilder()
                    .setConfirmed(true)
                    .addAllValidAuditSequences(
                        ((CheckLeasesRequest) request).getAuditSequencesList())
                    .build()));
  }

  DecryptResponse leased(byte[] material) {
    return DecryptResponse.newBuilder()
        .setName(CARD + "/versions/1")
        .setPlaintext(ByteString.copyFrom(material))
        .setAuditSequence(leases.incrementAndGet())
        .setLease(Times.duration(Duration.ofMinutes(5)))
        .build();
  }
}
