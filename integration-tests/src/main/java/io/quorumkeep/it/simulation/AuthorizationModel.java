// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.it.simulation.ConditionsModel.Situation;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.policy.DailyUses;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Who may do what, alone or with others: the part of the {@link ReferenceModel} about that. */
final class AuthorizationModel {
  private static final String PROPOSALS = "proposals/";
  private static final String GRANTS = "grants/";
  private static final String REVOKING = "REVOKE_GRANT ";

  private final NavigableMap<Long, Map<String, GrantModel>> grants = new TreeMap<>();
  private final Map<String, ProposalModel> proposals = new TreeMap<>();
  private final Map<String, PolicyModel> policies = new TreeMap<>();
  private final Map<String, DailyUses> counts = new TreeMap<>();
  private final Map<String, List<String>> roles = new TreeMap<>();

  AuthorizationModel() {
    grants.put(0L, Map.of());
  }

  /** Which denies count. */
  private enum Denies {
    /** Those of all that is asked about. */
    WHOLE,
    /** Those of any part of it. */
    ANY_PART,
    NONE
  }

  /** Whether the principal of a record may ask for what it says. */
  boolean mayAsk(AuditRecord record, Situation request) {
    return mayI(
            meeting(record.sequence(), request).values(),
            record.principal(),
            permissionOf(record),
            scopeOf(record),
            deniesFor(record))
        && (!isActivationMoved(record)
            || mayI(record.sequence(), record.principal(), "ACTIVATE_KEY", scopeOf(record)));
  }

  /** The grants whose conditions a request meets, by their ids. */
  private Map<String, GrantModel> meeting(long seq, Situation request) {
    Map<String, GrantModel> met = new TreeMap<>(grantsAt(seq));
    met.entrySet()
        .removeIf(each -> {
          GrantModel grant = each.getValue();
          return !grant.conditions().areMet(request, grant.deny(), used(each.getKey(), request));
        });
    return met;
  }

  private long used(String id, Situation request) {
    DailyUses last = counts.get(id);
    return last == null || last.day() != request.day() ? 0 : last.count();
  }

  /** Counts an allowed use, if only grants with a bound allow it, and says against which. */
  String count(AuditRecord record, Situation request) {
    Map<String, GrantModel> allowing = meeting(record.sequence(), request);
    allowing.values().removeIf(grant -> !grant.concerns(record));
    if (allowing.values().stream().anyMatch(grant -> grant.conditions().usesPerDay() == 0)) {
      return "";
    }
    String id =
        allowing.entrySet().stream()
            .sorted(Comparator.comparingInt(each -> each.getValue().rank()))
            .findFirst()
            .orElseThrow()
            .getKey();
    long today = used(id, request) + request.uses();
    counts.put(id, new DailyUses(request.day(), today));
    return GRANTS + id + " " + today;
  }

  /** The fields that the grants about a request ask for, and that its associated data has. */
  List<String> fieldsMet(AuditRecord record, Situation request) {
    return grantsAt(record.sequence()).values().stream()
        .filter(grant -> grant.concerns(record))
        .flatMap(grant -> grant.conditions().fieldsIn(request.associatedData()))
        .toList();
  }

  Map<String, DailyUses> counts() {
    return counts;
  }

  private static boolean isActivationMoved(AuditRecord record) {
    return record.operation().equals("UPDATE_KEY")
        && new AuditRecordDetails(record).has("scheduled_activation_time");
  }

  private boolean mayI(AuditRecord record, Denies denies) {
    return mayI(
        record.sequence(), record.principal(), permissionOf(record), scopeOf(record), denies);
  }

  /** What gives a key away must not be denied for any part; the end of a deny cannot be denied. */
  private Denies deniesFor(AuditRecord record) {
    AuditRecordDetails details = new AuditRecordDetails(record);
    return switch (record.operation()) {
      case "CREATE_GRANT" -> {
        GrantModel grant = GrantModel.of(record);
        yield !grant.deny() && grant.opensKeys() ? Denies.ANY_PART : Denies.WHOLE;
      }
      case "REVOKE_GRANT" -> deniesFor(record.sequence(), REVOKING + record.resource());
      case "CREATE_PROPOSAL", "APPROVE_PROPOSAL" -> {
        ProposalModel proposal = proposals.get(record.resource());
        String target =
            details.text("change").equals("create")
                ? target(
                    details.text("proposed_operation"), details.text("proposed_resource"), details)
                : proposal == null ? "" : proposal.target();
        boolean ofAnother =
            details.text("change").equals("withdraw")
                && permissionOf(record).equals("APPROVE_PROPOSAL");
        yield ofAnother ? Denies.WHOLE : deniesFor(record.sequence(), target);
      }
      default -> Denies.WHOLE;
    };
  }

  private Denies deniesFor(long seq, String target) {
    GrantModel revoked =
        target.startsWith(REVOKING)
            ? grantsAt(seq).get(target.substring((REVOKING + GRANTS).length()))
            : null;
    return revoked != null && revoked.deny() ? Denies.NONE : Denies.WHOLE;
  }

  /**
   * Whether a principal has a permission after record {@code seq}, if conditions suit the caller.
   */
  boolean mayI(long seq, String principal, String permission, String resource) {
    return mayI(seq, principal, permission, resource, Denies.WHOLE);
  }

  private boolean mayI(
      long seq, String principal, String permission, String resource, Denies denies) {
    List<GrantModel> atBest =
        grantsAt(seq).values().stream()
            .filter(grant -> !grant.deny() || grant.conditions().equals(ConditionsModel.NONE))
            .toList();
    return mayI(atBest, principal, permission, resource, denies);
  }

  private static boolean mayI(
      Collection<GrantModel> counting,
      String principal,
      String permission,
      String resource,
      Denies denies) {
    boolean allowed = false;
    for (GrantModel grant : counting) {
      if (!grant.isAbout(permission) || !grant.isFor(principal)) {
        continue;
      }
      boolean counts =
          switch (denies) {
            case WHOLE -> grant.covers(resource);
            case ANY_PART -> grant.overlaps(resource);
            case NONE -> false;
          };
      if (grant.deny() && counts) {
        return false;
      }
      allowed |= !grant.deny() && grant.covers(resource);
    }
    return allowed;
  }

  /** The records, between two and with both, after which rights were others than before. */
  Set<Long> changes(long from, long to) {
    return grants.subMap(from, true, to, true).keySet();
  }

  /** How a permitted request about grants, proposals or policies should have ended. */
  String evaluate(AuditRecord record) {
    AuditRecordDetails details = new AuditRecordDetails(record);
    return switch (record.operation()) {
      case "CREATE_GRANT" -> {
        if (grantsAt(record.sequence()).containsKey(grantId(record))) {
          yield "GRANT_ALREADY_EXISTS";
        }
        if (details.has("role") && !roles.containsKey(details.text("role"))) {
          yield "ROLE_NOT_FOUND";
        }
        Instant now = Instant.ofEpochMilli(record.timeMs());
        yield now.isBefore(ConditionsModel.of(details).until()) ? "" : "INVALID_ARGUMENT";
      }
      case "REVOKE_GRANT" -> ungrant(record);
      case "CHANGE_ROLES" -> changeRole(record, details);
      case "SET_NAMESPACE_POLICY" -> {
        PolicyModel before = policyOf(record.resource());
        boolean lowers = before.isLoweredBy(PolicyModel.of(details));
        yield clearance(record, lowers ? before.needed(record.operation()) : 0);
      }
      default -> proposal(record, details);
    };
  }

  /** Takes over what an allowed request about grants, proposals or policies changed. */
  void follow(AuditRecord record) {
    AuditRecordDetails details = new AuditRecordDetails(record);
    switch (record.operation()) {
      case "BOOTSTRAP" ->
          putGrant(
              record.sequence(),
              "bootstrap-admin",
              new GrantModel(
                  details.text("admin"), "*", GrantModel.ALL, false, ConditionsModel.NONE, ""));
      case "CREATE_GRANT" ->
          putGrant(record.sequence(), grantId(record), GrantModel.of(record).resolved(roles));
      case "CHANGE_ROLES" -> {
        if (details.text("method").equals("DeleteRole")) {
          roles.remove(record.resource());
        } else {
          roles.put(record.resource(), details.list("permissions"));
        }
        Map<String, GrantModel> next = new TreeMap<>(grantsAt(record.sequence()));
        next.replaceAll((id, grant) -> grant.resolved(roles));
        grants.put(record.sequence(), next);
      }
      case "REVOKE_GRANT" -> putGrant(record.sequence(), grantId(record), null);
      case "SET_NAMESPACE_POLICY" -> policies.put(record.resource(), PolicyModel.of(details));
      default -> putProposal(record, details);
    }
  }

  /** An operation was carried out, and its proposal with it. */
  void carriedOut(AuditRecord record) {
    String used = new AuditRecordDetails(record).proposal();
    if (!used.isEmpty()) {
      proposals.computeIfPresent(PROPOSALS + used, (id, proposal) -> proposal.over());
    }
  }

  /** Why a guarded operation on a key does not have the approvals that its namespace asks for. */
  String clearance(AuditRecord record) {
    return clearance(record, policyOf(record.resource()).needed(record.operation()));
  }

  /** Why a new key cannot be of its algorithm; or "". */
  String refusalOfAlgorithm(AuditRecord record, String algorithm) {
    return policyOf(record.resource()).refusal(algorithm);
  }

  private PolicyModel policyOf(String resource) {
    String[] parts = resource.split("/", 3);
    String namespace = parts[0].equals("namespaces") ? parts[0] + "/" + parts[1] : "";
    return policies.getOrDefault(namespace, PolicyModel.USUAL);
  }

  /** The administrator can always create grants, but may be denied their revocation. */
  private String changeRole(AuditRecord record, AuditRecordDetails details) {
    List<String> before = roles.get(record.resource());
    if (details.text("method").equals("CreateRole")) {
      return before == null ? "" : "ROLE_ALREADY_EXISTS";
    }
    if (before == null) {
      return "ROLE_NOT_FOUND";
    }
    if (details.text("method").equals("DeleteRole")) {
      return grantsAt(record.sequence()).values().stream()
              .anyMatch(grant -> grant.role().equals(record.resource()))
          ? "ROLE_IN_USE"
          : "";
    }
    boolean narrows = !List.of(details.text("permissions").split(",")).containsAll(before);
    boolean mayRevoke =
        grantsAt(record.sequence()).values().stream()
            .filter(grant -> grant.role().equals(record.resource()))
            .allMatch(grant ->
                mayI(record.sequence(), record.principal(), "REVOKE_GRANT", grant.resource()));
    return narrows && !mayRevoke ? "PERMISSION_DENIED" : "";
  }

  private String ungrant(AuditRecord record) {
    GrantModel grant = grantsAt(record.sequence()).get(grantId(record));
    if (grant == null) {
      return "GRANT_NOT_FOUND";
    }
    boolean alone =
        !grant.deny() || mayI(record, grant.opensKeys() ? Denies.ANY_PART : Denies.WHOLE);
    return clearance(record, alone && !grant.permissions().contains("APPROVE_PROPOSAL") ? 0 : 1);
  }

  private String proposal(AuditRecord record, AuditRecordDetails details) {
    ProposalModel proposal = proposals.get(record.resource());
    String change = details.text("change");
    if (change.equals("create")) {
      return proposal == null ? "" : "PROPOSAL_ALREADY_EXISTS";
    }
    if (proposal == null) {
      return "PROPOSAL_NOT_FOUND";
    }
    return change.equals("approve")
        ? proposal.approval(record.principal(), record.timeMs())
        : proposal.uselessness(record.timeMs());
  }

  /** Why an operation does not have the approvals it needs; or "". */
  private String clearance(AuditRecord record, int needed) {
    String id = new AuditRecordDetails(record).proposal();
    if (id.isEmpty()) {
      return needed == 0 ? "" : "APPROVAL_REQUIRED";
    }
    ProposalModel proposal = proposals.get(PROPOSALS + id);
    if (proposal == null) {
      return "PROPOSAL_NOT_FOUND";
    }
    if (!proposal.proposer().equals(record.principal())
        || !proposal.target().equals(target(record))) {
      return "PROPOSAL_MISMATCH";
    }
    String useless = proposal.uselessness(record.timeMs());
    if (!useless.isEmpty()) {
      return useless;
    }
    long agreed =
        proposal.approvers().stream()
            .filter(who ->
                mayI(
                    record.sequence(),
                    who,
                    "APPROVE_PROPOSAL",
                    proposal.scope(),
                    deniesFor(record.sequence(), proposal.target())))
            .count();
    return agreed >= Math.max(needed, proposal.required()) ? "" : "APPROVALS_MISSING";
  }

  private static String target(AuditRecord record) {
    String version = record.version() == 0 ? "" : "/versions/" + record.version();
    return target(record.operation(), record.resource() + version, new AuditRecordDetails(record));
  }

  private static String target(String operation, String resource, AuditRecordDetails details) {
    String target = operation + " " + resource;
    return operation.equals("SET_NAMESPACE_POLICY")
        ? target + " " + PolicyModel.of(details)
        : target;
  }

  private void putProposal(AuditRecord record, AuditRecordDetails details) {
    String id = record.resource();
    switch (details.text("change")) {
      case "create" -> {
        String operation = details.text("proposed_operation");
        String resource = details.text("proposed_resource");
        PolicyModel policy = policyOf(resource);
        long lifetimeMs = Math.min(ProposalRequests.lifetimeOf(id).toMillis(), policy.lifetimeMs());
        proposals.put(
            id,
            new ProposalModel(
                target(operation, resource, details),
                scope(resource),
                record.principal(),
                policy.needed(operation),
                record.timeMs() + lifetimeMs,
                List.of(),
                false));
      }
      case "approve" ->
          proposals.computeIfPresent(
              id, (same, proposal) -> proposal.approvedBy(record.principal()));
      default -> proposals.computeIfPresent(id, (same, proposal) -> proposal.over());
    }
  }

  /** What a grant must cover so that somebody may propose something about a resource. */
  private static String scope(String resource) {
    if (resource.contains("/keys/")) {
      return resource.split("/versions/", 2)[0];
    }
    return resource.startsWith("namespaces/") ? resource + "/keys/*" : "*";
  }

  private String permissionOf(AuditRecord record) {
    AuditRecordDetails details = new AuditRecordDetails(record);
    if (ReferenceModel.isNeededImage(record)) {
      return details.text("made_for");
    }

    if (!details.text("change").equals("withdraw")) {
      return record.operation();
    }
    ProposalModel proposal = proposals.get(record.resource());
    return proposal != null && proposal.proposer().equals(record.principal())
        ? "CREATE_PROPOSAL"
        : "APPROVE_PROPOSAL";
  }

  private String scopeOf(AuditRecord record) {
    AuditRecordDetails details = new AuditRecordDetails(record);
    switch (record.operation()) {
      case "CREATE_GRANT" -> {
        return details.text("resource");
      }
      case "REVOKE_GRANT" -> {
        GrantModel grant = grantsAt(record.sequence()).get(grantId(record));
        return grant == null ? "*" : grant.resource();
      }
      case "CREATE_PROPOSAL", "APPROVE_PROPOSAL" -> {
        if (details.text("change").equals("create")) {
          return scope(details.text("proposed_resource"));
        }
        ProposalModel proposal = proposals.get(record.resource());
        return proposal == null ? "*" : proposal.scope();
      }
      case "SET_NAMESPACE_POLICY", "CHANGE_ALIASES", "CHANGE_NAMESPACES" -> {
        return scope(record.resource());
      }
      default -> {
        return record.resource();
      }
    }
  }

  private void putGrant(long seq, String id, @Nullable GrantModel grant) {
    Map<String, GrantModel> next = new TreeMap<>(grantsAt(seq));
    if (grant == null) {
      next.remove(id);
      counts.remove(id);
    } else {
      next.put(id, grant);
    }
    grants.put(seq, next);
  }

  private Map<String, GrantModel> grantsAt(long seq) {
    return grants.floorEntry(seq).getValue();
  }

  private static String grantId(AuditRecord record) {
    return record.resource().substring(GRANTS.length());
  }
}
