// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query.history;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.governance.Sight;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.Grants;
import io.quorumkeep.node.state.store.Rows;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * What a change of the grants would have meant for the uses on record, of the records of one page.
 *
 * @param uses that were looked at
 * @param wouldBeDenied allowed by the grants in force, and not by the changed ones
 * @param wouldBeAllowed the other way round
 * @param undecided uses whose records say too little of their associated data
 * @param counts what the next page must know of the uses that were counted against bounds
 */
public record DryRun(
    TrailPage page,
    long uses,
    long wouldBeDenied,
    long wouldBeAllowed,
    long undecided,
    List<Example> examples,
    List<Long> counts) {
  public DryRun {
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
   * @param difference the grant that one of them has and the other has not
   * @param sight what the caller sees: uses of the other keys do not count
   */
  record Change(
      Grants before, Grants after, Grant difference, Sight sight, ReplayedCounts counts) {}

  static DryRun read(
      Rows rows, ScanLimits limits, Change change, long from, long end, int maxExamples) {
    Run run = new Run(new Timelines(new PastReader(rows)), change, limits.records(), maxExamples);
    TrailPage page = TrailPage.read(rows, from, end, limits.records(), run::take);
    return new DryRun(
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
            Reason.REQUEST_ID_REUSED.name(),
            Reason.USAGE_BUDGET_EXHAUSTED.name(),
            Reason.INPUT_REFUSED.name(),
            Reason.SEALED.name(),
            Reason.LOGIN_ENDED.name());

    private final Timelines timelines;
    private final Change change;
    private final int maxEvents;
    private final int maxExamples;
    private final List<Example> examples = new ArrayList<>();
    private long uses;
    private long denied;
    private long allowed;
    private long undecided;
    private long timeMs;

    Run(Timelines timelines, Change change, int maxEvents, int maxExamples) {
      this.timelines = timelines;
      this.change = change;
      this.maxEvents = maxEvents;
      this.maxExamples = maxExamples;
    }

    boolean take(AuditRecord record) {
      timeMs = record.timeMs();
      // What was no ciphertext names no key, and no grant could have helped.
      boolean isUse = TrailPage.useOf(record.operation()) != null && !record.resource().equals("*");
      if (isUse && isVisible(record)) {
        uses++;
        if (!WHATEVER_THE_GRANTS.contains(record.reason())
            && change.counts().follows(new Principal(record.principal()), record.resource())) {
          judge(record);
        }
      }
      return timelines.folded() < maxEvents;
    }

    private boolean isVisible(AuditRecord record) {
      return change.sight().sees(Permission.READ_HISTORY, KeyName.parse(record.resource()));
    }

    /** By the rules and the key as they were for that request, under either set of grants. */
    private void judge(AuditRecord record) {
      // Of a request that named none, the record has the version it was judged by, if any was.
      KeyVersionName name = new KeyVersionName(KeyName.parse(record.resource()), record.version());
      PastUse use = new PastUse(record, timelines.before(name, record.sequence()), change.before());
      PastUse.Verdict before = use.replay(change.before(), change.counts().under(false));
      PastUse.Verdict after = use.replay(change.after(), change.counts().under(true));
      if (!(before.isCertain() && after.isCertain()) && use.isCoveredBy(change.difference())) {
        undecided++;
        return;
      }
      Rejection refusal = after.rejection();
      if ((before.rejection() == null) == (refusal == null)) {
        return;
      }
      denied += refusal == null ? 0 : 1;
      allowed += refusal == null ? 1 : 0;
      if (examples.size() < maxExamples) {
        examples.add(
            new Example(record, refusal == null, refusal == null ? "" : refusal.reason().name()));
      }
    }
  }
}
