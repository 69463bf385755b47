// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.audit;

import io.quorumkeep.audit.RecordFilter;
import io.quorumkeep.client.admin.Scans;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.PointInTimeParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.OutputPrinter;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code audit tail}: shows audit records, all or some, and goes on as they are written. */
public final class AuditTailCommand {
  private static final int PAGE = 1_000;

  private OutputPrinter output;
  private long shown;
  private long limit = Long.MAX_VALUE;

  private AuditTailCommand(OutputPrinter output) {
    this.output = output;
  }

  static CliCommand command() {
    return CliCommand.of(
            "tail",
            "Shows the latest audit records, or those since a sequence number or time.",
            "For records that retention has deleted, name the audit files or topic.")
        .filling(ListAuditRecordsRequest.getDefaultInstance())
        .flag("--from", "N", "The first record to show.")
        .flag("--since", "TIME", "Show all records since this time.")
        .flag("--until", "TIME", "Only records up to this time.")
        .flag(
            "--lines,-n",
            "N",
            "How many of the latest records to show. Default: 20. With --from: stop after this"
                + " many.")
        .last(flag -> flag.defaultsTo("20"))
        .flag("--follow,-f", "", "Keep printing new records as they are written.")
        .field("--principal", "Only the requests of this SPIFFE ID.")
        .field("--resource", "Only this resource: pay, pay/card, grants, grants/NAME, or *.")
        .last(flag -> flag.named(AuditTailCommand::resource))
        .field("--operation", "Only this operation, such as retrieve-key.")
        .last(flag -> flag.named(text -> text.toUpperCase(Locale.ROOT).replace('-', '_')))
        .field("--decision", "decisions", "Only these decisions.")
        .sets("--changes", "changes_only", "true", "All changes. They outlast retention.")
        .apply(ExportedTrail::withFlags)
        .does(invocation -> new AuditTailCommand(invocation.output()).run(invocation));
  }

  private static String resource(String text) {
    return text.matches("\\*|(grants|proposals)(/.*)?") ? text : ResourceNameExpander.parent(text);
  }

  /** Sets the period of a request. The last moment belongs to it, and records know milliseconds. */
  public static void setPeriod(
      ListAuditRecordsRequest.Builder request, Optional<Instant> since, Optional<Instant> until) {
    if (since.isPresent() && until.isPresent() && since.get().isAfter(until.get())) {
      throw new UsageException("--since is after the end of the period, which is " + until.get());
    }
    since
        .filter(time -> time.getEpochSecond() > 0)
        .ifPresent(time -> request.setStartTime(Times.timestamp(time)));
    until.ifPresent(time -> request.setEndTime(Times.timestamp(time.plusMillis(1))));
  }

  private ExitCode run(CommandContext invocation) throws InterruptedException, IOException {
    if (invocation.has("--follow") && invocation.has("--until")) {
      throw new UsageException("--follow or --until, not both");
    }
    long lines =
        MessageFieldParser.number(invocation.text("--lines").orElseThrow(), Integer.MAX_VALUE);
    ListAuditRecordsRequest.Builder wanted = invocation.fill(ListAuditRecordsRequest.newBuilder());
    setPeriod(
        wanted,
        invocation.text("--since").map(PointInTimeParser::time),
        invocation.text("--until").map(PointInTimeParser::time));
    Optional<Long> given =
        invocation.text("--from").map(n -> MessageFieldParser.number(n, Long.MAX_VALUE));
    if (ExportedTrail.isQueried(invocation)) {
      refuseWith(
          invocation, "the audit files or topic", "--follow", "--lines", "--from", "--changes");
      return showExported(invocation, wanted.build());
    }
    if (wanted.getChangesOnly()) {
      refuseWith(invocation, "--changes", "--follow", "--lines", "--decision");
      if (!Scans.keepsSums(invocation.admin())) {
        throw new UsageException("--changes needs feature level 17");
      }
    }
    AuditTrailReader trail = new AuditTrailReader(invocation, wanted.build());
    boolean isAll =
        wanted.getChangesOnly() || (invocation.has("--since") && !invocation.has("--lines"));
    if (!isAll && given.isEmpty() && !invocation.has("--follow")) {
      // The trail grows while it is read, if only by the records of these reads.
      limit = lines;
    } else if (given.isPresent() && invocation.has("--lines")) {
      if (invocation.has("--follow")) {
        // Scripts that forward the trail may pass all three flags, and must keep running.
        invocation.message("warning: --lines has no effect with both --from and --follow");
      } else {
        limit = lines;
        trail.stopWhen(() -> shown >= lines);
      }
    }
    long next = trail.read(given.orElseGet(() -> isAll ? 0 : trail.startOfLast(lines)), this::show);
    if (invocation.has("--follow")) {
      ExitCode result = trail.covered().reportGaps(Claim.SOME);
      trail.follow(next, this::show);
      return result;
    }
    // Without a filter, an empty answer only says that the trail ends before --from.
    if (shown == 0 && wanted.build().equals(ListAuditRecordsRequest.getDefaultInstance())) {
      return trail.covered().report(Claim.SOME);
    }
    boolean mayNotBeLatest = !isAll && given.isEmpty() && trail.hasReadAcrossGap();
    return trail.covered().report(mayNotBeLatest ? Claim.NO_OTHERS : Claim.ofList(shown));
  }

  private static void refuseWith(CommandContext invocation, String what, String... flags) {
    for (String flag : flags) {
      if (invocation.has(flag)) {
        throw new UsageException(flag + " cannot be combined with " + what);
      }
    }
  }

  private ExitCode showExported(CommandContext invocation, ListAuditRecordsRequest wanted)
      throws IOException {
    RecordFilter filter = new RecordFilter(wanted);
    List<AuditRecord> page = new ArrayList<>();
    ExitCode result =
        ExportedTrail.read(
            invocation,
            wanted.hasStartTime() ? Times.instant(wanted.getStartTime()) : null,
            wanted.hasEndTime() ? Times.instant(wanted.getEndTime()) : null,
            record ->
                filter.passes(
                    record.getPrincipal(),
                    record.getResource(),
                    record.getOperation(),
                    record.getDecision()),
            record -> {
              page.add(record);
              if (page.size() == PAGE) {
                show(page);
                page.clear();
              }
            });
    show(result == ExitCode.VERIFICATION_FAILED ? List.of() : page);
    return result;
  }

  private void show(List<AuditRecord> page) {
    List<AuditRecord> records = page.stream().limit(limit - shown).toList();
    if (!records.isEmpty()) {
      shown += records.size();
      output.printAll(AuditRecord.getDescriptor(), records.stream());
      output = output.withoutHeaders();
    }
  }
}
