// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.Member;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** What every report begins with. A line has two cells: the kind of exception, and a sentence. */
final class ExceptionEvidence {
  private static final int MOST_OF_A_KIND = 50;

  private final ReportScope scope;
  private final ReportPeriod period;
  private final ClusterInventory inventory;
  private final TruncatedList<AuditRecordView> compromises = new TruncatedList<>(MOST_OF_A_KIND);
  private final TruncatedList<AuditRecordView> passphrases = new TruncatedList<>(MOST_OF_A_KIND);
  private final Map<String, AuditRecordView> rootKeys = new HashMap<>();
  private final Set<String> nodes = new TreeSet<>();
  private final TruncatedList<ClusterInventory.OverdueKey> overdue;

  ExceptionEvidence(ReportScope scope, ReportPeriod period, ClusterInventory inventory) {
    this.scope = scope;
    this.period = period;
    this.inventory = inventory;
    this.overdue = inventory.overdue(MOST_OF_A_KIND);
    inventory.status().getMembersList().stream().map(Member::getNode).forEach(nodes::add);
    inventory.keptRecords(fact -> {
      if (fact.did("RECORD_ROOT_KEY") && !fact.detail("providers").isEmpty()) {
        AuditRecordView before = rootKeys.put(fact.record().getNode(), fact);
        if (before != null && !fact.time().isBefore(period.from()) && !hasPassphrase(fact)) {
          notePassphrase(before);
        }
      }
    });
    new TreeSet<>(rootKeys.keySet()).stream().map(rootKeys::get).forEach(this::notePassphrase);
  }

  private static boolean hasPassphrase(AuditRecordView said) {
    return List.of(said.detail("providers").split(",", -1)).contains("passphrase");
  }

  private void notePassphrase(AuditRecordView said) {
    if (hasPassphrase(said)) {
      passphrases.add(() -> said);
    }
  }

  /** A compromise counts from when it happened until it was revoked. */
  void read(AuditRecordView fact) {
    if (RetirementEvidence.isCompromise(fact) && scope.includes(fact.resource())) {
      String since = fact.detail("compromise_time");
      if (!fact.time().isBefore(period.from())
          && (since.isEmpty() ? fact.time() : Instant.parse(since)).isBefore(period.to())) {
        compromises.add(() -> fact);
      }
    }
  }

  List<Report.Line> finish(AuditTrailScanner trail) {
    List<Report.Line> lines = new ArrayList<>();
    for (RestoreHistory.Cut cutoff : trail.restores().cuts()) {
      lines.add(
          Report.Line.of(
              cutoff.records(), "Restore", cutoff.text() + " " + cutoff.relationTo(period)));
    }
    addLeftOut(lines, "Restore", trail.restores().leftOut());
    trail
        .beginning()
        .filter(first -> first.time().isAfter(period.from()))
        .ifPresent(first ->
            lines.add(
                Report.Line.of(
                    List.of(1L),
                    "No cluster",
                    "The cluster began at "
                        + first.when()
                        + ", so it did not exist in "
                        + (first.time().isBefore(period.to()) ? "the first part of " : "")
                        + "the period.")));
    add(
        lines,
        "Compromise",
        compromises,
        fact ->
            Report.Line.of(
                List.of(fact.sequence()),
                fact.subject() + " was revoked as compromised at " + fact.when() + "."));
    add(
        lines,
        "Overdue",
        overdue,
        key ->
            Report.Line.of(
                List.of(),
                "For "
                    + ReportTextFormatter.name(key.name())
                    + ", "
                    + key.dates().getDue()
                    + " was due at "
                    + ReportTextFormatter.time(Times.instant(key.dates().getDueTime()))
                    + ", and nothing followed by "
                    + ReportTextFormatter.time(inventory.now())
                    + "."));
    add(
        lines,
        "Root key",
        passphrases,
        said ->
            Report.Line.of(
                List.of(said.sequence()),
                "At "
                    + said.when()
                    + ", a passphrase alone could open the root key of "
                    + said.record().getNode()
                    + "."));
    for (String node : nodes) {
      AuditRecordView said = rootKeys.get(node);
      if (said == null || said.sequence() < trail.restores().lastSequence()) {
        lines.add(
            Report.Line.of(
                List.of(),
                "Root key",
                "What protects the root key of "
                    + node
                    + " is not on record"
                    + (said == null ? "" : " since the restore")
                    + ": run 'quorumkeep evidence root-key'."));
      }
    }
    return lines;
  }

  private static <T> void add(
      List<Report.Line> lines,
      String kind,
      TruncatedList<T> items,
      Function<T, Report.Line> sentence) {
    items.kept().stream()
        .map(sentence)
        .forEach(line -> lines.add(Report.Line.of(line.records(), kind, line.cells().get(0))));
    addLeftOut(lines, kind, items.leftOut());
  }

  private static void addLeftOut(List<Report.Line> lines, String kind, long leftOut) {
    if (leftOut > 0) {
      lines.add(Report.Line.of(List.of(), kind, "There are " + leftOut + " more."));
    }
  }
}
