// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.audit.LostChange;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.credential.CredentialCommand;
import io.quorumkeep.node.domain.credential.CredentialEvent;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.domain.credential.TokenFilter;
import io.quorumkeep.node.domain.governance.GovernanceEvent;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.policy.AssociatedField;
import io.quorumkeep.node.domain.policy.Conditions;
import io.quorumkeep.node.domain.policy.DailyUses;
import io.quorumkeep.node.domain.policy.Effect;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.Network;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PolicyRules;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.policy.WeeklyHours;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Repeats for a restore what was lost of grants, logins, policies, proposals and the seal. */
final class RestoredAccess {
  private static final String WHY = "repeated by a restore";

  private final LiveState state;
  private final EntryWork work;
  private final RestoreEntry.Recorder recorder;
  private final Principal principal;
  private final boolean wasSealed;

  /** The denies that were repeated: the id that each has now, by the one that it had. */
  private final Map<String, String> denies = new TreeMap<>();

  /** When credentials expired in the restored state. A trail cannot extend that. */
  private final Map<String, Instant> expiries = new TreeMap<>();

  RestoredAccess(
      LiveState state, EntryWork work, RestoreEntry.Recorder recorder, Principal principal) {
    this.state = state;
    this.work = work;
    this.recorder = recorder;
    this.principal = principal;
    this.wasSealed = state.seal().inForce();
  }

  Repetition repeat(Permission operation, LostChange change) {
    return switch (operation) {
      case CREATE_GRANT ->
          change.detail("effect").equals(Effect.DENY.name()) ? deny(change) : Repetition.LOST;
      case REVOKE_GRANT -> revokeGrant(change);
      case SET_NAMESPACE_POLICY -> tightenPolicy(change);
      case CREATE_PROPOSAL, APPROVE_PROPOSAL ->
          change.detail("method").equals("WithdrawProposal")
              ? closeProposal(change.id(), change)
              : Repetition.LOST;
      case ISSUE_CREDENTIAL ->
          switch (change.detail("method")) {
            // The new secret is lost, and the old one was to end.
            case "RotateCredential" -> revokeCredential(change);
            case "ProlongCredential" -> shortenCredential(change);
            default -> Repetition.LOST;
          };
      case REVOKE_CREDENTIAL ->
          change.detail("method").equals("RevokeTokens")
              ? revoke(
                  state
                      .logins()
                      .matching(
                          TokenFilter.of(change.detail("issuer"), change.detail("principal"))),
                  change)
              : revokeCredential(change);
      case LOG_IN -> restrictToken(change);
      case END_CUSTODY -> endCustody(change);
      case SEAL -> seal(change);
      case LIFT_SEAL, UNSEAL -> liftSeal(change);
      default -> Repetition.LOST;
    };
  }

  private Repetition deny(LostChange change) {
    String expiry = change.detail("conditions.expire_time");
    Instant expiresAt = expiry.isEmpty() ? null : Instant.parse(expiry);
    if (expiresAt != null && !expiresAt.isAfter(work.now())) {
      return Repetition.NEEDLESS;
    }
    // A deny of the restored state stays, even if the trail revoked it and used its id again.
    String id =
        state.grants().find(change.id()) == null
            ? change.id()
            : "restored-" + change.record().sequence();
    denies.put(change.id(), id);
    return change(
        change,
        new PolicyCommand.Create(
            id,
            new PrincipalPattern(change.detail("principal")),
            new ResourcePattern(change.detail("resource")),
            change.list("permissions", Permission::valueOf),
            Effect.DENY,
            new Conditions(
                expiresAt,
                change.list("conditions.hours", WeeklyHours::parse),
                change.list("conditions.networks", Network::parse),
                change.list("conditions.associated_data", AssociatedField::parse),
                0)));
  }

  private Repetition revokeGrant(LostChange change) {
    String repeated = denies.remove(change.id());
    Grant grant = state.grants().find(repeated == null ? change.id() : repeated);
    if (grant == null) {
      return Repetition.NEEDLESS;
    }
    return grant.effect() == Effect.DENY && repeated == null
        ? Repetition.LOST
        : change(change, new PolicyCommand.Revoke(grant.id()));
  }

  private Repetition change(LostChange change, PolicyCommand command) {
    if (!(PolicyRules.decide(state.grants(), command, work.now(), work.nextSequence(), principal)
        instanceof PolicyRules.Decision.Accepted accepted)) {
      return Repetition.FAILED;
    }
    work.grants().evolve(recorder.repeat(change.record().operation(), change), 0, accepted.event());
    return Repetition.REPEATED;
  }

  /** A policy that is stricter in one point and weaker in another is left to an administrator. */
  private Repetition tightenPolicy(LostChange change) {
    SortedMap<GuardedOperation, Integer> approvals = new TreeMap<>();
    for (String[] needed : change.list("approvals", text -> text.split("=", 2))) {
      approvals.put(GuardedOperation.valueOf(needed[0]), Integer.valueOf(needed[1]));
    }
    NamespacePolicy before = state.policy(change.id());
    NamespacePolicy after =
        new NamespacePolicy(
            change.detail("algorithms").equals("all")
                ? List.of()
                : change.list("algorithms", KeyAlgorithm::valueOf),
            Math.toIntExact(change.number("minimum_strength_bits")),
            approvals,
            Duration.parse(change.detail("proposal_lifetime")));
    if (before.isLoweredBy(after)) {
      return after.isLoweredBy(before) ? Repetition.FAILED : Repetition.LOST;
    }
    work.governance()
        .evolve(
            recorder.repeat(change.record().operation(), change),
            0,
            new GovernanceEvent.NamespacePolicySet(change.id(), work.now(), before, after, WHY));
    return Repetition.REPEATED;
  }

  /** A proposal that was withdrawn or used up must not clear another request. */
  Repetition closeProposal(String id, LostChange change) {
    Proposal proposal = state.proposal(id);
    if (proposal == null
        || proposal.closing() != null
        || !work.now().isBefore(proposal.expiresAt())) {
      return Repetition.NEEDLESS;
    }
    List<Detail> details = new ArrayList<>(StateDetails.of("withdraw", proposal));
    details.add(RestoreEntry.repeats(change));
    work.governance()
        .evolve(
            recorder.write(Permission.APPROVE_PROPOSAL.name(), "proposals/" + id, 0, details),
            0,
            new GovernanceEvent.ProposalWithdrawn(id, work.now(), principal, WHY));
    return Repetition.REPEATED;
  }

  private Repetition revokeCredential(LostChange change) {
    Credential credential = state.logins().credential(change.id());
    boolean previousOnly = change.detail("previous_only").equals("true");
    if (credential == null || (previousOnly && credential.previous() == null)) {
      return Repetition.NEEDLESS;
    }
    work.credentials()
        .evolve(
            recorder.repeat(Permission.REVOKE_CREDENTIAL.name(), change),
            0,
            new CredentialEvent.CredentialRevoked(change.id(), work.now(), previousOnly));
    return Repetition.REPEATED;
  }

  /** A new lifetime counts from the request, so it can end earlier than the old one. */
  private Repetition shortenCredential(LostChange change) {
    Credential credential = state.logins().credential(change.id());
    if (credential == null) {
      return Repetition.NEEDLESS;
    }
    Instant latest = expiries.computeIfAbsent(change.id(), id -> credential.expiresAt());
    Duration lifetime =
        Objects.requireNonNullElse(change.duration("lifetime"), CredentialCommand.USUAL_LIFETIME);
    Instant asked = change.time().plus(lifetime);
    Instant end = asked.isBefore(latest) ? asked : latest;
    if (end.equals(credential.expiresAt())) {
      return Repetition.LOST;
    }
    work.credentials()
        .evolve(
            recorder.repeat(change.record().operation(), change),
            0,
            new CredentialEvent.CredentialProlonged(change.id(), work.now(), end));
    return Repetition.REPEATED;
  }

  /** Repeats the revocation of one token, or a renewal that shortened it. */
  private Repetition restrictToken(LostChange change) {
    String id = change.detail(change.detail("token_id").isEmpty() ? "token" : "token_id");
    LoginToken token = state.logins().token(id);
    if (token == null) {
      return Repetition.NEEDLESS;
    }
    if (!change.detail("method").equals("RenewToken")) {
      return revoke(List.of(token), change);
    }
    LoginToken renewed =
        token.renewed(change.duration("lifetime"), change.time(), token.expiresAt());
    if (renewed.expiresAt().equals(token.expiresAt())) {
      return Repetition.NEEDLESS;
    }
    var unused = recorder.repeat(change.record().operation(), change);
    state.logins().put(renewed);
    return Repetition.REPEATED;
  }

  /** Counts today's lost uses against the daily limit of a grant. */
  void count(String grantId, DailyUses lost) {
    if (state.grants().find(grantId) != null && lost.on(work.now()) > 0) {
      var unused = state.grantCounts().count(grantId, lost.count(), work.now());
    }
  }

  private Repetition revoke(List<LoginToken> tokens, LostChange change) {
    if (tokens.isEmpty()) {
      return Repetition.NEEDLESS;
    }
    var unused = recorder.repeat(change.record().operation(), change);
    tokens.forEach(state.logins()::remove);
    return Repetition.REPEATED;
  }

  private Repetition endCustody(LostChange change) {
    // The number of a lost acceptance will belong to another record.
    if (change.number("acceptance") > state.facts().auditHead().sequence()) {
      return Repetition.NEEDLESS;
    }
    var unused = recorder.repeat(change.record().operation(), change);
    work.keepLastRecord();
    return Repetition.REPEATED;
  }

  private Repetition seal(LostChange change) {
    if (state.seal().inForce()) {
      return Repetition.NEEDLESS;
    }
    work.cluster()
        .put(
            new ClusterSeal(
                recorder.repeat(Permission.SEAL.name(), change), /* inForce= */ true, work.now()));
    return Repetition.REPEATED;
  }

  private Repetition liftSeal(LostChange change) {
    if (wasSealed || !state.seal().inForce()) {
      return wasSealed ? Repetition.LOST : Repetition.NEEDLESS;
    }
    var unused = recorder.repeat(Permission.LIFT_SEAL.name(), change);
    work.cluster().put(state.seal().lifted());
    return Repetition.REPEATED;
  }
}
