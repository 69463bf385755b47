// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.Permission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows each section of a report one allowed record of each operation of the schema, and compares
 * which sections cite it with {@code report-sections.txt}. So a new operation cannot be left out of
 * the reports unnoticed.
 */
@Tag("slow")
class ReportSectionsTest {
  private static final Path EXPECTED =
      Path.of(System.getProperty("basedir", "."), "src/test/resources/report-sections.txt");
  private static final long SEQUENCE = 1_000_000;

  /** Records that mean something else than others of their operation. */
  private static final List<String> VARIANTS =
      List.of(
          "CREATE_KEY registered=true",
          "CREATE_KEY first_version=1",
          "CREATE_KEY name_taken_from=namespaces/pay/keys/old/versions/1",
          "ROTATE_KEY imported_version=2",
          "REVOKE_KEY reason=KEY_COMPROMISE");

  @Test
  void givenEachOperation_whenReported_thenItIsInTheSectionsThatTheListNames(@TempDir Path home)
      throws IOException {
    Stream<String> operations =
        Stream.of(Permission.values())
            .filter(each -> each != Permission.UNRECOGNIZED && each.getNumber() != 0)
            .map(each -> each.name().replace("PERMISSION_", ""));
    List<String> actual;
    try (ReportFixture cluster = new ReportFixture(home);
        QuorumkeepClient client = cluster.client("admin")) {
      ReportPeriod period = new ReportPeriod(Instant.EPOCH, Instant.MAX);
      ReportScope scope =
          new ReportScope(ComplianceStandard.PCI, "", now -> period, "", ReportScope.USUAL_LINES);
      ClusterInventory inventory =
          new ClusterInventory(
              client.admin(), SingleNode.ADMIN.uri(), scope, Instant.now(), progress -> {});
      AuditTrailScanner trail = new AuditTrailScanner(client.admin(), period);
      trail.readTo(
          AuditTrailScanner.newest(client.admin()).sequence(), record -> {}, progress -> {});
      actual =
          Stream.concat(operations, VARIANTS.stream())
              .sorted()
              .map(operation ->
                  operation
                      + ": "
                      + sectionsOf(
                          record(operation), topic -> draft(topic, scope, inventory, trail)))
              .toList();
    }

    if (Boolean.getBoolean("quorumkeep.regenerate")) {
      Files.write(EXPECTED, actual);
    }
    assertThat(actual)
        .as("run with -Dquorumkeep.regenerate=true, and review the change")
        .isEqualTo(Files.readAllLines(EXPECTED));
  }

  private static SectionBuilder draft(
      EvidenceTopic topic, ReportScope scope, ClusterInventory inventory, AuditTrailScanner trail) {
    SectionBuilder section =
        new SectionBuilder(scope, scope.period().apply(Instant.now()), () -> false);
    topic.draft(section, inventory, trail);
    return section;
  }

  private static String sectionsOf(
      AuditRecordView record, Function<EvidenceTopic, SectionBuilder> drafts) {
    List<String> tables = new ArrayList<>();
    for (EvidenceTopic topic : EvidenceTopic.values()) {
      SectionBuilder section = drafts.apply(topic);
      section.read(record);
      section.finish(topic).tables().stream()
          .filter(
              table -> table.lines().stream().anyMatch(line -> line.records().contains(SEQUENCE)))
          .forEach(table -> tables.add(topic.id() + " (" + table.title() + ")"));
    }
    return tables.isEmpty() ? "none" : String.join("; ", tables);
  }

  private static AuditRecordView record(String operation) {
    String[] words = operation.split("[ =]", -1);
    AuditRecord.Builder record =
        AuditRecord.newBuilder()
            .setSequence(SEQUENCE)
            .setTime(Times.timestamp(Instant.now()))
            .setOperation(words[0])
            .setResource("namespaces/pay/keys/card")
            .setVersion(1)
            .setPrincipal("spiffe://quorumkeep.test/app")
            .setDecision(Decision.DECISION_ALLOWED);
    if (words.length > 1) {
      record.addDetailsBuilder().setName(words[1]).setValue(words[2]);
    }
    return new AuditRecordView(record.build());
  }
}
