// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.Main;
import io.quorumkeep.tls.Pem;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The options of {@code ceremony} and {@code init --host} that ProductionPageIT does not use. */
@Tag("slow")
class HostBundlesTest {
  private static final String INIT =
      "init --trust-domain example.org --ceremony ~/keys --host a.example.org@a,b.example.org@b";

  @TempDir static Path directory;

  @BeforeAll
  static void holdACeremony() {
    assertThat(run("ceremony --out ~/keys --shares 2 --threshold 2")).startsWith("0:");
  }

  @Test
  void givenYourOwnCas_whenBundlesAreMade_thenTheyHaveRequestsAndNoCaIsCreated() {
    assertThat(run(INIT + " --directory ~/own --csr"))
        .startsWith("0:")
        .contains("have each .csr signed");

    assertThat(directory.resolve("own/node-2/peer.csr")).content().contains("CERTIFICATE REQUEST");
    assertThat(directory.resolve("own/node-2/peer.pem")).doesNotExist();
    assertThat(directory.resolve("own/ca")).doesNotExist();
  }

  @Test
  void givenAMisspelledSetting_whenBundlesAreMade_thenItIsNamedAndNothingIsLeft() throws Exception {
    Files.writeString(
        directory.resolve("settings.yaml"), "audit: {kafka: {bootstrapServer: k:9093}}\n");

    assertThat(run(INIT + " --directory ~/typo --settings ~/settings.yaml"))
        .startsWith("1:")
        .contains("bootstrapServer");
    assertThat(directory.resolve("typo")).doesNotExist();
  }

  @Test
  void givenEachHoldersCertificate_whenTheCeremonyRuns_thenNoShareIsWrittenInPlaintext()
      throws Exception {
    for (String person : List.of("ann", "bob")) {
      assertThat(run("ceremony --out ~/" + person + " --shares 2 --threshold 2")).startsWith("0:");
    }

    assertThat(
            run(
                "ceremony --out ~/sealed --threshold 2 --for ~/ann/recovery.pem"
                    + " --for ~/bob/recovery.pem"))
        .startsWith("0:");

    for (String share : List.of("holder-1/unseal.share", "holder-2/recovery.share")) {
      assertThat(directory.resolve("sealed/" + share)).content().startsWith("-----BEGIN CMS-----");
    }
  }

  @Test
  void givenACeremony_whenAnotherUsesItsDirectory_thenTheSharesStay() throws Exception {
    String share = Files.readString(directory.resolve("keys/holder-1/unseal.share"));

    assertThat(run("ceremony --out ~/keys")).startsWith("1:");
    assertThat(Files.readString(directory.resolve("keys/holder-1/unseal.share")).equals(share))
        .isTrue();
  }

  @Test
  void givenSignedRequests_whenRenewed_thenEachKeyStillMatchesItsCertificate() throws Exception {
    assertThat(run(INIT + " --directory ~/signed")).startsWith("0:");
    assertThat(run(INIT + " --directory ~/renewed --csr")).startsWith("0:");
    Path bundle = directory.resolve("renewed/node-1");
    for (String file : List.of("peer.key", "peer.pem")) {
      Files.write(
          bundle.resolve(file), Files.readAllBytes(directory.resolve("signed/node-1/" + file)));
    }
    String request = Files.readString(bundle.resolve("peer.csr"));

    assertThat(run("init --directory ~/renewed --renew")).startsWith("0:");

    assertThat(bundle.resolve("peer.csr")).content().isNotEqualTo(request);
    assertThat(
            Files.mismatch(bundle.resolve("peer.key"), directory.resolve("signed/node-1/peer.key")))
        .isEqualTo(-1);
  }

  @Test
  void givenSharedNames_whenRenewedAndGrown_thenOnlyServerCertificatesHaveThem() throws Exception {
    assertThat(run(INIT + " --directory ~/shared --shared-name keys.example.org")).startsWith("0:");
    String again = "init --directory ~/shared ";
    assertThat(run(again + "--client a --shared-name lb.example.org")).contains("needs --renew");
    assertThat(run(again + "--renew --shared-name lb.example.org")).startsWith("0:");
    assertThat(run(again + "--host added.example.org")).startsWith("0:");

    for (String node : List.of("shared/node-1/", "shared/node-3/")) {
      assertThat(names(node + "server.pem")).contains("keys.example.org", "lb.example.org");
      assertThat(names(node + "peer.pem")).doesNotContain("keys.example.org");
    }
  }

  private static String names(String file) throws Exception {
    return Pem.certificates("node", directory.resolve(file))
        .get(0)
        .getSubjectAlternativeNames()
        .toString();
  }

  /** The exit code, a colon, and the output. */
  private static String run(String command) {
    StringWriter output = new StringWriter();
    PrintWriter printer = new PrintWriter(output, true);
    int exitCode =
        new CommandLine(new Main())
            .setOut(printer)
            .setErr(printer)
            .execute(command.replace("~", directory.toString()).split(" ", -1));
    return exitCode + ":" + output;
  }
}
