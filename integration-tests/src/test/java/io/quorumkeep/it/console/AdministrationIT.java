// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.console;

import static io.quorumkeep.it.console.ConsoleFixture.DOMAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Searching, key attributes, aliases, credentials and roles in the console. */
class AdministrationIT {
  @RegisterExtension static final SharedBrowser CHROMIUM = new SharedBrowser();

  private static final String FOUND = "Keys in all namespaces";

  @TempDir static Path home;
  private static ConsoleFixture fixture;
  private static Browser browser;
  private static String admin;

  @BeforeAll
  static void start() throws IOException {
    fixture =
        new ConsoleFixture(
            home, SingleNode.standingAt(Instant.now().truncatedTo(ChronoUnit.SECONDS)));
    fixture.run(
        """
        quorumkeep key create pay/card --owner 'Team Payments' --label scope=pci
        quorumkeep key create pay/iban --description 'Bank accounts'
        quorumkeep key create hr/badge-card --owner 'Team People'
        quorumkeep alias set pay --name Ledger --target iban
        """);
    admin = fixture.console("admin");
    browser = CHROMIUM.savingTo(home);
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  @BeforeEach
  void open() {
    browser.reset(admin);
  }

  @AfterEach
  void nothingWentWrongInTheBrowser() {
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void givenSeveralNamespaces_whenSearched_thenAnyAttributeMatches() {
    browser.go("keys");

    assertFinds("card", "hr/badge-card pay/card");
    assertFinds("pay/card", "pay/card");
    assertFinds("ledger", "pay/iban");
    assertFinds("people TEAM", "hr/badge-card");
    assertFinds("namespaces/pay/keys/iban/versions/1", "pay/iban");
    assertFinds("scope=pci", "pay/card");
    assertFinds("accounts", "pay/iban");
    assertFinds("pay/\"", "");
    browser.sees(FOUND, "No key that you may list matches");
  }

  private static void assertFinds(String text, String keys) {
    browser.fill("Search", text);
    browser.press("Find");
    String names = "return [...document.querySelectorAll('td a')].map(a => a.text).join(' ')";
    Browser.soon().untilAsserted(() -> assertThat(browser.script(names)).as(text).isEqualTo(keys));
  }

  @Test
  void givenManyMatchesAndLongNames_whenPaged_thenNoneIsLostAndAllColumnsFit() throws IOException {
    for (int i = 10; i < 62; i++) {
      fixture.createKey(i < 40 ? "east" : "west", "tenant" + i);
    }
    String wide = "w".repeat(57);
    fixture.run(
        "quorumkeep key create "
            + wide
            + "/tenant"
            + wide
            + " --owner "
            + wide.repeat(4)
            + " --label "
            + wide
            + "="
            + wide);

    browser.go("keys?text=tenant");
    browser.sees(FOUND, "Page 1, 50 keys", "east/tenant10", "west/tenant59");
    browser.press("Next");

    browser.sees(FOUND, "Page 2, 3 keys", "west/tenant60");
    browser.assertFits("long-names");
  }

  @Test
  void givenEveryAttribute_whenAKeyIsCreated_thenItsCommandCreatesTheSame() throws IOException {
    browser.go("keys");
    browser.press("Create key");
    browser.fill("Name", "all/by-page");
    browser.assertFits("create-key");
    browser.toggle("More options");
    browser.fill("Cryptoperiod", "Custom");
    browser.fill("Activation", "Scheduled");
    Map.of(
            "Purpose", "Wrap and unwrap keys",
            "Exportable", "Yes",
            "Escrow required", "Yes",
            "Protects for (days)", "30",
            "Processes for (days)", "60",
            "Activate at (UTC)", "2099-01-01T00:00",
            "Rotate after (operations)", "10",
            "Rotate after (bytes)", "20",
            "Budget per version (operations)", "30",
            "Budget per version (bytes)", "40")
        .forEach(browser::fill);
    fixture.run(browser.command("dialog").replace("by-page", "by-command"));
    browser.send("Create key", "");

    browser.sees(
        "About",
        "Wrap key",
        "2099-01-01",
        "30 days",
        "60 days",
        "After 10 operations After 20 bytes",
        "Exportable Yes Deletable No Escrow required Yes");
    browser.sees("Budget of version 1", "0 of 30", "0 of 40");
    assertThat(fixture.run("quorumkeep key get all/by-command").replace("by-command", "by-page"))
        .isEqualTo(fixture.run("quorumkeep key get all/by-page"));
  }

  @Test
  void givenAKeyPair_whenShown_thenItHasAPublicKeyAndAliases() throws IOException {
    fixture.run("for id in old new; do quorumkeep key create sig/$id --algorithm ed25519; done");
    browser.go("keys/sig/old");
    browser.press("Show public key");
    browser.sees("Public key", fixture.run(browser.command("Public key")).strip(), "BEGIN PUBLIC");

    browser.press("Add alias");
    browser.fill("Alias", "release");
    fixture.run(browser.command("dialog").replace("release", "nightly"));
    browser.send("Add alias", "");
    browser.sees("Aliases", "nightly", "release");
    browser.assertFits("key-pair");
    browser.press("release", "Move");
    browser.fill("Key in sig", "new");
    fixture.run(browser.command("dialog").replace("release", "nightly"));
    browser.send("Move", "");
    assertThat(fixture.run("quorumkeep alias list sig")).contains("nightly new", "release new");
    browser.go("keys/sig/new");
    browser.press("release", "Delete");
    fixture.run(browser.command("dialog").replace("release", "nightly"));
    browser.send("Delete", "release");
    browser.sees("Aliases", "no aliases");
  }

  @Test
  void givenCredentialsAndTokens_whenManaged_thenSecretsStayInTheTerminal() throws IOException {
    List.of("ci/one", "ci/two", "job", "stays").forEach(fixture::logIn);
    browser.go("access/credentials");
    browser.press("Create credential");
    browser.fill("Name", "billing");
    browser.fill("Acts as", "app/billing");
    fixture.run(browser.command("dialog"));
    browser.send("Close", "");
    browser.press("billing", "Rotate");
    fixture.run(browser.command("dialog"));
    browser.send("Close", "");
    browser.press("billing", "Prolong");
    browser.fill("Lifetime from now (days)", "50");
    browser.send("Prolong", "");
    browser.sees("Credentials", "billing app/billing in 50 days Old secret");
    browser.assertFits("credentials");

    browser.press("billing", "Revoke old secret");
    browser.send("Revoke old secret", "billing");
    browser.press("billing", "Revoke");
    browser.send("Revoke", "billing");
    browser.sees("Credentials", "There are no credentials");
    browser.press("job", "Revoke");
    browser.send("Revoke", "");
    browser.go("access/credentials?principal=ci/*");
    browser.press("Revoke all");
    browser.send("Revoke all", DOMAIN + "ci/*");
    assertThat(fixture.run("quorumkeep credential list-tokens"))
        .contains("/stays")
        .doesNotContain("/ci/", "/job");
  }

  @Test
  void givenACustomRole_whenGrantedToAGroupAndEdited_thenItsMembersFollow() throws IOException {
    browser.go("access/roles");
    browser.press("Create role");
    browser.fill("Name", "reader");
    browser.fill("Permissions", "decrpt");
    browser.sees("dialog", "Nothing matches \"decrpt\"");
    browser.fill("Permissions", "decr");
    browser.toggle("decrypt");
    fixture.run(browser.command("dialog").replace("reader", "twin"));
    browser.send("Create role", "");
    browser.press("reader", "Grant");
    Map.of("Name", "readers", "Principal", "group:corp/risk", "Keys", "pay/*")
        .forEach(browser::fill);
    browser.sees("dialog", "check the spelling");
    browser.press("Try it on the past");
    fixture.run(browser.find("//dialog//section//code").getText());
    fixture.run(browser.command("dialog").replace("readers", "twins").replace("risk", "other"));
    browser.assertFits("grant-role");
    browser.send("Create grant", "");
    browser.sees("Roles", "group:corp/risk", "2 grants");

    browser.press("reader", "Edit");
    browser.toggle("encrypt");
    browser.sees("dialog", "Added encrypt", "its grants: readers, twins");
    browser.assertFits("edit-role");
    fixture.run(browser.command("dialog").replace("reader", "twin") + " --yes");
    browser.send("Save", "");
    browser.press("twin", "Delete");
    browser.send("Delete", "twin");

    assertThat(fixture.run("quorumkeep role list")).doesNotContain("twin");
    browser.go("access/check?principal=ann&key=pay/card&permission=encrypt&groups=group:corp/risk");
    browser.sees("Answer", "Allowed", "readers");
    assertThat(fixture.run(browser.command("Answer"))).contains("readers");
  }

  @Test
  void givenARoleOfApprovers_whenItIsToLoseAPermission_thenAProposalDoesIt() throws IOException {
    fixture.run(
        "quorumkeep role create second --permission approve-proposal,list-proposals,get-key");
    fixture.run(
        "quorumkeep grant create bea --role second --resource '*' --principal " + DOMAIN + "bea");
    browser.go("access/roles");
    browser.press("second", "Propose change");
    browser.fill("Name of the proposal", "narrow");
    browser.toggle("get-key");
    fixture.run(browser.command("dialog").replace("narrow", "twin"));
    browser.send("Propose", "");
    fixture.run("bea", "quorumkeep proposal approve narrow --yes");

    browser.go("approvals");
    browser.press("narrow", "Update role");
    browser.send("Update role", "");

    assertThat(fixture.run("quorumkeep role get second"))
        .containsIgnoringCase("approve")
        .doesNotContainPattern("(?i)get.key");
  }

  @Test
  void givenAnAuditorWhoMayRotateOneKey_whenBrowsing_thenNothingElseIsOffered() throws IOException {
    fixture.run(
        """
        ida=spiffe://quorumkeep.test/ida
        quorumkeep grant create ida --principal $ida --resource '*' --role auditor
        quorumkeep grant create turn --principal $ida --resource 'pay/*' --permission rotate-key
        quorumkeep grant create but --principal $ida --resource pay/iban --deny \
          --permission rotate-key
        """);
    browser.open(fixture.console("ida"));
    String offered =
        "return [...document.querySelectorAll('button[title]')].map(b => b.title).join()";

    for (String place :
        List.of("keys", "keys/pay/iban", "keys/hr/badge-card", "access", "access/roles")) {
      browser.go(place);
      browser.find("//td");
      assertThat(browser.script(offered)).as(place).isEmpty();
    }
    browser.go("keys/pay/card");
    browser.sees("Grants", "Role auditor");
    assertThat(browser.script(offered)).isEqualTo("Rotate pay/card");
    browser.go("evidence?standard=pci&requirement=3.7.1");
    browser.sees("Generation", "pay/card");
  }

  @Test
  void givenAFilteredTrail_whenExportedForVerification_thenTheCommandAcceptsIt()
      throws IOException {
    fixture.signCheckpoint();
    browser.go("audit");
    browser.sees("Records", "Live");
    assertThat(browser.script("return document.body.textContent"))
        .doesNotContain("Sign checkpoint", "GetCaller");
    browser.go("audit?from=3&resource=pay");

    browser.press("Export for verification");

    Path file = home.resolve("quorumkeep-audit.ocsf.ndjson");
    Browser.soon().until(() -> Files.exists(file));
    assertThat(Files.readString(file)).contains("hr/keys/badge-card");
    assertThat(fixture.run("quorumkeep audit verify --file " + file)).contains("ok: ");
  }
}
