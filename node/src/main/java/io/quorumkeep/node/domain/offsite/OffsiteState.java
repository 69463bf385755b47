// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import io.quorumkeep.node.domain.erasure.ErasureState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The off-site policy, and how far each copy is.
 *
 * @param marks sorted by copy
 * @param waiverEnd of the last waiver, also after it has ended
 * @param lastBackupAt when the last full backup was started
 * @param lastDrillAt when the last successful drill was recorded
 * @param forgotten archives that were declared gone, until a certificate of erasure has named them
 */
public record OffsiteState(
    OffsitePolicy policy,
    List<OffsiteMark> marks,
    OffsiteBacklog backlog,
    @Nullable Instant waiverEnd,
    @Nullable Instant lastBackupAt,
    @Nullable Instant lastDrillAt,
    List<OffsiteMark> forgotten,
    RecoveryKeys recoveryKeys,
    UsedArchives used) {
  public static final int MAX_FORGOTTEN = 64;

  /** Stands for the archives beyond that bound. Its epochs are unknown, so it may hold any. */
  private static final OffsiteMark OTHERS =
      new OffsiteMark(OffsitePolicy.ARCHIVES + "(others)", "(others)", 0, 0, null, List.of(), "");

  public static final OffsiteState NONE =
      new OffsiteState(
          OffsitePolicy.NONE,
          List.of(),
          OffsiteBacklog.NONE,
          /* waiverEnd= */ null,
          /* lastBackupAt= */ null,
          /* lastDrillAt= */ null,
          List.of(),
          RecoveryKeys.NONE,
          UsedArchives.NONE);

  /** How long a change waits for its confirmation. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** How often a copy confirms while nothing changes. */
  public static final Duration HEARTBEAT = Duration.ofSeconds(10);

  private static final Duration MAX_SILENCE = HEARTBEAT.multipliedBy(3);

  public OffsiteState {
    marks = marks.stream().sorted(Comparator.comparing(OffsiteMark::copy)).toList();
    forgotten = List.copyOf(forgotten);
  }

  public boolean hasPolicy() {
    return policy.required() > 0;
  }

  /** Whether there is a policy or a registered backup archive. */
  public boolean isInUse() {
    return hasPolicy() || !marks.isEmpty();
  }

  /** A copy that lacks this log index lacks a change to a key, grant, credential or seal. */
  public long changedIndex() {
    return backlog.index();
  }

  public OffsiteMark mark(String copy) {
    return marks.stream()
        .filter(mark -> mark.copy().equals(copy))
        .findFirst()
        .orElseGet(() -> OffsiteMark.none(copy));
  }

  public List<OffsiteMark> archives() {
    return marks.stream().filter(OffsiteMark::isArchive).toList();
  }

  /** The last audit record that enough copies hold. Without a policy, any one is enough. */
  public long confirmedSequence() {
    return quorum(OffsiteMark::sequence).orElse(0L);
  }

  /** The time since which enough copies have confirmed; null if too few ever have. */
  public @Nullable Instant confirmedAt() {
    return quorum(mark -> Objects.requireNonNull(mark.confirmedAt())).orElse(null);
  }

  private <T extends Comparable<T>> Optional<T> quorum(Function<OffsiteMark, T> value) {
    return marks.stream()
        .filter(mark -> mark.confirmedAt() != null)
        .filter(mark -> !hasPolicy() || policy.copies().contains(mark.copy()))
        .map(value)
        .sorted(Comparator.reverseOrder())
        .skip(Math.max(0, policy.required() - 1))
        .findFirst();
  }

  public boolean hasUnconfirmedChanges() {
    return confirmedSequence() < Math.max(1, backlog.sequence());
  }

  /** Whether the copies are known to be down, so that waiting for them is pointless. */
  public boolean isStalled(Instant now) {
    Instant confirmedAt = confirmedAt();
    Instant since = backlog.since();
    return (confirmedAt == null ? since == null : now.isAfter(confirmedAt.plus(MAX_SILENCE)))
        || (since != null && !now.isBefore(since.plus(TIMEOUT)));
  }

  public boolean isWaived(Instant now) {
    return waiverEnd != null && now.isBefore(waiverEnd);
  }

  /** After a log entry that the copies must confirm without delay. */
  public OffsiteState changed(long sequence, long index, Instant now) {
    Instant since = Objects.requireNonNullElse(backlog.since(), now);
    return with(marks, new OffsiteBacklog(sequence, index, since, backlog.released()));
  }

  /** After a copy's report. Its mark never passes a secret that it lacks. */
  public OffsiteState confirmed(OffsiteMark report, ErasureState erasure, Instant now) {
    OffsiteMark before = mark(report.copy());
    if (report.sequence() < before.sequence()) {
      return this;
    }
    boolean hasSecrets =
        report.epochs().contains(erasure.epoch())
            && report.epochs().containsAll(erasure.materials().byEpoch().keySet());
    // A copy that repeats itself while changes wait is stuck, and its mark must age.
    boolean keepsUp =
        report.sequence() > before.sequence()
            || report.sequence() >= Math.max(1, backlog.sequence());
    List<OffsiteMark> all = new ArrayList<>(marks);
    all.remove(before);
    all.add(
        hasSecrets && keepsUp
            ? report.at(report.sequence(), report.index(), now)
            : report.at(before.sequence(), before.index(), before.confirmedAt()));
    OffsiteState next = with(all, backlog).withdrawing(this::hasProblem);
    return next.confirmedSequence() > confirmedSequence()
        ? with(all, backlog.waitingSince(next.hasUnconfirmedChanges() ? now : null))
        : next;
  }

  /** With the policy that audit record {@code sequence} set. Usable versions stay usable. */
  public OffsiteState withPolicy(OffsitePolicy next, long sequence) {
    return new OffsiteState(
        next,
        marks.stream()
            .filter(mark -> mark.isArchive() || next.copies().contains(mark.copy()))
            .toList(),
        backlog.waitingSince(null).releasing(hasPolicy() ? 0 : sequence),
        next.equals(OffsitePolicy.NONE) ? null : waiverEnd,
        lastBackupAt,
        lastDrillAt,
        forgotten,
        recoveryKeys,
        used);
  }

  /** Why an archive does not count, or empty if it does. */
  public Optional<String> problemOf(OffsiteMark mark) {
    return mark.archiveId().isEmpty() ? Optional.empty() : mark.archive().problem(recoveryKeys);
  }

  /** The same for an operator, who also needs to know if the archiver cannot mend it. */
  public Optional<String> explain(OffsiteMark mark) {
    boolean isTooOld = mark.archive().isFromOldArchiver();
    return isTooOld && mark.sequence() == 0 && mark.archive().omitsRequiredBase()
        ? Optional.of("its archiver does not say which base it has, so upgrade the archiver")
        : problemOf(mark);
  }

  private boolean hasProblem(OffsiteMark mark) {
    return problemOf(mark).isPresent();
  }

  private OffsiteState withdrawing(Predicate<OffsiteMark> unusable) {
    return with(
        marks.stream().map(mark -> unusable.test(mark) ? mark.withdrawn() : mark).toList(),
        backlog);
  }

  /** Withdraws the marks of archives that these keys do not open. */
  public OffsiteState withRecoveryKeys(RecoveryKeys keys) {
    OffsiteState next =
        new OffsiteState(
            policy, marks, backlog, waiverEnd, lastBackupAt, lastDrillAt, forgotten, keys, used);
    return next.withdrawing(next::hasProblem);
  }

  /** The same for a change in log entry {@code index}, which may give a name to another key. */
  public OffsiteState configured(RecoveryKeys keys, long index, Instant now) {
    RecoveryKeys noted = keys.notingReuse(recoveryKeys, now);
    OffsiteState next = withRecoveryKeys(noted);
    if (!noted.equals(keys)) {
      for (OffsiteMark mark : archives()) {
        next = next.damaged(mark.archiveId(), index);
      }
    }
    return next;
  }

  /** After a drill, in log entry {@code index}, has found an archive damaged. */
  public OffsiteState damaged(String archiveId, long index) {
    return changing(archiveId, mark -> mark.withdrawn().requiringBase(index));
  }

  /** Remembers how far an archive was, and no longer relies on the epochs that it has reported. */
  public OffsiteState mayBeRolledBack(String archiveId, long index) {
    UnaryOperator<OffsiteMark> requireSweep =
        mark ->
            mark.archiveId().equals(archiveId)
                ? mark.with(mark.archive().reaching(mark.sequence()).withSweepIndex(index))
                : mark;
    return changing(archiveId, requireSweep)
        .withForgotten(forgotten.stream().map(requireSweep).toList());
  }

  /** The sweep that an archive owes under any present or forgotten name; 0 if there is none. */
  public long sweepIndexOf(String archiveId) {
    return Stream.concat(marks.stream(), forgotten.stream())
        .filter(mark -> mark.archiveId().equals(archiveId))
        .mapToLong(mark -> mark.archive().sweepIndex())
        .max()
        .orElse(0);
  }

  /** Changes the archive under all of its names. */
  private OffsiteState changing(String archiveId, UnaryOperator<OffsiteMark> change) {
    return with(
        marks.stream()
            .map(mark -> mark.archiveId().equals(archiveId) ? change.apply(mark) : mark)
            .toList(),
        backlog);
  }

  /** After an archiver has withdrawn bases, which then count under no name of the archive. */
  public OffsiteState withoutBasesOf(OffsiteMark report) {
    long index = report.archive().minBaseIndex();
    return changing(report.archiveId(), mark -> mark.requiringBase(index))
        .withdrawing(this::hasProblem);
  }

  /** Whether too few copies would have all confirmed changes without those on local disks. */
  public boolean dependsOnLocalDisk() {
    long needed = Math.min(confirmedSequence(), Math.max(1, backlog.sequence()));
    return without(mark -> mark.archive().localDisk()).confirmedSequence() < needed;
  }

  public OffsiteState released(long sequence) {
    return with(marks, backlog.releasing(sequence));
  }

  public OffsiteState without(Predicate<OffsiteMark> gone) {
    return with(marks.stream().filter(gone.negate()).toList(), backlog);
  }

  /**
   * Whether an archive that registers was registered before. If so, its bases must not count: what
   * checks, drills and changes of the recovery keys have revealed about them is kept only with a
   * registered name. A new archive has no base yet, because it stores none before it is registered,
   * and it has no mark to withdraw.
   */
  public boolean isReturning(OffsiteCommand.Confirm first) {
    OffsiteMark report = first.report();
    return report.archive().baseIndex() > 0
        || first.withdraws()
        || used.mayInclude(report)
        || Stream.concat(marks.stream(), forgotten.stream())
            .anyMatch(mark -> mark.archiveId().equals(report.archiveId()));
  }

  /** Another name under which a policy would count this archive a second time. */
  public Optional<String> otherNameOf(OffsiteMark archive, OffsitePolicy counting) {
    if (counting.required() < 2 || !counting.copies().contains(archive.copy())) {
      return Optional.empty();
    }
    return archives().stream()
        .filter(mark -> mark.archiveId().equals(archive.archiveId()))
        .map(OffsiteMark::copy)
        .filter(name -> !name.equals(archive.copy()) && counting.copies().contains(name))
        .findFirst();
  }

  /**
   * Remembers that an archive was declared gone.
   *
   * <p>Only a certificate empties the list, and an erasure waits for a lost archive until it is
   * forgotten. So a full list must not refuse one. It records that there are others, except at
   * feature level 16.
   */
  public OffsiteState remembering(OffsiteMark gone, boolean recordsOverflow) {
    boolean isFull = forgotten.size() >= MAX_FORGOTTEN;
    boolean hasOthers = forgotten.stream().map(OffsiteMark::copy).anyMatch(OTHERS.copy()::equals);
    if (isFull && (hasOthers || !recordsOverflow)) {
      return this;
    }
    return withForgotten(
        Stream.concat(forgotten.stream(), Stream.of(isFull ? OTHERS : gone)).toList());
  }

  public OffsiteState withoutForgotten(Predicate<OffsiteMark> settled) {
    return withForgotten(forgotten.stream().filter(settled.negate()).toList());
  }

  private OffsiteState withForgotten(List<OffsiteMark> next) {
    return new OffsiteState(
        policy, marks, backlog, waiverEnd, lastBackupAt, lastDrillAt, next, recoveryKeys, used);
  }

  public OffsiteState withUsed(UsedArchives next) {
    return new OffsiteState(
        policy,
        marks,
        backlog,
        waiverEnd,
        lastBackupAt,
        lastDrillAt,
        forgotten,
        recoveryKeys,
        next);
  }

  public OffsiteState waivedUntil(Instant end) {
    return new OffsiteState(
        policy, marks, backlog, end, lastBackupAt, lastDrillAt, forgotten, recoveryKeys, used);
  }

  public OffsiteState backedUp(Instant now) {
    return new OffsiteState(
        policy, marks, backlog, waiverEnd, now, lastDrillAt, forgotten, recoveryKeys, used);
  }

  public OffsiteState drilled(Instant now) {
    return new OffsiteState(
        policy, marks, backlog, waiverEnd, lastBackupAt, now, forgotten, recoveryKeys, used);
  }

  /**
   * The state of a successor cluster. It keeps the policy, but no archive of the former cluster can
   * confirm its log.
   */
  public OffsiteState inherited(long sequence) {
    return new OffsiteState(
        policy,
        List.of(),
        OffsiteBacklog.NONE.releasing(hasPolicy() ? sequence : 0),
        null,
        lastBackupAt,
        lastDrillAt,
        forgotten,
        recoveryKeys.inherited(),
        UsedArchives.NONE);
  }

  private OffsiteState with(List<OffsiteMark> nextMarks, OffsiteBacklog nextBacklog) {
    return new OffsiteState(
        policy,
        nextMarks,
        nextBacklog,
        waiverEnd,
        lastBackupAt,
        lastDrillAt,
        forgotten,
        recoveryKeys,
        used);
  }
}
