// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.GetCheckpointRequest;
import io.quorumkeep.v1.ProveAuditRecordsRequest;
import io.quorumkeep.v1.ProveAuditRecordsResponse;
import io.quorumkeep.v1.SignReportRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes reports of one cluster. All methods throw what the cluster refuses, and {@link
 * ReportException} if its audit trail is broken.
 */
public final class ReportGenerator {
  private final QuorumkeepAdmin admin;
  private final String principal;
  private final Consumer<String> progress;

  /**
   * Asks nothing yet.
   *
   * @param principal of whoever calls with {@code admin}
   * @param progress is told often what was done so far
   */
  public ReportGenerator(QuorumkeepAdmin admin, String principal, Consumer<String> progress) {
    this.admin = admin;
    this.principal = principal;
    this.progress = progress;
  }

  /** A report to look at. It has no proofs, and needs no checkpoint. */
  public Report unsigned(ReportScope scope) {
    Reading reading = new Reading(scope);
    reading.trail.readTo(AuditTrailScanner.newest(admin).sequence(), reading::read, progress);
    String cluster = reading.holdings.status().getClusterId();
    return reading.finish(cluster.isEmpty() ? "not known" : cluster);
  }

  /**
   * A report with its signature and the proofs of its records.
   *
   * @param gaps what the report says is missing in it
   */
  @SuppressWarnings("ArrayRecordComponent") // Reports are never compared.
  public record Signed(byte[] file, List<String> gaps) {}

  /** A report for an auditor. */
  public Signed signed(ReportScope scope, ReportFormat format) {
    format.requireWritable();
    Reading reading = new Reading(scope);
    SignedNote note =
        SignedNote.parse(
            admin
                .getCheckpoint(GetCheckpointRequest.newBuilder().setFresh(true).build())
                .getCheckpoint());
    Checkpoint checkpoint = Checkpoint.parse(note.text());
    reading.trail.readTo(note, reading::read, progress);
    Report report = reading.finish(checkpoint.origin().replace(Checkpoint.originOf(""), ""));
    CitedRecordProofs citations = CitedRecordProofs.fetch(admin, note, report.cited(), progress);
    Report proven = report.provenBy(citations.proven(), citations.gaps());
    byte[] content = format.write(proven);
    if (content.length > SignedReport.MOST_BYTES / 2) {
      throw new IllegalArgumentException(
          "the report is too long; ask for fewer requirements, lines or days");
    }
    RecordProof signature =
        needing("sign-report", () -> sign(report.title(), content, citations.bytes()));
    return new Signed(
        new SignedReport(content, signature, citations.bytes()).file(), proven.gaps());
  }

  /** Older nodes do not tell a caller which permission is missing. */
  private static <T> T needing(String permission, Supplier<T> call) {
    try {
      return call.get();
    } catch (QuorumkeepException.PermissionDenied e) {
      throw QuorumkeepException.of(
          e.failure().explained("this report needs the permission " + permission + " on *"), e);
    }
  }

  private RecordProof sign(String title, byte[] content, byte[] citations) {
    long sequence =
        admin
            .signReport(
                SignReportRequest.newBuilder()
                    .setContentSha256(SignedReport.digest(content))
                    .setCitationsSha256(SignedReport.digest(citations))
                    .setTitle(title)
                    .build())
            .getSequence();
    ProveAuditRecordsResponse proof =
        admin.proveAuditRecords(
            ProveAuditRecordsRequest.newBuilder().addSequences(sequence).build());
    if (proof.getPathsCount() == 0 || proof.getPaths(0).getCanonical().isEmpty()) {
      throw new ReportException("the cluster cannot prove record " + sequence + ", the signature");
    }
    return RecordProof.of(proof.getPaths(0), SignedNote.parse(proof.getCheckpoint()));
  }

  /** One report in the making. The state is read first, so that the trail explains all of it. */
  private final class Reading {
    private final ReportScope scope;
    private final Instant now = needing("read-audit", () -> AuditTrailScanner.newest(admin)).time();
    private final ReportPeriod period;
    private final ClusterInventory holdings;
    private final AuditTrailScanner trail;
    private final ExceptionEvidence exceptions;
    private final Map<EvidenceTopic, SectionBuilder> drafts = new LinkedHashMap<>();

    Reading(ReportScope scope) {
      this.scope = scope;
      this.period = scope.period().apply(now);
      if (period.from().isAfter(now)) {
        throw new IllegalArgumentException(
            "the period has not started: the cluster time is " + ReportTextFormatter.time(now));
      }
      this.holdings = new ClusterInventory(admin, principal, scope, now, progress);
      this.trail = new AuditTrailScanner(admin, period);
      this.exceptions = new ExceptionEvidence(scope, period, holdings);
      Map<String, EvidenceTopic> topics =
          Stream.of(EvidenceTopic.values())
              .collect(Collectors.toMap(EvidenceTopic::id, topic -> topic));
      scope.requirements().stream()
          .flatMap(requirement -> requirement.sections().stream())
          .distinct()
          .map(topics::get)
          .forEach(
              topic -> drafts.put(topic, new SectionBuilder(scope, period, trail::lacksRecords)));
      drafts.forEach((topic, draft) -> topic.draft(draft, holdings, trail));
    }

    void read(AuditRecordView fact) {
      exceptions.read(fact);
      drafts.values().forEach(draft -> draft.read(fact));
    }

    Report finish(String cluster) {
      holdings.status().getRestoresList().forEach(trail.restores()::accept);
      List<Report.Section> sections = new ArrayList<>();
      drafts.forEach((topic, draft) -> sections.add(draft.finish(topic)));
      Instant made = trail.all().last().orElseThrow().time();
      boolean isOpen = period.to().equals(Instant.MAX);
      List<String> gaps = new ArrayList<>(trail.gaps());
      if (!isOpen && period.to().isAfter(made)) {
        gaps.add("The period was not over when the report was made.");
      }
      gaps.addAll(holdings.gaps());
      sections.stream()
          .filter(section -> section.tables().stream().anyMatch(table -> table.leftOut() > 0))
          .map(section ->
              "Under \""
                  + section.title()
                  + "\", lines are left out: a table has at most "
                  + scope.maxLines()
                  + ".")
          .forEach(gaps::add);
      return new Report(
          scope.title(),
          cluster,
          period.from(),
          isOpen ? made : period.to(),
          made,
          principal,
          exceptions.finish(trail),
          gaps,
          scope.requirements(),
          sections);
    }
  }
}
