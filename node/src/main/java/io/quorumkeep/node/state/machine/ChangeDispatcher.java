// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.Restore;
import io.quorumkeep.node.domain.TableLimit;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.checks.ChangeChecks;
import io.quorumkeep.node.domain.erasure.ErasureDecision;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.governance.ApprovalStatus;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.key.AliasChange;
import io.quorumkeep.node.domain.key.AliasChanged;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyDecision;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.LostName;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.domain.policy.Denial;
import io.quorumkeep.node.domain.policy.GrantSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches each requested change to the rules for its kind: authorization, approvals and effect.
 * Nothing happens here.
 *
 * @param grants as they hold for this request
 * @param isRepeated whether the same request was allowed before, and used its proposal up then
 * @param anotherRecord writes one more record of this request, and returns its sequence
 */
record ChangeDispatcher(
    WorkingState state,
    EntryWriteSet work,
    ApprovalChecker approvals,
    GrantSet grants,
    ParsedRequest.Subject subject,
    Principal principal,
    LoginHandler logins,
    boolean isRepeated,
    LongSupplier anotherRecord)
    implements ParsedRequest.Cases<Verdict> {

  @Override
  public Verdict changeKey(ParsedRequest.ChangeKey change) {
    KeyCommand asked = change.command();
    String name = asked.name().toString();
    for (Permission permission : permissions(asked)) {
      if (!grants.allow(principal, permission, name)) {
        return notPermitted(permission, name);
      }
    }
    ApprovalStatus approvalStatus = approvals.clear(asked, subject.permission(), principal);
    if (approvalStatus instanceof ApprovalStatus.Refused refused) {
      return Verdict.refused(refused.rejection());
    }
    KeyDecision decision = checks().decide(asked, principal, isAwsEdit(asked));
    if (decision instanceof KeyDecision.Rejected rejected) {
      return Verdict.refused(rejected.rejection());
    }
    List<KeyEvent> events = ((KeyDecision.Accepted) decision).events();
    KeyVersion version = state.versionOf(state.key(asked.name()), asked.version());
    List<Detail> details = new ArrayList<>(AuditDetails.ofAttributes(version, events));
    if (Feature.RECORDED_KMIP_LIFECYCLE.isEnabledAt(state.featureLevel())) {
      details.addAll(AuditDetails.ofLifecycle(version, events));
    }
    if (asked instanceof KeyCommand.RecoverFromBackup recover && recover.keepsProposal()) {
      details.addAll(approvals.approvers(approvalStatus));
      approvalStatus = ApprovalStatus.Cleared.FREE;
    }
    return new Verdict(
        null,
        details,
        events.get(0).version(),
        approvalStatus,
        sequence -> {
          work.keys().evolve(sequence, events);
          work.keys().accepted(asked);
          return new Verdict.Left(events.size(), state.existing(asked.name()));
        });
  }

  private ChangeChecks checks() {
    return new ChangeChecks(
        new EntryChangeState(state, work.keys()), work.offsite().rule(), work.now());
  }

  /** AWS freezes a key that is pending deletion. Its adapter cannot see that without GET_KEY. */
  private boolean isAwsEdit(KeyCommand asked) {
    return Feature.AWS_DELETION_FREEZE.isEnabledAt(state.featureLevel())
        && logins.origin().front().equals("aws")
        && (asked instanceof KeyCommand.Suspend
            || asked instanceof KeyCommand.Reactivate
            || asked instanceof KeyCommand.Update);
  }

  private List<Permission> permissions(KeyCommand asked) {
    // An escrow copy that another change needs is made under the right to that change.
    Permission permission =
        asked instanceof KeyCommand.Archive archive ? archive.permission() : subject.permission();
    return Stream.concat(Stream.of(permission), asked.furtherPermissions().stream()).toList();
  }

  /** A deny of one key keeps aliases from being led to it, and away from it. */
  @Override
  public Verdict changeAlias(ParsedRequest.ChangeAlias change) {
    if (!mayI()) {
      return notPermitted();
    }
    AliasChange asked = change.command();
    KeyName before = state.aliases().get(asked.name());
    KeyName after = asked.key();
    for (KeyName key : checks().keysOf(asked)) {
      if (!grants.allow(principal, subject.permission(), key.toString())) {
        return Verdict.notPermitted(
            state, grants.denial(principal, subject.permission(), key.toString()), List.of());
      }
    }
    Rejection refusal = checks().refusal(asked, principal);
    String owner = TableLimit.owner(state.featureLevel(), principal);
    boolean hasEvents = Feature.ALIAS_EVENTS.isEnabledAt(state.featureLevel());
    return refusal != null
        ? Verdict.refused(refusal)
        : Verdict.accepted(
            ApprovalStatus.Cleared.FREE,
            before == null ? List.of() : List.of(new Detail("old_key_id", before.key())),
            sequence -> {
              state.aliases().put(asked.name(), after, asked.managedBy(), owner);
              if (hasEvents) {
                work.events()
                    .add(
                        sequence,
                        0,
                        new AliasChanged(
                            asked.name().namespace(),
                            asked.name().id(),
                            work.now(),
                            principal,
                            after == null ? "" : after.key(),
                            asked.managedBy(),
                            owner));
              }
              return new Verdict.Left(hasEvents ? 1 : 0, null);
            });
  }

  @Override
  public Verdict changeNamespace(ParsedRequest.ChangeNamespace change) {
    return mayI() ? state.namespaces().evaluate(change, principal, work) : notPermitted();
  }

  @Override
  public Verdict changeGrants(ParsedRequest.ChangeGrants change) {
    return new GrantHandler(state, work, approvals, grants, principal).evaluate(change.command());
  }

  @Override
  public Verdict changeRole(ParsedRequest.ChangeRole change) {
    return mayI()
        ? new GrantHandler(state, work, approvals, grants, principal).evaluate(change.command())
        : notPermitted();
  }

  @Override
  public Verdict govern(ParsedRequest.Govern change) {
    return new GovernanceHandler(state, work, approvals, principal, logins.origin().account())
        .evaluate(change.command());
  }

  @Override
  public Verdict changeTrust(ParsedRequest.ChangeTrust change) {
    return mayI()
        ? new TrustHandler(state, work, principal).evaluate(change, logins.origin())
        : notPermitted();
  }

  @Override
  public Verdict changeOffsite(ParsedRequest.ChangeOffsite change) {
    return mayI()
        ? new OffsiteHandler(state, work, approvals, principal).evaluate(change.command())
        : notPermitted();
  }

  @Override
  public Verdict changeCredential(ParsedRequest.ChangeCredential change) {
    return new CredentialHandler(state, work, grants, principal).evaluate(change.command());
  }

  @Override
  public Verdict changeToken(ParsedRequest.ChangeToken change) {
    return logins.evaluate(change.command());
  }

  @Override
  public Verdict startErasure(ParsedRequest.StartErasure start) {
    if (!mayI()) {
      return notPermitted();
    }
    ErasureStepVersions seen = work.erasure().versionsFor(start.command());
    ErasureDecision decision = work.erasure().decide(start.command(), principal, seen);
    return decision instanceof ErasureDecision.Accepted accepted
        ? Verdict.accepted(
            ApprovalStatus.Cleared.FREE,
            List.of(),
            sequence -> {
              work.erasure().evolve(sequence, accepted.events(), seen);
              return new Verdict.Left(accepted.events().size(), null);
            })
        : Verdict.refused(((ErasureDecision.Rejected) decision).rejection());
  }

  @Override
  public Verdict raiseFeatureLevel(ParsedRequest.RaiseFeatureLevel raise) {
    if (!mayI()) {
      return notPermitted();
    }
    Features features = state.features();
    int level = raise.level() == 0 ? features.sharedBy(raise.members()) : raise.level();
    Rejection refusal = features.refusal(level, raise.members());
    return refusal != null
        ? Verdict.refused(refusal)
        : Verdict.accepted(
            ApprovalStatus.Cleared.FREE,
            List.of(new Detail("from", Integer.toString(features.level()))),
            sequence -> {
              int events =
                  new FeatureLevelHandler(state, work)
                      .change(sequence, features.at(level), anotherRecord);
              return new Verdict.Left(events, null);
            });
  }

  @Override
  public Verdict addMember(ParsedRequest.AddMember add) {
    return change(
        state.membership().invite(add.node(), add.listener(), add.replaces(), add.members()));
  }

  @Override
  public Verdict removeMember(ParsedRequest.RemoveMember remove) {
    return change(state.membership().dismiss(remove.node(), remove.members()));
  }

  private Verdict change(Membership.Change change) {
    if (!mayI()) {
      return notPermitted();
    }
    Rejection refusal = change.rejection();
    return refusal != null
        ? Verdict.refused(refusal)
        : Verdict.accepted(
            ApprovalStatus.Cleared.FREE,
            List.of(),
            sequence -> {
              work.cluster().put(change.after());
              return new Verdict.Left(0, null);
            });
  }

  @Override
  public Verdict acceptLoss(ParsedRequest.AcceptLoss accept) {
    if (!mayI()) {
      return notPermitted();
    }
    List<Restore> restores = state.ancestors().restores();
    if (restores.isEmpty()) {
      return Verdict.refused(
          new Rejection(
              RejectionReason.INVALID_ARGUMENT, "the cluster has no loss on record to accept"));
    }
    if (!accept.deletedCluster().isEmpty()
        && restores.stream()
            .noneMatch(each ->
                each.formerClusterId().equals(accept.deletedCluster())
                    && (accept.takesOver() || each.cloneSources().isEmpty()))) {
      return Verdict.refused(
          new Rejection(
              RejectionReason.INVALID_ARGUMENT,
              "this cluster has not taken the place of " + accept.deletedCluster()));
    }
    if (!accept.deletedCluster().isEmpty()
        && !accept.takesOver()
        && state.ancestors().hasUnknownLoss()) {
      return Verdict.refused(
          new Rejection(
              RejectionReason.INVALID_ARGUMENT, "first accept the loss, in a request of its own"));
    }
    for (LostName name : accept.released()) {
      if (!work.keys().lostNames().isReserved(name)) {
        return Verdict.refused(
            new Rejection(
                RejectionReason.INVALID_ARGUMENT, "no restore has reserved the Name " + name));
      }
    }
    return Verdict.accepted(
        ApprovalStatus.Cleared.FREE,
        AuditDetails.ofLoss(restores.get(restores.size() - 1)),
        sequence -> {
          state.put(
              state.ancestors().accepted(sequence, accept.takesOver(), accept.deletedCluster()));
          work.keys().lostNames().release(accept.released());
          return new Verdict.Left(0, null);
        });
  }

  @Override
  public Verdict seal(ParsedRequest.Seal seal) {
    return mayI()
        ? sealing(sequence ->
            state.seal().inForce()
                ? state.seal()
                : new ClusterSeal(sequence, /* inForce= */ true, work.now()))
        : notPermitted();
  }

  /** Shares lift the seal that was in force when the last was entered, and none that came later. */
  @Override
  public Verdict liftSeal(ParsedRequest.LiftSeal lift) {
    boolean lifts = lift.byShares() == 0 || lift.byShares() == state.seal().order();
    return lift.byShares() == 0 && !mayI()
        ? notPermitted()
        : sealing(sequence -> lifts ? state.seal().lifted() : state.seal());
  }

  private Verdict sealing(LongFunction<ClusterSeal> next) {
    return Verdict.accepted(
        ApprovalStatus.Cleared.FREE,
        List.of(),
        sequence -> {
          work.cluster().put(next.apply(sequence));
          return new Verdict.Left(0, null);
        });
  }

  @Override
  public Verdict read(ParsedRequest.Read read) {
    if (!new Visibility(grants, principal, state.featureLevel())
        .mayRead(subject.permission(), subject.scope())) {
      return notPermitted();
    }
    ApprovalStatus approvalStatus =
        isRepeated ? ApprovalStatus.Cleared.FREE : approvals.clear(read, subject, principal);
    return approvalStatus instanceof ApprovalStatus.Refused refused
        ? Verdict.refused(refused.rejection())
        : Verdict.allowed(approvalStatus);
  }

  @Override
  public Verdict search(ParsedRequest.Search search) {
    Verdict read = read(ParsedRequest.Read.FREE);
    if (read.rejection() != null || !Feature.LOST_NAMES.isEnabledAt(state.featureLevel())) {
      return read;
    }
    List<Detail> details = new ArrayList<>(AuditDetails.ofSearch(search.attributes()));
    Rejection refusal = checks().refusalOfSearch(search.namespace(), search.attributes());
    if (refusal != null) {
      return Verdict.refused(refusal, details);
    }
    List<String> names = VersionAttribute.namesIn(search.attributes());
    if (!names.isEmpty()) {
      boolean exists = names.stream().allMatch(name -> checks().isHeld(search.namespace(), name));
      details.add(new Detail("name_exists", Boolean.toString(exists)));
    }
    return Verdict.accepted(read.clearance(), details, Verdict.NO_EFFECT);
  }

  @Override
  public Verdict happened(ParsedRequest.Happened happened) {
    return Verdict.allowed(ApprovalStatus.Cleared.FREE);
  }

  @Override
  public Verdict testify(ParsedRequest.Testify testify) {
    if (!mayI()) {
      return notPermitted();
    }
    if (testify.ends() != 0 && !isAcceptance(state.keptRecord(testify.ends()))) {
      return Verdict.refused(
          new Rejection(
              RejectionReason.INVALID_ARGUMENT,
              "record " + testify.ends() + " is not the acceptance of a custodian"));
    }
    return Verdict.accepted(
        ApprovalStatus.Cleared.FREE,
        List.of(),
        sequence -> {
          if (testify.kept()) {
            work.keepLastRecord();
          }
          return new Verdict.Left(0, null);
        });
  }

  private static boolean isAcceptance(@Nullable AuditRecord record) {
    return record != null && record.operation().equals(Permission.ACCEPT_CUSTODY.name());
  }

  @Override
  public Verdict unreadable(ParsedRequest.Unreadable unreadable) {
    return Verdict.refused(unreadable.rejection());
  }

  private boolean mayI() {
    return grants.allow(principal, subject.permission(), subject.scope());
  }

  private Verdict notPermitted() {
    return notPermitted(subject.permission(), subject.scope());
  }

  private Verdict notPermitted(Permission permission, String named) {
    Denial denial = grants.denial(principal, permission, named);
    return Verdict.refused(denial.rejectionOn(named), denial.details(state.featureLevel()));
  }
}
