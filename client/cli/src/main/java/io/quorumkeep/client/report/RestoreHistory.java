// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.v1.AuditRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The restores and recoveries in an audit trail, with what each is known to have lost. */
public final class RestoreHistory {
  private static final int MOST_NAMED = 1_000;

  private final Sample<Cut> cuts = new Sample<>(MOST_NAMED);
  private @Nullable Cut latest;

  /** Takes the next record. Records may be missing in between, or come twice. */
  public void accept(AuditRecord record) {
    Fact fact = new Fact(record);
    if (latest != null && fact.sequence() <= latest.restore.sequence()) {
      return;
    }
    if (latest != null) {
      latest.follow(fact);
    }
    if (fact.did("RESTORE_BACKUP", "RECOVER_CLUSTER")) {
      Cut cut = new Cut(fact);
      cuts.add(() -> cut);
      latest = cut;
    }
  }

  /** What each restore lost, the oldest first. */
  public List<String> descriptions() {
    return cuts.kept().stream().map(Cut::text).toList();
  }

  Sample<Cut> cuts() {
    return cuts;
  }

  /** The record of the last restore; 0 if there is none. */
  long lastSequence() {
    return latest == null ? 0 : latest.restore.sequence();
  }

  /** One restore, and what later records add to it. */
  static final class Cut {
    private final Fact restore;
    private Fact loss;
    private @Nullable Fact accepted;

    /** Older builds gave the record of a restore the time of the restored state. */
    private @Nullable Instant resumed;

    private Cut(Fact restore) {
      this.restore = restore;
      this.loss = restore;
    }

    private void follow(Fact fact) {
      if (fact.sequence() == restore.sequence() + 1) {
        resumed = fact.time();
      }
      if (fact.did("REPORT_LOSS", "ACCEPT_LOSS") && lost(fact) > Math.max(0, lost(loss))) {
        loss = fact;
      }
      if (fact.did("ACCEPT_LOSS")) {
        accepted = fact;
      }
    }

    /** Negative if it is not known. */
    private static long lost(Fact fact) {
      String count = fact.detail("lost_records");
      return count.matches("[0-9]{1,18}") ? Long.parseLong(count) : -1;
    }

    private Instant stateTime() {
      String said = restore.detail("backup_time") + restore.detail("last_time");
      return said.isEmpty() ? restore.time() : Instant.parse(said);
    }

    boolean overlaps(ReportPeriod period) {
      return stateTime().isBefore(period.to())
          && (resumed == null || !resumed.isBefore(period.from()));
    }

    List<Long> records() {
      return List.of(
          restore.sequence(), loss.sequence(), accepted == null ? 0 : accepted.sequence());
    }

    String text() {
      String replayed = restore.detail("replayed_records");
      return (restore.did("RESTORE_BACKUP") ? "A restore" : "A recovery")
          + " cut the trail before record "
          + restore.sequence()
          + ": the cluster went back to its state of "
          + Wording.time(stateTime())
          + Optional.ofNullable(resumed)
              .map(at -> ", and went on at " + Wording.time(at))
              .orElse("")
          + ". "
          + (lost(loss) < 0
              ? "The number of lost records is UNKNOWN."
              : lost(loss) == 0
                  ? "No lost record is known, but unpublished ones may be lost."
                  : "Lost records: at least " + lost(loss) + ".")
          + (replayed.isEmpty() ? "" : " Replayed for their restrictions: " + replayed + ".")
          + (accepted == null ? "" : " " + accepted.principal() + " accepted the loss.");
    }
  }
}
