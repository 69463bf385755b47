// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.state.machine.EventReplay;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.PlanServiceGrpc;
import io.quorumkeep.v1.ValidateChangesRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs apply, diff and export against a node, over mutual TLS. */
@Tag("slow")
class ApplyTest {
  private static final String PAY =
      """
      managedBy: apply
      namespaces:
        pay:
          policy: {minimumStrength: 256, approvals: {destroy-key: 2.0}}
          keys:
            card: {rotateEvery: 12 weeks, exportable: false, labels: {tier: 007, eu: no}}
            mac: {usages: [mac-verify, mac-generate], withoutEnd: true, owner: "Zoë: #1"}
            open:
          aliases: {cards/eu: card}
        empty:
          policy: {maxLease: 1m}
      roles:
        reader: {permissions: [retrieve-key, get-key]}
      grants:
        app: {principal: ID/app, resource: pay/*, role: reader}
        night:
          effect: deny
          principal: group:corp/interns
          resource: '*'
          permissions: [decrypt]
          until: 2031-01-01T01:00+01:00
          hours: [sat 2:00-06:00 +00:00]
          networks: [10.0.0.1/32, '2001:DB8:0::/32']
      """;

  private final SingleNode node = SingleNode.standingAt(Instant.parse("2030-01-01T00:00:00Z"));
  private final ApiFixture api = ApiFixture.of(node);
  @TempDir Path home;

  @AfterEach
  void close() {
    try (api) {
      var unused = EventReplay.check(node.store());
    }
  }

  @Test
  void givenAppliedManifest_whenAppliedAgainOrExportedAndApplied_thenNothingIsWritten()
      throws IOException {
    write(PAY);
    assertThat(run(8, "diff -f ~/m.yaml")).contains("create key pay/card", "+   rotateEvery: 84d");
    assertThat(run(0, "apply -f ~/m.yaml")).contains("9 changed, 0 unchanged");
    run(0, "key create namespaces/namespaces/keys/keys --algorithm ED25519 --protect-for 1d");
    run(
        0,
        "grant create odd --principal ID/x --resource namespaces/namespaces/keys/k* --role"
            + " key-user");
    List<String> before = writes();

    assertThat(run(0, "apply -f ~/m.yaml --prune")).isEqualTo("0 changed, 9 unchanged\n");
    run(0, "diff -f ~/m.yaml");
    run(0, "export --out ~/all.yaml");
    run(0, "apply -f ~/all.yaml");
    run(0, "export -o json --out ~/all.json");
    run(0, "apply -f ~/all.json");

    assertThat(writes()).isEqualTo(before);
    assertThat(home.resolve("all.yaml"))
        .content(StandardCharsets.UTF_8)
        .contains("tier: '007'", "eu: 'no'", "Zoë", "maxLease: 1m", "cards/eu: card");
    assertThat(run(0, "export --namespace pay"))
        .contains("app:", "reader:")
        .doesNotContain("night", "empty");
  }

  @Test
  void givenEditedManifest_whenApplied_thenTheClusterMatches() throws IOException {
    apply(PAY);
    String edited =
        PAY.replace("rotateEvery: 12 weeks", "protectFor: 1d")
            .replace("withoutEnd: true", "withoutEnd: false, maxBytes: 1e+06")
            .replace("eu: card", "eu: open")
            .replace(", get-key", "")
            .replace("ID/app", "ID/next");

    assertThat(apply(edited)).contains("5 changed, 4 unchanged");

    run(0, "diff -f ~/m.yaml");
    assertThat(run(0, "export")).contains("maxBytes: 1000000").doesNotContain("rotateEvery");
    runAs("app", 4, "key retrieve pay/open --out ~/a");
    runAs("next", 0, "key retrieve pay/open --out ~/b");
  }

  @Test
  void givenErrorsOfEveryKind_whenApplied_thenAllAreReportedAndNothingChanges() throws IOException {
    apply(PAY);
    List<String> before = writes();
    write(
        """
        namespaces:
          pay:
            keys:
              fine:
              card:
              open:
                algorithm: CHACHA20
              weak: {algorithm: AES_128}
              typo: {rotateEvry: 1d}
            aliases: {lost: nowhere, follows: typo}
        grants:
          a: {principal: ID/a, resource: pay/*, role: nobody}
          b:
            resource: pay/*
            principal: bob
            role: reader
        """);

    assertThat(run(1, "apply -f ~/m.yaml"))
        .containsSubsequence(
            "m.yaml:6: key pay/card: the default would change exportable from false to true",
            "m.yaml:8: key pay/open: cannot change algorithm from AES_256 to CHACHA20",
            "m.yaml:9: cannot create key pay/weak: AES_128 has a strength",
            "m.yaml:10: rotateEvry: unknown field; did you mean rotateEvery?",
            "m.yaml:11: cannot create alias pay/lost",
            "m.yaml:13: cannot create grant a",
            "m.yaml:16: grant b",
            "7 problems");
    assertThat(writes()).isEqualTo(before);
  }

  @Test
  void givenRecentCallers_whenGrantsAreDiffed_thenOnlyThoseWhoLoseAccessAreListed()
      throws IOException {
    apply(PAY.replace("ID/app", "ID/app/*"));
    runAs("app/former", 0, "key retrieve pay/open --out ~/a");
    node.pass(Duration.ofDays(2));
    runAs("app/kept", 0, "key retrieve pay/open --out ~/b");
    runAs("app/lost", 0, "key retrieve pay/open --out ~/c");
    runAs("app/lost", 0, "key retrieve pay/open --out ~/d");
    write(PAY + "  kept: {principal: ID/app/kept, resource: pay/open, role: reader}");

    assertThat(run(8, "diff -f ~/m.yaml"))
        .contains("2 of 3 key uses")
        .containsPattern("app/lost +RETRIEVE_KEY +\\S+open +2 ")
        .doesNotContain("former");
    assertThat(run(8, "diff -f ~/m.yaml --since 3d")).contains("3 of 4 key uses", "former");
  }

  @Test
  void givenGrantsThatSwapCallers_whenApplied_thenNoRecordShowsAGap() throws IOException {
    String both = PAY + "  other: {principal: ID/other, resource: pay/*, role: reader}";
    apply(both);
    long start = node.auditSequence();

    apply(both.replace("ID/app", "SWAP").replace("ID/other", "ID/app").replace("SWAP", "ID/other"));

    long end = node.auditSequence();
    for (long record = start; record <= end; record++) {
      assertThat(run(0, "access check pay/open -o json --principal ID/app --at " + record))
          .contains("\"allowed\":true");
    }
    assertThat(run(0, "grant list")).doesNotContain("temporary");
  }

  @Test
  void givenGuardedChanges_whenAppliedTwice_thenEachHasOneProposalThatALaterRunExecutes()
      throws IOException {
    run(0, "grant create second --principal ID/second --resource * --role approver");
    String strict =
        PAY.replace("get-key]", "get-key, approve-proposal]")
            + "  boss: {principal: ID/boss, resource: '*', role: approver}";
    apply(strict);
    String weak =
        strict
            .replace(", approve-proposal", "")
            .replace("ID/boss", "ID/heir")
            .replace("Strength: 256", "Strength: 128")
            .replace("open:", "weak: {algorithm: AES_128}\n      strong:");
    write(weak);
    assertThat(run(8, "diff -f ~/m.yaml")).contains("update policy pay (needs approval)");

    String first = run(9, "apply -f ~/m.yaml");
    List<String> before = writes();
    run(0, "apply -f ~/m.yaml --allow-pending");

    assertThat(first).contains("key pay/strong created", "key pay/weak postponed");
    assertThat(writes()).isEqualTo(before);
    List<String> proposals =
        Pattern.compile("proposals/[\\w-]+")
            .matcher(first)
            .results()
            .map(found -> found.group())
            .toList();
    assertThat(proposals).hasSize(3);
    for (String proposal : proposals) {
      runAs("second", 0, "proposal approve --yes " + proposal);
    }
    write(strict.replace("ID/boss", "ID/unapproved"));
    assertThat(run(9, "apply -f ~/m.yaml")).contains("grant boss proposed");
    assertThat(apply(weak)).contains("4 changed");
    run(0, "diff -f ~/m.yaml");
  }

  @Test
  void givenWrongFiles_whenPruned_thenOnlyAnExplicitLimitRemovesWhatApplyCreated()
      throws IOException {
    apply(PAY);
    run(0, "grant create manual --principal ID/a --resource pay/* --role key-user");
    Files.createDirectory(home.resolve("none"));
    assertThat(run(1, "apply --prune -f ~/none")).contains("has no .yaml");
    assertThat(run(1, "apply --prune -f ~/")).contains("pass -R");
    write("managedBy: apply");
    assertThat(run(1, "apply --prune -f ~/m.yaml")).contains("declare no resources");
    write("managedBy: hr\ngrants: {hr: {principal: ID/hr, resource: hr/*, role: key-user}}");
    assertThat(run(0, "apply --prune -f ~/m.yaml")).doesNotContain("pruned");
    write("namespaces: {pay: {keys: {open: {}}}}");
    assertThat(run(0, "apply -f ~/m.yaml")).startsWith("0 changed");
    assertThat(run(1, "apply --prune -f ~/m.yaml")).contains("--prune needs managedBy");
    write("managedBy: apply\nnamespaces: {pay: {keys: {open: {}}}}");
    assertThat(run(1, "apply --prune -f ~/m.yaml")).contains("4 of the 4");

    run(0, "apply --prune --max-prune 4 -f ~/m.yaml");

    assertThat(run(0, "export"))
        .contains("manual:", "hr:", "card:", "minimumStrength: 256")
        .doesNotContain("app:", "night:", "reader:", "aliases:");
    write("managedBy: hr");
    assertThat(run(0, "apply --prune --max-prune 1 -f ~/m.yaml")).contains("grant hr pruned");
    assertThat(apply(PAY)).as("a prune overrides nobody").contains("grant app created");
  }

  @Test
  void givenKeyAndPolicyOfAnotherTeam_whenChanged_thenTheyMustBeAdopted() throws IOException {
    apply(PAY);
    run(0, "namespace policy set pay --max-lease 1m");
    write(
        "managedBy: hr\nnamespaces: {pay: {policy: {minimumStrength: 256, approvals: {destroy-key:"
            + " 3}}, keys: {card: {exportable: true}}}}");

    assertThat(run(1, "apply -f ~/m.yaml"))
        .contains("policy pay: it is managed by apply", "key pay/card: it is managed by apply");
    assertThat(run(8, "diff -f ~/m.yaml --adopt"))
        .contains("+   managedBy: hr", "wider: its material can leave the cluster");
    run(0, "key update pay/card --owner anyone");
    write("managedBy: hr\nnamespaces: {pay: {keys: {card: {exportable: true}}}}");
    run(0, "apply -f ~/m.yaml --adopt");
    write(PAY);
    assertThat(run(1, "apply -f ~/m.yaml")).contains("key pay/card: it is managed by hr");
  }

  @Test
  void givenKeyThatWasMadeByHand_whenItWouldLoseAProtection_thenThatMustBeExplicit()
      throws IOException {
    run(0, "key create m/old --without-end --exportable false");

    write("namespaces: {m: {keys: {old: {owner: Ops, exportable: false}}}}");
    assertThat(run(1, "apply -f ~/m.yaml")).contains("the default would change withoutEnd");
    write("namespaces: {m: {keys: {old: {withoutEnd: true, exportable: true}}}}");
    assertThat(run(1, "apply -f ~/m.yaml")).contains("has no manager, and would lose a protection");
    run(0, "apply -f ~/m.yaml --adopt");
  }

  @Test
  void givenGrantThatAPersonRevokedOrNarrowed_whenAppliedAgain_thenItStopsAndSaysWho()
      throws IOException {
    apply(PAY);

    assertThat(run(0, "grant revoke app --yes --reason incident-7"))
        .contains("apply manages this grant");
    for (String command : List.of("diff", "apply")) {
      assertThat(run(1, command + " -f ~/m.yaml"))
          .contains(
              "grant app was revoked by spiffe://quorumkeep.test/admin at 2030-01-01T00:00:00Z"
                  + " (incident-7)");
    }
    runAs("app", 4, "key retrieve pay/open --out ~/a");
    run(0, "apply -f ~/m.yaml --revive app");
    run(0, "grant create app --replace --principal ID/app --resource pay/card --role reader");
    assertThat(run(1, "apply -f ~/m.yaml --adopt")).contains("grant app was replaced by");
    run(0, "apply -f ~/m.yaml --revive app");
    assertThat(apply(PAY.replace("ID/app", "ID/next"))).contains("grant app updated");
  }

  @Test
  void givenGrantsThatMatchNothing_whenDiffed_thenEachIsWarnedOf() throws IOException {
    node.reportHealth(Instant.MAX);
    run(0, "grant create by-hand --principal ID/a --resource t/* --role key-user");
    write(
        """
        x-user: &user {resource: t/card, role: key-user}
        namespaces: {t: {keys: {card: {}}}}
        grants:
          good: {<<: *user, principal: group:corp/pay}
          key: {<<: *user, principal: ID/a, resource: t/crad}
          issuer: {<<: *user, principal: group:crop/pay}
          domain: {<<: *user, principal: spiffe://quorumkeep.local/a}
          space: {<<: *user, principal: group:corp/pay\u00a0}
          scope: {principal: ID/a, resource: t/*, role: auditor}
          old: {<<: *user, principal: ID/a, until: 2026-01-01T00:00:00Z}
        """);

    assertThat(run(8, "diff -f ~/m.yaml"))
        .contains(
            "grant key: there is no key namespaces/t/keys/crad",
            "grant issuer: no issuer named crop",
            "grant domain: its principal is not in the trust domain quorumkeep.test",
            "grant space: its group name contains U+00A0",
            "grant scope: only a grant on * has an effect for read-audit",
            "grant old has expired",
            "wider: group:corp/pay is allowed agree-key,",
            "have no other manager: by-hand")
        .doesNotContain("grant good:");
  }

  @Test
  void givenManifestWithoutExtension_whenItsFolderIsApplied_thenItIsRefused() throws IOException {
    write(PAY);
    Files.copy(home.resolve("m.yaml"), home.resolve("README.md"));
    run(0, "apply -f ~/");
    Files.copy(home.resolve("m.yaml"), home.resolve("billing"));

    assertThat(run(1, "apply -f ~/")).contains("billing looks like a manifest");
  }

  @Test
  void givenBuiltInRoles_whenTheyApplyManifests_thenTheyCanFinish() throws IOException {
    run(0, "grant create ci --principal ID/ci --resource * --role pipeline");
    run(0, "grant create keeper --principal ID/keeper --resource hr/* --role key-administrator");
    run(0, "grant create second --principal ID/second --resource * --role approver");
    write(PAY);
    runAs("ci", 8, "diff -f ~/m.yaml");
    runAs("ci", 0, "apply -f ~/m.yaml --prune");

    write("managedBy: hr\nnamespaces: {hr: {policy: {minimumStrength: 112}, keys: {salary: {}}}}");
    String proposal =
        runAs("keeper", 9, "apply -f ~/m.yaml --prune")
            .replaceFirst("(?s).*(proposals/[\\w-]+).*", "$1");
    runAs("second", 0, "proposal approve --yes " + proposal);
    runAs("keeper", 0, "apply -f ~/m.yaml --prune");
    assertThat(runAs("keeper", 0, "export --namespace hr"))
        .contains("salary:", "minimumStrength: 112");
  }

  @Test
  void givenAnotherManager_whenItsGrantIsChanged_thenItMustBeAdopted() throws IOException {
    apply(PAY);
    write("managedBy: hr\ngrants: {app: {principal: ID/hr, resource: pay/*, role: reader}}");

    assertThat(run(1, "apply -f ~/m.yaml")).contains("managed by apply");
    assertThat(run(8, "diff -f ~/m.yaml --adopt")).contains("+   managedBy: hr");
    run(0, "apply -f ~/m.yaml --adopt");
    run(0, "diff -f ~/m.yaml --adopt");
  }

  @Test
  void givenLeftoverOfInterruptedRun_whenAppliedAgain_thenItIsRemoved() throws IOException {
    apply(
        PAY + "  apply-temporary-1: {principal: ID/app, resource: pay/*, permissions: [get-key]}");

    assertThat(apply(PAY)).contains("grant apply-temporary-1 pruned");
  }

  @Test
  void givenMissingPermissions_whenApplied_thenDiffWorksAndNothingChanges() throws IOException {
    run(
        0,
        "grant create ci --principal ID/ci --resource * --permission"
            + " list-keys,get-key,list-grants,read-aliases,"
            + "get-namespace-policy,read-history,create-key");
    write(PAY);
    List<String> before = writes();

    runAs("ci", 8, "diff -f ~/m.yaml");
    assertThat(runAs("ci", 4, "apply -f ~/m.yaml")).contains("grant app: you need create-grant");
    assertThat(writes()).isEqualTo(before);
  }

  @Test
  void givenSimulatedGrant_whenValidated_thenItRevealsNoKey() throws IOException {
    apply(PAY + "  ci: {principal: ID/ci, resource: '*', permissions: [list-keys, list-grants]}");
    var request = ValidateChangesRequest.newBuilder();
    request
        .addChangesBuilder()
        .getCreateGrantBuilder()
        .setGrantId("more")
        .setPrincipal(expand("ID/ci"))
        .setResource("*")
        .setRole("roles/reader")
        .setEffect(Effect.EFFECT_ALLOW);
    request
        .addChangesBuilder()
        .getCreateKeyBuilder()
        .setParent("namespaces/pay")
        .setKeyId("card")
        .setAlgorithm(io.quorumkeep.v1.KeyAlgorithm.KEY_ALGORITHM_AES_256);

    assertThat(
            PlanServiceGrpc.newBlockingStub(api.client("ci"))
                .validateChanges(request.build())
                .getResultsList())
        .extracting(ChangeValidation::getReason)
        .containsExactly("", "PERMISSION_DENIED");
  }

  @Test
  void givenMoreChangesThanOneCallTakes_whenDiffed_thenLaterOnesSeeTheirRole() throws IOException {
    write(
        IntStream.range(0, 1_010)
            .mapToObj(i -> "  g" + i + ": {principal: ID/a, resource: pay/*, role: reader}\n")
            .collect(Collectors.joining("", PAY, "")));

    assertThat(run(8, "diff -f ~/m.yaml")).contains("1019 to change", "callers were not checked");
  }

  @Test
  void givenSystemKeys_whenExportedOrDeclared_thenTheyAreLeftToTheCluster() throws IOException {
    write("namespaces: {quorumkeep-system: {keys: {credential-secrets: {}}}}");
    assertThat(run(1, "apply -f ~/m.yaml")).contains("cannot create key");
    run(0, "credential create ci --principal ID/ci");

    assertThat(run(0, "namespace list")).contains("quorumkeep-system");
    assertThat(run(0, "export")).doesNotContain("quorumkeep-system");
  }

  @Test
  void givenExistingKey_whenCreatedIfMissing_thenDifferencesAreReported() throws IOException {
    run(0, "key create pay/card --owner me");

    assertThat(run(0, "key create pay/card --if-missing --exportable true"))
        .doesNotContain("warning");
    assertThat(run(0, "key create pay/card --if-missing --rotate-every 30d --algorithm AES_128"))
        .contains("has --rotate-every none, not 30d", "has --algorithm AES_256, not AES_128");
  }

  @Test
  void givenTheGuide_whenItsManifestIsApplied_thenItSucceeds() throws IOException {
    String guide = Files.readString(Path.of("../docs/guides/apply.md"));
    Files.writeString(home.resolve("m.yaml"), guide.split("```(yaml)?", -1)[1]);

    assertThat(run(0, "apply -f ~/m.yaml")).contains("key pay/card created");
  }

  private String apply(String manifest) throws IOException {
    write(manifest);
    return run(0, "apply -f ~/m.yaml");
  }

  private void write(String manifest) throws IOException {
    Files.writeString(home.resolve("m.yaml"), "apiVersion: quorumkeep.io/v1\n" + expand(manifest));
  }

  private String expand(String text) {
    return text.replace("ID/", "spiffe://quorumkeep.test/").replace("~/", home + "/");
  }

  private String run(int exitCode, String command) throws IOException {
    return runAs("admin", exitCode, command);
  }

  private String runAs(String caller, int exitCode, String command) throws IOException {
    InProcessCli run =
        InProcessCli.run(
            api.environment(caller),
            home,
            Stream.of(command.split(" ", -1)).map(this::expand).toList());
    assertThat(run.exitCode()).as("%s%n%s", command, run.printed()).isEqualTo(exitCode);
    return run.printed();
  }

  /** The operations in the audit trail that are not reads, whether they were allowed or not. */
  private List<String> writes() {
    return AuditServiceGrpc.newBlockingStub(api.client("admin"))
        .listAuditRecords(ListAuditRecordsRequest.newBuilder().setPageSize(1_000).build())
        .getRecordsList()
        .stream()
        .map(record -> record.getOperation())
        .filter(operation -> !operation.matches("(GET|LIST|READ)_.*|LOG_IN"))
        .toList();
  }
}
