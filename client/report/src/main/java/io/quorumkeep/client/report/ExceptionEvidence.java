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
  private final Holdings holdings;
  private final Sample<Fact> compromises = new Sample<>(MOST_OF_A_KIND);
  private final Sample<Fact> passphrases = new Sample<>(MOST_OF_A_KIND);
  private final Map<String, Fact> rootKeys = new HashMap<>();
  private final Set<String> nodes = new TreeSet<>();
  private final Sample<Holdings.Overdue> overdue;

  ExceptionEvidence(ReportScope scope, ReportPeriod period, Holdings holdings) {
    this.scope = scope;
    this.period = period;
    this.holdings = holdings;
    this.overdue = holdings.overdue(MOST_OF_A_KIND);
    holdings.status().getMembersList().stream().map(Member::getNode).forEach(nodes::add);
    holdings.keptRecords(
        fact -> {
          if (fact.did("RECORD_ROOT_KEY") && !fact.detail("providers").isEmpty()) {
            Fact before = rootKeys.put(fact.record().getNode(), fact);
            if (before != null && !fact.time().isBefore(period.from()) && !hasPassphrase(fact)) {
              notePassphrase(before);
            }
          }
        });
    new TreeSet<>(rootKeys.keySet()).stream().map(rootKeys::get).forEach(this::notePassphrase);
  }

  private static boolean hasPassphrase(Fact said) {
    return List.of(said.detail("providers").split(",", -1)).contains("passphrase");
  }

  private void notePassphrase(Fact said) {
    if (hasPassphrase(said)) {
      passphrases.add(() -> said);
    }
  }

  /** A compromise counts from when it happened until it was revoked. */
  void read(Fact fact) {
    if (RetirementEvidence.isCompromise(fact) && scope.includes(fact.resource())) {
      String since = fact.detail("compromise_time");
      if (!fact.time().isBefore(period.from())
          && (since.isEmpty() ? fact.time() : Instant.parse(since)).isBefore(period.to())) {
        compromises.add(() -> fact);
      }
    }
  }

  List<Report.Line> finish(TrailWalk trail) {
    List<Report.Line> lines = new ArrayList<>();
    for (RestoreHistory.Cut cut : trail.restores().cuts()) {
      lines.add(
          Report.Line.of(cut.records(), "Restore", cut.text() + " " + cut.relationTo(period)));
    }
    addLeftOut(lines, "Restore", trail.restores().leftOut());
    trail
        .all()
        .first()
        .filter(first -> first.sequence() == 1 && first.time().isAfter(period.from()))
        .ifPresent(
            first ->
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
                    + Wording.name(key.name())
                    + ", "
                    + key.dates().getDue()
                    + " was due at "
                    + Wording.time(Times.instant(key.dates().getDueTime()))
                    + ", and nothing followed by "
                    + Wording.time(holdings.now())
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
      Fact said = rootKeys.get(node);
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
      List<Report.Line> lines, String kind, Sample<T> items, Function<T, Report.Line> sentence) {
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
