// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.Main;
import io.quorumkeep.node.runtime.config.ConfigReader;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class InitConfigCommandTest {
  @TempDir Path directory;
  private final StringWriter errors = new StringWriter();
  private final StringWriter output = new StringWriter();

  @Test
  void givenClusterOfAnotherTrustDomain_whenAClientIsAdded_thenItBelongsToThatDomain()
      throws Exception {
    assertThat(init("--trust-domain", "bank.example", "--nodes", "2")).isZero();
    assertThat(init("--client", "payments")).isZero();

    assertThat(uriOf("pki/clients/payments.pem")).isEqualTo("spiffe://bank.example/payments");
    assertThat(ConfigReader.read(directory.resolve("node-2.yaml"), Map.of()).bootstrap().admin())
        .isEqualTo(uriOf("pki/clients/admin.pem"));
  }

  @Test
  void givenNoCluster_whenAClientIsAdded_thenRefusedInWords() {
    assertThat(init("--client", "payments")).isEqualTo(1);

    assertThat(errors.toString()).startsWith("error: cannot read").contains("client-ca.pem");
  }

  @Test
  void givenCluster_whenLaidOutAgain_thenRefused() {
    assertThat(init()).isZero();

    assertThat(init()).isEqualTo(1);
    assertThat(errors.toString()).contains("already contains a cluster");
  }

  @Test
  void givenDevelopmentCluster_whenAHostIsAdded_thenTheAdviceIsNotACeremony() {
    assertThat(init()).isZero();

    assertThat(init("--host", "127.0.0.14")).isEqualTo(1);
    assertThat(errors.toString()).contains("a development cluster").doesNotContain("ceremony");
  }

  @Test
  void givenSomethingThatCannotBe_whenLaidOut_thenNothingIsInTheWayOfTheNextTry() throws Exception {
    assertThat(init("--port", "65535")).isEqualTo(1);
    Path file = Files.writeString(directory.resolve("passphrase"), "mine");
    assertThat(init()).isEqualTo(1);

    assertThat(errors.toString())
        .contains(
            "is not within 1 to 65535",
            "error: " + file + " already exists and will not be overwritten")
        .doesNotContain("Exception");
    Files.delete(file);
    assertThat(init()).isZero();
  }

  /** No shell replaces the tilde behind an equals sign. */
  @Test
  void givenPathsAsPeopleTypeThem_whenRead_thenTheyAreWhatTheyMean() throws Exception {
    assertThat(new FileOption().convert("~/keys/node.yaml"))
        .isEqualTo(Path.of(System.getenv("HOME"), "keys/node.yaml"));
    assertThat(new FileOption().convert("~backup")).isEqualTo(Path.of("~backup"));
    assertThat(
            new CommandLine(new Main())
                .setErr(new PrintWriter(errors, true))
                .execute("init", "--directory="))
        .isEqualTo(2);
    assertThat(errors.toString()).contains("'--directory': expected a path, found nothing");
  }

  @Test
  void givenShares_whenLaidOut_thenTheyArePrintedOnceAndNoPassphraseIsMade() throws Exception {
    assertThat(init("--shares", "5", "--threshold", "3")).isZero();

    assertThat(output.toString().lines().filter(line -> line.matches("share \\d of 5: [A-Z2-7-]+")))
        .hasSize(5);
    assertThat(directory.resolve("passphrase")).doesNotExist();
    assertThat(ConfigReader.read(directory.resolve("node-1.yaml"), Map.of()).seal().unsealKey())
        .isEqualTo(directory.resolve("unseal-key.pem"));
  }

  @Test
  void givenThresholdThatCannotBe_whenLaidOut_thenRefused() {
    assertThat(init("--shares", "2", "--threshold", "3")).isEqualTo(1);

    assertThat(errors.toString()).contains("--threshold");
    assertThat(directory.resolve("pki")).doesNotExist();
  }

  private int init(String... options) {
    List<String> arguments = new ArrayList<>(List.of("init", "--directory", directory.toString()));
    arguments.addAll(List.of(options));
    return new CommandLine(new Main())
        .setOut(new PrintWriter(output, true))
        .setErr(new PrintWriter(errors, true))
        .execute(arguments.toArray(String[]::new));
  }

  private String uriOf(String certificate) throws Exception {
    try (InputStream pem = Files.newInputStream(directory.resolve(certificate))) {
      X509Certificate read =
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
      return (String) List.copyOf(read.getSubjectAlternativeNames()).get(0).get(1);
    }
  }
}
