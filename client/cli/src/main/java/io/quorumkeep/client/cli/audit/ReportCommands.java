// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.audit;

import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.audit.TrustedKeys;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.client.report.ComplianceStandard;
import io.quorumkeep.client.report.ReportFormat;
import io.quorumkeep.client.report.ReportGenerator;
import io.quorumkeep.client.report.ReportLayout;
import io.quorumkeep.client.report.ReportPeriod;
import io.quorumkeep.client.report.ReportScope;
import io.quorumkeep.client.report.RestoreHistory;
import io.quorumkeep.client.report.SignedReport;
import io.quorumkeep.v1.AuditRecord;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Commands that make and check reports for auditors. */
public final class ReportCommands {
  private static final long PROGRESS_NANOS = Duration.ofSeconds(2).toNanos();

  private ReportCommands() {}

  public static List<CliCommand> all() {
    return Stream.concat(
            Stream.of(ComplianceStandard.values()).map(ReportCommands::making),
            Stream.of(checking()))
        .toList();
  }

  private static CliCommand making(ComplianceStandard standard) {
    return CliCommand.of(
            standard.id(),
            standard.title() + ".",
            "Shows the evidence of a period on the screen, or writes it to a signed file. It states"
                + " facts, and never says that a requirement is met.")
        .optionalArgument(
            "REQUIREMENT", "A requirement number or prefix, such as 3.7. Default: all.")
        .flag("--period", "PERIOD", ReportPeriod.FORM + ". Default: the last 30 days.")
        .flag("--from", "DAY", "Instead of --period: the first day, such as 2026-10-01, or a time.")
        .flag("--to", "DAY", "The first day after the period, or a time. Default: now.")
        .flag("--namespace", "NAMESPACE", "Leave out the keys of other namespaces.")
        .flag(
            "--max-lines",
            "N",
            "The maximum number of lines per table. Default: " + ReportScope.USUAL_LINES + ".")
        .last(flag -> flag.defaultsTo(Integer.toString(ReportScope.USUAL_LINES)))
        .flag("--out", "FILE", "Write a signed report to a new .pdf, .html, .json or .csv file.")
        .flag(
            "--format",
            "FORMAT",
            "pdf, html, json, csv or flat-csv (one table). Default: the file extension.")
        .does(invocation -> make(invocation, standard));
  }

  private static CliCommand checking() {
    return CliCommand.of(
            "check",
            "Checks the signature of a report, and every record that it cites.",
            "Works offline.")
        .argument("FILE", "A report in any format, or - for standard input.")
        .with(CheckpointCommands.trust().required())
        .flag("--records", "", "Print the cited records, to compare them with the lines.")
        .does(ReportCommands::check);
  }

  private static ExitCode make(CommandContext invocation, ComplianceStandard standard)
      throws IOException {
    ReportScope scope = scope(invocation, standard);
    Optional<ReportFormat> format = format(invocation);
    ReportGenerator reporter =
        new ReportGenerator(invocation.admin(), invocation.principal(), progress(invocation));
    if (format.isEmpty()) {
      new Screen(invocation.terminal().out())
          .lay(reporter.unsigned(scope), "This is not signed. For an auditor, add --out FILE.pdf.");
      return ExitCode.OK;
    }
    return OutputTarget.at(
            invocation.terminal(), invocation.text("--out").orElse(InputFiles.STANDARD))
        .butNoTerminal("refusing to write a signed report to a terminal; use --out FILE or a pipe")
        .take(out -> {
          ReportGenerator.Signed signed = reporter.signed(scope, format.get());
          out.write(signed.file());
          signed.gaps().forEach(gap -> invocation.message("missing: " + gap));
          return "a signed report";
        });
  }

  private static ReportScope scope(CommandContext invocation, ComplianceStandard standard) {
    if (invocation.has("--period") && (invocation.has("--from") || invocation.has("--to"))) {
      throw new UsageException("--period, or --from and --to, but not both");
    }
    String from = invocation.text("--from").orElse("");
    String to = invocation.text("--to").orElse("");
    return new ReportScope(
        standard,
        invocation.argument(0),
        invocation
            .text("--period")
            .map(ReportPeriod::named)
            .orElseGet(() -> ReportPeriod.between(from, to)),
        invocation.text("--namespace").map(ResourceNameExpander::namespace).orElse(""),
        (int)
            MessageFieldParser.number(
                invocation.text("--max-lines").orElseThrow(), ReportScope.MOST_LINES));
  }

  /** Empty for the screen. */
  private static Optional<ReportFormat> format(CommandContext invocation) {
    return invocation
        .text("--format")
        .or(() -> invocation.text("--out").map(file -> file.substring(file.lastIndexOf('.') + 1)))
        .or(() -> invocation.output().isJson() ? Optional.of("json") : Optional.empty())
        .map(ReportFormat::of);
  }

  /** Says every few seconds how far it is, and nothing if it is quick. */
  private static Consumer<String> progress(CommandContext invocation) {
    AtomicLong said = new AtomicLong(System.nanoTime());
    return text -> {
      if (System.nanoTime() - said.get() > PROGRESS_NANOS) {
        said.set(System.nanoTime());
        invocation.message(text + " …");
      }
    };
  }

  private static ExitCode check(CommandContext invocation) {
    TrustedKeys trusted = CheckpointCommands.trusted(invocation);
    byte[] file =
        invocation.inputs().read(invocation.argument(0), SignedReport.MOST_BYTES, "a report");
    SignedReport.Proven proven = SignedReport.check(file, trusted);
    RestoreHistory restores = new RestoreHistory();
    proven.records().forEach(restores::accept);
    restores.descriptions().forEach(restore -> invocation.message("warning: " + restore));
    if (invocation.has("--records")) {
      return EvidenceCommands.print(invocation, proven.records().stream());
    }
    AuditRecord signature = proven.signature();
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("verified", true);
    values.put("title", proven.title());
    values.put("signedBy", signature.getPrincipal());
    values.put("signedAt", Times.instant(signature.getTime()));
    values.put("signedInRecord", signature.getSequence());
    values.put("cluster", proven.checkpoint().origin());
    values.put("provenRecords", proven.records().size());
    invocation.output().print(values);
    return ExitCode.OK;
  }

  /** A report as plain text. */
  private record Screen(PrintStream out) implements ReportLayout {
    private static final int TEXT_WIDTH = 110;
    private static final int CELL_WIDTH = 56;

    @Override
    public void title(String text) {
      paragraph(text);
      paragraph("=".repeat(text.length()));
    }

    @Override
    public void heading(String text) {
      out.println();
      paragraph(text);
      paragraph("-".repeat(text.length()));
    }

    @Override
    public void subheading(String text) {
      out.println();
      paragraph(text + ":");
    }

    @Override
    public void paragraph(String text) {
      wrap(TextTable.printable(text), TEXT_WIDTH).forEach(out::println);
    }

    @Override
    public void warning(String text) {
      paragraph("! " + text);
    }

    @Override
    public void table(List<String> headings, List<List<String>> rows) {
      List<String> names = headings.isEmpty() ? rows.get(0) : headings;
      TextTable table =
          new TextTable(
              names.stream().map(name -> name.toUpperCase(Locale.ROOT)).toArray(String[]::new));
      for (List<String> row : rows) {
        List<List<String>> cells = row.stream().map(cell -> wrap(cell, CELL_WIDTH)).toList();
        IntStream.range(0, cells.stream().mapToInt(List::size).max().orElse(0))
            .mapToObj(line -> cells.stream().map(cell -> line < cell.size() ? cell.get(line) : ""))
            .forEach(line -> table.row(line.toArray(String[]::new)));
      }
      table.print(out, !headings.isEmpty());
    }

    /** Breaks at blanks only, so that a name can be copied. */
    private static List<String> wrap(String text, int width) {
      return Pattern.compile("(\\S.{0," + (width - 1) + "}|\\S+)(?: +|$)")
          .matcher(text)
          .results()
          .map(line -> line.group(1))
          .toList();
    }
  }
}
