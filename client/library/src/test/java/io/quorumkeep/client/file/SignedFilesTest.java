// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import io.quorumkeep.v1.VerifyRequest;
import io.quorumkeep.v1.VerifyResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
class SignedFilesTest {
  private static final String RECEIPTS = "namespaces/pay/keys/receipts";
  private static final String VERSION = RECEIPTS + "/versions/3";

  @TempDir Path directory;

  private FakeCluster cluster;
  private QuorumkeepClient client;
  private SignedFiles files;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    client = cluster.client().build();
    files = new SignedFiles(client);
    cluster.onAll(
        "GetPublicKey",
        asked ->
            Optional.of(
                GetPublicKeyResponse.newBuilder()
                    .setName(VERSION)
                    .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_ED25519)
                    .build()));
    signAs(VERSION);
    cluster.onAll("Verify", asked -> Optional.of(VerifyResponse.getDefaultInstance()));
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private void signAs(String version) {
    ByteString signature = ByteString.copyFromUtf8("signed");
    cluster.onAll(
        "Sign",
        asked ->
            Optional.of(
                SignResponse.newBuilder().setName(version).setSignature(signature).build()));
  }

  private String sign(String content) throws IOException {
    return files.sign(RECEIPTS, new ByteArrayInputStream(content.getBytes(UTF_8)), bytes -> {});
  }

  private String verify(String content, String signature) throws IOException {
    return files.verify(new ByteArrayInputStream(content.getBytes(UTF_8)), signature, bytes -> {});
  }

  @Test
  void givenFile_whenSigned_thenTheSignatureFileIsWhatTheDocumentationSays() throws IOException {
    String signature = sign("abc");

    String signed =
        """
        quorumkeep file signature 1
        key: namespaces/pay/keys/receipts/versions/3
        algorithm: ED25519
        sha256: ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad
        """;
    assertThat(signature).isEqualTo(signed + "signature: c2lnbmVk\n");
    assertThat(cluster.requests(SignRequest.class).get(0).getMessage().toStringUtf8())
        .isEqualTo(signed);
  }

  @Test
  void givenSignature_whenVerified_thenTheClusterIsAskedAboutThatVersion() throws IOException {
    String signature = sign("abc");

    assertThat(verify("abc", signature)).isEqualTo(VERSION);
    assertThat(verify("abc", signature.replace("\n", "\r\n"))).isEqualTo(VERSION);

    VerifyRequest asked = cluster.requests(VerifyRequest.class).get(0);
    assertThat(asked.getName()).isEqualTo(VERSION);
    assertThat(asked.getMessage())
        .isEqualTo(cluster.requests(SignRequest.class).get(0).getMessage());
    assertThat(asked.getSignature().toStringUtf8()).isEqualTo("signed");
  }

  @Test
  void givenChangedFileOrSignature_whenVerified_thenRefused() throws IOException {
    String signature = sign("abc");

    assertThatThrownBy(() -> verify("abd", signature)).isInstanceOf(DamagedFileException.class);
    for (String changed :
        new String[] {"", signature + "x", signature.replace("signature: c", "signature: =")}) {
      assertThatThrownBy(() -> verify("abc", changed)).isInstanceOf(DamagedFileException.class);
    }
    assertThat(cluster.requests(VerifyRequest.class)).isEmpty();
  }

  @Test
  void givenRotationMeanwhile_whenSigned_thenNoSignatureNamesTheWrongVersion() {
    signAs(RECEIPTS + "/versions/4");

    assertThatThrownBy(() -> sign("abc"))
        .isInstanceOf(QuorumkeepException.class)
        .hasMessageContaining("sign again");
  }
}
