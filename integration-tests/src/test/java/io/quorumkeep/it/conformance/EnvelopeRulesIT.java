// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.bytes;
import static io.quorumkeep.it.conformance.Lines.line;
import static io.quorumkeep.it.conformance.Lines.list;
import static io.quorumkeep.it.conformance.Lines.text;
import static io.quorumkeep.it.conformance.NumberedKeys.CARD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.v1.CheckLeasesRequest;
import io.quorumkeep.v1.CheckLeasesResponse;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The formats, and the rules for leases that concern the requests on the wire. */
class EnvelopeRulesIT extends ScriptedNodes {
  private static final ObjectNode DECRYPT =
      line(
          "op",
          "envelopeDecrypt",
          "key",
          "pay/card",
          "context",
          "tenant".getBytes(UTF_8),
          "data",
          NumberedKeys.envelope(NumberedKeys.encrypted(CARD, 1, 7)));

  @EachLibrary
  @Rule({"F1", "F2"})
  void givenEnvelopeVectors_whenRead_thenOnlyTheValidOnesOpen(Driver driver) throws IOException {
    connect(driver);

    for (JsonNode vector : vectors("envelope")) {
      lease(bytes(vector, "dataKey"));
      // Each has a key context of its own, so that no data key comes from the cache.
      JsonNode reply =
          driver
              .start(
                  "envelopeDecrypt",
                  "key",
                  CARD,
                  "context",
                  text(vector, "comment").getBytes(UTF_8),
                  "data",
                  vector.get("envelope"),
                  "aad",
                  vector.get("associatedData"))
              .join();

      assertOutcome(vector, Lines.outcome(reply));
      assertThat(text(reply, "data")).isEqualTo(text(vector, "plaintext"));
    }
  }

  @EachLibrary
  @Rule({"F2", "F4"})
  void givenFileVectors_whenRead_thenOnlyTheValidOnesOpen(Driver driver) throws IOException {
    connect(driver);

    for (JsonNode vector : vectors("file")) {
      lease(bytes(vector, "dataKey"));
      Path in = Files.write(directory.resolve("in"), bytes(vector, "file"));
      Path out = Files.createTempDirectory(directory, "").resolve("out");

      assertOutcome(vector, driver.outcome("decryptFile", "key", "pay/card", "in", in, "out", out));
      if (vector.path("valid").asBoolean()) {
        assertThat(out).hasBinaryContent(bytes(vector, "plaintext"));
      }
    }
    assertThat(requests(DecryptRequest.class))
        .map(DecryptRequest::getName)
        .containsOnly(CARD + "/versions/1");
  }

  @EachLibrary
  @Rule({"L1", "F3"})
  void givenKeyContext_whenLoading_thenTheRequestsNameTheKeyTheContextAndALease(Driver driver) {
    lease(NumberedKeys.material(7));
    connect(driver);

    assertThat(decrypt(driver)).isEqualTo("ok");
    assertThat(driver.outcome("envelopeEncrypt", "key", CARD, "context", new byte[2_049]))
        .isEqualTo("INVALID_ARGUMENT");
    assertThat(driver.outcome("envelopeEncrypt", "key", CARD, "context", new byte[2_048]))
        .isEqualTo("UNIMPLEMENTED");

    assertThat(requests(DecryptRequest.class))
        .map(each ->
            each.getName()
                + " "
                + each.getAssociatedData().toStringUtf8()
                + " "
                + each.getLease().getSeconds())
        .containsOnly(CARD + " tenant 3600");
    assertThat(requests(GenerateDataKeyRequest.class))
        .map(each ->
            each.getName()
                + " "
                + each.getAssociatedData().size()
                + " "
                + each.getLease().getSeconds())
        .containsOnly(CARD + " 2048 3600");
  }

  /** A new call for the item would get a new deadline. */
  @EachLibrary
  @Rule({"R4", "R7"})
  void givenLoadOfTwoKeys_whenOneFindsNoLeader_thenTheBatchRepeatsOnlyThatOne(Driver driver) {
    lease(NumberedKeys.material(8));
    onAll(
        "Compute",
        request -> {
          ComputeResponse.Builder response = ComputeResponse.newBuilder();
          List<ComputeItem> items = ((ComputeRequest) request).getItemsList();
          int number =
              NumberedKeys.numberOf(items.get(0).getDecrypt().getCiphertext().toByteArray());
          response.addResultsBuilder().setDecrypt(leased(NumberedKeys.material(number)));
          if (items.size() > 1) {
            response
                .addResultsBuilder()
                .setError(FakeErrors.status(Code.UNAVAILABLE, "NO_LEADER", "not now"));
          }
          return Optional.of(response.build());
        });
    connect(driver);
    List<ObjectNode> stored =
        Stream.of(7, 8)
            .map(key -> line("data", NumberedKeys.envelope(NumberedKeys.encrypted(CARD, 1, key))))
            .toList();

    driver.run("envelopeDecryptAll", "key", CARD, "items", stored);

    assertThat(requests(ComputeRequest.class))
        .map(ComputeRequest::getItemsCount)
        .containsOnly(2, 1);
  }

  @Test
  @Rule({"L6", "L8"})
  @Tag("alone")
  void givenOnlyTransportErrors_whenChecking_thenKeysStayUntilANodeErrorIsAmongThem() {
    lease(NumberedKeys.material(7));
    Library.drivers().forEach(this::connectToAll);
    assertThat(Library.drivers()).map(EnvelopeRulesIT::decrypt).containsOnly("ok");
    until(() -> requests(CheckLeasesRequest.class).size() >= 3 * Library.drivers().size());
    nodes.forEach(
        node -> node.refuse("CheckLeases", Code.UNAVAILABLE.toStatus().asRuntimeException()));
    nodes.forEach(node ->
        node.refuse("Decrypt", FakeErrors.of(Code.PERMISSION_DENIED, "PERMISSION_DENIED", "no")));

    await()
        .during(Duration.ofSeconds(3))
        .untilAsserted(
            () -> assertThat(Library.drivers()).map(EnvelopeRulesIT::decrypt).containsOnly("ok"));

    // Each client gets one node error, and the retry of that check fails like the others.
    Set<Message> seen = ConcurrentHashMap.newKeySet();
    onAll(
        "CheckLeases",
        request -> {
          throw seen.add(request)
              ? FakeErrors.noLeader()
              : Code.UNAVAILABLE.toStatus().asRuntimeException();
        });
    await()
        .untilAsserted(() ->
            assertThat(Library.drivers())
                .map(EnvelopeRulesIT::decrypt)
                .containsOnly("PERMISSION_DENIED"));
  }

  @EachLibrary
  @Rule("L11")
  void givenRestoredCluster_whenItConfirmsAReusedSequence_thenTheKeyIsDropped(Driver driver) {
    lease(NumberedKeys.material(7));
    connect(driver);
    assertThat(decrypt(driver)).isEqualTo("ok");
    nodes.forEach(
        node -> node.refuse("Decrypt", FakeErrors.of(Code.NOT_FOUND, "KEY_NOT_FOUND", "lost")));

    nodes.forEach(node ->
        node.answer(
            "CheckLeases",
            CheckLeasesResponse.newBuilder()
                .setConfirmed(true)
                .addValidAuditSequences(1)
                .setRestoredClusterId("second")
                .build()));

    until(() -> decrypt(driver).equals("KEY_NOT_FOUND"));
  }

  /** Two messages with the same salt have the same key and nonce, which breaks GCM. */
  @EachLibrary
  @Rule("F1")
  void givenOneDataKey_whenEncryptingOften_thenEveryByteOfTheSaltIsRandom(Driver driver) {
    var unused = new LeaseSimulation(driver).run(List.of("encrypt"));

    List<byte[]> envelopes =
        Stream.generate(() -> bytes(driver.run("envelopeEncrypt", "key", CARD), "data"))
            .limit(300)
            .toList();

    int salt = 3 + NumberedKeys.encryptedKeyOf(envelopes.get(0)).length;
    assertThat(envelopes).map(ByteBuffer::wrap).doesNotHaveDuplicates();
    // 300 random bytes have about 177 different values.
    assertThat(IntStream.range(salt, salt + 16))
        .allMatch(at -> envelopes.stream().map(each -> each[at]).distinct().count() > 128);
  }

  @Test
  @Rule("L14")
  void givenCachedKey_whenTheProcessForks_thenTheChildLoadsItsOwn() {
    for (Driver driver :
        Library.drivers().stream().filter(each -> each.library().forks()).toList()) {
      lease(NumberedKeys.material(7));
      connect(driver);
      assertThat(decrypt(driver)).isEqualTo("ok");
      nodes.forEach(node ->
          node.refuse("Decrypt", FakeErrors.of(Code.PERMISSION_DENIED, "PERMISSION_DENIED", "no")));

      JsonNode child =
          driver.run(
              "fork",
              "commands",
              List.of(
                  DECRYPT.deepCopy().put("id", 1), line("id", 2, "op", "retrieve", "key", CARD)));

      assertThat(list(child, "replies"))
          .map(Lines::outcome)
          .containsExactly("PERMISSION_DENIED", "ok");
      createMany(driver, 3);
    }
  }

  private static String decrypt(Driver driver) {
    return Lines.outcome(driver.send(DECRYPT).join());
  }

  private static JsonNode vectors(String format) throws IOException {
    JsonNode all =
        Lines.parse(
            Files.readString(
                Library.PROJECT.resolve("docs/reference/" + format + "-vectors.json")));
    assertThat(all.size()).isGreaterThan(20);
    return all;
  }

  private static void assertOutcome(JsonNode vector, String outcome) {
    assertThat(outcome)
        .as(text(vector, "comment"))
        .isEqualTo(vector.path("valid").asBoolean() ? "ok" : "INPUT_REFUSED");
  }
}
