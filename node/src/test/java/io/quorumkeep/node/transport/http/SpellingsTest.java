// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import static io.quorumkeep.node.transport.http.AllApis.KEYS;
import static io.quorumkeep.node.transport.http.AllApis.base64;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.testing.Sweep;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two accepted inputs never mean the same bytes, unless the protocol says so. */
class SpellingsTest {
  private static final String CHARACTERS = "AQgw19z+/-_==\r\n .";
  private static AllApis apis;

  @BeforeAll
  static void start(@TempDir Path directory) {
    apis = new AllApis(directory);
    apis.create("aes", KeyAlgorithm.KEY_ALGORITHM_AES_256);
    apis.create("ed", KeyAlgorithm.KEY_ALGORITHM_ED25519);
  }

  @AfterAll
  static void stop() {
    apis.close();
  }

  @Sweep
  void givenTextNearBase64_whenEncrypted_thenOnlyTheSpellingsOfTheProtocolPass(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 20; i++) {
      String text = nearBase64(random);
      String quoted = "'" + text.replace("\r", "\\r").replace("\n", "\\n") + "'";

      check(
          text,
          apis.vault("encrypt/aes", "{'plaintext':" + quoted + "}"),
          "/data/ciphertext",
          (given, standard) -> given.replaceAll("[\r\n]", "").equals(standard));
      check(
          text,
          apis.aws("Encrypt", "{'KeyId':'aes','Plaintext':" + quoted + "}"),
          "/CiphertextBlob",
          (given, standard) -> !given.isEmpty() && given.equals(standard));
      check(
          text,
          apis.json(KEYS + "aes:encrypt", "{'plaintext':" + quoted + "}"),
          "/ciphertext",
          (given, standard) -> {
            String url = standard.replace('+', '-').replace('/', '_');
            return List.of(standard, url, standard.replace("=", ""), url.replace("=", ""))
                .contains(given);
          });
    }
  }

  private static String nearBase64(Random random) {
    byte[] bytes = new byte[1 + random.nextInt(7)];
    random.nextBytes(bytes);
    Base64.Encoder form = random.nextInt(4) == 0 ? Base64.getUrlEncoder() : Base64.getEncoder();
    StringBuilder text =
        new StringBuilder(
            (random.nextInt(4) == 0 ? form.withoutPadding() : form).encodeToString(bytes));
    for (int changes = random.nextInt(3); changes > 0; changes--) {
      int at = random.nextInt(text.length() + 1);
      char other = CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
      text.replace(at, at + random.nextInt(2), String.valueOf(other));
    }
    return text.toString();
  }

  /** The reply is a success just if the text spells some bytes, and then these were encrypted. */
  private static void check(
      String text, AllApis.Reply reply, String pointer, BiPredicate<String, String> spells) {
    Optional<ByteString> meant = lenient(text).filter(bytes -> spells.test(text, base64(bytes)));

    assertThat(reply.code()).as("%s of %s", pointer, text).isEqualTo(meant.isEmpty() ? 400 : 200);
    if (meant.isPresent()) {
      DecryptRequest back = DecryptRequest.newBuilder().setCiphertext(reply.bytes(pointer)).build();
      assertThat(apis.grpc().decrypt(back).getPlaintext()).isEqualTo(meant.get());
    }
  }

  /** What builds up to 7d4f72b0 made of a text, had it no stray characters. */
  private static Optional<ByteString> lenient(String text) {
    String letters = text.replace('-', '+').replace('_', '/').replaceAll("[^A-Za-z0-9+/]", "");
    return letters.length() % 4 == 1
        ? Optional.empty()
        : Optional.of(ByteString.copyFrom(Base64.getDecoder().decode(letters)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"tenant1", "tenant1=", "pay-100", "a-b_c+d/", "YQ", "user_42abc"})
  @Tag("tools")
  void givenDataUnderARefusedContext_whenTheRecipeOfTheDocsIsRun_thenItDecrypts(String context)
      throws Exception {
    EncryptRequest old =
        EncryptRequest.newBuilder()
            .setName(KEYS + "aes")
            .setPlaintext(ByteString.copyFromUtf8("a"))
            .setAssociatedData(lenient(context).orElseThrow())
            .build();
    String ciphertext = base64(apis.grpc().encrypt(old).getCiphertext());
    String body = "{'ciphertext':'vault:v1:" + ciphertext + "','context':'%s'}";
    assertThat(apis.vault("decrypt/aes", body.replace("%s", context)).body())
        .contains("must be base64");

    Matcher recipe =
        Pattern.compile("(?s)```sh\ncontext=tenant1\n(.*?)```")
            .matcher(Files.readString(Path.of("../docs/operations/upgrades.md")));
    assertThat(recipe.find()).isTrue();
    ProcessBuilder shell = new ProcessBuilder("bash", "-euo", "pipefail", "-c", recipe.group(1));
    shell.environment().put("context", context);
    Process run = shell.redirectErrorStream(true).start();
    String spelled = new String(run.getInputStream().readAllBytes(), UTF_8).strip();

    assertThat(run.waitFor()).as(spelled).isZero();
    assertThat(apis.vault("decrypt/aes", body.replace("%s", spelled)).bytes("/data/plaintext"))
        .isEqualTo(old.getPlaintext());
    String json = "{'ciphertext':'" + ciphertext + "','associatedData':'" + spelled + "'}";
    assertThat(apis.json("keys:decrypt", json).bytes("/plaintext")).isEqualTo(old.getPlaintext());
  }

  @Test
  void givenSignature_whenSpelledForTheOtherMarshaling_thenItIsRefused() {
    String input = "{'input':'YQ==',";
    String jws = "'marshaling_algorithm':'jws'";
    String asn1 = "'marshaling_algorithm':'asn1'";
    for (String form : List.of(jws, asn1)) {
      String signature =
          ",'signature':" + apis.vault("sign/ed", input + form + "}").ok().at("/data/signature");
      String other = form.equals(jws) ? asn1 : jws;

      assertThat(apis.vault("verify/ed", input + form + signature + "}").body())
          .contains("\"valid\":true");
      assertThat(apis.vault("verify/ed", input + other + signature + "}").code()).isEqualTo(400);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          namespaces/pay/keys?filter=description%3D%22%FF%22 | | UTF-8
          namespaces/pay/keys/a%FF | | UTF-8
          namespaces/pay/keys?pageSize=1&page_size=2 | | only once
          namespaces/pay/keys | {'keyId':'k','labels':{'a\\ud800':''}} | UTF-8
          namespaces/pay/keys/aes:encrypt | {'name':'namespaces/pay/keys/ed'} | differs from the path
          """)
  void givenTextThatWouldBeChangedOrDropped_whenSent_thenItIsRefused(
      String path, String body, String why) {
    AllApis.Reply reply = body == null ? apis.get(path) : apis.json(path, body);

    assertThat(reply.code()).isEqualTo(400);
    assertThat(reply.body()).contains(why);
  }
}
