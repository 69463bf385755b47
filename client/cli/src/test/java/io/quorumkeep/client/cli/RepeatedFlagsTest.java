// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateGrantResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.SignResponse;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flags that may be repeated read commas in one way, and certificates get names that are some. */
class RepeatedFlagsTest {
  private static final String TLS = "namespaces/pay/keys/tls";

  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;
  private CliRun cli;

  @BeforeEach
  void start() throws GeneralSecurityException {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    answer("CreateKey", CreateKeyResponse.newBuilder().setKey(FakeResponses.key(TLS)).build());
    answer("CreateGrant", CreateGrantResponse.getDefaultInstance());
    byte[] publicKey =
        KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic().getEncoded();
    answer(
        "GetPublicKey",
        GetPublicKeyResponse.newBuilder()
            .setName(TLS + "/versions/1")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_ED25519)
            .setPublicKey(ByteString.copyFrom(publicKey))
            .build());
    answer(
        "Sign",
        SignResponse.newBuilder()
            .setName(TLS + "/versions/1")
            .setSignature(ByteString.copyFrom(new byte[64]))
            .build());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "team=pay,tier=1 | team:pay tier:1",
        "team=pay, tier=1 | team:pay tier:1",
        "note=a,b | note:a,b",
        "note=a,b,tier=1 | note:a,b tier:1",
        "'note=a\\,b=c' | note:a,b=c",
        "note= | note:",
      })
  void givenLabelsWithCommas_whenKeyIsCreated_thenNewNameBeginsNewLabel(
      String labels, String expected) {
    assertThat(cli.run("key", "create", "pay/tls", "--label", labels)).as(cli.err()).isZero();

    Map<String, String> sent = cluster.requests(CreateKeyRequest.class).get(0).getLabelsMap();
    assertThat(sent.entrySet().stream().map(each -> each.getKey() + ":" + each.getValue()))
        .containsExactlyInAnyOrder(expected.split(" "));
  }

  @Test
  void givenListsOfWords_whenSent_thenCommaAndRepetitionAreTheSame() {
    assertThat(
            cli.run("key", "create", "pay/tls", "--usage", "sign, verify", "--usage", "encrypt,"))
        .isZero();
    assertThat(
            cli.run(
                "grant",
                "create",
                "g",
                "--principal",
                "spiffe://example.org/a",
                "--resource",
                "*",
                "--permission",
                "get-key,create-key",
                "--permission",
                "list-keys"))
        .isZero();

    assertThat(cluster.requests(CreateKeyRequest.class).get(0).getUsagesList())
        .containsExactly(
            KeyUsage.KEY_USAGE_SIGN, KeyUsage.KEY_USAGE_VERIFY, KeyUsage.KEY_USAGE_ENCRYPT);
    assertThat(cluster.requests(CreateGrantRequest.class).get(0).getPermissionsList())
        .containsExactly(
            Permission.PERMISSION_GET_KEY,
            Permission.PERMISSION_CREATE_KEY,
            Permission.PERMISSION_LIST_KEYS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--dns=a.example.org,b.example.org | 2:a.example.org 2:b.example.org",
        "--dns=a.example.org, b.example.org. | 2:a.example.org 2:b.example.org",
        "--dns=*.example.org | 2:*.example.org",
        "--dns=localhost | 2:localhost",
        "--dns=my_service | 2:my_service",
        "--dns=bücher.example | 2:xn--bcher-kva.example",
        "--dns=*.例え.jp | 2:*.xn--r8jz45g.jp",
        "--ip=10.0.0.1,[::1] | 7:#0a000001 7:#00000000000000000000000000000001",
        "--uri=spiffe://a/b,spiffe://a/c | 6:spiffe://a/b 6:spiffe://a/c",
        "--uri=https://a/b,c | 6:https://a/b,c",
      })
  @Tag("slow")
  void givenNames_whenCertificateIsAskedFor_thenItHasEachOfThem(String flag, String expected)
      throws IOException {
    assertThat(cli.run("crypto", "certificate-request", "pay/tls", flag)).as(cli.err()).isZero();

    assertThat(namesOf(cli.out())).containsExactlyElementsOf(List.of(expected.split(" ")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--dns=10.0.0.1 | --ip",
        "--dns=a.example.org,::1 | --ip",
        "--dns=[::1] | --ip",
        "--dns=https://a.example.org | *.example.org",
        "--dns=a.example.org:443 | *.example.org",
        "--dns=a..example.org | *.example.org",
        "--dns=-a.example.org | *.example.org",
        "--dns=a b | *.example.org",
        "--dns=a.*.org | *.example.org",
        "--dns=* | *.example.org",
        "--dns=300.1.1.1 | *.example.org",
        "--dns=straße.example | xn--",
        "--dns= | --dns needs a value",
        "--ip=a.example.org | --dns",
        "--ip=10.0.0.0/8 | 10.0.0.1",
        "--ip=010.0.0.1 | 10.0.0.1",
        "--uri=example.org/pay | spiffe://",
        "--subject=pay.example.org | CN=pay.example.org",
      })
  @Tag("slow")
  void givenWhatIsNoSuchName_whenCertificateIsAskedFor_thenItSaysWhatToWrite(
      String flag, String advice) {
    assertThat(cli.run("crypto", "certificate-request", "pay/tls", flag)).isEqualTo(1);

    assertThat(cli.err()).contains(advice);
    assertThat(cluster.requests(Message.class)).isEmpty();
  }

  private static Stream<String> namesOf(String pem) throws IOException {
    try (PEMParser parser = new PEMParser(new StringReader(pem))) {
      PKCS10CertificationRequest request = (PKCS10CertificationRequest) parser.readObject();
      GeneralNames names =
          GeneralNames.fromExtensions(
              request.getRequestedExtensions(), Extension.subjectAlternativeName);
      return Stream.of(names.getNames()).map(name -> name.getTagNo() + ":" + name.getName());
    }
  }

  private void answer(String method, Message message) {
    cluster.onAll(method, request -> Optional.of(message));
  }
}
