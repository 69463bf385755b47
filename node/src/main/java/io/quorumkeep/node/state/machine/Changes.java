// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.Restore;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.Intent;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.node.domain.credential.CredentialKey;
import io.quorumkeep.node.domain.erasure.ErasureDecision;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.governance.Clearance;
import io.quorumkeep.node.domain.governance.Sight;
import io.quorumkeep.node.domain.key.AliasChange;
import io.quorumkeep.node.domain.key.AliasChanged;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyDecider;
import io.quorumkeep.node.domain.key.KeyDecision;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.domain.policy.Denial;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantAuthority;
import io.quorumkeep.node.domain.policy.Grants;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import io.quorumkeep.node.domain.policy.PolicyRules;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges what requests want, each kind by its own rules: may the principal, did others approve, and
 * what would happen. Nothing happens here.
 *
 * @param grants as they hold for this request
 * @param isRepeated whether the same request was allowed before, and used its proposal up then
 */
record Changes(
    LiveState state,
    EntryWork work,
    Approvals approvals,
    Grants grants,
    Intent.Subject subject,
    Principal principal,
    LoginJudge logins,
    boolean isRepeated)
    implements Intent.Cases<Judgement> {
  static final Rejection EPOCH_STALE =
      new Rejection(Reason.EPOCH_STALE, "the epoch changed while the material was being wrapped");

  private static final int AWS_FREEZE_SINCE = 11;
  private static final Rejection PENDING_DELETION =
      new Rejection(Reason.DESTRUCTION_SCHEDULED, "the key is pending deletion; cancel that first");
  private static final Rejection NAME_LOST =
      new Rejection(
          Reason.KEY_ALREADY_EXISTS,
          "a key with this name was lost in a restore; choose another name");

  @Override
  public Judgement changeKey(Intent.ChangeKey change) {
    KeyCommand asked = change.command();
    String name = asked.name().toString();
    for (Permission permission : permissions(asked)) {
      if (!grants.allow(principal, permission, name)) {
        return notPermitted(grants.denial(principal, permission, name));
      }
    }
    Clearance clearance = approvals.clear(asked, subject.permission(), principal);
    if (clearance instanceof Clearance.Refused refused) {
      return Judgement.refused(refused.rejection());
    }
    Key key = state.key(asked.name());
    if (CheckpointKey.forbids(asked, key, state.features().rules())) {
      return Judgement.refused(CheckpointKey.RESERVED);
    }
    if (CredentialKey.forbids(asked, key, state.features().rules())) {
      return Judgement.refused(CredentialKey.RESERVED);
    }
    if (key != null && key.schedule().destruction() != null && isAwsEdit(asked)) {
      return Judgement.refused(PENDING_DELETION);
    }
    KeyVersion version = state.versionOf(key, asked.version());
    if (key == null && asked instanceof KeyCommand.Create && state.isLost(asked.name())) {
      return Judgement.refused(NAME_LOST);
    }
    KeyDecision decision =
        KeyDecider.decide(key, version, asked, work.now(), principal, state.versionsLost(key));
    if (decision instanceof KeyDecision.Rejected rejected) {
      return Judgement.refused(rejected.rejection());
    }
    List<KeyEvent> events = ((KeyDecision.Accepted) decision).events();
    if (!work.keys().isOfThisEpoch(events)) {
      return Judgement.refused(EPOCH_STALE);
    }
    return new Judgement(
        null,
        List.of(),
        events.get(0).version(),
        clearance,
        sequence -> {
          work.keys().evolve(sequence, events);
          work.keys().accepted(asked);
          return new Judgement.Left(events.size(), state.existing(asked.name()));
        });
  }

  /** AWS freezes a key that is pending deletion. Its adapter cannot see that without GET_KEY. */
  private boolean isAwsEdit(KeyCommand asked) {
    return state.features().rules() >= AWS_FREEZE_SINCE
        && logins.origin().front().equals("aws")
        && (asked instanceof KeyCommand.Suspend
            || asked instanceof KeyCommand.Reactivate
            || asked instanceof KeyCommand.Update);
  }

  private List<Permission> permissions(KeyCommand asked) {
    // An image that another change needs is made under the right to that change.
    Permission permission =
        asked instanceof KeyCommand.Archive archive ? archive.permission() : subject.permission();
    return Stream.concat(Stream.of(permission), asked.furtherPermissions().stream()).toList();
  }

  /** A deny of one key keeps aliases from being led to it, and away from it. */
  @Override
  public Judgement changeAlias(Intent.ChangeAlias change) {
    if (!mayI()) {
      return notPermitted();
    }
    AliasChange asked = change.command();
    KeyName before = state.aliases().get(asked.name());
    KeyName after = asked.key();
    for (KeyName key : Stream.of(before, after).filter(Objects::nonNull).toList()) {
      if (!grants.allow(principal, subject.permission(), key.toString())) {
        return notPermitted(grants.denial(principal, subject.permission(), key.toString()));
      }
    }
    Rejection refusal =
        asked.refusal(
            before == null ? null : state.existing(before),
            after == null ? null : state.key(after));
    boolean hasEvents = state.features().rules() >= AliasChanged.SINCE;
    if (refusal == null
        && hasEvents
        && before == null
        && state.aliases().count(asked.name().namespace()) >= AliasChange.MAX_IN_NAMESPACE) {
      refusal = AliasChange.TOO_MANY;
    }
    return refusal != null
        ? Judgement.refused(refusal)
        : Judgement.accepted(
            Clearance.Cleared.FREE,
            before == null ? List.of() : List.of(new Detail("old_key_id", before.key())),
            sequence -> {
              state.aliases().put(asked.name(), after);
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
                            after == null ? "" : after.key()));
              }
              return new Judgement.Left(hasEvents ? 1 : 0, null);
            });
  }

  @Override
  public Judgement changeGrants(Intent.ChangeGrants change) {
    PolicyCommand asked = change.command();
    GrantAuthority authority = GrantAuthority.of(grants, asked, principal);
    if (authority == GrantAuthority.NONE) {
      return notPermitted(GrantAuthority.denial(grants, asked, principal));
    }
    Clearance clearance = approvals.clear(asked, authority, principal);
    if (clearance instanceof Clearance.Refused refused) {
      return Judgement.refused(refused.rejection());
    }
    Grant expired =
        state.features().rules() < PolicyRules.EVICTION_SINCE
            ? null
            : PolicyRules.givingWay(grants, asked, work.now());
    PolicyRules.Decision decision =
        PolicyRules.decide(
            expired == null ? grants : grants.without(expired.id()),
            asked,
            work.now(),
            work.nextSequence(),
            principal);
    if (decision instanceof PolicyRules.Decision.Rejected rejected) {
      return Judgement.refused(rejected.rejection());
    }
    PolicyRules.Decision.Accepted accepted = (PolicyRules.Decision.Accepted) decision;
    List<Detail> details =
        asked instanceof PolicyCommand.Revoke
            ? StateDetails.ofRevoked(accepted.grant())
            : expired == null
                ? List.of()
                : List.of(new Detail("evicted_grant", "grants/" + expired.id()));
    return Judgement.accepted(
        clearance,
        details,
        sequence -> {
          int events = 0;
          if (expired != null) {
            work.grants()
                .evolve(sequence, events++, new PolicyEvent.GrantRevoked(expired.id(), work.now()));
          }
          work.grants().evolve(sequence, events++, accepted.event());
          return new Judgement.Left(events, accepted.grant());
        });
  }

  @Override
  public Judgement govern(Intent.Govern change) {
    return new GovernanceJudge(state, work, approvals, principal).judge(change.command());
  }

  @Override
  public Judgement changeCredential(Intent.ChangeCredential change) {
    return new CredentialJudge(state, work, grants, principal).judge(change.command());
  }

  @Override
  public Judgement changeToken(Intent.ChangeToken change) {
    return logins.judge(change.command());
  }

  @Override
  public Judgement startErasure(Intent.StartErasure start) {
    if (!mayI()) {
      return notPermitted();
    }
    StepVersions seen = work.erasure().versionsFor(start.command());
    ErasureDecision decision = work.erasure().decide(start.command(), principal, seen);
    return decision instanceof ErasureDecision.Accepted accepted
        ? Judgement.accepted(
            Clearance.Cleared.FREE,
            List.of(),
            sequence -> {
              work.erasure().evolve(sequence, accepted.events(), seen);
              return new Judgement.Left(accepted.events().size(), null);
            })
        : Judgement.refused(((ErasureDecision.Rejected) decision).rejection());
  }

  @Override
  public Judgement raiseFeatureLevel(Intent.RaiseFeatureLevel raise) {
    if (!mayI()) {
      return notPermitted();
    }
    Features features = state.features();
    int level = raise.level() == 0 ? features.sharedBy(raise.members()) : raise.level();
    Rejection refusal = features.refusal(level, raise.members());
    return refusal != null
        ? Judgement.refused(refusal)
        : Judgement.accepted(
            Clearance.Cleared.FREE,
            List.of(new Detail("from", Integer.toString(features.level()))),
            sequence -> {
              int events = new FeatureLevels(state, work).change(sequence, features.at(level));
              return new Judgement.Left(events, null);
            });
  }

  @Override
  public Judgement addMember(Intent.AddMember add) {
    return change(
        state.membership().invite(add.node(), add.listener(), add.replaces(), add.members()));
  }

  @Override
  public Judgement removeMember(Intent.RemoveMember remove) {
    return change(state.membership().dismiss(remove.node(), remove.members()));
  }

  private Judgement change(Membership.Change change) {
    if (!mayI()) {
      return notPermitted();
    }
    Rejection refusal = change.rejection();
    return refusal != null
        ? Judgement.refused(refusal)
        : Judgement.accepted(
            Clearance.Cleared.FREE,
            List.of(),
            sequence -> {
              work.cluster().put(change.after());
              return new Judgement.Left(0, null);
            });
  }

  @Override
  public Judgement acceptLoss(Intent.AcceptLoss accept) {
    if (!mayI()) {
      return notPermitted();
    }
    List<Restore> restores = state.ancestors().restores();
    if (restores.isEmpty()) {
      return Judgement.refused(
          new Rejection(Reason.INVALID_ARGUMENT, "the cluster has no loss on record to accept"));
    }
    return Judgement.accepted(
        Clearance.Cleared.FREE,
        StateDetails.ofLoss(restores.get(restores.size() - 1)),
        sequence -> {
          state.put(state.ancestors().accepted(sequence));
          return new Judgement.Left(0, null);
        });
  }

  @Override
  public Judgement seal(Intent.Seal seal) {
    return mayI()
        ? sealing(
            sequence ->
                state.seal().inForce()
                    ? state.seal()
                    : new ClusterSeal(sequence, /* inForce= */ true, work.now()))
        : notPermitted();
  }

  /** Shares lift the seal that was in force when the last was entered, and none that came later. */
  @Override
  public Judgement liftSeal(Intent.LiftSeal lift) {
    boolean lifts = lift.byShares() == 0 || lift.byShares() == state.seal().order();
    return lift.byShares() == 0 && !mayI()
        ? notPermitted()
        : sealing(sequence -> lifts ? state.seal().lifted() : state.seal());
  }

  private Judgement sealing(LongFunction<ClusterSeal> next) {
    return Judgement.accepted(
        Clearance.Cleared.FREE,
        List.of(),
        sequence -> {
          work.cluster().put(next.apply(sequence));
          return new Judgement.Left(0, null);
        });
  }

  @Override
  public Judgement read(Intent.Read read) {
    if (!new Sight(grants, principal).mayRead(subject.permission(), subject.scope())) {
      return notPermitted();
    }
    Clearance clearance =
        isRepeated ? Clearance.Cleared.FREE : approvals.clear(read, subject, principal);
    return clearance instanceof Clearance.Refused refused
        ? Judgement.refused(refused.rejection())
        : Judgement.allowed(clearance);
  }

  @Override
  public Judgement happened(Intent.Happened happened) {
    return Judgement.allowed(Clearance.Cleared.FREE);
  }

  @Override
  public Judgement testify(Intent.Testify testify) {
    if (!mayI()) {
      return notPermitted();
    }
    if (testify.ends() != 0 && !isAcceptance(state.keptRecord(testify.ends()))) {
      return Judgement.refused(
          new Rejection(
              Reason.INVALID_ARGUMENT,
              "record " + testify.ends() + " is not the acceptance of a custodian"));
    }
    return Judgement.accepted(
        Clearance.Cleared.FREE,
        List.of(),
        sequence -> {
          if (testify.kept()) {
            work.keepLastRecord();
          }
          return new Judgement.Left(0, null);
        });
  }

  private static boolean isAcceptance(@Nullable AuditRecord record) {
    return record != null && record.operation().equals(Permission.ACCEPT_CUSTODY.name());
  }

  @Override
  public Judgement unreadable(Intent.Unreadable unreadable) {
    return Judgement.refused(unreadable.rejection());
  }

  private boolean mayI() {
    return grants.allow(principal, subject.permission(), subject.scope());
  }

  private Judgement notPermitted() {
    return notPermitted(grants.denial(principal, subject.permission(), subject.scope()));
  }

  private Judgement notPermitted(Denial denial) {
    return Judgement.notPermitted(state, denial, List.of());
  }
}
