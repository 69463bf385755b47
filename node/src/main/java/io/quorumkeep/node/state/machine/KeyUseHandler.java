// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.node.domain.credential.CredentialKey;
import io.quorumkeep.node.domain.credential.LoginLookup;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyDecider;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyTrait;
import io.quorumkeep.node.domain.key.KeyUseRules;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.lease.Lease;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.domain.policy.Denial;
import io.quorumkeep.node.domain.policy.FieldsMet;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.KeyUseContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes and counts key uses. Each use that arrives is evaluated and recorded again, also if
 * its request id came before: after a revocation was acknowledged nothing leaves any more.
 */
final class KeyUseHandler {
  /** Of a use that failed: the audit record by which it was allowed. */
  private static final String ALLOWED_BY = "allowed_by";

  private static final Rejection INPUT_REFUSED =
      new Rejection(
          RejectionReason.INPUT_REFUSED,
          "the input does not belong to this key and version, or was changed");

  static final Rejection SEALED =
      new Rejection(RejectionReason.SEALED, "the cluster was sealed by command");

  private static final Rejection HELD =
      new Rejection(
          RejectionReason.LOSS_NOT_ACCEPTED,
          "the cluster was restored, and serves no key until an administrator accepts"
              + " the loss");

  private static final Rejection NO_MAC_SECRET =
      new Rejection(RejectionReason.KEY_USAGE_FORBIDS, "the key has no MAC secret");

  private final WorkingState state;
  private final EntryWriteSet writes;
  private final AuditRecordWriter records;

  KeyUseHandler(WorkingState state, EntryWriteSet writes, AuditRecordWriter records) {
    this.state = state;
    this.writes = writes;
    this.records = records;
  }

  CommandOutcome evaluate(Command command, CommandBody.Use use) {
    String resource = use.name().toString();
    Key key = state.key(use.name());
    int number = key == null ? use.version() : versionNumber(key, use);
    KeyVersion version = state.versionOf(key, number);
    Principal principal = command.origin().principal();
    Permission permission = use.kind().permission();
    if (state.logins().hasEnded(command.origin(), writes.now())) {
      return rejectEndedLogin(command, use, number);
    }
    GrantSet grants = state.grants().at(writes.now(), command.origin());
    if (grants.lookIntoUses()) {
      FieldsMet met = Objects.requireNonNullElse(use.fieldsMet(), FieldsMet.NOT_COMPARED);
      List<Grant> asking = grants.askingForFields(principal, permission, resource);
      if (!asking.stream().allMatch(met::wasComparedWith)) {
        return CommandOutcome.NOT_JUDGED;
      }
      grants = grants.forUse(new KeyUseContext(uses(use), met::has, state.grantCounts()::get));
    }
    List<Detail> details = AuditedKeyUse.details(use);
    Rejection rejection;
    if (grants.allow(principal, permission, resource)) {
      rejection = rejection(use, grants, principal, key, version);
      if (key != null && state.waiting().size() > 0) {
        rejection = offsiteRejection(use, grants, principal, key, number, rejection);
        details = rejection == null ? withWaiver(key, number, details) : details;
      }
      if (rejection == null) {
        rejection = KeyUseRules.unlessCurrent(use.version(), number);
      }
      Grant counting = rejection == null ? grants.counting(principal, permission, resource) : null;
      if (counting != null) {
        details = count(counting, use, details);
      }
    } else {
      Denial denial = grants.denial(principal, permission, resource);
      rejection = denial.rejectionOn(resource);
      details = Verdict.notPermitted(state, denial, details).details();
    }
    Duration lease = rejection == null ? grantedLease(use) : null;
    details = with(details, lease == null ? null : Lease.detail(lease));
    if (use.variant() != KeyUseVariant.PLAIN && key != null && version != null) {
      details = with(details, AuditedKeyUse.detail(use.variant(), key, version));
    }
    long sequence = records.write(command, permission.name(), resource, number, rejection, details);
    if (rejection != null || key == null) {
      return rejection == null
          ? CommandOutcome.rejected(sequence, Verdict.NOT_PERMITTED)
          : CommandOutcome.rejected(sequence, rejection);
    }
    Usage usage = writes.count(AuditedKeyUse.of(use, new VersionId(key.name(), number)), sequence);
    writes.keys().evolve(sequence, KeyDecider.afterUse(key, number, usage, writes.now()));
    return new CommandOutcome(sequence, null, key, version, null, lease);
  }

  private CommandOutcome rejectEndedLogin(Command command, CommandBody.Use use, int version) {
    String operation = use.kind().permission().name();
    List<Detail> details = AuditedKeyUse.details(use);
    Rejection ended = LoginLookup.ENDED;
    return CommandOutcome.rejected(
        records.write(command, operation, use.name().toString(), version, ended, details), ended);
  }

  private @Nullable Duration grantedLease(CommandBody.Use use) {
    Duration wanted = use.lease();
    return wanted == null ? null : state.policy(use.name().namespace()).leaseFor(wanted);
  }

  private int versionNumber(Key key, CommandBody.Use use) {
    boolean mayBeOlder =
        !use.kind().protects() || key.attributes().versionLimits().olderVersionsProtect();
    return use.version() != 0 && mayBeOlder ? use.version() : current(key, use);
  }

  /** The newest version that is off-site, unless the caller expects the one that waits. */
  private int current(Key key, CommandBody.Use use) {
    return state.waiting().size() == 0 || use.version() == key.currentVersion()
        ? key.currentVersion()
        : writes.offsite().rule().current(key.name(), key.currentVersion());
  }

  /** Applies the off-site rule to what the other rules decided. */
  private @Nullable Rejection offsiteRejection(
      CommandBody.Use use,
      GrantSet grants,
      Principal principal,
      Key key,
      int number,
      @Nullable Rejection decided) {
    if (decided == null) {
      return writes.offsite().rule().blocks(key.name(), number, use.kind())
          ? OffsiteRule.WAITING
          : null;
    }
    boolean successorWouldServe =
        use.version() == 0
            && number != key.currentVersion()
            && rejection(use, grants, principal, key, state.versionOf(key, key.currentVersion()))
                == null;
    return successorWouldServe ? OffsiteRule.ofPreviousVersion(decided) : decided;
  }

  /** Marks the record of an allowed use if only a waiver allowed it. */
  private List<Detail> withWaiver(Key key, int number, List<Detail> details) {
    return state.waiting().find(key.name(), number) == null
        ? details
        : with(details, new Detail("offsite", "waived"));
  }

  private static List<Detail> with(List<Detail> details, @Nullable Detail more) {
    return more == null ? details : Stream.concat(details.stream(), Stream.of(more)).toList();
  }

  private static long uses(CommandBody.Use use) {
    return KeyUseContext.uses(use.kind(), use.operations());
  }

  /** Counts a use against the bound of a grant, and adds that to the details of its record. */
  private List<Detail> count(Grant grant, CommandBody.Use use, List<Detail> details) {
    long today = state.grantCounts().count(grant.id(), uses(use), writes.now());
    List<Detail> all = new ArrayList<>(details);
    all.add(new Detail("counted_by", "grants/" + grant.id()));
    all.add(new Detail("uses_today", Long.toString(today)));
    return all;
  }

  /** Records that a use came to nothing. */
  CommandOutcome fail(Command command, CommandBody.FailedUse failed) {
    KeyName name = failed.name();
    long sequence =
        records.write(
            command,
            failed.kind().permission().name(),
            name == null ? "*" : name.toString(),
            failed.version(),
            INPUT_REFUSED,
            failed.sequence() == 0
                ? List.of()
                : List.of(new Detail(ALLOWED_BY, Long.toString(failed.sequence()))));
    return CommandOutcome.rejected(sequence, INPUT_REFUSED);
  }

  private @Nullable Rejection rejection(
      CommandBody.Use use,
      GrantSet grants,
      Principal principal,
      @Nullable Key key,
      @Nullable KeyVersion version) {
    if (state.seal().inForce()) {
      return SEALED;
    }
    if (state.ancestors().isHeld()) {
      return HELD;
    }
    if (CheckpointKey.forbids(use.name(), use.kind(), state.features().rules())) {
      return CheckpointKey.RESERVED;
    }
    if (CredentialKey.isIt(use.name(), key, state.features().rules())) {
      return CredentialKey.RESERVED;
    }
    boolean mayUseCompromised =
        key != null
            && version != null
            && version.state().orStricter(key.state()) == KeyState.COMPROMISED
            && grants.allow(principal, Permission.RETRIEVE_COMPROMISED_KEY, use.name().toString());
    Rejection rejection =
        KeyUseRules.check(key, version, use.kind(), mayUseCompromised, writes.now());
    if (rejection == null && key != null) {
      rejection = variantRejection(use.variant(), key);
    }
    if (rejection != null || key == null || version == null || !use.kind().protects()) {
      return rejection;
    }
    Usage usage = state.uses().get(new VersionId(key.name(), version.number()));
    return key.attributes().budget().check(usage, use.operations(), use.bytes());
  }

  private @Nullable Rejection variantRejection(KeyUseVariant variant, Key key) {
    return switch (variant) {
      case PLAIN, HEADERLESS -> null;
      case PKCS1 ->
          state
              .policy(key.name().namespace())
              .pkcs1Refusal(key.name().namespace(), key.algorithm());
      case MAC_SECRET -> key.usages().has(KeyTrait.MAC_SECRET) ? null : NO_MAC_SECRET;
    };
  }
}
