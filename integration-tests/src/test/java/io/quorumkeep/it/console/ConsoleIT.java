// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.console;

import static io.quorumkeep.it.console.ConsoleFixture.DOMAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/**
 * The pages of the console in Chromium. With {@code -Dconsole.screenshots=DIRECTORY}, it leaves a
 * picture of each page there.
 */
class ConsoleIT {
  @RegisterExtension static final SharedBrowser CHROMIUM = new SharedBrowser();

  private static final String REASON = "Reason, for the record";

  @TempDir static Path home;
  private static ConsoleFixture fixture;
  private static Browser browser;
  private static String admin;

  @BeforeAll
  static void start() throws IOException {
    fixture = new ConsoleFixture(home);
    admin = fixture.consoleWithoutCertificateCheck("admin");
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
  void givenAMonthLongAgo_whenAskedWhoHadTheKey_thenPageAndCommandNameThem() throws IOException {
    browser.go("keys?namespace=pay");
    browser.press("pay/card");
    browser.fill("From (UTC)", fixture.day(15).toString().substring(0, 16));
    browser.fill("Until (UTC)", fixture.day(45).toString().substring(0, 16));
    browser.press("Show");

    browser.sees(
        "Who used it",
        "5 uses, at most 1 a day",
        "app/books 3 × Retrieve key version v1 Yes",
        "job/migration 2 × Retrieve key v1 Yes");
    assertThat(browser.text("Who used it")).doesNotContain("app/payments");
    assertThat(fixture.run(browser.command("Who used it")))
        .contains("app/books 1 RETRIEVE_KEY_VERSION true false 3")
        .contains("job/migration 1 RETRIEVE_KEY true true 2")
        .doesNotContain("app/payments");
    browser.press("Last week");
    browser.sees("Who used it", "app/payments", "app/books 1 ×");
  }

  @Test
  void givenALeasedDataKey_whenItsKeyIsShown_thenThePageSaysWhoMayHoldItAndUntilWhen()
      throws IOException {
    fixture.run(
        "quorumkeep envelope encrypt pay/root --in /dev/null --out " + home.resolve("envelope"));
    String end =
        fixture.run("quorumkeep key recipients pay/root/1").strip().replaceAll(".* |Z$", "");

    browser.go("keys/pay/root");

    browser.sees("Who used it", "admin 1 × Generate data key v1 No", end.replace('T', ' '));
    assertThat(browser.text("Who used it")).containsIgnoringCase("May hold a data key until");
  }

  @Test
  void givenAKeyInUse_whenItIsToBeRevoked_thenTheDialogSaysWhoBreaks() throws IOException {
    browser.go("keys/pay/card");
    browser.press("Revoke");

    browser.sees("dialog", "would have refused 1 principal", "app/payments");
    assertThat(browser.text("dialog")).as("it only processes").doesNotContain("app/books");
    browser.fill("Reason", "The key is compromised (permanent)");
    browser.sees("dialog", "would have refused 2 principals", "app/books");
    browser.assertFits("revoke");
    String uses = browser.find("//dialog//section//code").getText();
    assertThat(fixture.run(uses)).contains("app/payments 2 RETRIEVE_KEY true true", "app/books");
    browser.fill("Type pay/card to confirm", "pay/car");
    assertThat(browser.control("Revoke").isEnabled()).isFalse();
    browser.press("Cancel");
    assertThat(fixture.run("quorumkeep key get pay/card")).contains("key state ACTIVE");
  }

  @Test
  void givenAGrantInUse_whenItIsToBeRevoked_thenTheDialogSaysWhatChanges() throws IOException {
    browser.go("access");
    browser.press("books", "Revoke");

    browser.sees("dialog", "10 would be refused and 0 more would be allowed", "app/books");
    assertThat(fixture.run(browser.find("//dialog//section//code").getText()))
        .contains("would be denied 10");
    browser.press("Cancel");
  }

  @Test
  void givenRefusals_whenAskedWhy_thenPageAndCommandNameTheGrant() throws IOException {
    browser.press("Access");
    browser.press("Why was it refused?");
    browser.sees("Refusals", "The grant migration has expired.");
    browser.fill("Principal", "app/payments");
    browser.press("Explain");

    browser.sees("Refusals", "--principal", "Retrieve key pay/iban The grant not-iban denies it.");
    assertThat(browser.text("Refusals")).doesNotContain("migration");
    assertThat(fixture.run(browser.command("Refusals"))).contains("denied by grants/not-iban");
    browser.press("not-iban");
    browser.sees("Grants", "1 grant", "not-iban Denies");
  }

  @Test
  void givenTheTrail_whenItGrows_thenTheBrowserComesToTheSameHeads() throws IOException {
    fixture.signCheckpoint();
    browser.go("overview");
    browser.sees("Audit trail", "The trail is complete.", "Same head as computed here");
    String before = browser.text("Audit trail");

    fixture.createKey("growth", "one");

    Browser.soon().until(() -> !browser.text("Audit trail").equals(before));
    browser.sees("Audit trail", "The trail is complete.");
    assertThat(fixture.run(browser.command("Audit trail"))).startsWith("ok: ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          answer.records[6].principal += 'x'                  | broken at record 7. Its fields
          answer.records.splice(6, 1)                         | broken at record 7. Record 8 stands
          answer.records[6].chainHead = answer.previousHead   | broken at record 7. Its hash
          answer.checkpoint = answer.checkpoint.replace(/chain \\w+/, 'chain ' + '0'.repeat(64)) \
                                                              | Not the head computed here
          answer.checkpoint = answer.checkpoint.replace('sequence ', 'sequence 99') \
                                                              | not the one that the checkpoint
          """)
  void givenAChangedAnswer_whenTheBrowserVerifies_thenItSaysWhatIsWrong(
      String change, String said) {
    fixture.signCheckpoint();
    browser.script(
        String.format(
            Locale.ROOT,
            """
            window.honestFetch = fetch;
            window.fetch = async (...request) => {
              const answer = await (await honestFetch(...request)).json();
              if (%s) { %s }
              return Response.json(answer);
            };
            """,
            change.contains("checkpoint")
                ? "answer.checkpoint"
                : "answer.records?.[6]?.sequence === '7'",
            change));
    try {
      browser.go("overview");

      browser.sees("Audit trail", said);
      assertThat(browser.text("Audit trail")).doesNotContain("complete", "holds");
    } finally {
      browser.script("window.fetch = honestFetch");
    }
  }

  /** One node cannot be missing or held by itself, so its responses are changed in the browser. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          answer.members?.push({node: 'dead', state: 'MEMBER_STATE_ACTIVE'}) \
              | Degraded;missing: dead;dead Missing | Serving
          answer.problems?.push('the cluster was rolled back') \
              | Not serving;keys cannot be used;node-1 Not ready | is not sealed
          answer.restores = [{auditSequence: '9', lossKnown: true, lostRecords: '40', held: true}] \
              | At least 40 records lost;Held;accepts the loss;was restored at #9 | is complete
          answer.restores = [{auditSequence: '9', lossKnown: false, lostRecords: '0'}] \
              | were lost is not known;was restored at #9 | is complete
          """)
  void givenATroubledCluster_whenTheOverviewIsShown_thenItSaysSo(
      String change, String said, String unsaid) throws IOException {
    browser.go("access/check");
    browser.script(
        "window.honestFetch = fetch; window.fetch = async (...request) => {"
            + " const answer = await (await honestFetch(...request)).json();"
            + (change + "; return Response.json(answer); };"));
    try {
      browser.go("overview");

      browser.sees("Audit trail", "verifies each new one");
      Browser.soon().untilAsserted(() -> assertThat(page()).contains(said.split(";", -1)));
      assertThat(page()).doesNotContain(unsaid);
      browser.screenshot("troubled-" + said.substring(0, 2));
    } finally {
      browser.script("window.fetch = honestFetch");
    }
  }

  private static String page() {
    return browser.script("return document.body.innerText").replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @CsvSource({
    "doomed, destroy stop/doomed --yes, Awaits destruction, Key awaits destruction",
    "leaked, revoke stop/leaked --reason key-compromise --yes, Compromised, Key compromised",
    "paused, suspend stop/paused, Suspended, Key suspended",
    "part, suspend stop/part/1, Current version suspended, Suspended"
  })
  void givenAKeyThatCannotBeUsed_whenShown_thenNothingOfItIsGreen(
      String id, String command, String ofKey, String ofVersion) throws IOException {
    fixture.createKey("stop", id);
    fixture.run("quorumkeep key " + command);
    String green = "return document.querySelectorAll('.badge.good').length";

    browser.go("keys/stop/" + id);
    browser.sees("Versions", "1 current " + ofVersion);
    assertThat(page()).contains("stop/" + id + " " + ofKey);
    assertThat(browser.script(green)).isEqualTo("0");
    browser.screenshot("stopped-" + id);
    browser.go("keys?namespace=stop");
    browser.sees("Keys in stop", "stop/" + id + " " + (id.equals("part") ? "" : ofKey));
    assertThat(browser.script(green)).isEqualTo("0");
  }

  @Test
  void givenATroubledKey_whenListedByCommand_thenItsDestructionIsShown() throws IOException {
    fixture.createKey("listed", "one");
    fixture.run("quorumkeep key destroy listed/one --yes");

    assertThat(fixture.run("quorumkeep key list listed")).contains("SCHEDULED DESTRUCTION TIME");
  }

  @Test
  void givenAnAuditorsGrant_whenItIsToBeRevoked_thenTheDialogSaysWhatItDidNotCount()
      throws IOException {
    fixture.run(
        "quorumkeep grant create auditing --resource '*' --permission read-audit --principal "
            + (DOMAIN + "auditor"));
    browser.go("access?grant=auditing");
    browser.press("auditing", "Revoke");

    browser.sees("dialog", "Only uses of keys are counted. Not checked: read-audit.");
    assertThat(browser.script("return document.querySelector('dialog .good')")).isEqualTo("null");
    browser.press("Cancel");
  }

  @Test
  void givenRefusalsByStateAndCondition_whenAskedWhy_thenStateAndBypassAreNamed() {
    assertThatThrownBy(() -> fixture.retrieve("app/payments", "legacy"))
        .hasMessageContaining("FAILED_PRECONDITION");
    browser.go("access/refusals");

    browser.sees("Refusals", "The key was suspended");
    browser.press("job/migration", "Grant it");
    browser.sees("dialog", "The grant migration allows this only under conditions", "bypasses");
    browser.press("Cancel");
  }

  @Test
  void givenTheLastQuarter_whenPci37IsAskedFor_thenPageAndCommandMakeAReport() throws IOException {
    browser.press("Evidence");
    browser.fill("Requirement", "3.7");
    browser.press("Make report");

    browser.sees("PCI DSS 4.0.1, requirement 3.7", "3.7.4");
    browser.press("JSON");
    Path saved = home.resolve("report.json");
    Browser.soon().until(() -> Files.exists(saved));
    Path trust = home.resolve("keys.txt");
    fixture.run("quorumkeep audit keys --out " + trust);
    fixture.run("quorumkeep report check " + saved + " --trust " + trust);
    Path pdf = home.resolve("by-command.pdf");
    fixture.run(browser.command("Hand it to an auditor").replace("report.pdf", pdf.toString()));
    assertThat(Files.readAllBytes(pdf)).startsWith('%', 'P', 'D', 'F');
  }

  @Test
  void givenTwoKeys_whenPageAndCommandEachChangeOne_thenTheRecordsAreTheSame() throws IOException {
    String odd = "-it's \"$(odd)\", a=b";
    browser.go("keys");
    twice(
        "Create key",
        "Create key",
        "",
        Map.of(
            "Name",
            "twin/by-page",
            "Owner",
            odd,
            "Labels",
            "note=a,b=c\nold=1",
            "Rotate every (days)",
            "30"));
    browser.find("//h1[contains(., 'twin/by-page')]");
    assertTwinsAreAlike();
    browser.sees("About", "Exportable No Deletable No");
    twice(
        "Edit",
        "Save",
        "",
        Map.of(
            "Owner",
            "",
            "Description",
            odd,
            "Labels",
            "new=2",
            "Rotate every (days)",
            "",
            "Deletable",
            "Yes",
            "Protects for (days)",
            "90"));
    assertTwinsAreAlike();
    twice("Rotate", "Rotate", "", Map.of(REASON, odd));
    twice("Suspend", "Suspend", "twin/by-page", Map.of(REASON, "Pause"));
    twice("Reactivate", "Reactivate", "", Map.of());
    twice("Revoke", "Revoke", "twin/by-page", Map.of("Reason", "Privilege withdrawn"));
    twice("Destroy", "Destroy", "twin/by-page", Map.of("Days to wait", "9"));
    twice("Destroy at once", "Propose", "", Map.of("Name of the proposal", "end-by-page"));
    twice("Keep", "Keep", "", Map.of(REASON, "Still needed"));
    browser.press("Create grant");
    browser.toggle("More options");
    browser.toggle("encrypt");
    browser.toggle("decrypt");
    sendTwice(
        "Create grant",
        "",
        Map.of(
            "Name", "use-by-page",
            "Principal", "app/*",
            "Until (UTC)", "2099-01-01T00:00",
            "Uses a day", "5",
            "Hours", "Mon-Fri 08:00-18:00 +01:00",
            "Networks", "10.0.0.0/8, 2001:db8::/32",
            "Associated data", "tenant=acme"));
    browser.sees("Grants", "until 2099-01-01", "associated data tenant=acme", "5 a day at most");
    browser.go("access?grant=use-by-page");
    twice("Revoke", "Revoke", "use-by-page", Map.of());
    browser.go("approvals");
    browser.press("end-by-page", "Withdraw");
    sendTwice("Withdraw", "end-by-page", Map.of());
  }

  /** Records have the names of labels, and not their values. */
  private static void assertTwinsAreAlike() throws IOException {
    assertThat(fixture.run("quorumkeep key get twin/by-command").replace("by-command", "by-page"))
        .isEqualTo(fixture.run("quorumkeep key get twin/by-page"));
  }

  private static void twice(String button, String verb, String name, Map<String, String> fields)
      throws IOException {
    browser.press(button);
    sendTwice(verb, name, fields);
  }

  /** Sends the open dialog, and gives its command for the twin. */
  private static void sendTwice(String verb, String name, Map<String, String> fields)
      throws IOException {
    fields.forEach(browser::fill);
    if (verb.equals("Create grant")) {
      browser.press("Try it on the past");
      browser.sees("dialog", "0 would be refused and 0 more would be allowed");
      fixture.run(browser.find("//dialog//section//code").getText());
    }
    browser.screenshot(verb.replace(" ", "-"));
    String command = browser.command("dialog").replace("by-page", "by-command");
    browser.send(verb, name);
    String byPage = fixture.lastChange();
    fixture.run(name.isEmpty() || verb.equals("Suspend") ? command : command + " --yes");
    assertThat(fixture.lastChange()).isEqualTo(byPage.replace("by-page", "by-command"));
  }

  @Test
  void givenAProposal_whenAnotherApproves_thenItsProposerCarriesItOut() throws IOException {
    fixture.run(
        """
        quorumkeep key create old/one
        quorumkeep proposal create destroy-key old/one --id end-one --reason 'Contract ended'
        """);
    browser.go("approvals");
    browser.sees("Waits for others", "end-one");
    assertThat(browser.text("Waits for you")).doesNotContain("end-one");

    browser.open(fixture.console("approver"));
    browser.sees("Members", "No grant allows you to do this");
    browser.press("Approvals");
    browser.screenshot("approver");
    browser.press("end-one", "Approve");
    browser.sees("dialog", "Destroy key", "old/one", "Contract ended", DOMAIN + "admin");
    assertThat(browser.command("dialog")).isEqualTo("quorumkeep proposal approve end-one");
    browser.send("Approve", "end-one");
    browser.open(admin);
    browser.press("Approvals");
    browser.press("end-one", "Destroy");
    fixture.run(browser.command("dialog") + " --dry-run");
    browser.send("Destroy", "old/one");

    assertThat(fixture.run("quorumkeep key get old/one")).contains("key state DESTROYED");
  }

  @Test
  void givenManyKeys_whenPagedAndFiltered_thenOnlyOnePageIsShown() throws IOException {
    for (int i = 100; i < 160; i++) {
      fixture.createKey("many", "k" + i);
    }
    fixture.run("quorumkeep key attributes pay/root --attribute Name=master");
    browser.go("keys?namespace=many");
    browser.sees("Keys in many", "Page 1, 50 keys", "many/k149");
    browser.press("Next");
    browser.sees("Keys in many", "Page 2, 10 keys", "many/k150");

    for (List<String> each :
        List.of(
            List.of("Label", "team=bank", "iban"),
            List.of("Attribute", "master", "root"),
            List.of("State", "Suspended", "legacy"),
            List.of("Due", "Within 30 days", "card iban"),
            List.of("Last use", "None in 7 days", "iban legacy receipts root terminal"))) {
      browser.go("keys?namespace=pay");
      browser.fill(each.get(0), each.get(1));
      browser.press("Find");
      String names =
          "return [...document.querySelectorAll('td a')].map(a => a.text.slice(4)).join(' ')";
      Browser.soon().untilAsserted(() -> assertThat(browser.script(names)).isEqualTo(each.get(2)));
      String printed = fixture.run(browser.command("Keys in pay") + " --no-headers");
      assertThat(printed.contains("master")).isEqualTo(each.get(2).contains("root"));
      assertThat(printed.replaceAll("namespaces/pay/keys/(\\w+) .*?Z( master| -)?", "$1").strip())
          .isEqualTo(each.get(2));
    }
  }

  @Test
  void givenOnlyAKeyboard_whenAKeyIsSuspended_thenItsPastCanBeWalked() throws IOException {
    fixture.createKey("typed", "one");
    browser.go("keys/typed/one");
    tabTo("Suspend");
    browser.type(Keys.ENTER);
    browser.sees("dialog", "would have refused no use");
    browser.type(Keys.ESCAPE);
    Browser.soon().until(() -> browser.dialog().isEmpty() && browser.focused().equals("Suspend"));
    browser.type(Keys.ENTER);
    browser.sees("dialog", "would have refused no use");
    tabTo("Type typed/one to confirm");
    browser.type("typed/one", Keys.ENTER);

    browser.sees("History", "Suspended");
    tabTo("Created v1");
    browser.type(Keys.ENTER);
    browser.sees("History", "State then Active");
    assertThat(fixture.run(browser.find("//details//code").getText())).contains("key state ACTIVE");
  }

  private static void tabTo(String name) {
    for (int tabs = 0; tabs < 60 && !browser.focused().equals(name); tabs++) {
      browser.type(Keys.TAB);
    }
    assertThat(browser.focused()).isEqualTo(name);
  }

  @Test
  void givenMarkupInText_whenShownLiveAndExported_thenItStaysText() throws IOException {
    String text = "<img src=x><b>bold</b>";
    browser.go("audit?resource=text");
    browser.sees("Records", "None of the newest records matches.");

    fixture.run("quorumkeep key create text/one --owner '" + text + "' --reason '\"a\", b'");

    browser.sees("Records", "Create key text/one");
    browser.find("//summary[. = 'Create key']").click();
    browser.sees("Records", "owner=" + text);
    assertThat(fixture.run(browser.command("Records").replace(" --follow", "")))
        .contains("CREATE_KEY namespaces/text/keys/one");
    browser.press("Export CSV");
    Path file = home.resolve("quorumkeep-audit.csv");
    Browser.soon().until(() -> Files.exists(file));
    assertThat(Files.readAllLines(file))
        .hasSize(2)
        .last()
        .asString()
        .contains(text, "\"\"a\"\", b");
    browser.press("text/one");
    browser.sees("About", "Owner " + text);
  }

  @Test
  void givenTheAddress_whenOpened_thenOnlyItsTabKnowsTheSecret() {
    assertThat(browser.address()).doesNotContain("secret");
    String plain = admin.split("#", -1)[0];
    browser.open(plain);
    browser.sees("Seal", "Open");

    browser.script("sessionStorage.clear()");
    browser.open(plain);

    assertThat(browser.find("//main").getText()).contains("SESSION_UNKNOWN");
    browser.open(admin);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          overview                                         | Due soon | pay/card Rotation in 10 days
          keys?namespace=pay                               | Keys in pay | pay/terminal Pre-active
          keys/pay/card                                    | Versions | 2 current Active
          access                                           | Grants   | Expired
          access/roles                                     | Roles    | auditor built in
          access/own                                       | Your access | Everything
          access/refusals                                  | Refusals | Grant it
          access/check?principal=app/payments&key=pay/iban | Answer   | not-iban Denies
          approvals                                        | Waits for you | retire-legacy
          audit?from=1&show=refused&principal=app/payments | Records  | pay/iban v1 Denied
          audit?from=1&resource=pay/card                   | Records  | Retrieve key pay/card v2
          evidence?standard=pci&requirement=3.7.6          | Hand it to an auditor | PDF
          """)
  void givenAPage_whenShown_thenItFitsEveryScreenAndItsCommandsRun(
      String place, String card, String text) throws IOException {
    browser.go(place);
    browser.sees(card, text);
    browser.settle();

    String name = place.replaceAll("\\W+", "-");
    String colour = "return getComputedStyle(document.body).backgroundColor";
    String light = browser.script(colour);
    browser.look(Browser.WIDE, "dark");
    assertThat(browser.script(colour)).isNotEqualTo(light);
    browser.assertFits(name);
    for (String command : browser.commands()) {
      fixture.run(command.replace("report.pdf", home.resolve("page.pdf").toString()));
    }
  }
}
