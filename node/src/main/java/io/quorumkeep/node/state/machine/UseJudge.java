// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.node.domain.credential.CredentialKey;
import io.quorumkeep.node.domain.credential.KnownLogins;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyDecider;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.key.UseRules;
import io.quorumkeep.node.domain.policy.Demand;
import io.quorumkeep.node.domain.policy.FieldsMet;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.Grants;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Judges and counts uses of keys. Each use that arrives is judged and recorded anew, also if its
 * request id came before: after a revocation was acknowledged nothing leaves any more.
 */
final class UseJudge {
  /** Of a use that failed: the audit record by which it was allowed. */
  private static final String ALLOWED_BY = "allowed_by";

  private static final Rejection INPUT_REFUSED =
      new Rejection(
          Reason.INPUT_REFUSED,
          "the input does not belong to this key and version, or was changed");

  static final Rejection SEALED = new Rejection(Reason.SEALED, "the cluster was sealed by command");

  private static final Rejection HELD =
      new Rejection(
          Reason.LOSS_NOT_ACCEPTED,
          "the cluster was restored, and serves no key until an administrator accepts"
              + " the loss");

  private final LiveState state;
  private final EntryWork work;
  private final RecordWriter records;

  UseJudge(LiveState state, EntryWork work, RecordWriter records) {
    this.state = state;
    this.work = work;
    this.records = records;
  }

  Outcome judge(Command command, CommandBody.Use use) {
    String resource = use.name().toString();
    Key key = state.key(use.name());
    boolean isOfCurrent = use.version() == 0 || use.kind().protects();
    int number = key != null && isOfCurrent ? key.currentVersion() : use.version();
    KeyVersion version = state.versionOf(key, number);
    Principal principal = command.origin().principal();
    Permission permission = use.kind().permission();
    if (state.logins().hasEnded(command.origin(), work.now())) {
      Rejection ended = KnownLogins.ENDED;
      return Outcome.rejected(
          records.write(
              command, permission.name(), resource, number, ended, RecordedUse.details(use)),
          ended);
    }
    Grants grants = state.grants().at(work.now(), command.origin().source());
    if (grants.lookIntoUses()) {
      FieldsMet met = Objects.requireNonNullElse(use.fieldsMet(), FieldsMet.NOT_COMPARED);
      List<Grant> asking = grants.askingForFields(principal, permission, resource);
      if (!asking.stream().allMatch(met::wasComparedWith)) {
        return Outcome.NOT_JUDGED;
      }
      grants = grants.forUse(new Demand(uses(use), met::has, state.grantCounts()::get));
    }
    List<Detail> details = RecordedUse.details(use);
    Rejection rejection = Judgement.NOT_PERMITTED;
    if (grants.allow(principal, permission, resource)) {
      rejection = rejection(use, grants, principal, key, version);
      if (rejection == null) {
        rejection = UseRules.unlessCurrent(use.version(), number);
      }
      Grant counting = rejection == null ? grants.counting(principal, permission, resource) : null;
      if (counting != null) {
        details = count(counting, use, details);
      }
    } else {
      details =
          Judgement.notPermitted(state, grants.denial(principal, permission, resource), details)
              .details();
    }
    long sequence = records.write(command, permission.name(), resource, number, rejection, details);
    if (rejection != null || key == null) {
      return rejection == null
          ? Outcome.rejected(sequence, Judgement.NOT_PERMITTED)
          : Outcome.rejected(sequence, rejection);
    }
    Usage usage = work.count(RecordedUse.of(use, new VersionId(key.name(), number)), sequence);
    work.keys().evolve(sequence, KeyDecider.afterUse(key, number, usage, work.now()));
    return new Outcome(sequence, null, key, version, null);
  }

  private static long uses(CommandBody.Use use) {
    return Demand.uses(use.kind(), use.operations());
  }

  /** Counts a use against the bound of a grant, and adds that to the details of its record. */
  private List<Detail> count(Grant grant, CommandBody.Use use, List<Detail> details) {
    long today = state.grantCounts().count(grant.id(), uses(use), work.now());
    List<Detail> all = new ArrayList<>(details);
    all.add(new Detail("counted_by", "grants/" + grant.id()));
    all.add(new Detail("uses_today", Long.toString(today)));
    return all;
  }

  /** Records that a use came to nothing. */
  Outcome fail(Command command, CommandBody.FailedUse failed) {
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
    return Outcome.rejected(sequence, INPUT_REFUSED);
  }

  private @Nullable Rejection rejection(
      CommandBody.Use use,
      Grants grants,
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
    Rejection rejection = UseRules.check(key, version, use.kind(), mayUseCompromised, work.now());
    if (rejection != null || key == null || version == null || !use.kind().protects()) {
      return rejection;
    }
    Usage usage = state.uses().get(new VersionId(key.name(), version.number()));
    return key.attributes().budget().check(usage, use.operations(), use.bytes());
  }
}
