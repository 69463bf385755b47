// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.checks.ChangeChecks;
import io.quorumkeep.node.domain.governance.ApprovalStatus;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.offsite.ArchiveReport;
import io.quorumkeep.node.domain.offsite.OffsiteCommand;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsitePolicy;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** Evaluates authorized requests about the off-site policy, waivers and backup archives. */
record OffsiteHandler(
    WorkingState state, EntryWriteSet writes, ApprovalChecker approvals, Principal principal) {
  Verdict evaluate(OffsiteCommand command) {
    if (command instanceof OffsiteCommand.Confirm confirm) {
      return confirm(confirm);
    }
    if (command instanceof OffsiteCommand.SetPolicy set) {
      return setPolicy(set);
    }
    return command instanceof OffsiteCommand.Waive waive
        ? waive(waive)
        : forget((OffsiteCommand.Forget) command);
  }

  private Verdict setPolicy(OffsiteCommand.SetPolicy set) {
    OffsiteState before = state.offsite();
    OffsitePolicy next = set.policy();
    for (String copy : next.copies()) {
      // A misspelled name would stop new keys until two people correct it.
      Optional<String> problem =
          before.policy().copies().contains(copy) ? Optional.empty() : whyUnusable(copy);
      problem = problem.or(() -> whyCountedTwice(before.mark(copy), next));
      if (problem.isPresent()) {
        return refused(problem.get());
      }
    }
    return accepted(
        approvals.clear(
            GuardedAction.ofOffsite(GuardedOperation.SET_OFFSITE_POLICY, next.text()),
            before.policy().isWeakenedBy(next) ? 1 : 0,
            set.proposal(),
            principal),
        List.of(new Detail("policy", next.text()), new Detail("from", before.policy().text())),
        sequence -> writes.offsite().put(before.withPolicy(next, sequence)));
  }

  private Optional<String> whyUnusable(String copy) {
    OffsiteMark mark = state.offsite().mark(copy);
    if (!mark.isArchive()) {
      return OffsiteRule.whyNotOffsite(copy, state.membership());
    }
    if (mark.sequence() > 0) {
      return Optional.empty();
    }
    return Optional.of(
        state
            .offsite()
            .explain(mark)
            .filter(problem -> checksBases())
            .map(problem -> copy + " does not count until it has a new base: " + problem)
            .orElse(copy + " has confirmed nothing yet; start 'quorumkeep backup follow' first"));
  }

  /** A copy of an archive has the same ID, and nobody can tell it from another path to it. */
  private Optional<String> whyCountedTwice(OffsiteMark mark, OffsitePolicy policy) {
    return state
        .offsite()
        .otherNameOf(mark, policy)
        .filter(other -> checksBases())
        .map(other ->
            (mark.copy() + " and " + other + " are one archive or copies of one, which a policy")
                + " must not count twice; run 'quorumkeep offsite forget' for one name, and"
                + " follow to an empty location");
  }

  private Verdict waive(OffsiteCommand.Waive waive) {
    OffsiteState before = state.offsite();
    boolean ends = waive.duration().isZero();
    if (ends ? !before.isWaived(writes.now()) : !before.hasPolicy()) {
      return Verdict.refused(
          new Rejection(
              RejectionReason.INVALID_ARGUMENT,
              ends ? "no waiver is in force" : "the cluster has no off-site policy"));
    }
    Instant end = writes.now().plus(waive.duration());
    return accepted(
        approvals.clear(
            GuardedAction.ofOffsite(
                GuardedOperation.WAIVE_OFFSITE_POLICY, waive.duration().toString()),
            ends ? 0 : 1,
            waive.proposal(),
            principal),
        List.of(
            new Detail("end_time", end.toString()),
            new Detail("waiting_versions", Integer.toString(state.waiting().size()))),
        sequence -> writes.offsite().put(before.waivedUntil(end)));
  }

  /**
   * Another archive could take the place of a forgotten one, so this weakens a policy that names
   * it.
   */
  private Verdict forget(OffsiteCommand.Forget forget) {
    String copy = forget.copy();
    OffsiteMark known = state.offsite().mark(copy);
    if (known.archiveId().isEmpty()) {
      return refused(copy + " is not registered");
    }
    return accepted(
        approvals.clear(
            GuardedAction.ofOffsite(GuardedOperation.FORGET_BACKUP_ARCHIVE, copy),
            guardsArchives() && isInPolicy(copy) ? 1 : 0,
            forget.proposal(),
            principal),
        epochs(known),
        sequence -> {
          OffsiteState without = state.offsite().without(known::equals);
          writes
              .offsite()
              .put(guardsArchives() ? without.remembering(known, checksBases()) : without);
          writes.offsite().forgotten(List.of(known));
          writes.erasure().archivesChanged(sequence, principal);
        });
  }

  private boolean guardsArchives() {
    return Feature.GUARDED_ARCHIVES.isEnabledAt(state.featureLevel());
  }

  private boolean checksBases() {
    return Feature.CHECKED_BASES.isEnabledAt(state.featureLevel());
  }

  private boolean isInPolicy(String copy) {
    return state.offsite().policy().copies().contains(copy);
  }

  private Verdict confirm(OffsiteCommand.Confirm confirm) {
    OffsiteMark known = state.offsite().mark(confirm.report().copy());
    OffsiteMark report = guardsArchives() ? asCounted(confirm, known) : confirm.report();
    boolean isNew = known.archiveId().isEmpty();
    if (isNew && state.offsite().archives().size() >= OffsitePolicy.MAX_COPIES) {
      return refused("too many archives are registered; run 'quorumkeep offsite forget'");
    }
    if (!isNew && !known.archiveId().equals(report.archiveId())) {
      return refused(
          "another archive is registered as "
              + report.copy()
              + "; choose another name, or run 'quorumkeep offsite forget' if that one is gone");
    }
    Optional<String> twice = whyCountedTwice(report, state.offsite().policy());
    if (isNew && twice.isPresent()) {
      return refused(twice.get());
    }
    boolean changesHands = !known.principal().equals(report.principal());
    if (changesHands && !known.principal().isEmpty() && isInPolicy(report.copy())) {
      return refused(
          (report.copy() + " is confirmed only by " + known.principal())
              + "; to hand it over, run 'quorumkeep offsite forget' with an approval");
    }
    if (isOfOtherHistory(confirm)) {
      return refused("the archive holds a history that this cluster does not have");
    }
    if (confirm.ownHead() == null) {
      // The receiving node has the record once it has applied this entry, and submits again.
      return Verdict.refused(ChangeChecks.EPOCH_STALE);
    }
    boolean isDiscounted = report.sequence() < confirm.report().sequence();
    boolean withdraws = (confirm.withdraws() || isDiscounted) && known.sequence() > 0;
    boolean endsSweep = known.archive().sweepIndex() > 0 && report.archive().sweepIndex() == 0;
    if (!isNew
        && !withdraws
        && (report.sequence() < known.sequence()
            || (report.epochs().equals(known.epochs()) && !changesHands && !endsSweep))) {
      return Verdict.unrecorded(() -> store(confirm, report));
    }
    return accepted(
        ApprovalStatus.Cleared.FREE,
        epochs(report),
        sequence -> {
          if (withdraws) {
            writes.offsite().put(state.offsite().without(known::equals));
          }
          // An archive that registers again reports its epochs itself.
          writes.offsite().put(state.offsite().withoutForgotten(report::supersedes));
          store(confirm, report);
          writes.offsite().changed();
          writes.erasure().archivesChanged(sequence, principal);
        });
  }

  private void store(OffsiteCommand.Confirm confirm, OffsiteMark report) {
    if (confirm.damaged() && checksBases()) {
      writes
          .offsite()
          .put(state.offsite().mayBeRolledBack(report.archiveId(), writes.position().index()));
    }
    if (confirm.withdraws() && checksBases()) {
      writes.offsite().put(state.offsite().withoutBasesOf(report));
    }
    writes.offsite().confirm(report);
  }

  /**
   * An archiver that names no base may still have the one that was found damaged. And until it has
   * replaced such a base, it may report the epochs that it remembers from before a rollback.
   */
  private OffsiteMark asCounted(OffsiteCommand.Confirm confirm, OffsiteMark known) {
    ArchiveReport archive =
        confirm.report().archive().withMinBaseIndex(minBaseIndex(confirm, known));
    OffsiteMark report = confirm.report().reportedBy(principal).with(archive);
    if (!checksBases()) {
      return report;
    }
    long highest = Math.max(known.archive().highestSequence(), known.sequence());
    archive = archive.reaching(Math.max(highest, report.sequence()));
    report = report.with(archive.withSweepIndex(sweepIndex(confirm, known)));
    if (archive.awaitsNewBase()) {
      report = report.withUnknownEpochs();
    }
    return archive.omitsRequiredBase() ? report.withdrawn() : report;
  }

  /** The sweep that the archive still owes after this confirmation. */
  private long sweepIndex(OffsiteCommand.Confirm confirm, OffsiteMark known) {
    if (confirm.damaged()) {
      return writes.position().index();
    }
    long owed =
        known.archiveId().isEmpty()
            ? state.offsite().sweepIndexOf(confirm.report().archiveId())
            : known.archive().sweepIndex();
    return confirm.report().archive().sweepIndex() == owed ? 0 : owed;
  }

  /** The log index below which no base of the archive counts after this confirmation. */
  private long minBaseIndex(OffsiteCommand.Confirm confirm, OffsiteMark known) {
    long before = known.archive().minBaseIndex();
    if (!checksBases()) {
      return before;
    }
    long index = writes.position().index();
    if (known.archiveId().isEmpty() && state.offsite().isReturning(confirm)) {
      return index + 1;
    }
    // A second archiver may know neither of the damage nor of the next base yet, and must not
    // confirm the present base again.
    ArchiveReport sent = confirm.report().archive();
    long last = Math.max(sent.baseIndex(), sent.minBaseIndex() - 1);
    return confirm.withdraws() && last > 0 ? Math.max(before, Math.min(last, index) + 1) : before;
  }

  private boolean isOfOtherHistory(OffsiteCommand.Confirm confirm) {
    OffsiteMark report = confirm.report();
    boolean onlyRegisters = report.sequence() == 0 && confirm.clusterId().isEmpty();
    return !(onlyRegisters || confirm.clusterId().equals(writes.clusterId()))
        || report.index() >= writes.position().index()
        || report.sequence() > state.facts().auditHead().sequence()
        || (confirm.ownHead() != null && !confirm.head().equals(confirm.ownHead()));
  }

  private static List<Detail> epochs(OffsiteMark mark) {
    return List.of(
        new Detail(
            "epochs",
            mark.epochs().stream().map(String::valueOf).collect(Collectors.joining(","))));
  }

  private static Verdict accepted(
      ApprovalStatus approval, List<Detail> details, LongConsumer effect) {
    return approval instanceof ApprovalStatus.Refused refused
        ? Verdict.refused(refused.rejection(), details)
        : Verdict.accepted(
            approval,
            details,
            sequence -> {
              effect.accept(sequence);
              return new Verdict.Left(0, null);
            });
  }

  private static Verdict refused(String why) {
    return Verdict.refused(new Rejection(RejectionReason.OFF_SITE_COPY_REFUSED, why));
  }
}
