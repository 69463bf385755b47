// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * A report section that is built up while the audit trail is read. It says which records it wants
 * to see, and how its tables are made at the end. No table holds more lines than the report may
 * have.
 */
final class SectionBuilder {
  private final ReportScope scope;
  private final ReportPeriod period;
  private final BooleanSupplier lacksRecords;
  private final List<Supplier<String>> notes = new ArrayList<>();
  private final List<Consumer<AuditRecordView>> readers = new ArrayList<>();
  private final List<Supplier<Report.Table>> tables = new ArrayList<>();

  SectionBuilder(ReportScope scope, ReportPeriod period, BooleanSupplier lacksRecords) {
    this.lacksRecords = lacksRecords;
    this.scope = scope;
    this.period = period;
  }

  ReportPeriod period() {
    return period;
  }

  /** Whether something of the period is unknown. Ask when the trail was read. */
  boolean lacksRecords() {
    return lacksRecords.getAsBoolean();
  }

  void note(String text) {
    notes.add(() -> text);
  }

  /** A note that is known only when the trail was read. */
  void noteIf(BooleanSupplier condition, String text) {
    notes.add(() -> condition.getAsBoolean() ? text : "");
  }

  /** Shows a reader each such record that the cluster holds, also before and after the period. */
  void watch(Predicate<AuditRecordView> wanted, Consumer<AuditRecordView> reader) {
    readers.add(fact -> {
      if (wanted.test(fact)) {
        reader.accept(fact);
      }
    });
  }

  /** Shows a reader each such record of the period. */
  void watchPeriod(Predicate<AuditRecordView> wanted, Consumer<AuditRecordView> reader) {
    watch(fact -> wanted.test(fact) && fact.isIn(period), reader);
  }

  /**
   * Finds the last such record about each of some resources.
   *
   * @return its sequence, when the trail was read; 0 if there is none
   */
  ToLongFunction<String> last(Collection<String> resources, Predicate<AuditRecordView> wanted) {
    Map<String, Long> found = new HashMap<>();
    resources.forEach(resource -> found.put(resource, 0L));
    watch(wanted, fact -> found.replace(fact.resource(), fact.sequence()));
    return resource -> found.getOrDefault(resource, 0L);
  }

  /**
   * A table with a line for each item. The lines are made when the trail was read.
   *
   * @param columns separated by commas
   */
  <T> void table(
      String title, String columns, TruncatedList<T> items, Function<T, Report.Line> line) {
    tables.add(() ->
        new Report.Table(
            title,
            List.of(columns.split(", ", -1)),
            items.kept().stream().map(line).toList(),
            items.leftOut()));
  }

  /** A table whose few lines are known when the trail was read. */
  void summary(String title, String columns, Supplier<List<Report.Line>> lines) {
    tables.add(() -> new Report.Table(title, List.of(columns.split(", ", -1)), lines.get(), 0));
  }

  /** Marks the table that was added last, if not all that belongs in it could be read. */
  void incompleteIf(boolean incomplete) {
    incompleteIf(() -> incomplete);
  }

  void incompleteIf(BooleanSupplier incomplete) {
    Supplier<Report.Table> last = tables.remove(tables.size() - 1);
    tables.add(() -> {
      Report.Table table = last.get();
      return new Report.Table(
          table.title(),
          table.columns(),
          table.lines(),
          table.leftOut(),
          table.incomplete() || incomplete.getAsBoolean());
    });
  }

  <T> TruncatedList<T> sample() {
    return new TruncatedList<>(scope.maxLines());
  }

  /** A table with a line for each such record of the period. The line is made at once. */
  void each(
      String title,
      String columns,
      Predicate<AuditRecordView> wanted,
      Function<AuditRecordView, Report.Line> line) {
    TruncatedList<Report.Line> lines = sample();
    watchPeriod(wanted, fact -> lines.add(() -> line.apply(fact)));
    table(title, columns, lines, Function.identity());
    incompleteIf(lacksRecords);
  }

  /** As {@link #each}, with all that the records say. */
  void events(String title, Predicate<AuditRecordView> wanted) {
    each(
        title,
        "Time, What, On, By, Details",
        wanted,
        fact ->
            Report.Line.of(
                List.of(fact.sequence()),
                fact.when(),
                fact.act()
                    + (fact.count() == 1
                        ? ""
                        : ", " + fact.count() + " times until " + fact.last().when()),
                fact.subject(),
                fact.actor(),
                fact.details()));
  }

  /**
   * A table that counts such records of the period, by who did what with what. A line cites its
   * first and its last record. What is left out is counted in records.
   */
  void tally(String title, Predicate<AuditRecordView> wanted) {
    tally(
        title,
        "On, By, What, Via",
        wanted,
        fact -> List.of(fact.subject(), fact.principal(), fact.act(), fact.via()));
  }

  /** The same, by other columns. */
  void tally(
      String title,
      String columns,
      Predicate<AuditRecordView> wanted,
      Function<AuditRecordView, List<String>> grouping) {
    Map<List<String>, RecordCount> counts = new HashMap<>();
    TruncatedList<RecordCount> lines = sample();
    watchPeriod(
        wanted,
        fact -> {
          List<String> group = grouping.apply(fact);
          if (!counts.containsKey(group)) {
            lines.add(
                () -> counts.computeIfAbsent(group, unused -> new RecordCount()), fact.count());
          }
          RecordCount count = counts.get(group);
          if (count != null) {
            count.add(fact);
          }
        });
    noteIf(
        () -> lines.leftOut() > 0, "What is left out of \"" + title + "\" is counted in requests.");
    table(title, columns + ", Requests, First, Last", lines, count -> counted(count, grouping));
    incompleteIf(lacksRecords);
  }

  private static Report.Line counted(
      RecordCount count, Function<AuditRecordView, List<String>> grouping) {
    AuditRecordView first = count.first().orElseThrow();
    List<String> cells = new ArrayList<>(grouping.apply(first));
    cells.addAll(
        List.of(Long.toString(count.total()), first.when(), count.last().orElseThrow().when()));
    return Report.Line.of(count.records(), cells.toArray(String[]::new));
  }

  void read(AuditRecordView fact) {
    if (scope.includes(fact.resource())) {
      readers.forEach(reader -> reader.accept(fact));
    }
  }

  Report.Section finish(EvidenceTopic topic) {
    return new Report.Section(
        topic.id(),
        topic.title(),
        notes.stream().map(Supplier::get).filter(note -> !note.isEmpty()).toList(),
        tables.stream().map(Supplier::get).toList());
  }
}
