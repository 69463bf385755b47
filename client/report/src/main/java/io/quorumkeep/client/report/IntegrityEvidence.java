// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.v1.GetClusterStatusResponse;
import java.util.ArrayList;
import java.util.List;

/** The sections about whether the trail is whole, and about material that came in or went out. */
final class IntegrityEvidence {
  private IntegrityEvidence() {}

  static void substitution(SectionBuilder section, AuditTrailScanner trail) {
    section.note("This report does not compare the nodes with each other.");
    noteSums(section, trail);
    section.summary("The chain of audit records", "What, Value", () -> chain(trail));
    section.events(
        "Material that was brought in", fact -> fact.isAllowed() && fact.bringsMaterial());
    section.events(
        "KMIP Names that passed to other material",
        fact -> fact.isAllowed() && !fact.detail("name_taken_from").isEmpty());
    section.tally(
        "Refused attempts to bring material in, or to take the name of a key",
        fact ->
            (!fact.isAllowed() && fact.bringsMaterial())
                || List.of("KEY_ALREADY_EXISTS", "NAME_TAKEN").contains(fact.record().getReason()));
  }

  static void completeness(
      SectionBuilder section, ClusterInventory inventory, AuditTrailScanner trail) {
    GetClusterStatusResponse status = inventory.status();
    section.note("The table covers all namespaces.");
    noteSums(section, trail);
    section.summary(
        "The audit trail",
        "What, Value",
        () -> {
          List<Report.Line> lines = new ArrayList<>();
          lines.add(
              span(
                  trail.kept().isPresent()
                      ? "Records that were verified"
                      : "Records that the cluster holds",
                  trail.all()));
          lines.add(span("Records of the period", trail.ofPeriod()));
          lines.addAll(chain(trail));
          lines.add(Report.Line.of(List.of(), "Witnesses", witnesses(trail)));
          if (!status.getClusterId().isEmpty()) {
            lines.add(
                Report.Line.of(
                    List.of(),
                    "Published to the audit topic or file",
                    "up to record " + status.getPublishedSequence()));
          }
          return lines;
        });
  }

  private static void noteSums(SectionBuilder section, AuditTrailScanner trail) {
    section.noteIf(
        () -> trail.kept().isPresent(),
        "This report verifies only the newest records. Its facts come from the changes"
            + " and daily sums that a node keeps. 'audit verify' checks the whole trail.");
  }

  private static String witnesses(AuditTrailScanner trail) {
    if (trail.checkpoint().isEmpty()) {
      return "not known, because this report is not signed";
    }
    return trail.cosigners().isEmpty()
        ? "the checkpoint carries no cosignature"
        : "the checkpoint carries cosignatures of "
            + String.join(", ", trail.cosigners())
            + "; 'report check' verifies those whose keys are in its trust file";
  }

  private static Report.Line span(String what, RecordCount count) {
    return Report.Line.of(
        count.records(),
        what,
        count.total()
            + count
                .first()
                .map(first -> ", from " + ReportTextFormatter.time(first.time()))
                .orElse("")
            + count.last().map(last -> " to " + last.when()).orElse(""));
  }

  private static List<Report.Line> chain(AuditTrailScanner trail) {
    ChainSummary chain = trail.chain();
    List<Long> last = List.of(chain.lastSequence());
    return List.of(
        Report.Line.of(
            List.of(chain.firstSequence(), chain.lastSequence()),
            "Verified",
            trail.restores().lastSequence() >= chain.firstSequence()
                ? "records "
                    + chain.firstSequence()
                    + " to "
                    + chain.lastSequence()
                    + " form one chain, but a restore cut the trail: see Exceptions"
                : "no record from "
                    + chain.firstSequence()
                    + " to "
                    + chain.lastSequence()
                    + " is changed, missing or moved"),
        Report.Line.of(last, "Hash of the last record and all before", chain.head()),
        Report.Line.of(
            last,
            "Signed checkpoint",
            trail
                .checkpoint()
                .map(signed ->
                    "that of " + ReportTextFormatter.time(signed.time()) + " has the same hash")
                .orElse("not compared, because this report is not signed")));
  }

  static void separation(SectionBuilder section) {
    section.note("This report does not compare key material with that of other clusters.");
    section.events(
        "Imports", fact -> fact.isAllowed() && fact.bringsMaterial() && !fact.asked("RECOVER_KEY"));
    section.events(
        "Exports and backups", fact -> fact.did("EXPORT_KEY", "EXPORT_ARCHIVE", "CREATE_BACKUP"));
    TruncatedList<AuditRecordView> beginnings = section.sample();
    section.watch(
        fact -> fact.did("BOOTSTRAP", "RESTORE_BACKUP", "RECOVER_CLUSTER"),
        fact -> beginnings.add(() -> fact));
    section.table(
        "How the cluster began, as far as it still holds the records",
        "Time, Cluster, Began",
        beginnings,
        fact ->
            Report.Line.of(
                List.of(fact.sequence()),
                fact.when(),
                fact.detail("cluster_id"),
                fact.did("BOOTSTRAP")
                    ? "without any key"
                    : "with the keys of " + fact.detail("former_cluster_id")));
  }
}
