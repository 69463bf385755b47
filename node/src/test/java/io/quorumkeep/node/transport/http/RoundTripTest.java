// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import static io.quorumkeep.node.transport.http.AllApis.KEYS;
import static io.quorumkeep.node.transport.http.AllApis.base64;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.testing.Sweep;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.UnwrapKeyRequest;
import io.quorumkeep.v1.VerifyRequest;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What any API produces, every API takes back, at and around the limits of a default node. */
class RoundTripTest {
  /** The data of one call that protects. */
  private static final int LIMIT = 512 << 10;

  /** The limit, and those that 7d4f72b0 had over gRPC and HTTP. */
  private static final List<Integer> EDGES = List.of(LIMIT, 262_144, 393_180, 393_216, LIMIT - 1);

  /** As long as a name can be, since each ciphertext has it. */
  private static final String KEY = "k".repeat(63);

  private static final int ITEMS = 256;
  private static AllApis apis;

  private enum Api {
    GRPC,
    JSON,
    VAULT,
    AWS
  }

  @BeforeAll
  static void start(@TempDir Path directory) {
    apis = new AllApis(directory);
    apis.create(KEY, KeyAlgorithm.KEY_ALGORITHM_XCHACHA20);
  }

  @AfterAll
  static void stop() {
    apis.close();
  }

  @Sweep
  void givenDataAtALimit_whenOneApiEncrypts_thenAllReEncryptAndDecrypt(long seed) {
    Random random = new Random(seed);
    Api maker = Api.values()[Math.floorMod(seed, 4)];
    int size = seed <= 4 ? LIMIT : EDGES.get(random.nextInt(EDGES.size()));
    int inContext = List.of(0, size - 3, random.nextInt(size - 3)).get(Math.floorMod(seed, 3));
    String context = "x".repeat(inContext);
    ByteString plaintext = bytes(random, size - associated(context).size());

    ByteString ciphertext = encrypt(maker, plaintext, context);

    for (Api api : Api.values()) {
      assertThat(decrypt(api, ciphertext, context).equals(plaintext)).as("%s", api).isTrue();
      ciphertext = reEncrypt(api, ciphertext, context);
    }
    assertThat(decrypt(maker, ciphertext, context).equals(plaintext)).isTrue();
  }

  @Test
  void givenOneByteTooMany_whenEncrypted_thenEveryApiRefuses() {
    ByteString data = ByteString.copyFrom(new byte[LIMIT + 1]);
    String text = "'" + base64(data) + "'}";
    String half = "{'plaintext':'" + base64(data.substring(LIMIT / 2)) + "'}";

    assertThat(ApiFixture.refusal(catchThrowable(() -> encrypt(Api.GRPC, data, ""))).reason())
        .isEqualTo("MESSAGE_TOO_LARGE");
    assertThat(
            List.of(
                apis.json(KEYS + KEY + ":encrypt", "{'plaintext':" + text),
                apis.vault("encrypt/" + KEY, "{'plaintext':'','context':" + text),
                apis.vault("encrypt/" + KEY, "{'batch_input':[" + half + "," + half + "]}"),
                apis.aws("Encrypt", "{'KeyId':'" + KEY + "','Plaintext':" + text)))
        .allMatch(reply -> reply.code() == 413 && reply.body().contains("at most " + LIMIT));
  }

  @Sweep
  void givenFullBatch_whenItsResultsAreHandedBack_thenEachApiTakesThemInOneCall(long seed) {
    Random random = new Random(seed);
    int count = 1 << Math.floorMod(seed, 9);
    int each = LIMIT / count - random.nextInt(2);
    List<ByteString> plaintexts =
        IntStream.range(0, count).mapToObj(i -> bytes(random, each)).toList();
    String input = list("batch_input", plaintexts, data -> "{'plaintext':'" + base64(data) + "'}");

    JsonNode made = apis.vault("encrypt/" + KEY, input).ok().at("/data/batch_results");
    JsonNode moved =
        apis.vault("rewrap/" + KEY, "{'batch_input':" + made + "}").ok().at("/data/batch_results");

    List<String> expected = plaintexts.stream().map(AllApis::base64).toList();
    assertPlaintexts(apis.vault("decrypt/" + KEY, "{'batch_input':" + moved + "}"), expected);
    List<String> bare =
        moved.findValuesAsText("ciphertext").stream()
            .map(text -> text.substring("vault:v1:".length()))
            .toList();
    assertPlaintexts(
        apis.json(
            "keys:compute",
            list("items", bare, text -> "{'decrypt':{'ciphertext':'" + text + "'}}")),
        expected);
  }

  @Test
  void givenBatchOfLargeDataKeys_whenTheAnswersAreHandedBack_thenTheyDecrypt() {
    String item = "{'generateDataKey':{'name':'" + KEYS + KEY + "','length':1024}}";

    JsonNode made =
        apis.json("keys:compute", list("items", Collections.nCopies(ITEMS, item), same -> same))
            .ok();

    List<JsonNode> keys = made.findValues("generateDataKey");
    assertPlaintexts(
        apis.json("keys:compute", list("items", keys, key -> "{'decrypt':" + key + "}")),
        made.findValuesAsText("plaintext"));
  }

  @Test
  void givenFullBatchOfLargeSignatures_whenVerifiedInOneCall_thenAllAreValid() {
    apis.create("dsa", KeyAlgorithm.KEY_ALGORITHM_ML_DSA_87);
    ByteString message = bytes(new Random(1), LIMIT / ITEMS);
    ComputeItem sign =
        ComputeItem.newBuilder()
            .setSign(SignRequest.newBuilder().setName(KEYS + "dsa").setMessage(message))
            .build();
    VerifyRequest.Builder verify =
        VerifyRequest.newBuilder()
            .setName(KEYS + "dsa")
            .setMessage(message)
            .setSignature(compute(List.of(sign)).get(0).getSign().getSignature());

    assertThat(
            compute(Collections.nCopies(ITEMS, ComputeItem.newBuilder().setVerify(verify).build())))
        .hasSize(ITEMS)
        .allMatch(ComputeResult::hasVerify);
  }

  @Test
  void givenLargestKey_whenWrappedOverHttp_thenGrpcUnwrapsIt() {
    apis.create(
        "kek",
        KeyAlgorithm.KEY_ALGORITHM_AES_256,
        KeyUsage.KEY_USAGE_WRAP_KEY,
        KeyUsage.KEY_USAGE_UNWRAP_KEY);
    ByteString key = bytes(new Random(1), LIMIT);

    AllApis.Reply made = apis.json(KEYS + "kek:wrap", "{'key':'" + base64(key) + "'}");

    UnwrapKeyRequest unwrap =
        UnwrapKeyRequest.newBuilder()
            .setName(KEYS + "kek")
            .setWrappedKey(made.bytes("/wrappedKey"))
            .build();
    assertThat(apis.grpc().unwrapKey(unwrap).getKey().equals(key)).isTrue();
    assertThat(apis.json(KEYS + "kek:unwrap", made.body()).bytes("/key").equals(key)).isTrue();
  }

  @Test
  void givenGrowingAssociatedData_whenReEncrypted_thenOnlyWhatCanComeBackIsReturned() {
    ByteString ciphertext = encrypt(Api.GRPC, ByteString.copyFromUtf8("a"), "");
    int most = LIMIT - ciphertext.size();
    ByteString largest = ByteString.copyFrom(new byte[most]);
    ReEncryptRequest.Builder request = ReEncryptRequest.newBuilder().setCiphertext(ciphertext);

    request.setNewAssociatedData(ByteString.copyFrom(new byte[most + 1]));
    assertThat(
            ApiFixture.refusal(catchThrowable(() -> apis.grpc().reEncrypt(request.build())))
                .reason())
        .isEqualTo("MESSAGE_TOO_LARGE");
    List<ComputeItem> batch = List.of(ComputeItem.newBuilder().setReEncrypt(request).build());
    assertThat(ApiFixture.refusal(catchThrowable(() -> compute(batch))).reason())
        .isEqualTo("MESSAGE_TOO_LARGE");

    ByteString moved =
        apis.grpc().reEncrypt(request.setNewAssociatedData(largest).build()).getCiphertext();
    String again =
        "{'ciphertext':'vault:v1:" + base64(moved) + "','context':'" + base64(largest) + "'}";
    assertThat(apis.vault("rewrap/" + KEY, again).code()).isEqualTo(200);
  }

  @Test
  void givenAnswersAsTheyCame_whenHandedBackAfterARotation_thenTheyAreTaken() {
    apis.create("old", KeyAlgorithm.KEY_ALGORITHM_AES_256);
    apis.create("signer", KeyAlgorithm.KEY_ALGORITHM_ED25519);
    JsonNode json = apis.json(KEYS + "old:encrypt", "{'plaintext':'YQ=='}").ok();
    JsonNode vault = apis.vault("datakey/plaintext/old", "").ok().get("data");
    String signed = apis.json(KEYS + "signer:sign", "{'message':'YQ=='}").body().substring(1);
    String signedByVault =
        apis.vault("sign/signer", "{'input':'YQ=='}").ok().get("data").toString().substring(1);
    apis.vault("keys/old/rotate", "");
    apis.vault("keys/signer/rotate", "");

    JsonNode moved = apis.json(KEYS + "old:reEncrypt", json).ok();
    JsonNode rewrapped = apis.vault("rewrap/old", vault).ok().get("data");

    assertThat(moved.get("name").asText()).endsWith("/versions/2");
    assertThat(rewrapped.get("key_version").asInt()).isEqualTo(2);
    for (JsonNode each : List.of(json, moved, apis.json(KEYS + "old:reEncrypt", moved).ok())) {
      assertPlaintexts(apis.json("keys:decrypt", each), List.of("YQ=="));
    }
    for (JsonNode each : List.of(vault, rewrapped)) {
      assertPlaintexts(apis.vault("decrypt/old", each), vault.findValuesAsText("plaintext"));
    }
    assertThat(apis.json(KEYS + "signer:verify", "{'message':'YQ=='," + signed).code())
        .isEqualTo(200);
    assertThat(apis.vault("verify/signer", "{'input':'YQ=='," + signedByVault).body())
        .contains("\"valid\":true");
  }

  private static ByteString encrypt(Api api, ByteString plaintext, String context) {
    String data = "'" + base64(plaintext) + "'," + context(api, "", context) + "}";
    return switch (api) {
      case GRPC ->
          apis.grpc()
              .encrypt(
                  EncryptRequest.newBuilder()
                      .setName(KEYS + KEY)
                      .setPlaintext(plaintext)
                      .setAssociatedData(associated(context))
                      .build())
              .getCiphertext();
      case JSON -> apis.json(KEYS + KEY + ":encrypt", "{'plaintext':" + data).bytes("/ciphertext");
      case VAULT -> apis.vault("encrypt/" + KEY, "{'plaintext':" + data).bytes("/data/ciphertext");
      case AWS ->
          apis.aws("Encrypt", "{'KeyId':'" + KEY + "','Plaintext':" + data)
              .bytes("/CiphertextBlob");
    };
  }

  private static ByteString decrypt(Api api, ByteString ciphertext, String context) {
    String data = base64(ciphertext) + "'," + context(api, "", context) + "}";
    return switch (api) {
      case GRPC ->
          apis.grpc()
              .decrypt(
                  DecryptRequest.newBuilder()
                      .setCiphertext(ciphertext)
                      .setAssociatedData(associated(context))
                      .build())
              .getPlaintext();
      case JSON -> apis.json("keys:decrypt", "{'ciphertext':'" + data).bytes("/plaintext");
      case VAULT ->
          apis.vault("decrypt/" + KEY, "{'ciphertext':'vault:v1:" + data).bytes("/data/plaintext");
      case AWS -> apis.aws("Decrypt", "{'CiphertextBlob':'" + data).bytes("/Plaintext");
    };
  }

  private static ByteString reEncrypt(Api api, ByteString ciphertext, String context) {
    String data = base64(ciphertext) + "'," + context(api, "Source", context);
    return switch (api) {
      case GRPC ->
          apis.grpc()
              .reEncrypt(
                  ReEncryptRequest.newBuilder()
                      .setCiphertext(ciphertext)
                      .setAssociatedData(associated(context))
                      .setNewAssociatedData(associated(context))
                      .build())
              .getCiphertext();
      case JSON ->
          apis.json(
                  KEYS + KEY + ":reEncrypt",
                  ("{'ciphertext':'" + data)
                      + (",'new_associated_data':'" + base64(associated(context)) + "'}"))
              .bytes("/ciphertext");
      case VAULT ->
          apis.vault("rewrap/" + KEY, "{'ciphertext':'vault:v1:" + data + "}")
              .bytes("/data/ciphertext");
      case AWS ->
          apis.aws(
                  "ReEncrypt",
                  ("{'DestinationKeyId':'" + KEY + "','CiphertextBlob':'" + data)
                      + ("," + context(api, "Destination", context) + "}"))
              .bytes("/CiphertextBlob");
    };
  }

  /** The associated data that an encryption context of AWS with this one value stands for. */
  private static ByteString associated(String context) {
    return ByteString.copyFromUtf8(context.isEmpty() ? "" : "c=" + context);
  }

  private static String context(Api api, String awsPrefix, String context) {
    if (api != Api.AWS) {
      return "'associated_data':'" + base64(associated(context)) + "'";
    }
    String pairs = context.isEmpty() ? "" : "'c':'" + context + "'";
    return "'" + awsPrefix + "EncryptionContext':{" + pairs + "}";
  }

  private static List<ComputeResult> compute(List<ComputeItem> items) {
    return apis.grpc()
        .compute(ComputeRequest.newBuilder().addAllItems(items).build())
        .getResultsList();
  }

  private static void assertPlaintexts(AllApis.Reply reply, List<String> expected) {
    assertThat(expected).isNotEmpty();
    assertThat(reply.ok().findValuesAsText("plaintext").equals(expected)).isTrue();
  }

  private static <T> String list(String name, List<T> items, Function<T, String> json) {
    return items.stream().map(json).collect(Collectors.joining(",", "{'" + name + "':[", "]}"));
  }

  private static ByteString bytes(Random random, int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }
}
