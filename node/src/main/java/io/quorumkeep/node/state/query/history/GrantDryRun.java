// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query.history;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.history.HistoricalKey;
import io.quorumkeep.node.domain.policy.Conditions;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.sums.AuditSum;
import io.quorumkeep.node.domain.sums.Precision;
import io.quorumkeep.node.domain.sums.SumKind;
import io.quorumkeep.node.state.codec.AccountDetails;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a change of the grants would have meant for the uses on record, of the records of one page.
 *
 * @param uses that were looked at
 * @param wouldBeDenied allowed by the grants in force, and not by the changed ones
 * @param wouldBeAllowed the other way round
 * @param undecided uses whose records or sums say too little
 * @param counts what the next page must know of the uses that were counted against bounds
 */
public record GrantDryRun(
    AuditScanPage page,
    long uses,
    long wouldBeDenied,
    long wouldBeAllowed,
    long undecided,
    List<Example> examples,
    List<Long> counts) {
  public GrantDryRun {
    examples = List.copyOf(examples);
    counts = List.copyOf(counts);
  }

  /**
   * A use that would end otherwise.
   *
   * @param allowed whether the changed grants would allow it
   * @param reason why not; empty if they would
   */
  public record Example(AuditRecord record, boolean allowed, String reason) {}

  /**
   * The grants in force and the changed ones.
   *
   * @param difference the grants that one of them has and the other has not
   * @param visibility what the caller sees: uses of the other keys do not count
   */
  record Change(
      GrantSet before,
      GrantSet after,
      List<Grant> difference,
      Visibility visibility,
      DryRunUseCounts counts) {
    static Change between(GrantSet before, GrantSet after, Visibility visibility) {
      List<Grant> difference = Stream.concat(onlyIn(before, after), onlyIn(after, before)).toList();
      return new Change(
          before, after, difference, visibility, new DryRunUseCounts(before, difference));
    }

    private static Stream<Grant> onlyIn(GrantSet one, GrantSet other) {
      return one.all().stream().filter(grant -> !grant.equals(other.find(grant.id())));
    }
  }

  /** Reads a page. {@code onDenied} gets each use that would be denied, and ends it with false. */
  static GrantDryRun read(
      TrailWalk walk,
      Change change,
      HistoryQueries.Range range,
      int maxExamples,
      Predicate<AuditSum> onDenied) {
    Run run =
        new Run(
            new KeyTimelineCache(new HistoryReader(walk.rows())),
            change,
            walk.limits().records(),
            maxExamples);
    AuditScanPage page =
        walk.read(
            range,
            sum -> {
              long deniedBefore = run.denied;
              boolean hasRoom = run.take(sum);
              return (run.denied == deniedBefore || onDenied.test(sum)) && hasRoom;
            });
    return new GrantDryRun(
        page,
        run.uses,
        run.denied,
        run.allowed,
        run.undecided,
        run.examples,
        change.counts().carried(Instant.ofEpochMilli(run.timeMs)));
  }

  private static final class Run {
    /** For these a use is refused even if the grants and the key allow it. */
    private static final List<String> WHATEVER_THE_GRANTS =
        List.of(
            RejectionReason.REQUEST_ID_REUSED.name(),
            RejectionReason.USAGE_BUDGET_EXHAUSTED.name(),
            RejectionReason.INPUT_REFUSED.name(),
            RejectionReason.SEALED.name(),
            RejectionReason.LOGIN_ENDED.name());

    private final KeyTimelineCache timelines;
    private final Change change;
    private final List<Grant> conditional;
    private final int maxEvents;
    private final int maxExamples;
    private final List<Example> examples = new ArrayList<>();
    private long uses;
    private long denied;
    private long allowed;
    private long undecided;
    private long timeMs;

    Run(KeyTimelineCache timelines, Change change, int maxEvents, int maxExamples) {
      this.timelines = timelines;
      this.change = change;
      this.conditional =
          Stream.concat(change.before().all().stream(), change.difference().stream())
              .filter(grant -> !grant.conditions().isEmpty())
              .toList();
      this.maxEvents = maxEvents;
      this.maxExamples = maxExamples;
    }

    boolean take(AuditSum sum) {
      AuditRecord record = sum.first();
      timeMs = record.timeMs();
      boolean isUse = SumKind.useOf(record.operation()) != null;
      // What was no ciphertext names no key, and no grant could have helped.
      boolean namesKey = sum.precision().namesKey() && !record.resource().equals("*");
      if (isUse && (!sum.precision().namesKey() || (namesKey && isVisible(record)))) {
        uses += sum.count();
        if (sum.precision() != Precision.EXACT) {
          undecided += WHATEVER_THE_GRANTS.contains(record.reason()) ? 0 : sum.count();
        } else if (!WHATEVER_THE_GRANTS.contains(record.reason())
            && change
                .counts()
                .follows(
                    new Principal(record.principal()),
                    AccountDetails.read(record),
                    record.resource())) {
          evaluate(sum);
        }
      }
      return timelines.folded() < maxEvents;
    }

    private boolean isVisible(AuditRecord record) {
      return change.visibility().sees(Permission.READ_HISTORY, KeyName.parse(record.resource()));
    }

    /** Whether the other uses of a sum would end as its first one does. */
    private boolean standsForAll(AuditSum sum, KeyVersionName name, HistoricalKeyUse first) {
      if (sum.isRecord()) {
        return true;
      }
      if (conditional.stream()
          .anyMatch(grant -> first.isCoveredBy(grant) && !isUniform(grant.conditions(), sum))) {
        return false;
      }
      HistoricalKey atFirst = timelines.before(name, sum.first().sequence());
      HistoricalKey atLast = timelines.before(name, sum.lastSequence());
      return Stream.of(change.before(), change.after())
          .allMatch(grants ->
              first.isAllowed(grants, atFirst, sum.firstTime())
                  == first.isAllowed(grants, atLast, sum.lastTime()));
    }

    private static boolean isUniform(Conditions conditions, AuditSum sum) {
      return conditions.usesPerDay() == 0
          && (conditions.hours().isEmpty() || sum.count() == 1)
          && (conditions.networks().isEmpty() || sum.hasOneAddress());
    }

    /** By the rules and the key as they were for that request, under either set of grants. */
    private void evaluate(AuditSum sum) {
      AuditRecord record = sum.first();
      // Of a request that named none, the record has the version it was evaluated by, if any was.
      KeyVersionName name = new KeyVersionName(KeyName.parse(record.resource()), record.version());
      HistoricalKeyUse use =
          new HistoricalKeyUse(record, timelines.before(name, record.sequence()), change.before());
      HistoricalKeyUse.Verdict before = use.replay(change.before(), change.counts().under(false));
      HistoricalKeyUse.Verdict after = use.replay(change.after(), change.counts().under(true));
      if (!(before.isCertain() && after.isCertain() && standsForAll(sum, name, use))
          && change.difference().stream().anyMatch(use::isCoveredBy)) {
        undecided += sum.count();
        return;
      }
      Rejection refusal = after.rejection();
      if ((before.rejection() == null) == (refusal == null)) {
        return;
      }
      denied += refusal == null ? 0 : sum.count();
      allowed += refusal == null ? sum.count() : 0;
      if (examples.size() < maxExamples) {
        examples.add(
            new Example(record, refusal == null, refusal == null ? "" : refusal.reason().name()));
      }
    }
  }
}
