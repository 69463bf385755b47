// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.CommitEvidence;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ratis.ProgressReport.Verdict;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this member's log with the {@link CommitEvidence}. Most starts find a leader at once, so
 * the evidence is fetched only after a few polls without one.
 */
final class EvidenceCheck {
  private static final Logger LOG = LoggerFactory.getLogger(EvidenceCheck.class);
  private static final int POLLS_BEFORE_FETCH = 4;

  private final CommitEvidence evidence;
  private LogPosition last;
  private Verdict verdict = Verdict.UNCHECKED;
  private Optional<String> missing = Optional.empty();
  private int polls;

  EvidenceCheck(CommitEvidence evidence, LogPosition last) {
    this.evidence = evidence;
    this.last = last;
    request();
  }

  /** Asks for a verdict on the log as it is now. */
  synchronized void request() {
    if (verdict == Verdict.UNCHECKED) {
      verdict =
          evidence.equals(CommitEvidence.NONE) || last.index() < 0
              ? Verdict.PASSED
              : Verdict.CHECKING;
      polls = 0;
    }
  }

  /** A verdict holds until the log changes. */
  void poll(LogPosition end, boolean hasLeader, CommitEvidence.LogTail tail) {
    if (isDue(end, hasLeader)) {
      var unused =
          CompletableFuture.completedFuture(tail)
              .thenCompose(evidence::findMissing)
              .exceptionally(failure -> {
                LOG.warn("cannot compare the log with evidence outside the cluster", failure);
                return Optional.empty();
              })
              .thenAccept(found -> conclude(end, found));
    }
  }

  private synchronized boolean isDue(LogPosition end, boolean hasLeader) {
    if (!end.equals(last)) {
      last = end;
      verdict = Verdict.UNCHECKED;
      missing = Optional.empty();
    }
    return verdict == Verdict.CHECKING && !hasLeader && ++polls == POLLS_BEFORE_FETCH;
  }

  private synchronized void conclude(LogPosition end, Optional<String> found) {
    if (end.equals(last)) {
      missing = found;
      verdict = found.isEmpty() ? Verdict.PASSED : Verdict.LACKS_ENTRIES;
      if (found.isPresent()) {
        problem().ifPresent(problem -> LOG.warn("{}", problem));
      }
    }
  }

  synchronized Verdict verdict() {
    return verdict;
  }

  synchronized LogPosition last() {
    return last;
  }

  /** Empty unless the log lacks entries. */
  synchronized Optional<String> problem() {
    return missing.map(
        what -> "this node lacks committed entries: " + what + ". Start the other members");
  }
}
