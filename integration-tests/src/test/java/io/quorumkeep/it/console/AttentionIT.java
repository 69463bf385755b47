// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.client.witness.FileCosigner;
import io.quorumkeep.client.witness.Witness;
import io.quorumkeep.client.witness.WitnessServer;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.audit.witness.HttpWitnessClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The "Needs attention" card, on a node with a real witness. */
class AttentionIT {
  @RegisterExtension static final SharedBrowser CHROMIUM = new SharedBrowser();

  private static final String CARD = "Needs attention";
  private static final String ALL_PASSED = "All checks passed";

  @TempDir Path home;

  @Test
  void givenAHealthyCluster_whenThingsGoWrong_thenTheCardNamesEach() throws IOException {
    Path memory = home.resolve("witness");
    Path trusted = Files.createFile(home.resolve("trusted.keys"));
    var deps = new Witness.Dependencies(memory, FileCosigner.in(memory), null, trusted, List.of());
    Consumer<String> log = System.out::println;
    try (Witness witness = new Witness(deps, log);
        WitnessServer server =
            new WitnessServer(
                witness, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null)) {
      Browser browser = CHROMIUM.savingTo(home);
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      SingleNode node =
          SingleNode.standingAt(
              now, new HttpWitnessClient(server.address().toString(), witness.key(), null, "test"));
      try (ConsoleFixture fixture = new ConsoleFixture(home, node)) {
        Browser.soon().untilAsserted(() -> fixture.run("quorumkeep audit checkpoint --fresh"));
        Files.delete(trusted);
        fixture.run("quorumkeep audit keys --out " + trusted);
        fixture.signCheckpoint();
        browser.open(fixture.consoleWithoutCertificateCheck("admin"));
        browser.sees(CARD, "No backup is on record", "Witnesses Not checked");
        browser.sees("Audit trail", "Cosigned by " + witness.key().name());
        assertThat(fixture.run("quorumkeep report pci 10.3 --format json"))
            .contains("cosignatures of " + witness.key().name());

        node.reportHealth(now.plus(Duration.ofDays(90)));
        fixture.run("quorumkeep backup create --to " + home.resolve("backup"));
        browser.press("Check again");
        browser.sees(CARD, ALL_PASSED);
        assertFailedRequestIsNoPass(browser);

        node.reportHealth(now.plus(Duration.ofDays(2)));
        Files.writeString(trusted, "");
        causeTrouble(fixture);
        browser.open(fixture.console("admin"));
        assertNamesTrouble(browser);

        browser.open(fixture.console("stranger"));
        browser.sees(CARD, "As of", "lack the permission list-keys", "permission read-cluster");
        assertThat(browser.text(CARD)).doesNotContain(ALL_PASSED);
        browser.assertFits("attention-stranger");
        assertThat(browser.errors()).isEmpty();
      }
    }
  }

  private static void assertFailedRequestIsNoPass(Browser browser) {
    browser.script(
        "const honest = fetch; window.fetch = (path, options) =>"
            + " path.includes('credentials') ? Promise.reject() : honest(path, options)");
    browser.press("Check again");
    browser.sees(CARD, "As of", "Credentials Not checked. The request failed");
    assertThat(browser.text(CARD)).doesNotContain(ALL_PASSED);
  }

  private static void causeTrouble(ConsoleFixture fixture) throws IOException {
    fixture.run(
        """
        quorumkeep key create pay/card
        quorumkeep key rotate pay/card
        quorumkeep key revoke pay/card/1 --reason key-compromise --yes
        quorumkeep key create web/session
        quorumkeep key revoke web/session --reason key-compromise --yes
        quorumkeep credential create billing --principal spiffe://quorumkeep.test/bill \
          --lifetime 20d
        quorumkeep grant create bea --principal spiffe://quorumkeep.test/bea --resource '*' \
          --permission create-proposal
        quorumkeep grant create hidden --deny --principal spiffe://quorumkeep.test/admin \
          --resource hr/salaries --permission list-keys
        quorumkeep proposal create destroy-key pay/card/1 --id my-own
        """);
    fixture.run("bea", "quorumkeep proposal create destroy-key web/session --id end-session");
    for (int i = 0; i < 12; i++) {
      assertThatThrownBy(() -> fixture.retrieve("app/shop", "card")).hasMessageContaining("DENIED");
    }
    fixture.signCheckpoint();
  }

  private static void assertNamesTrouble(Browser browser) throws IOException {
    browser.sees(
        CARD,
        "Compromised keys 1 key: web/session.",
        "Only the keys that you may list were checked",
        "1 version revoked in the last 7 days: pay/card/1.",
        "1 proposal awaiting your approval: end-session.",
        "app/shop (12)",
        "billing expires in 20 days",
        "The server certificate of node-1 expires in 2 days",
        "Witnesses node-1: the witness",
        "Your certificate It expires in");
    browser.assertFits("attention");
    browser.press("Compromised keys");
    browser.sees("Keys in all namespaces", "1 key", "web/session");
  }
}
