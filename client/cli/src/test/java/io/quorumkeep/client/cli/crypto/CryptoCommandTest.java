// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.ExportKeyRequest;
import io.quorumkeep.v1.ExportKeyResponse;
import io.quorumkeep.v1.GenerateDataKeyResponse;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotateKeyResponse;
import io.quorumkeep.v1.SignResponse;
import io.quorumkeep.v1.VerifyRequest;
import io.quorumkeep.v1.VerifyResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the cluster computes for people and scripts. */
@Timeout(240)
class CryptoCommandTest {
  private static final String CARD = "namespaces/pay/keys/card";

  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;
  private CliRun cli;
  private Path text;

  @BeforeEach
  void start() throws IOException {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    text = Files.writeString(home.resolve("text"), "4111");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void answer(String method, Message message) {
    cluster.onAll(method, asked -> Optional.of(message));
  }

  @Test
  void givenFileAndContext_whenEncrypted_thenTheCiphertextIsTheOutput() {
    answer(
        "Encrypt",
        EncryptResponse.newBuilder().setCiphertext(ByteString.copyFromUtf8("sealed")).build());

    int code =
        cli.run(
            "crypto", "encrypt", "pay/card", "--in", text.toString(), "--associated-data", "seven");

    assertThat(code).as(cli.err()).isZero();
    assertThat(cli.out()).isEqualTo("sealed");
    EncryptRequest request = cluster.requests(EncryptRequest.class).get(0);
    assertThat(request.getName()).isEqualTo(CARD);
    assertThat(request.getPlaintext().toStringUtf8()).isEqualTo("4111");
    assertThat(request.getAssociatedData().toStringUtf8()).isEqualTo("seven");
  }

  @Test
  void givenOut_whenDecrypted_thenOnlyItsOwnerReadsTheFile() throws IOException {
    answer(
        "Decrypt",
        DecryptResponse.newBuilder().setPlaintext(ByteString.copyFromUtf8("4111")).build());
    Path out = home.resolve("out");

    int code = cli.run("crypto", "decrypt", "--in", text.toString(), "--out", out.toString());

    assertThat(code).as(cli.err()).isZero();
    assertThat(out).hasContent("4111");
    assertThat(Files.getPosixFilePermissions(out)).hasSize(2);
    assertThat(cluster.requests(DecryptRequest.class).get(0).getName()).isEmpty();
  }

  @Test
  void givenCiphertextAsText_whenDecrypted_thenItsBytesAreSent() throws IOException {
    answer("Decrypt", DecryptResponse.getDefaultInstance());
    byte[] ciphertext = new byte[100];
    ciphertext[0] = 1;
    ciphertext[99] = -1;
    for (Base64.Encoder form : List.of(Base64.getMimeEncoder(), Base64.getUrlEncoder())) {
      Files.writeString(text, form.encodeToString(ciphertext) + "\n");

      int code = cli.run("crypto", "decrypt", "--in", text.toString());

      assertThat(code).as(cli.err()).isZero();
    }
    assertThat(cluster.requests(DecryptRequest.class))
        .hasSize(2)
        .allMatch(request -> request.getCiphertext().equals(ByteString.copyFrom(ciphertext)));
  }

  @Test
  void givenTerminal_whenDecrypted_thenNothingIsAskedFor() {
    int code = cli.atTerminal("").run("crypto", "decrypt", "--in", text.toString());

    assertThat(code).isNotZero();
    assertThat(cli.err()).contains("--out");
    assertThat(cluster.requests(DecryptRequest.class)).isEmpty();
  }

  @Test
  void givenSignature_whenVerified_thenTheVersionIsAsked() {
    answer("Verify", VerifyResponse.newBuilder().setName(CARD + "/versions/1").build());

    int code =
        cli.run(
            "crypto",
            "verify",
            "pay/card/1",
            "--in",
            text.toString(),
            "--signature",
            text.toString());

    assertThat(code).as(cli.err()).isZero();
    VerifyRequest request = cluster.requests(VerifyRequest.class).get(0);
    assertThat(request.getName()).isEqualTo(CARD + "/versions/1");
    assertThat(request.getSignature().toStringUtf8()).isEqualTo("4111");
  }

  @Test
  void givenSignatureKeptAsText_whenVerified_thenItsBytesAreSent() throws IOException {
    answer("Verify", VerifyResponse.getDefaultInstance());
    byte[] signature = new byte[64];
    new Random(7).nextBytes(signature);
    String base64 = Base64.getEncoder().encodeToString(signature);
    Path file = home.resolve("signature");

    for (byte[] form :
        List.of(
            signature,
            Arrays.copyOf(signature, 66), // and a line end
            (base64 + "\r\n").getBytes(UTF_8),
            Base64.getMimeEncoder().encode(signature),
            Base64.getUrlEncoder().withoutPadding().encode(signature),
            ("\uFEFF" + base64).getBytes(UTF_16LE),
            HexFormat.of().formatHex(signature).getBytes(UTF_8))) {
      if (form.length == 66 && form[64] == 0) {
        form[64] = '\r';
        form[65] = '\n';
      }
      Files.write(file, form);
      assertThat(
              cli.run(
                  "crypto", "verify", "pay/card/1", "--in", "" + text, "--signature", "" + file))
          .as(cli.err())
          .isZero();
    }

    assertThat(cluster.requests(VerifyRequest.class))
        .hasSize(7)
        .allMatch(request -> Arrays.equals(request.getSignature().toByteArray(), signature));
  }

  @Test
  void givenPublicKeyAsPem_whenMaterialIsExportedForIt_thenItsDerIsSent() throws IOException {
    answer("ExportKey", ExportKeyResponse.getDefaultInstance());
    Path pem = home.resolve("partner.pem");
    Files.writeString(pem, "-----BEGIN PUBLIC KEY-----\nAQID\n-----END PUBLIC KEY-----\n");

    int code =
        cli.run(
            "crypto",
            "export",
            "pay/card",
            "--recipient",
            "" + pem,
            "--recipient-algorithm",
            "X25519");

    assertThat(code).as(cli.err()).isZero();
    assertThat(
            cluster.requests(ExportKeyRequest.class).get(0).getRecipientPublicKey().toByteArray())
        .containsExactly(1, 2, 3);
  }

  @Test
  void givenWrappedMaterial_whenAKeyIsCreated_thenItIsOpenedForThatKeyFirst() {
    answer(
        "ImportMaterial",
        ImportMaterialResponse.newBuilder()
            .setSealedMaterial(ByteString.copyFromUtf8("sealed"))
            .setFingerprint(ByteString.copyFrom(new byte[] {1, 2}))
            .build());
    answer("CreateKey", CreateKeyResponse.newBuilder().setKey(FakeResponses.key(CARD)).build());

    int code =
        cli.run(
            "key",
            "create",
            "pay/card",
            "--wrapped-material",
            text.toString(),
            "--wrapped-for",
            "pay/import");

    assertThat(code).as(cli.err()).isZero();
    assertThat(cli.err()).contains("0102");
    ImportMaterialRequest opened = cluster.requests(ImportMaterialRequest.class).get(0);
    assertThat(opened.getName()).isEqualTo("namespaces/pay/keys/import");
    assertThat(opened.getKey()).isEqualTo(CARD);
    assertThat(opened.getWrappedMaterial().toStringUtf8()).isEqualTo("4111");
    assertThat(cluster.requests(CreateKeyRequest.class).get(0).getSealedMaterial().toStringUtf8())
        .isEqualTo("sealed");
  }

  @Test
  void givenRestoredKey_whenMaterialIsImported_thenItIsForTheVersionAfterTheGap() {
    answer(
        "GetKey",
        GetKeyResponse.newBuilder().setKey(FakeResponses.key(CARD)).setNextVersion(1_002).build());
    answer("ImportMaterial", ImportMaterialResponse.getDefaultInstance());
    answer("RotateKey", RotateKeyResponse.newBuilder().setKey(FakeResponses.key(CARD)).build());

    int code =
        cli.run(
            "key",
            "rotate",
            "pay/card",
            "--wrapped-material",
            text.toString(),
            "--wrapped-for",
            "pay/import");

    assertThat(code).as(cli.err()).isZero();
    assertThat(cluster.requests(ImportMaterialRequest.class).get(0).getVersion()).isEqualTo(1_002);
    assertThat(cluster.requests(RotateKeyRequest.class).get(0).getImportedVersion())
        .isEqualTo(1_002);
  }

  @Test
  @Tag("slow")
  void givenFile_whenEncryptedAndDecrypted_thenItIsTheSameAndNothingIsOverwritten()
      throws IOException {
    ByteString key = ByteString.copyFrom(new byte[32]);
    answer(
        "GenerateDataKey",
        GenerateDataKeyResponse.newBuilder()
            .setName(CARD + "/versions/1")
            .setPlaintext(key)
            .setCiphertext(key)
            .build());
    answer("Decrypt", DecryptResponse.newBuilder().setPlaintext(key).build());

    assertThat(cli.run("file", "encrypt", "pay/card", text.toString())).as(cli.err()).isZero();
    assertThat(cli.run("file", "decrypt", text + ".qk")).isNotZero();
    assertThat(cli.err()).contains("already exists");
    Files.delete(text);
    assertThat(cli.run("file", "decrypt", text + ".qk")).as(cli.err()).isZero();

    assertThat(text).hasContent("4111");
  }

  @Test
  void givenKeyPair_whenItsPublicKeyIsWanted_thenInAnyFormat() {
    ByteString der = ByteString.copyFrom(new byte[91]);
    answer(
        "GetPublicKey",
        GetPublicKeyResponse.newBuilder()
            .setName(CARD + "/versions/1")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_EC_P256)
            .setPublicKey(der)
            .build());

    assertThat(cli.run("crypto", "public-key", "pay/card")).isZero();
    assertThat(cli.rawOut()).isEqualTo(der.toByteArray());
    assertThat(cli.run("crypto", "public-key", "pay/card", "--format", "pem")).isZero();
    assertThat(cli.out()).startsWith("-----BEGIN PUBLIC KEY-----\n").endsWith("KEY-----\n");
    assertThat(cli.run("crypto", "public-key", "pay/card", "--format", "jwk")).isZero();
    assertThat(cli.out())
        .startsWith("{\"kty\":\"EC\",\"crv\":\"P-256\",\"x\":\"AAAA")
        .contains("\"kid\":\"" + CARD + "/versions/1\"");
    assertThat(cli.run("crypto", "public-key", "pay/card", "--format", "xml")).isNotZero();
    assertThat(cli.err()).contains("der, pem, jwk");
  }

  @Test
  @Tag("slow")
  void givenSignedFile_whenVerified_thenTheSignerIsNamedAndMayBeDemanded() throws IOException {
    answer(
        "GetPublicKey",
        GetPublicKeyResponse.newBuilder()
            .setName(CARD + "/versions/1")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_ED25519)
            .build());
    answer(
        "Sign",
        SignResponse.newBuilder()
            .setName(CARD + "/versions/1")
            .setSignature(ByteString.copyFromUtf8("signed"))
            .build());
    answer("Verify", VerifyResponse.getDefaultInstance());

    assertThat(cli.run("file", "sign", "pay/card", text.toString())).as(cli.err()).isZero();
    assertThat(cli.run("file", "sign", "pay/card", text.toString())).isNotZero();
    assertThat(cli.run("file", "verify", text.toString())).as(cli.err()).isZero();
    assertThat(cli.err()).contains("pay/card/1 signed");
    assertThat(cli.run("file", "verify", text.toString(), "--signer", "pay/card")).isZero();
    assertThat(cli.run("file", "verify", text.toString(), "--signer", "pay/car")).isNotZero();
    assertThat(cli.err()).contains("signed by pay/card/1");
    Path signature = Path.of(text + ".sig");
    String mailed = Files.readString(signature).replace("\n", " \r\n").replace("=", "\r\n=");
    Files.writeString(signature, "\uFEFF" + mailed + "\r\n\r\n");
    assertThat(cli.run("file", "verify", text.toString())).as(cli.err()).isZero();
    Files.writeString(text, "4112");
    assertThat(cli.run("file", "verify", text.toString())).isNotZero();
    assertThat(cli.err()).contains("changed").doesNotContain("--debug");
  }
}
