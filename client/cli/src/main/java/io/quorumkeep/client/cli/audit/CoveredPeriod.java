// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.audit;

import com.google.protobuf.Timestamp;
import io.quorumkeep.client.admin.ScanProgress;
import io.quorumkeep.client.admin.Scans;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.AnswerCoverage;
import java.util.List;
import java.util.stream.Stream;

/** Tells the user which period an answer covers, and what it may lack. */
public final class CoveredPeriod implements ScanProgress {
  private final CommandContext invocation;
  private AnswerCoverage all = AnswerCoverage.getDefaultInstance();
  private String deleted = "";

  public CoveredPeriod(CommandContext invocation) {
    this.invocation = invocation;
  }

  @Override
  public void scanned(long sequence, long end) {
    invocation.progress(sequence, end);
  }

  @Override
  public void covered(AnswerCoverage page) {
    all = Scans.union(all, page);
  }

  @Override
  public void missed(long records) {
    deleted =
        "Retention has deleted " + records + " records. They are in the audit topic or files.";
  }

  /** For answers from single records, and from nodes before 0.5. */
  public void heldSince(Timestamp time) {
    deleted =
        "The cluster holds records only since "
            + Times.instant(time)
            + ". Read older ones from the audit topic or files, with 'audit tail'.";
  }

  /** For what a node has found, but could not evaluate. */
  public void addGap(String gap) {
    expectPeriod();
    List<String> gaps = Stream.concat(gaps().stream(), Stream.of(gap)).toList();
    all = all.toBuilder().clearGaps().addAllGaps(gaps).build();
  }

  /** For questions that a node before 0.5 answers without a word about deleted records. */
  public void expectPeriod() {
    if (!all.hasEndTime() && deleted.isEmpty()) {
      deleted =
          "The cluster is not fully upgraded, and answered only from the records that it holds.";
    }
  }

  /** Adds a part of the answer. Each needs its own period, because nodes may differ. */
  public void include(CoveredPeriod part) {
    part.expectPeriod();
    AnswerCoverage before = all;
    covered(part.all);
    // The parts are asked one after the other, so the first knows nothing of later uses.
    if (before.hasEndTime()) {
      all = all.toBuilder().setEndTime(before.getEndTime()).build();
    }
    if (deleted.isEmpty()) {
      deleted = part.deleted;
    }
  }

  /** Prints the period and every gap. A gap fails the command if the claim depends on it. */
  public ExitCode report(Claim claim) {
    if (claim == Claim.NO_OTHERS) {
      expectPeriod();
    }
    if (all.hasEndTime() && !all.getStartTime().equals(all.getEndTime())) {
      invocation.message(
          "covers " + Times.instant(all.getStartTime()) + " to " + Times.instant(all.getEndTime()));
    }
    return reportGaps(claim);
  }

  /** The same without the period, for an answer that goes on. */
  ExitCode reportGaps(Claim claim) {
    boolean needsAll = claim == Claim.NO_OTHERS;
    List<String> gaps = gaps();
    gaps.forEach(
        gap -> invocation.message((needsAll ? "error" : "warning") + ": INCOMPLETE. " + gap));
    return gaps.isEmpty() || !needsAll ? ExitCode.OK : ExitCode.INCOMPLETE;
  }

  public boolean hasGaps() {
    return !gaps().isEmpty();
  }

  private List<String> gaps() {
    return all.getGapsCount() > 0 || deleted.isEmpty() ? all.getGapsList() : List.of(deleted);
  }
}
