// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.dev.cluster.LocalCluster;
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

/**
 * The options of {@code ceremony}, {@code init --host} and {@code install} that ProductionPageIT
 * does not use.
 */
@Tag("tools")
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

  @Test
  void givenBundlesThatWereGivenAway_whenRenewed_thenAllButTheRetiredAreWritten() throws Exception {
    String init = create("given");
    assertThat(run(init + "--host c.example.org --client app")).startsWith("0:");
    for (String bundle : List.of("node-1", "node-2", "clients")) {
      LocalCluster.delete(directory.resolve("given/" + bundle));
    }
    assertThat(run(init + "--retire node-1"))
        .startsWith("0:")
        .contains("node-2 has a new configuration", "app is not here");

    assertThat(run(init + "--renew"))
        .contains("b.example.org, until 2", "/app, until 2", "/backup, until 2")
        .doesNotContain("node-1");
    for (String file : List.of("node-2/node.yaml", "clients/app/client.env")) {
      assertThat(directory.resolve("given/" + file))
          .content()
          .contains("c.example.org")
          .doesNotContain("a.example.org");
    }
    assertThat(directory.resolve("given/node-2/node.yaml")).content().contains("joinOnly: true");
  }

  @Test
  void givenInstalledNode_whenOtherBundlesCome_thenOnlyItsSuccessorsAreTaken() throws Exception {
    String init = create("live");
    create("staging");
    assertThat(install("live", "live/node-1 && cp -r live/node-1 outdated")).startsWith("0:");
    assertThat(install("live", "staging/node-1")).startsWith("1:").contains("another cluster");
    assertThat(install("live", "live/node-2")).startsWith("1:").contains("another node");
    assertThat(
            install("live", "-h; cp -r live/node-1 mixed; cp live/node-2/server.* mixed; $0 mixed"))
        .startsWith("1:")
        .contains("is not for a.example.org");
    assertThat(directory.resolve("host-live/etc/quorumkeep/previous")).doesNotExist();

    assertThat(run("ceremony --out ~/later")).startsWith("0:");
    LocalCluster.delete(directory.resolve("live/node-1"));
    assertThat(run(init + "--ceremony ~/later")).contains("has a new recovery.pem, unseal-key.pem");

    assertThat(install("live", "live/node-1"))
        .startsWith("1:")
        .contains("unseal the cluster first");
    Files.createDirectories(directory.resolve("host-live/run/quorumkeep/has-ready-peer"));
    assertThat(
            install(
                "live",
                "live/node-1 && cmp keys/recovery.pem host-live/etc/*/previous/*/recovery.pem"))
        .startsWith("0:")
        .contains("systemctl restart");
    assertThat(install("live", "outdated")).startsWith("1:").contains("earlier ceremony");
    assertThat(run(init + "--ceremony ~/keys")).startsWith("1:").contains("was replaced before");
  }

  @Test
  void givenEditedConfiguration_whenTheSettingsChange_thenNeitherIsLostSilently() throws Exception {
    String init = create("edited");
    assertThat(
            install(
                "edited", "edited/node-1 && echo '# mine' >>host-edited/etc/quorumkeep/node.yaml"))
        .startsWith("0:");
    assertThat(install("edited", "edited/node-1")).startsWith("0:").contains("keeping");
    Files.writeString(directory.resolve("edited/settings.yaml"), "limits: {requestTimeout: 9s}\n");

    assertThat(run(init + "--renew")).contains("has a new node.yaml");

    assertThat(install("edited", "edited/node-1")).startsWith("1:").contains("merge them");
    assertThat(install("edited", "--keep-config edited/node-1")).startsWith("0:");
  }

  @Test
  void givenNewCas_whenAStepIsSkipped_thenItIsRefused() throws Exception {
    String init = create("cas") + "--replace-ca ";
    assertThat(install("behind", "cas/node-2")).startsWith("0:");
    assertThat(run(init + "drop")).startsWith("1:").contains("the next step is --replace-ca add");

    for (String step : List.of("add", "add", "switch", "drop", "add", "switch", "drop")) {
      assertThat(run(init + step)).startsWith("0:");
      assertThat(install("cas", "cas/node-1")).startsWith("0:").doesNotContain("systemctl restart");
      if (step.equals("switch")) {
        assertThat(install("behind", "cas/node-2")).startsWith("1:").contains("a step of");
      }
    }

    assertThat(directory.resolve("cas/node-1/client-ca.pem"))
        .hasSameTextualContentAs(directory.resolve("cas/ca/client-ca-3.pem"));
  }

  /** Returns the beginning of a command that changes the cluster. */
  private static String create(String name) {
    assertThat(run(INIT + " --directory ~/" + name)).startsWith("0:");
    return "init --directory ~/" + name + " ";
  }

  /** Runs the package's script on a folder, with a systemctl that only prints its arguments. */
  private static String install(String host, String arguments) throws Exception {
    String script =
        """
        export DPKG_ROOT=$PWD/host-$1 PATH=$PWD/bin:$PATH
        mkdir -p bin "$DPKG_ROOT/etc/quorumkeep"
        echo '#!/bin/sh' | tee bin/sleep bin/chgrp >bin/systemctl
        echo '[ $1 = show ] && echo running || echo systemctl $1' >>bin/systemctl
        chmod +x bin/*
        "$0"\
        """;
    Path installer = Path.of(System.getProperty("basedir", "."), "../deploy/debian/install-bundle");
    Process process =
        new ProcessBuilder(
                "sh", "-c", script + " " + arguments, installer.toAbsolutePath().toString(), host)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return process.waitFor() + ":" + output;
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
