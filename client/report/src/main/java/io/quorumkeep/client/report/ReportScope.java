// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a report is to be about.
 *
 * @param requirement a number or its first parts; empty for all
 * @param period by the time of the cluster
 * @param namespace {@code namespaces/{namespace}}, or empty for all
 * @param maxLines of one table
 */
public record ReportScope(
    ComplianceStandard standard,
    String requirement,
    Function<Instant, ReportPeriod> period,
    String namespace,
    int maxLines) {
  public static final int USUAL_LINES = 1_000;
  public static final int MOST_LINES = 10_000;

  public ReportScope {
    if (maxLines < 1 || maxLines > MOST_LINES) {
      throw new IllegalArgumentException("a table must have 1 to " + MOST_LINES + " lines");
    }
    if (standard.requirements().stream().noneMatch(each -> each.isMeantBy(requirement))) {
      throw new IllegalArgumentException(
          "there is no evidence for \""
              + requirement
              + "\"; choose from "
              + standard.requirements().stream()
                  .map(ComplianceRequirement::number)
                  .collect(Collectors.joining(", ")));
    }
  }

  List<ComplianceRequirement> requirements() {
    return standard.requirements().stream().filter(each -> each.isMeantBy(requirement)).toList();
  }

  String title() {
    return standard.title()
        + (requirement.isEmpty() ? "" : ", requirement " + requirement)
        + (namespace.isEmpty() ? "" : ", keys of " + namespace);
  }

  /** Whether something is not of another namespace. */
  boolean includes(String resource) {
    return namespace.isEmpty()
        || !resource.startsWith("namespaces/")
        || resource.equals(namespace)
        || resource.startsWith(namespace + "/");
  }
}
