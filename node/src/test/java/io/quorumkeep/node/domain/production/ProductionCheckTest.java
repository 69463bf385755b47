// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.CertificateKeys;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.domain.member.SitePlacement;
import io.quorumkeep.node.domain.offsite.ArchiveReport;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsitePolicy;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.offsite.RecoveryKeys;
import io.quorumkeep.node.domain.offsite.UsedArchives;
import io.quorumkeep.node.domain.policy.BuiltInRoles;
import io.quorumkeep.node.domain.policy.Conditions;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.KnownCallers;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.trust.MemberTrust;
import io.quorumkeep.node.domain.trust.RecentApprovers;
import io.quorumkeep.node.domain.trust.Retirement;
import io.quorumkeep.node.domain.trust.Retirements;
import io.quorumkeep.node.domain.trust.SeenApprover;
import io.quorumkeep.node.domain.trust.TrustKind;
import io.quorumkeep.node.domain.trust.TrustRules;
import io.quorumkeep.node.domain.trust.TrustedKey;
import io.quorumkeep.node.domain.trust.TrustedKeySet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProductionCheckTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  /** Each change of a fit cluster, with the one gap that it opens. */
  private static final List<Map.Entry<String, Consumer<Cluster>>> CHANGES =
      List.of(
          opens("zones", cluster -> cluster.zones = List.of("a", "a", "b")),
          opens("zones", cluster -> cluster.zones = List.of("", "", "")),
          opens("root-key", cluster -> cluster.hasPassphrase = true),
          opens("certificates", cluster -> cluster.hasDevelopmentCa = true),
          opens("recovery-key", cluster -> cluster.recoveryKeys = 0),
          opens("recovery-key", cluster -> cluster.hasDevelopmentRecoveryKey = true),
          opens("offsite", cluster -> cluster.policy = OffsitePolicy.NONE),
          opens("offsite", cluster -> cluster.confirmedAt = NOW.minusSeconds(61)),
          opens("offsite", cluster -> cluster.waiverEnd = NOW.plusSeconds(1)),
          opens("offsite", cluster -> cluster.isArchiveLocal = true),
          opens("backup", cluster -> cluster.baseAt = NOW.minus(Duration.ofDays(3))),
          opens("drill", cluster -> cluster.drillAt = null),
          opens("drill", cluster -> cluster.drillAt = NOW.minus(Duration.ofDays(91))),
          opens("audit-export", cluster -> cluster.hasKafka = false),
          opens("witnesses", cluster -> cluster.witnesses = 0),
          opens("witnesses", cluster -> cluster.witnessProblems.add("it does not respond")),
          opens("dual-control", cluster -> cluster.grants.remove(0)),
          opens("dual-control", cluster -> cluster.retire(TrustKind.CERTIFICATE, "bob")),
          opens("dual-control", cluster -> cluster.denyApprovals("example.org/bob")),
          opens(
              "dual-control",
              cluster -> {
                cluster.grants.remove(0);
                cluster.allow("cleo", "example.org/staff/cleo", Permission.APPROVE_PROPOSAL);
                cluster.denyApprovals("example.org/staff/*");
              }),
          opens("dual-control:pay", cluster -> cluster.withoutApprovals.add("pay")),
          opens(
              "wide-grants:all",
              cluster -> cluster.allow("all", "example.org/app", Permission.DECRYPT)),
          opens(
              "wide-grants:staff",
              cluster -> cluster.allow("staff", "example.org/staff/*", Permission.CREATE_GRANT)),
          opens("wide-grants:staff", cluster -> cluster.appoint("staff", "example.org/staff/*")),
          opens(
              "unmatched-grants:typo",
              cluster -> cluster.allow("typo", "exampel.org/app", Permission.GET_KEY)),
          opens(
              "expiry:peer",
              cluster -> cluster.certificates.put("peer", NOW.plus(Duration.ofDays(20)))),
          opens("expiry:pay/card/1", cluster -> cluster.endings.put("pay/card/1", "decrypting")),
          opens("upgrade", cluster -> cluster.level--),
          opens("members:node-1", cluster -> cluster.unready.put("node-1", "it is sealed")),
          opens("trust:b", cluster -> cluster.report("node-1", "a", "b")),
          opens("trust:b", cluster -> cluster.report("node-1", "a", "b").report("node-1", "a")),
          opens("trust:a", cluster -> cluster.retire(TrustKind.CLIENT_CA, "a")),
          opens("drill", cluster -> cluster.retire(TrustKind.RECOVERY_KEY, "r")),
          opens("drill", cluster -> cluster.drillKey = "a former key"),
          opens("drill", cluster -> cluster.hasFailedDrill = true),
          opens("audit-export:backlog", cluster -> cluster.unpublishedSince = NOW.minusSeconds(61)),
          opens("expiry:witness-w", cluster -> cluster.overdue.put("witness-w", NOW)),
          opens("warnings:disk", cluster -> cluster.warnings.put("disk", "it is almost full")));

  @Test
  void givenEverySafeguard_whenChecked_thenOnlyWhatTheClusterCannotKnowIsLeft() {
    assertThat(new Cluster().findings(Finding.State.GAP)).isEmpty();
    assertThat(new Cluster().findings(Finding.State.UNKNOWN)).containsExactly("hosts", "custody");
  }

  @Test
  void givenAnyOneSafeguardIsTakenAway_whenChecked_thenItIsNamed() {
    for (Map.Entry<String, Consumer<Cluster>> change : CHANGES) {
      Cluster cluster = new Cluster();
      change.getValue().accept(cluster);

      assertThat(cluster.findings(Finding.State.GAP)).containsExactly(change.getKey());
    }
    Cluster small = new Cluster();
    small.zones = List.of("a", "b");
    assertThat(small.findings(Finding.State.GAP)).contains("voters");
    assertThat(Safeguard.values())
        .filteredOn(each ->
            CHANGES.stream()
                .noneMatch(change -> Safeguard.ofGap(change.getKey()).orElseThrow() == each))
        .containsExactly(Safeguard.VOTERS, Safeguard.HOSTS, Safeguard.CUSTODY);
  }

  @Test
  void givenApproverWithoutARecentLogin_whenChecked_thenDualControlIsUnknown() {
    Cluster cluster = new Cluster();
    cluster.see("bob", "old", NOW.minus(Duration.ofDays(91)));
    cluster.see("former-approver", "c", NOW);
    assertThat(cluster.findings(Finding.State.UNKNOWN)).contains("dual-control");

    cluster.allow("all", "example.org/staff/*", Permission.APPROVE_PROPOSAL);
    cluster.see("staff/eve", "stolen", NOW);
    cluster.retire(TrustKind.CERTIFICATE, "stolen");
    assertThat(cluster.findings(Finding.State.UNKNOWN)).contains("dual-control");

    cluster.see("staff/eve", "new", NOW);
    assertThat(cluster.findings(Finding.State.UNKNOWN)).doesNotContain("dual-control");
  }

  @Test
  void givenBackupThatOnlyBegan_whenChecked_thenItIsUnknown() {
    Cluster cluster = new Cluster();
    cluster.baseAt = null;

    assertThat(cluster.findings(Finding.State.UNKNOWN)).contains("backup");
  }

  @Test
  void givenThreeAdministrators_whenAFourthIsAppointed_thenTheirGrantsAreTooWide() {
    Cluster cluster = new Cluster();
    cluster.appoint(Grant.BOOTSTRAP_ADMIN, "example.org/admin");
    cluster.appoint("cleo", "example.org/cleo");
    cluster.appoint("dan", "example.org/dan");
    assertThat(cluster.findings(Finding.State.GAP)).isEmpty();

    cluster.appoint("eve", "example.org/eve");

    assertThat(cluster.findings(Finding.State.GAP))
        .containsExactly("wide-grants:cleo", "wide-grants:dan", "wide-grants:eve");
  }

  @Test
  void givenDenyForSomebodyElse_whenChecked_thenBothApproversCount() {
    Cluster cluster = new Cluster();
    cluster.denyApprovals("example.org/eve");
    cluster.denyApprovals("example.org/staff/*");

    assertThat(cluster.findings(Finding.State.GAP)).isEmpty();
  }

  @Test
  void givenBaseThatNobodyHasChecked_whenChecked_thenTheOffsiteCopyIsUnknown() {
    Cluster cluster = new Cluster();
    cluster.isBaseChecked = false;

    assertThat(cluster.findings(Finding.State.UNKNOWN)).contains("offsite");
  }

  @Test
  void givenRecentBaseThatWasFoundDamaged_whenChecked_thenItIsNoEvidenceOfABackup() {
    Cluster cluster = new Cluster();
    cluster.minBaseIndex = 2;

    assertThat(cluster.findings(Finding.State.UNKNOWN)).contains("backup");
  }

  @ParameterizedTest
  @CsvSource({
    "365, 21, false",
    "365, 20, true",
    "365, -1, true",
    "30, 6, false",
    "30, 5, true",
  })
  void givenCertificate_whenItsEndIsWithinThreeWeeksAndAFifthOfItsLife_thenRenewalIsOverdue(
      int daysOfLife, int daysLeft, boolean isOverdue) {
    Instant end = NOW.plus(Duration.ofDays(daysLeft));
    Instant issued = end.minus(Duration.ofDays(daysOfLife));

    assertThat(ProductionCheck.isRenewalOverdue(issued, end, NOW)).isEqualTo(isOverdue);
  }

  @Test
  void givenAnAcceptance_whenItEndsOrAnotherGapOpens_thenItDoesNotCoverThat() {
    Cluster cluster = new Cluster();
    cluster.withoutApprovals.addAll(List.of("pay", "hr", "web"));
    cluster.accept("dual-control:pay", NOW.plusSeconds(1));
    cluster.accept("dual-control:hr", NOW);

    assertThat(cluster.findings(Finding.State.ACCEPTED)).containsExactly("dual-control:pay");
    assertThat(cluster.findings(Finding.State.GAP))
        .containsExactly("dual-control:hr", "dual-control:web");
  }

  @Test
  void givenTheSafeguards_whenListed_thenSecurityMdHasTheSameChecklist() throws Exception {
    Path page = Path.of("..", "SECURITY.md");
    String rows =
        Arrays.stream(Safeguard.values())
            .map(each ->
                "| `"
                    + each.id()
                    + "` | "
                    + each.requirement()
                    + " | "
                    + each.consequence()
                    + " |\n")
            .collect(Collectors.joining());
    String header = "| safeguard | requirement | without it |\n| --- | --- | --- |\n";
    if (Boolean.getBoolean("quorumkeep.regenerate")) {
      Files.writeString(
          page,
          Files.readString(page)
              .replaceFirst(
                  "\\| safeguard \\|.*\n(\\|.*\n)*", Matcher.quoteReplacement(header + rows)));
    }

    assertThat(page).content().contains(header + rows + "\n");
  }

  private static Map.Entry<String, Consumer<Cluster>> opens(String gap, Consumer<Cluster> change) {
    return Map.entry(gap, change);
  }

  /** A cluster that is fit for production, until a test changes a field. */
  private static final class Cluster implements ProductionFacts {
    final List<Grant> grants = new ArrayList<>();
    final List<String> witnessProblems = new ArrayList<>();
    final SortedMap<String, String> warnings = new TreeMap<>();
    final SortedMap<String, String> unready = new TreeMap<>();
    final SortedMap<String, Instant> overdue = new TreeMap<>();
    TrustedKeySet keys = TrustedKeySet.NONE;
    Retirements retired = Retirements.of(List.of());
    Instant unpublishedSince = NOW.minusSeconds(59);
    String drillKey = "";
    boolean hasFailedDrill;
    final List<String> withoutApprovals = new ArrayList<>();
    final SortedMap<String, Instant> certificates =
        new TreeMap<>(Map.of("peer", NOW.plus(Duration.ofDays(22))));
    final SortedMap<String, String> endings = new TreeMap<>();
    final Map<String, GapAcceptance> acceptances = new HashMap<>();
    List<String> zones = List.of("a", "b", "c");
    OffsitePolicy policy = new OffsitePolicy(List.of("archives/main"), 1);
    Instant confirmedAt = NOW;
    @Nullable Instant baseAt = NOW;
    @Nullable Instant drillAt = NOW;
    Instant waiverEnd = NOW.minusSeconds(1);
    boolean hasPassphrase;
    boolean hasDevelopmentCa;
    boolean hasDevelopmentRecoveryKey;
    boolean isArchiveLocal;
    boolean isBaseChecked = true;
    long minBaseIndex;
    boolean hasKafka = true;
    int recoveryKeys = 1;
    int witnesses = 1;
    int level = Feature.highestLevel();

    RecentApprovers approvers = RecentApprovers.NONE;

    Cluster() {
      see("ann", "ann", NOW);
      see("bob", "bob", NOW);
      allow("ann", "example.org/ann", Permission.APPROVE_PROPOSAL);
      allow("bob", "example.org/bob", Permission.APPROVE_PROPOSAL);
      placement().voters().forEach(node -> report(node, "a"));
    }

    Cluster report(String node, String... cas) {
      keys =
          keys.with(
              new MemberTrust(
                  node,
                  new Principal("spiffe://example.org/node/" + node),
                  Stream.of(cas).map(ca -> new TrustedKey(TrustKind.CLIENT_CA, ca)).toList(),
                  new CertificateKeys(List.of(node), NOW),
                  List.of()),
              placement().membership(),
              retired);
      return this;
    }

    void see(String who, String certificate, Instant at) {
      approvers =
          approvers.with(
              new SeenApprover(
                  new Principal("spiffe://example.org/" + who),
                  Login.ofValidCertificate(new CertificateKeys(List.of(certificate), NOW)),
                  at));
    }

    @Override
    public RecentApprovers approvers() {
      return approvers;
    }

    void retire(TrustKind kind, String key) {
      retired =
          retired.with(
              new Retirement(kind, key, "", null, NOW, new Principal("spiffe://example.org/ann")));
    }

    void allow(String id, String who, Permission permission) {
      grant(id, who, permission, GrantEffect.ALLOW, "");
    }

    void appoint(String id, String who) {
      grant(id, who, Permission.DECRYPT, GrantEffect.ALLOW, BuiltInRoles.ADMINISTRATOR);
    }

    void denyApprovals(String who) {
      grant("deny-" + grants.size(), who, Permission.APPROVE_PROPOSAL, GrantEffect.DENY, "");
    }

    private void grant(
        String id, String who, Permission permission, GrantEffect effect, String role) {
      grants.add(
          new Grant(
              id,
              new PrincipalPattern("spiffe://" + who),
              ResourcePattern.EVERYTHING,
              List.of(permission),
              effect,
              NOW,
              "spiffe://example.org/admin",
              Conditions.NONE,
              0,
              role,
              ""));
    }

    void accept(String gap, Instant end) {
      acceptances.put(gap, new GapAcceptance(gap, "spiffe://example.org/admin", "a test", end, 1));
    }

    List<String> findings(Finding.State state) {
      return ProductionCheck.run(this).stream()
          .filter(each -> each.state() == state)
          .map(Finding::id)
          .toList();
    }

    @Override
    public Instant now() {
      return NOW;
    }

    @Override
    public NodeSetup setup() {
      return new NodeSetup(
          "production",
          new KnownCallers("example.org", List.of()),
          List.of("shares"),
          hasPassphrase,
          hasDevelopmentCa,
          recoveryKeys,
          hasDevelopmentRecoveryKey,
          hasKafka);
    }

    @Override
    public SortedMap<String, Instant> certificates() {
      return certificates;
    }

    @Override
    public int witnesses() {
      return witnesses;
    }

    @Override
    public List<String> witnessProblems() {
      return witnessProblems;
    }

    @Override
    public SortedMap<String, String> warnings() {
      return warnings;
    }

    @Override
    public SortedMap<String, String> unreadyMembers() {
      return unready;
    }

    @Override
    public SortedMap<String, Instant> overdueCertificates() {
      return overdue;
    }

    @Override
    public Instant unpublishedSince() {
      return unpublishedSince;
    }

    @Override
    public @Nullable Instant timeAt(long index) {
      return baseAt;
    }

    @Override
    public TrustRules trust() {
      return new TrustRules(keys, retired, placement().membership());
    }

    @Override
    public List<ProductionFacts.Drill> drills() {
      return drillAt == null
          ? List.of()
          : List.of(
              new ProductionFacts.Drill(drillAt, true, drillKey),
              new ProductionFacts.Drill(drillAt, !hasFailedDrill, drillKey));
    }

    @Override
    public SitePlacement placement() {
      Membership members = Membership.EMPTY;
      List<String> voters = new ArrayList<>();
      for (String zone : zones) {
        String name = "node-" + voters.size();
        voters.add(name);
        members =
            members
                .enter(
                    name,
                    new Contact(name, name + ":1", name + ":2", zone, false),
                    true,
                    voters.size())
                .after();
      }
      return new SitePlacement(members, voters);
    }

    @Override
    public Features features() {
      return new Features(level, new TreeMap<>(Map.of("node-0", Feature.highestLevel())));
    }

    @Override
    public int epoch() {
      return 1;
    }

    @Override
    public OffsiteState offsite() {
      ArchiveReport archive =
          new ArchiveReport(
              "somewhere", isArchiveLocal, 1, List.of(), minBaseIndex, isBaseChecked, 0, 0);
      OffsiteMark mark =
          new OffsiteMark("archives/main", "id", 1, 1, confirmedAt, List.of(1), "", "", archive);
      return new OffsiteState(
          policy,
          List.of(mark),
          OffsiteState.NONE.backlog(),
          waiverEnd,
          NOW,
          drillAt,
          List.of(),
          RecoveryKeys.NONE,
          UsedArchives.NONE);
    }

    @Override
    public List<Grant> grants() {
      return grants;
    }

    @Override
    public boolean exists(KeyName key) {
      return true;
    }

    @Override
    public List<String> namespacesWithoutApprovals() {
      return withoutApprovals;
    }

    @Override
    public Expiring expiringVersions() {
      return new Expiring(endings, true);
    }

    @Override
    public Map<String, GapAcceptance> acceptances() {
      return acceptances;
    }
  }
}
