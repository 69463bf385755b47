// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The order in which people read a report. Each format for people says how the parts look. */
public interface ReportLayout {
  void title(String text);

  void heading(String text);

  void subheading(String text);

  void paragraph(String text);

  /** Something that the reader must not miss. */
  void warning(String text);

  /** A table without headings has a label and a value in each row. */
  void table(List<String> headings, List<List<String>> rows);

  /** Follows the exceptions and gaps. Only formats with pages need one. */
  default void summary(Report report) {}

  /**
   * Lays a whole report out.
   *
   * @param signature what is said of the signature
   */
  default void lay(Report report, String signature) {
    title("Key management evidence: " + report.title());
    table(
        List.of(),
        report.about().entrySet().stream().map(e -> List.of(e.getKey(), e.getValue())).toList());
    heading("Exceptions");
    if (report.exceptions().isEmpty()) {
      paragraph("None found in what could be read.");
    } else {
      table(
          List.of("Kind", "Exception", "Records"),
          report.exceptions().stream().map(Report.Line::texts).toList());
    }
    if (!report.gaps().isEmpty()) {
      heading("What is missing in this report");
      report.gaps().forEach(this::warning);
    }
    summary(report);
    Map<String, String> titles = new HashMap<>();
    for (Report.Section section : report.sections()) {
      titles.put(section.id(), (titles.size() + 1) + ". " + section.title());
    }
    heading("Requirements");
    paragraph(Report.STATEMENT);
    paragraph(signature);
    paragraph("This report has no evidence for requirements that are not listed.");
    table(
        ComplianceRequirement.COLUMNS,
        report.requirements().stream()
            .map(each ->
                List.of(
                    each.standard(),
                    each.markedNumber(),
                    each.subject(),
                    each.sections().stream().map(titles::get).collect(Collectors.joining("; "))))
            .toList());
    for (Report.Section section : report.sections()) {
      heading(titles.getOrDefault(section.id(), ""));
      paragraph(report.answers(section));
      section.notes().forEach(this::paragraph);
      section.tables().forEach(this::lay);
    }
  }

  private void lay(Report.Table table) {
    subheading(table.title());
    if (!table.lines().isEmpty()) {
      table(table.headings(), table.lines().stream().map(Report.Line::texts).toList());
    }
    if (table.leftOut() > 0) {
      warning(table.remark());
    } else if (!table.remark().isEmpty()) {
      paragraph(table.remark());
    }
  }
}
