// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import com.google.protobuf.Timestamp;
import io.quorumkeep.audit.UseOperations;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.Credential;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.Permission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sections about who may do what, who received keys, and who approved. */
final class AccessEvidence {
  private static final int MOST_OPEN_PROPOSALS = 100_000;
  private static final int MOST_PRINCIPALS = 10_000;

  private record Caller(String principal, List<String> groups) {
    boolean isNamedBy(Grant grant) {
      return ClusterInventory.covers(grant.getPrincipal(), principal)
          || groups.contains(grant.getPrincipal());
    }
  }

  private AccessEvidence() {}

  /** Whether key material left the cluster. */
  static boolean isRelease(AuditRecordView fact) {
    return fact.isAllowed() && UseOperations.RELEASING.contains(fact.operation());
  }

  static void distribution(SectionBuilder section) {
    section.note("Each row cites its first and last record.");
    section.tally("Who received which version", AccessEvidence::isRelease);
    section.tally(
        "Who had the cluster use which version",
        fact ->
            fact.isAllowed()
                && UseOperations.includes(fact.operation())
                && !isRelease(fact)
                && !fact.asked("GET_PUBLIC_KEY", "IMPORT_MATERIAL"));
  }

  static void access(SectionBuilder section, ClusterInventory inventory) {
    TruncatedList<Grant> grants = section.sample();
    inventory.grants().forEach(grant -> grants.add(() -> grant));
    ToLongFunction<String> created =
        section.last(
            grants.kept().stream().map(Grant::getName).toList(), fact -> fact.did("CREATE_GRANT"));
    Map<String, RecordCount> uses = new HashMap<>();
    Map<Caller, List<Grant>> byPrincipal = new HashMap<>();
    section.watchPeriod(
        AuditRecordView::isAllowed,
        fact -> {
          if (byPrincipal.size() == MOST_PRINCIPALS) {
            byPrincipal.clear();
          }
          for (Grant grant :
              byPrincipal.computeIfAbsent(
                  new Caller(fact.principal(), fact.groups()), caller -> allows(grants, caller))) {
            if (isAbout(grant, fact)) {
              uses.computeIfAbsent(grant.getName(), unused -> new RecordCount()).add(fact);
            }
          }
        });
    section.note(
        "A use is an allowed request of the period, since the grant was made, with its principal"
            + " or group,"
            + " its resource and one of its permissions. Conditions are not evaluated. A permission"
            + " that is only needed together with another one, such as RETRIEVE_COMPROMISED_KEY,"
            + " has no uses of its own.");
    section.table(
        "Grants when the report was made",
        "Grant, Effect, Principal, On, Permissions, Conditions, Since, Last use",
        grants,
        grant ->
            line(
                grant,
                created.applyAsLong(grant.getName()),
                uses.get(grant.getName()),
                section.lacksRecords()));
    section.incompleteIf(inventory.lacksGrants());
    section.events("Changes of grants", fact -> fact.did("CREATE_GRANT", "REVOKE_GRANT"));
    section.events("Changes of roles", fact -> fact.did("CHANGE_ROLES"));
    credentials(section, inventory);
    section.tally(
        "How principals authenticated",
        "Principal, Via",
        fact -> !fact.via().isEmpty(),
        fact -> List.of(fact.principal(), fact.via()));
    section.tally(
        "Groups that callers presented",
        "Principal, Groups",
        fact -> !fact.groups().isEmpty(),
        fact -> List.of(fact.principal(), String.join("; ", fact.groups())));
    section.tally("Requests that were denied", AuditRecordView::isDenied);
  }

  private static void credentials(SectionBuilder section, ClusterInventory inventory) {
    TruncatedList<Credential> credentials = section.sample();
    boolean isComplete = inventory.credentials(each -> credentials.add(() -> each));
    ToLongFunction<String> issued =
        section.last(
            credentials.kept().stream().map(Credential::getName).toList(),
            fact -> fact.did("ISSUE_CREDENTIAL"));
    section.table(
        "Credentials when the report was made",
        "Credential, Principal, Issued by, Issued, Expires",
        credentials,
        each ->
            Report.Line.of(
                List.of(issued.applyAsLong(each.getName())),
                each.getName().substring("credentials/".length()),
                each.getPrincipal(),
                each.getIssuer(),
                ReportTextFormatter.time(each.getIssueTime(), ""),
                ReportTextFormatter.time(each.getExpireTime(), "")));
    section.incompleteIf(!isComplete);
    section.events(
        "Changes of credentials", fact -> fact.did("ISSUE_CREDENTIAL", "REVOKE_CREDENTIAL"));
  }

  private static List<Grant> allows(TruncatedList<Grant> grants, Caller caller) {
    return grants.kept().stream()
        .filter(grant -> grant.getEffect() == Effect.EFFECT_ALLOW)
        .filter(caller::isNamedBy)
        .toList();
  }

  private static boolean isAbout(Grant grant, AuditRecordView fact) {
    String resource = fact.resource();
    String permission = "PERMISSION_" + fact.operation();
    // A namespace stands for all of its keys.
    return (ClusterInventory.covers(grant.getResource(), resource)
            || grant.getResource().equals(resource + "/keys/*"))
        && !fact.last().time().isBefore(Times.instant(grant.getCreateTime()))
        && grant.getPermissionsList().stream().anyMatch(each -> each.name().equals(permission));
  }

  private static Report.Line line(
      Grant grant, long created, @Nullable RecordCount uses, boolean lacksRecords) {
    Optional<AuditRecordView> last = uses == null ? Optional.empty() : uses.last();
    String unused = lacksRecords ? "not known" : "UNUSED in the records of the period";
    boolean allows = grant.getEffect() == Effect.EFFECT_ALLOW;
    return Report.Line.of(
        List.of(created, last.map(AuditRecordView::sequence).orElse(0L)),
        grant.getName().substring("grants/".length()),
        ReportTextFormatter.constant(grant.getEffect(), "EFFECT_"),
        grant.getPrincipal(),
        ReportTextFormatter.name(grant.getResource()),
        permissions(grant),
        conditions(grant),
        ReportTextFormatter.time(grant.getCreateTime(), ""),
        last.map(AuditRecordView::when).orElse(allows ? unused : ""));
  }

  private static String permissions(Grant grant) {
    boolean all =
        Stream.of(Permission.values())
            .filter(each -> each != Permission.UNRECOGNIZED)
            .filter(each -> each != Permission.PERMISSION_UNSPECIFIED)
            .allMatch(grant.getPermissionsList()::contains);
    String names =
        all ? "ALL" : ReportTextFormatter.constants(grant.getPermissionsList(), "PERMISSION_");
    return grant.hasRole() ? grant.getRole() + ": " + names : names;
  }

  /** By the schema, so that a new kind of condition is not left out. */
  private static String conditions(Grant grant) {
    return grant.getConditions().getAllFields().entrySet().stream()
        .map(field ->
            field.getKey().getName()
                + ": "
                + (field.getValue() instanceof Timestamp time
                    ? ReportTextFormatter.time(time, "")
                    : field.getValue()))
        .collect(Collectors.joining("; "));
  }

  static void dualControl(SectionBuilder section) {
    Map<String, List<AuditRecordView>> proposals = new LinkedHashMap<>();
    section.note("Each row cites the proposal, each approval, and the operation.");
    section.each(
        "Dangerous acts",
        "Time, What, On, Proposed and done by, Approved by, Reason",
        AccessEvidence::isDangerous,
        fact -> act(fact, proposals.getOrDefault(fact.detail("proposal"), List.of())));
    section.watch(AuditRecordView::isAllowed, fact -> follow(fact, proposals));
    Set<String> unapproved =
        Set.of("APPROVAL_REQUIRED", "APPROVALS_MISSING", "PROPOSAL_MISMATCH", "SELF_APPROVAL");
    section.tally(
        "Refused for want of approval", fact -> unapproved.contains(fact.record().getReason()));
    section.events("Shares of the unseal key that were entered", fact -> fact.did("UNSEAL"));
  }

  private static boolean isDangerous(AuditRecordView fact) {
    return (fact.isAllowed() && !fact.detail("approved_by").isEmpty())
        || (fact.did("DESTROY_KEY", "EXPORT_ARCHIVE", "RECOVER_KEY")
            && fact.detail("scheduled").isEmpty());
  }

  /** Keeps the records of proposals until they are closed. The oldest have expired long ago. */
  private static void follow(AuditRecordView fact, Map<String, List<AuditRecordView>> proposals) {
    if (!fact.asked("CREATE_PROPOSAL", "APPROVE_PROPOSAL")) {
      proposals.remove(fact.detail("proposal"));
    } else if (fact.detail("method").equals("WithdrawProposal")) {
      proposals.remove(fact.resource());
    } else {
      proposals.computeIfAbsent(fact.resource(), unused -> new ArrayList<>()).add(fact);
      if (proposals.size() > MOST_OPEN_PROPOSALS) {
        proposals.remove(proposals.keySet().iterator().next());
      }
    }
  }

  private static Report.Line act(AuditRecordView fact, List<AuditRecordView> before) {
    List<AuditRecordView> all = Stream.concat(before.stream(), Stream.of(fact)).toList();
    List<String> lapsed = List.of(fact.detail("lapsed_approvals").split(",", -1));
    String approvers =
        Stream.of(fact.detail("approved_by").split(",", -1))
            .filter(approver -> !lapsed.contains(approver))
            .collect(Collectors.joining(", "));
    return Report.Line.of(
        all.stream().map(AuditRecordView::sequence).toList(),
        fact.when(),
        fact.act(),
        fact.subject(),
        fact.principal(),
        approvers.isEmpty() ? "NOBODY" : approvers,
        all.stream()
            .map(each -> each.detail("reason"))
            .filter(reason -> !reason.isEmpty())
            .distinct()
            .collect(Collectors.joining("; ")));
  }
}
