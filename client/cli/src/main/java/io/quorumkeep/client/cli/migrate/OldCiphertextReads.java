// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import com.google.gson.JsonObject;
import io.quorumkeep.audit.MigrationChecks;
import io.quorumkeep.client.admin.Scans;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.PointInTimeParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.audit.AuditCommands;
import io.quorumkeep.client.cli.audit.AuditTailCommand;
import io.quorumkeep.client.cli.audit.AuditTrailReader;
import io.quorumkeep.client.cli.audit.Claim;
import io.quorumkeep.client.cli.audit.CoveredPeriod;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.v1.AnswerCoverage;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditSumsRequest;
import io.quorumkeep.v1.RequestSum;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** {@code migrate status}: counts from the audit trail who still reads Vault's ciphertexts. */
final class OldCiphertextReads {
  private static final int MAX_ROWS = 100_000;
  private static final int MAX_ATTEMPTS = 3;
  private static final Set<String> READS = Set.of("DECRYPT", "RE_ENCRYPT", "UNWRAP_KEY");

  private record Reader(String key, String principal) {}

  private record Reads(long decrypted, long rewrapped, Instant last) {
    Reads plus(Reads other) {
      return new Reads(
          decrypted + other.decrypted,
          rewrapped + other.rewrapped,
          last.isAfter(other.last) ? last : other.last);
    }
  }

  private final Map<Reader, Reads> rows =
      new TreeMap<>(Comparator.comparing(Reader::key).thenComparing(Reader::principal));

  private final CommandContext invocation;
  private final ListAuditRecordsRequest wanted;
  private final AuditTrailReader trail;
  private long lastSummed;
  private boolean hasSummedReads;

  private OldCiphertextReads(CommandContext invocation, ListAuditRecordsRequest wanted) {
    this.invocation = invocation;
    this.wanted = wanted;
    this.trail = new AuditTrailReader(invocation, wanted);
  }

  static ExitCode run(CommandContext invocation) {
    ListAuditRecordsRequest.Builder wanted =
        ListAuditRecordsRequest.newBuilder()
            .setResource(MigrationOptions.namespace(invocation))
            .addDecisions(Decision.DECISION_ALLOWED);
    AuditTailCommand.setPeriod(
        wanted, invocation.text("--since").map(PointInTimeParser::time), Optional.empty());
    for (int attempt = 1; ; attempt++) {
      OldCiphertextReads reads = new OldCiphertextReads(invocation, wanted.build());
      if (reads.count() || attempt == MAX_ATTEMPTS) {
        reads.print();
        return reads.trail.covered().report(Claim.ofList(reads.rows.size()));
      }
      invocation.message("retention has deleted records meanwhile, so the count starts again");
    }
  }

  /** Returns false if retention has deleted records that were not read yet. Sums have those now. */
  private boolean count() {
    AuditRecord oldest = oldestRecord();
    CoveredPeriod covered = trail.covered();
    addDeleted(oldest, covered);
    boolean hadGaps = covered.hasGaps();
    trail.read(
        lastSummed == 0 ? 0 : lastSummed + 1, page -> page.forEach(record -> add(record, 1)));
    return hadGaps || !covered.hasGaps() || oldestRecord().getSequence() == oldest.getSequence();
  }

  private AuditRecord oldestRecord() {
    return AuditCommands.page(invocation, 0, 1).getRecords(0);
  }

  /** Only records know the size of a batch, so sums stand in only for days that lack records. */
  private void addDeleted(AuditRecord oldest, CoveredPeriod covered) {
    Instant heldSince = Times.instant(oldest.getTime());
    if (oldest.getSequence() <= 1 || heldSince.isBefore(Times.instant(wanted.getStartTime()))) {
      return;
    }
    if (!Scans.keepsSums(invocation.admin())) {
      covered.heldSince(oldest.getTime());
      return;
    }
    var request =
        ListAuditSumsRequest.newBuilder().setEndTime(Times.timestamp(heldSince.plusMillis(1)));
    if (wanted.hasStartTime()) {
      request.setStartTime(wanted.getStartTime());
    }
    covered.covered(
        Scans.sums(
            invocation.admin(),
            request.build(),
            (sequence, end) -> lastSummed = sequence,
            sum -> add(sum, wanted.getResource(), covered)));
    hasSummedReads = !rows.isEmpty();
  }

  private void add(RequestSum sum, String namespace, CoveredPeriod covered) {
    AuditRecord kind = Scans.lastOf(sum);
    if (kind.getDecision() != Decision.DECISION_ALLOWED
        || !(kind.getResource().equals("*")
            || (kind.getResource() + "/").startsWith(namespace + "/"))) {
      return;
    }
    if (sum.getCoarse() && READS.contains(kind.getOperation())) {
      String gap =
          "On some days, the sums do not tell which format " + kind.getPrincipal() + " read.";
      covered.covered(AnswerCoverage.newBuilder().addGaps(gap).build());
    }
    add(kind, sum.getCount());
  }

  private void add(AuditRecord record, long times) {
    if (!detail(record, "ciphertext_format").orElse("").equals("vault")
        || detail(record, MigrationChecks.SUM_DETAIL).isPresent()
        || record.getRequestId().startsWith(MigrationChecks.REQUEST_ID_PREFIX)) {
      return;
    }
    long count = times * detail(record, "operations").map(Long::parseLong).orElse(1L);
    Instant time = Times.instant(record.getTime());
    rows.merge(
        new Reader(record.getResource(), record.getPrincipal()),
        record.getOperation().equals("RE_ENCRYPT")
            ? new Reads(0, count, time)
            : new Reads(count, 0, time),
        Reads::plus);
    if (rows.size() > MAX_ROWS) {
      throw new UsageException("more than " + MAX_ROWS + " rows; choose a later --since");
    }
  }

  private static Optional<String> detail(AuditRecord record, String name) {
    return record.getDetailsList().stream()
        .filter(detail -> detail.getName().equals(name))
        .map(AuditDetail::getValue)
        .findFirst();
  }

  private void print() {
    if (hasSummedReads) {
      invocation.message(
          "up to record "
              + lastSummed
              + ", the counts are from daily sums, where a batch is one read");
    }
    if (rows.isEmpty()) {
      invocation.message(
          "the retained audit records of this period show no read of a ciphertext in Vault's"
              + " format");
    } else if (invocation.output().isJson()) {
      rows.forEach((reader, reads) -> invocation.terminal().out().println(json(reader, reads)));
    } else {
      TextTable table = new TextTable("KEY", "PRINCIPAL", "DECRYPTED", "REWRAPPED", "LAST READ");
      rows.forEach((reader, reads) ->
          table.row(
              ResourceNameExpander.brief(reader.key()),
              reader.principal(),
              Long.toString(reads.decrypted()),
              Long.toString(reads.rewrapped()),
              reads.last().toString()));
      invocation.output().print(table);
    }
  }

  private static JsonObject json(Reader reader, Reads reads) {
    JsonObject json = new JsonObject();
    json.addProperty("key", reader.key());
    json.addProperty("principal", reader.principal());
    json.addProperty("decrypted", reads.decrypted());
    json.addProperty("rewrapped", reads.rewrapped());
    json.addProperty("lastReadTime", reads.last().toString());
    return json;
  }
}
