// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.audit;

import io.quorumkeep.client.audit.AuditChainVerifier;
import io.quorumkeep.client.audit.AuditFile;
import io.quorumkeep.client.audit.AuditTopic;
import io.quorumkeep.client.audit.ChainBreak;
import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.client.audit.CheckpointComparison;
import io.quorumkeep.client.audit.ClaimedRecord;
import io.quorumkeep.client.audit.JsonAuditRecords;
import io.quorumkeep.client.audit.MalformedRecordException;
import io.quorumkeep.client.audit.UnfinishedRecordException;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.BinaryInputDecoder;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.client.report.RestoreHistory;
import io.quorumkeep.v1.AnswerCoverage;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Verifies audit records and reports the first invalid one. After a file that is wrong or cannot be
 * read, the files that follow are verified by themselves.
 */
final class AuditTrailVerification {
  private static final int PAGE = 1_000;
  private static final long PROGRESS_NANOS = Duration.ofSeconds(2).toNanos();

  /** What only a record has. */
  private static final String MARK = "\"attestation_list\"";

  /** How files begin that are compressed, and what decompresses them. */
  private static final Map<String, String> COMPRESSED =
      Map.of("28b5", "zstd -dc", "fd37", "xz -dc", "425a", "bzip2 -dc", "504b", "unzip -p");

  private final CommandContext invocation;
  private final JsonAuditRecords records = new JsonAuditRecords();
  private final @Nullable CheckpointComparison checkpoints;
  private final RestoreHistory restores = new RestoreHistory();
  private AuditChainVerifier verifier = new AuditChainVerifier();
  private @Nullable ChainBreak broken;
  private @Nullable Broken first;
  private final RepeatedRecords repeated = new RepeatedRecords();
  private final VerifiedPosition resumed;
  private final @Nullable TrailWindow window;
  private long offset;
  private int unread;
  private boolean isPartial;
  private long accepted;
  private byte[] last = {};
  private long progressNanos = System.nanoTime();

  /** What was whole before the first wrong record, and which that is. */
  private record Broken(ChainSummary summary, ChainBreak at) {}

  AuditTrailVerification(CommandContext invocation, @Nullable TrailWindow window)
      throws IOException {
    this.window = window;
    this.invocation = invocation;
    this.resumed =
        window != null
            ? VerifiedPosition.NONE
            : invocation
                .text("--resume")
                .map(file -> VerifiedPosition.read(invocation.inputs(), file))
                .orElse(VerifiedPosition.NONE);
    this.checkpoints = CheckpointCommands.comparison(invocation).orElse(null);
  }

  /** Reads a file, which goes on with what was read before. */
  void readFile(String name) throws IOException {
    if (broken != null) {
      beginAnew();
    }
    accepted = 0;
    last = new byte[0];
    try (InputStream in = invocation.inputs().open(name)) {
      readJson(new AuditFile(in));
    } catch (UnfinishedRecordException e) {
      if (accepted == 0) {
        leaveOut("the file " + name + " contains no complete record: " + e.getMessage());
        return;
      }
      invocation.message("the file " + name + " ends early: " + e.getMessage() + ", and not read");
      broken = verifier.endOfFile().orElse(null);
    } catch (MalformedRecordException e) {
      if (accepted == 0 && !new String(last, StandardCharsets.UTF_8).contains(MARK)) {
        leaveOut("the file " + name + " is not an audit file: " + whyNone(name, e));
      } else {
        broken = noRecord(e);
      }
    } catch (UsageException e) {
      leaveOut(String.valueOf(e.getMessage()));
    }
  }

  private String whyNone(String name, MalformedRecordException e) {
    String start = HexFormat.of().formatHex(last, 0, Math.min(2, last.length));
    String tool = COMPRESSED.get(start);
    return tool == null
        ? String.valueOf(e.getMessage())
        : "it is compressed; try: " + tool + " " + name + " | quorumkeep audit verify --file -";
  }

  /** Nothing follows from a file that says nothing, not even that records are missing. */
  private void leaveOut(String problem) {
    invocation.message("error: " + problem);
    unread++;
    beginAnew();
  }

  private void beginAnew() {
    ChainSummary summary = verifier.summary();
    if (broken != null && first == null) {
      first = new Broken(summary, broken);
    } else if (broken != null) {
      invocation.message("broken again at " + broken.sequence() + ": " + broken.problem());
    } else if (summary.records() > 0) {
      sayWhole(summary);
    }
    broken = null;
    verifier = new AuditChainVerifier();
  }

  private void sayWhole(ChainSummary summary) {
    invocation.message(
        "records " + summary.firstSequence() + " to " + summary.lastSequence() + " are intact");
  }

  /** Reads the records of a topic. */
  void readTopic(AuditTopic topic) {
    topic.seek(resumed.offset());
    try {
      topic.read(json -> {
        ClaimedRecord claimed = records.read(json);
        if (repeated.isRepeated(claimed.record())) {
          broken = repeated.accept(claimed).orElse(null);
          return broken == null;
        }
        repeated.remember(claimed.record());
        offset = topic.offset();
        return accept(claimed);
      });
    } catch (MalformedRecordException e) {
      broken = noRecord(e);
    } catch (IllegalStateException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
  }

  private void readJson(AuditFile source) throws IOException {
    source.read(json -> {
      last = json;
      return accept(records.read(json));
    });
    if (broken == null) {
      broken = verifier.endOfFile().orElse(null);
    }
  }

  private ChainBreak noRecord(MalformedRecordException e) {
    return new ChainBreak(
        verifier.summary().lastSequence() + 1, "it is not a valid record: " + e.getMessage());
  }

  /** Reads records from the cluster, up to the last that there is when reading begins. */
  void readCluster() {
    long end = Long.MAX_VALUE;
    long next = resumed.sequence();
    while (broken == null && next <= end) {
      ListAuditRecordsResponse page = AuditCommands.page(invocation, next, PAGE);
      end = Math.min(end, page.getLastSequence());
      if (accepted > 0
          && startsAfter(page, next)
          && startsAfter(AuditCommands.page(invocation, 0, 1), next)) {
        invocation.message(
            "retention has deleted record "
                + next
                + " meanwhile; continuing with the oldest that is left");
        beginAnew();
      }
      for (ClaimedRecord record : ClaimedRecord.of(page)) {
        if (!accept(record)) {
          return;
        }
      }
      if (page.getNextSequence() <= next || page.getRecordsCount() == 0) {
        return;
      }
      next = page.getNextSequence();
    }
  }

  private static boolean startsAfter(ListAuditRecordsResponse page, long sequence) {
    return page.getRecordsCount() > 0 && page.getRecords(0).getSequence() > sequence;
  }

  /** An intact chain is no success if it is empty, or does not continue the last run. */
  private void checkCoverage(ChainSummary summary) {
    if (summary.records() > 0 && summary.lastSequence() < resumed.sequence()) {
      broken =
          new ChainBreak(
              summary.lastSequence() + 1,
              "the trail ends before record "
                  + resumed.sequence()
                  + ", which the last run has verified");
    } else if (summary.lastSequence() <= resumed.sequence()) {
      partial(
          "there are no records" + (resumed.sequence() == 0 ? "" : " after " + resumed.sequence()));
    } else if (resumed.sequence() > 0 && summary.firstSequence() > resumed.sequence() + 1) {
      partial(
          "the last run ended with record "
              + resumed.sequence()
              + ", and this one begins with "
              + summary.firstSequence()
              + ". Verify the records in between, or delete the file of --resume to skip them");
    }
    if (repeated.identical() > 0) {
      invocation.message(
          repeated.identical() + " records are identical repetitions, as a mirror makes them");
    }
    if (repeated.notCompared() > 0) {
      partial(repeated.notCompared() + " records repeat ones that are too old to compare");
    }
  }

  private void partial(String why) {
    invocation.message("error: " + why);
    isPartial = true;
  }

  private boolean isComplete() {
    return unread == 0 && !isPartial;
  }

  /** Says how far the records of a query can be trusted. */
  ExitCode report(TrailWindow period) {
    AnswerCoverage.Builder coverage = period.coverage();
    if (checkpoints != null && broken == null && accepted > 0) {
      broken = checkpoints.compareCluster(records.clusterId()).orElse(null);
      if (!isDone()) {
        checkpoints
            .end()
            .ifPresent(end -> coverage.addGaps("Not verified: " + end.problem() + "."));
      }
      if (checkpoints.covered() < period.lastNeeded()) {
        coverage.addGaps(
            "No checkpoint vouches for the records after "
                + checkpoints.covered()
                + ". Use a newer one, or an earlier --until.");
      }
    }
    if (broken != null) {
      invocation.message(
          "error: do not rely on this output. The trail is broken at "
              + broken.sequence()
              + ": "
              + broken.problem());
      return ExitCode.VERIFICATION_FAILED;
    }
    if (unread > 0) {
      return ExitCode.USAGE;
    }
    invocation.message(
        checkpoints == null
            ? "warning: only the chain was verified; --checkpoints"
                + " and --trust also show who wrote it"
            : checkpoints.summary());
    coverage.addAllGaps(restores.descriptions(period.start(), period.end()));
    CoveredPeriod covered = new CoveredPeriod(invocation);
    // A verified answer stands for all the records within its bounds.
    Claim claim = coverage.getGapsCount() > 0 ? Claim.NO_OTHERS : Claim.ofList(period.matches());
    covered.covered(coverage.addAllGaps(period.openEnds()).build());
    return covered.report(claim);
  }

  /** Prints the one line that counts. */
  ExitCode report(Optional<String> expectedHead) throws IOException {
    ChainSummary summary = verifier.summary();
    if (broken == null && unread == 0) {
      checkCoverage(summary);
    }
    if (broken == null
        && (unread == 0 || summary.records() > 0)
        && expectedHead
            .filter(head -> !BinaryInputDecoder.isHex(head, summary.head()))
            .isPresent()) {
      broken =
          new ChainBreak(
              summary.lastSequence() + 1,
              "the trail ends before the expected head, or is not the same trail");
    }
    if (checkpoints != null && broken == null && first == null && unread == 0) {
      broken = checkpoints.end().orElse(null);
      // A night without a new checkpoint is no sign of tampering.
      if (broken != null && resumed.sequence() > 0 && broken.sequence() == summary.lastSequence()) {
        partial(broken.problem());
        broken = null;
      } else if (broken == null && checkpoints.covered() <= resumed.sequence()) {
        partial("no checkpoint vouches for a new record; use a newer one");
      }
      if (broken == null && !records.clusterId().isEmpty()) {
        broken = checkpoints.compareCluster(records.clusterId()).orElse(null);
      }
      if (broken == null) {
        invocation.message(checkpoints.summary());
      }
    }
    restores.descriptions().forEach(restore -> invocation.message("warning: " + restore));
    if (summary.startTrusted() && resumed.sequence() == 0) {
      invocation.message(
          "the records start at "
              + summary.firstSequence()
              + ": the chain before that was not verified");
    }
    if (first != null) {
      beginAnew();
      print(first.summary(), first.at());
      return ExitCode.VERIFICATION_FAILED;
    }
    if (unread > 0 && broken == null && summary.records() == 0) {
      return ExitCode.USAGE;
    }
    print(summary, broken);
    if (broken != null) {
      return ExitCode.VERIFICATION_FAILED;
    }
    if (invocation.has("--resume") && isComplete()) {
      new VerifiedPosition(summary.lastSequence(), summary.head(), offset)
          .write(invocation.text("--resume").orElseThrow());
    }
    return isComplete() ? ExitCode.OK : ExitCode.USAGE;
  }

  /** A query ends with the first checkpoint after its period, or with the first problem. */
  boolean isDone() {
    return window != null
        && (broken != null
            || unread > 0
            || (window.successor() > 0
                && (checkpoints == null || checkpoints.covered() >= window.successor())));
  }

  private boolean accept(ClaimedRecord record) {
    broken =
        resumed.contradicts(record)
            ? new ChainBreak(
                resumed.sequence(), "it is not the record that the last run has verified")
            : verifier.accept(record).orElse(null);
    if (broken == null) {
      restores.accept(record.record());
    }
    if (broken == null && checkpoints != null) {
      broken = checkpoints.accept(record.record()).orElse(null);
    }
    if (broken == null && window != null) {
      window.accept(record.record());
    }
    accepted++;
    if (System.nanoTime() - progressNanos > PROGRESS_NANOS) {
      progressNanos = System.nanoTime();
      invocation.message("verified up to " + verifier.summary().lastSequence() + " …");
    }
    return broken == null && !isDone();
  }

  private void print(ChainSummary summary, @Nullable ChainBreak wrong) {
    if (invocation.output().isJson()) {
      Map<String, Object> values = new LinkedHashMap<>();
      values.put("verified", wrong == null && isComplete());
      if (wrong != null) {
        values.put("sequence", wrong.sequence());
        values.put("problem", wrong.problem());
      }
      values.put("records", summary.records());
      values.put("firstSequence", summary.firstSequence());
      values.put("lastSequence", summary.lastSequence());
      values.put("head", summary.head());
      values.put("startTrusted", summary.startTrusted());
      values.put("restores", restores.descriptions().size());
      invocation.output().print(values);
      return;
    }
    String line =
        wrong != null
            ? "broken at " + wrong.sequence() + ": " + wrong.problem()
            : String.format(
                Locale.ROOT,
                "%s: %d records, %d to %d, head %s",
                isComplete() ? "ok" : "incomplete",
                summary.records(),
                summary.firstSequence(),
                summary.lastSequence(),
                summary.head());
    invocation.terminal().out().println(TextTable.printable(line));
  }
}
