// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.offsite.SiteLoss;
import io.quorumkeep.node.domain.trust.RecentApprovers;
import io.quorumkeep.node.domain.trust.Retirement;
import io.quorumkeep.node.domain.trust.Retirements;
import io.quorumkeep.node.domain.trust.TrustKind;
import io.quorumkeep.node.domain.trust.TrustRules;
import io.quorumkeep.node.domain.trust.TrustedKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers whether a cluster may hold real keys. */
public final class ProductionCheck {
  private static final int MIN_VOTERS = 3;
  private static final Duration MAX_BACKUP_AGE = Duration.ofDays(2);
  private static final Duration MAX_DRILL_AGE = Duration.ofDays(90);
  private static final Duration MAX_APPROVER_ABSENCE = Duration.ofDays(90);
  private static final Duration MAX_EXPORT_DELAY = Duration.ofMinutes(1);
  private static final Duration CERTIFICATE_NOTICE = Duration.ofDays(21);

  private final ProductionFacts facts;
  private final NodeSetup setup;
  private final Instant now;
  private final GrantCheck grants;

  private ProductionCheck(ProductionFacts facts) {
    this.facts = facts;
    this.setup = facts.setup();
    this.now = facts.now();
    this.grants =
        new GrantCheck(
            facts.grants().stream()
                .filter(grant -> !grant.conditions().haveExpiredAt(now))
                .toList(),
            setup.callers(),
            facts::exists);
  }

  /** At least one finding for each safeguard, in their order. */
  public static List<Finding> run(ProductionFacts facts) {
    ProductionCheck check = new ProductionCheck(facts);
    Map<String, GapAcceptance> acceptances = facts.acceptances();
    List<Finding> findings = new ArrayList<>();
    for (Safeguard safeguard : Safeguard.values()) {
      for (Finding finding : check.findings(safeguard)) {
        GapAcceptance acceptance = acceptances.get(finding.id());
        findings.add(
            finding.acceptedBy(
                acceptance != null && acceptance.expiresAt().isAfter(check.now)
                    ? acceptance
                    : null));
      }
    }
    return findings;
  }

  private List<Finding> findings(Safeguard safeguard) {
    int voters = facts.placement().voters().size();
    return switch (safeguard) {
      case VOTERS ->
          one(safeguard, voters >= MIN_VOTERS, voters + (voters == 1 ? " voter" : " voters"));
      case MEMBERS -> gapsOr(safeguard, eachOf(safeguard, facts.unreadyMembers()), "all are ready");
      case ZONES -> zones();
      case ROOT_KEY ->
          one(
              safeguard,
              !setup.hasPassphrase(),
              "opened by " + String.join(", or ", setup.rootKeyProviders()));
      case CERTIFICATES ->
          one(
              safeguard,
              !setup.hasDevelopmentCa(),
              setup.hasDevelopmentCa()
                  ? "a development CA is trusted"
                  : "no development CA is trusted");
      case RECOVERY_KEY -> recoveryKey();
      case TRUST ->
          Feature.RECORDED_TRUST.isEnabledAt(facts.features().featureLevel())
              ? gapsOr(safeguard, new TrustCheck(facts.trust()).findings(), "the members agree")
              : List.of(Finding.unknown(safeguard, "finalize the upgrade to compare the members"));
      case OFFSITE -> offsite();
      case BACKUP -> backup();
      case DRILL -> drill();
      case AUDIT_EXPORT -> auditExport();
      case WITNESSES -> witnesses();
      case DUAL_CONTROL -> dualControl();
      case WIDE_GRANTS -> gapsOr(safeguard, grants.wide(), "none");
      case UNMATCHED_GRANTS -> gapsOr(safeguard, grants.unmatched(), "none");
      case EXPIRY -> expiry();
      case UPGRADE -> upgrade();
      case WARNINGS -> gapsOr(safeguard, eachOf(safeguard, facts.warnings()), "none");
      case HOSTS, CUSTODY ->
          List.of(Finding.unknown(safeguard, "check by hand: " + safeguard.requirement()));
    };
  }

  private List<Finding> zones() {
    List<String> sites =
        facts.placement().voters().stream()
            .map(voter -> facts.placement().membership().contact(voter).site())
            .filter(site -> !site.isEmpty())
            .distinct()
            .sorted()
            .toList();
    return sites.isEmpty()
        ? one(Safeguard.ZONES, false, "no voter reports its zone")
        : problemsOr(Safeguard.ZONES, facts.placement().warnings(), String.join(", ", sites));
  }

  private List<Finding> recoveryKey() {
    List<String> removed = facts.offsite().recoveryKeys().removed();
    if (!removed.isEmpty()) {
      return List.of(
          Finding.gap(
              Safeguard.RECOVERY_KEY,
              "exposed",
              "until the next epoch, a removed key opens new keys: " + String.join("; ", removed)));
    }
    return one(
        Safeguard.RECOVERY_KEY,
        setup.recoveryKeys() > 0 && !setup.hasDevelopmentRecoveryKey(),
        setup.hasDevelopmentRecoveryKey()
            ? "a development key is configured"
            : setup.recoveryKeys() + " configured");
  }

  private List<Finding> offsite() {
    OffsiteState state = facts.offsite();
    Instant confirmedAt = state.confirmedAt();
    String problem = null;
    if (!state.hasPolicy()) {
      problem = "there is no off-site policy";
    } else if (state.isWaived(now)) {
      problem = "the policy is waived until " + state.waiverEnd();
    } else if (confirmedAt == null || now.isAfter(confirmedAt.plus(SiteLoss.MAX_AGE))) {
      problem =
          "the copies have not confirmed "
              + (confirmedAt == null ? "anything" : "since " + confirmedAt);
    } else if (state.dependsOnLocalDisk()) {
      problem = "a required copy is on the archiver's local disk";
    }
    SiteLoss.Verdict keys = new SiteLoss(state, facts.epoch(), 0, now).keys();
    if (problem == null && keys.kind() != SiteLoss.Kind.NONE) {
      return List.of(
          keys.kind() == SiteLoss.Kind.SOME
              ? Finding.gap(Safeguard.OFFSITE, "", "of the keys in use, " + keys.text())
              : Finding.unknown(Safeguard.OFFSITE, keys.text()));
    }
    return one(
        Safeguard.OFFSITE,
        problem == null,
        problem == null ? "confirmed by " + String.join(", ", state.policy().copies()) : problem);
  }

  private List<Finding> recent(Safeguard safeguard, @Nullable Instant last, Duration maxAge) {
    return last == null
        ? one(safeguard, false, "none is on record")
        : one(safeguard, !now.isAfter(last.plus(maxAge)), "the last was at " + last);
  }

  /** The log sees every backup begin, but only an archiver confirms that one is stored. */
  private List<Finding> backup() {
    OffsiteState state = facts.offsite();
    Instant stored =
        state.archives().stream()
            .map(OffsiteMark::archive)
            .filter(each -> each.baseIndex() > 0 && each.problem(state.recoveryKeys()).isEmpty())
            .map(each -> facts.timeAt(each.baseIndex()))
            .filter(Objects::nonNull)
            .max(Instant::compareTo)
            .orElse(null);
    Instant began = state.lastBackupAt();
    if (stored == null && began != null && !now.isAfter(began.plus(MAX_BACKUP_AGE))) {
      return List.of(
          Finding.unknown(
              Safeguard.BACKUP, "one began at " + began + "; check that it was stored"));
    }
    return recent(Safeguard.BACKUP, stored == null ? began : stored, MAX_BACKUP_AGE);
  }

  private List<Finding> drill() {
    List<ProductionFacts.Drill> drills = facts.drills();
    if (!drills.isEmpty() && !drills.get(drills.size() - 1).hasPassed()) {
      return one(Safeguard.DRILL, false, "the last one failed");
    }
    TrustRules trust = facts.trust();
    boolean hadOtherKey =
        Stream.concat(
                trust.retired().all().stream().map(Retirement::kind),
                trust.keys().unused().stream().map(TrustedKey::kind))
            .anyMatch(TrustKind.RECOVERY_KEY::equals);
    List<String> current = facts.offsite().recoveryKeys().ofAllMembers();
    Instant last = null;
    for (ProductionFacts.Drill each : drills) {
      if (each.hasPassed()
          && !facts.offsite().recoveryKeys().wasReusedSince(each.recoveryKey(), each.at())
          && (each.recoveryKey().isEmpty() ? !hadOtherKey : current.contains(each.recoveryKey()))) {
        last = each.at();
      }
    }
    return last == null && !drills.isEmpty()
        ? one(Safeguard.DRILL, false, "none is known to have used a current recovery key")
        : recent(Safeguard.DRILL, last, MAX_DRILL_AGE);
  }

  private List<Finding> auditExport() {
    List<Finding> gaps = new ArrayList<>();
    if (!setup.publishesToKafka()) {
      gaps.add(Finding.gap(Safeguard.AUDIT_EXPORT, "", "to a local file"));
    }
    Instant since = facts.unpublishedSince();
    if (since != null && now.isAfter(since.plus(MAX_EXPORT_DELAY))) {
      gaps.add(
          Finding.gap(
              Safeguard.AUDIT_EXPORT, "backlog", "records have been waiting since " + since));
    }
    return gapsOr(Safeguard.AUDIT_EXPORT, gaps, "to Kafka");
  }

  /** Tools renew a short-lived certificate well before the last fifth of its life. */
  public static boolean isRenewalOverdue(Instant issued, Instant end, Instant now) {
    long left = end.getEpochSecond() - now.getEpochSecond();
    return left < CERTIFICATE_NOTICE.toSeconds()
        && 5 * left < end.getEpochSecond() - issued.getEpochSecond();
  }

  /** Each has an ID of its own, so that accepting one hides no other. */
  private static List<Finding> eachOf(Safeguard safeguard, SortedMap<String, String> problems) {
    return problems.entrySet().stream()
        .map(each -> Finding.gap(safeguard, each.getKey(), each.getValue()))
        .toList();
  }

  private List<Finding> witnesses() {
    return facts.witnesses() == 0
        ? one(Safeguard.WITNESSES, false, "none is configured")
        : problemsOr(
            Safeguard.WITNESSES, facts.witnessProblems(), facts.witnesses() + " responding");
  }

  private List<Finding> dualControl() {
    List<Finding> gaps = new ArrayList<>();
    Retirements retired = facts.trust().retired();
    RecentApprovers recent = facts.approvers();
    long seen =
        recent.approvers().stream()
            .filter(each ->
                !now.isAfter(each.at().plus(MAX_APPROVER_ABSENCE))
                    && !retired.revokesLogin(each.principal(), each.login())
                    && grants.mayApprove(each))
            .count();
    if (!grants.hasTwoApprovers(principal -> false)) {
      gaps.add(
          Finding.gap(Safeguard.DUAL_CONTROL, "", "fewer than two principals can approve on *"));
    } else if (!grants.hasTwoApprovers(principal -> recent.isShutOut(principal, retired))) {
      gaps.add(
          Finding.gap(
              Safeguard.DUAL_CONTROL,
              "",
              "an approver's certificate was revoked; let"
                  + " them run 'proposal list' with a new one"));
    } else if (seen < 2) {
      gaps.add(
          Finding.unknown(
              Safeguard.DUAL_CONTROL,
              "fewer than two approvers were seen in 90 days; let each run 'proposal list'"));
    }
    for (String namespace : facts.namespacesWithoutApprovals()) {
      gaps.add(
          Finding.gap(Safeguard.DUAL_CONTROL, namespace, "its policy lets one person act alone"));
    }
    return gapsOr(Safeguard.DUAL_CONTROL, gaps, "two or more approvers have logged in recently");
  }

  private List<Finding> expiry() {
    List<Finding> found = new ArrayList<>();
    SortedMap<String, Instant> certificates = new TreeMap<>(facts.certificates());
    certificates.putAll(facts.overdueCertificates());
    certificates.forEach((use, end) -> {
      if (end.isBefore(now.plus(CERTIFICATE_NOTICE))) {
        found.add(Finding.gap(Safeguard.EXPIRY, use, "the certificate is valid until " + end));
      }
    });
    ProductionFacts.Expiring versions = facts.expiringVersions();
    versions
        .endings()
        .forEach((version, ending) ->
            found.add(Finding.gap(Safeguard.EXPIRY, version, "it stops " + ending)));
    if (!versions.isComplete()) {
      found.add(
          Finding.unknown(
              Safeguard.EXPIRY,
              "too many versions to read at once; see quorumkeep_expiring_versions"));
    }
    return gapsOr(Safeguard.EXPIRY, found, "nothing that the nodes have seen expires soon");
  }

  private List<Finding> upgrade() {
    int level = facts.features().level();
    int highest =
        facts.placement().membership().members().keySet().stream()
            .mapToInt(member -> facts.features().supported().getOrDefault(member, 0))
            .max()
            .orElse(level);
    return one(
        Safeguard.UPGRADE,
        level >= highest,
        "the feature level is "
            + level
            + (level < highest ? ", but a member supports " + highest : ""));
  }

  private static List<Finding> one(Safeguard safeguard, boolean isInPlace, String text) {
    return List.of(Finding.of(safeguard, isInPlace, text));
  }

  private static List<Finding> problemsOr(Safeguard safeguard, List<String> problems, String good) {
    return one(
        safeguard, problems.isEmpty(), problems.isEmpty() ? good : String.join("; ", problems));
  }

  private static List<Finding> gapsOr(Safeguard safeguard, List<Finding> gaps, String good) {
    return gaps.isEmpty() ? one(safeguard, true, good) : gaps;
  }
}
