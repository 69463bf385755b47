// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.crypto.bc.CertifiedKey;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.node.transport.grpc.TestPki;
import io.quorumkeep.text.PemBlock;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.tls.TlsFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code kmip enroll} against a node in this process, with a CA of its own. */
class KmipEnrollTest {
  private final ApiFixture api = ApiFixture.of(SingleNode.start());
  private final CertifiedKey ca =
      new DevelopmentPki(Clock.systemUTC(), Duration.ofDays(90), Duration.ofDays(1))
          .authority(TestPki.DOMAIN, "KMIP CA");

  @TempDir Path home;

  @BeforeEach
  void writeCa() throws IOException {
    Files.copy(TestPki.certificate(ca), home.resolve("issuer.pem"));
    Files.copy(TestPki.privateKey(ca), home.resolve("issuer.key"));
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private InProcessCli run(String line) throws IOException {
    return InProcessCli.run(
        api.environment("admin"), home, List.of(line.replace("~", home.toString()).split(" ", -1)));
  }

  private InProcessCli enroll(String flags) throws IOException {
    return run("kmip enroll db --issuer-cert ~/issuer.pem " + flags);
  }

  private X509Certificate certificateIn(String directory) {
    return Pem.certificates("certificate", home.resolve(directory).resolve("client.pem")).get(0);
  }

  private static PKCS10CertificationRequest request(int bits, boolean isForged) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(bits);
    KeyPair own = generator.generateKeyPair();
    KeyPair signer = isForged ? generator.generateKeyPair() : own;
    ExtensionsGenerator wishes = new ExtensionsGenerator();
    wishes.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
    return new JcaPKCS10CertificationRequestBuilder(new X500Name("CN=vcenter"), own.getPublic())
        .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, wishes.generate())
        .build(new JcaContentSignerBuilder("SHA256withRSA").build(signer.getPrivate()));
  }

  @Test
  void givenNewClient_whenEnrolledAndRenewed_thenItHasOneGrantAndCertificatesWithinTheCas()
      throws Exception {
    InProcessCli first = enroll("--out ~/one");
    InProcessCli second = enroll("--out ~/two --valid-for 30d");

    assertThat(first.printed()).contains("created grants/kmip.db.client", "127.0.0.1:5696");
    assertThat(second.exitCode()).as(second.printed()).isZero();
    assertThat(second.printed()).doesNotContain("created");
    assertThat(run("namespace list").printed()).contains("namespaces/db");
    X509Certificate certificate = certificateIn("one");
    certificate.verify(ca.certificate().getPublicKey());
    assertThat(certificate.getSubjectAlternativeNames())
        .containsExactly(List.of(6, "spiffe://quorumkeep.test/kmip/db/client"));
    assertThat(certificate.getNotAfter()).isEqualTo(ca.certificate().getNotAfter());
    Path both = home.resolve("one/client-and-key.pem");
    assertThat(new TlsFiles(both, both, home.resolve("one/ca.pem")).read().certificate())
        .isEqualTo(certificate);
    assertThat(Files.getPosixFilePermissions(both))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(enroll("--out ~/three --allow-compromised").printed())
        .contains("exists, but differs");
    assertThat(home.resolve("three")).doesNotExist();
  }

  @Test
  void givenClientThatWasLockedOut_whenEnrolledAgain_thenRefusedUnlessItIsMeantToBeRevived()
      throws IOException {
    assertThat(enroll("--out ~/one").exitCode()).isZero();
    assertThat(run("grant revoke kmip.db.client --yes").exitCode()).isZero();

    for (String flags : List.of("--out ~/two", "--out ~/two --grant another")) {
      assertThat(enroll(flags).printed()).contains("would let its old certificates in again");
    }

    assertThat(run("grant list").printed()).doesNotContain("/kmip/db/client");
    assertThat(enroll("--out ~/two --name successor").printed())
        .contains("created")
        .doesNotContain("warning");
    assertThat(enroll("--out ~/three --revive").printed())
        .contains("created", "also one that was locked out");
  }

  @Test
  void givenDeclaredNamespaceWithKeys_whenEnrolled_thenItWarnsButNotAtARenewal()
      throws IOException {
    assertThat(run("namespace set db --description payments").exitCode()).isZero();
    assertThat(run("key create db/card").exitCode()).isZero();

    assertThat(enroll("--out ~/one").printed()).contains("warning: namespaces/db has keys already");
    assertThat(enroll("--out ~/two").printed()).doesNotContain("warning");
  }

  @Test
  void givenRequestInAnyFormThatWantsToBeACa_whenEnrolled_thenOnlyItsKeyAndSubjectAreCertified()
      throws Exception {
    PKCS10CertificationRequest request = request(2048, false);
    String pem = PemBlock.encode("NEW CERTIFICATE REQUEST", request.getEncoded());
    List<byte[]> forms =
        List.of(
            request.getEncoded(),
            pem.getBytes(StandardCharsets.US_ASCII),
            pem.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16));

    for (int i = 0; i < forms.size(); i++) {
      Files.write(home.resolve("request"), forms.get(i));
      InProcessCli run = enroll("--csr ~/request --out ~/" + i);

      assertThat(run.exitCode()).as(run.printed()).isZero();
      X509Certificate certificate = certificateIn(Integer.toString(i));
      assertThat(certificate.getPublicKey().getEncoded())
          .isEqualTo(request.getSubjectPublicKeyInfo().getEncoded());
      assertThat(certificate.getSubjectX500Principal()).hasToString("CN=vcenter");
      assertThat(certificate.getBasicConstraints()).isNegative();
      assertThat(home.resolve(i + "/client.key")).doesNotExist();
    }
  }

  @Test
  void givenBadInput_whenEnrolling_thenItSaysWhatIsWrongAndChangesNothing() throws Exception {
    Files.write(home.resolve("weak"), request(1024, false).getEncoded());
    Files.write(home.resolve("forged"), request(2048, true).getEncoded());
    Files.write(home.resolve("empty"), new byte[0]);
    Map<String, String> refusals =
        Map.of(
            "--csr ~/weak",
            "too weak",
            "--csr ~/forged",
            "signature of the certificate request",
            "--csr ~/empty",
            "is not a certificate request",
            "--csr ~/issuer.pem",
            "it contains [CERTIFICATE]",
            "--valid-for 365d",
            "the CA expires at",
            "--issuer-key " + api.environment("admin").get("QUORUMKEEP_KEY"),
            "the client CA cannot sign",
            "--product oracle",
            "one of generic, mongodb",
            "--kmip keys:70000",
            "not HOST:PORT",
            "--name a/b",
            "not a name",
            "--no-certificate",
            "cannot be combined");

    for (Map.Entry<String, String> refusal : refusals.entrySet()) {
      assertThat(enroll("--out ~/new " + refusal.getKey()).printed()).contains(refusal.getValue());
    }

    assertThat(run("kmip enroll db --out ~/new").printed()).contains("name it with --issuer-key");
    assertThat(enroll("--out ~").printed()).contains("already exists");
    assertThat(home.resolve("new")).doesNotExist();
    assertThat(run("grant list").printed()).doesNotContain("kmip");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongodb", "pg_tde", "ceph", "vsphere"})
  void givenProduct_whenEnrolled_thenTheGuideShowsWhatIsPrinted(String product) throws IOException {
    String printed =
        run("kmip enroll "
                + product
                + " --product "
                + product
                + " --no-certificate --kmip keys.example.org --out ~/kmip")
            .printed();

    String lines = printed.substring(printed.indexOf('\n', printed.indexOf("URI SAN")) + 1);
    assertThat(lines).contains("keys.example.org");
    assertThat(
            Files.readString(Path.of(System.getProperty("basedir", "."), "../docs/guides/kmip.md")))
        .contains(lines.replace(home.toString(), "/etc"));
  }
}
