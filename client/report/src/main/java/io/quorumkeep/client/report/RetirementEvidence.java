// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.Attestation;
import io.quorumkeep.v1.ErasureCertificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The sections about the end of keys. */
final class RetirementEvidence {
  private RetirementEvidence() {}

  static void retirement(SectionBuilder section, ClusterInventory inventory) {
    TruncatedList<ErasureCertificate> certificates = section.sample();
    boolean read =
        inventory.certificates(certificate -> {
          if (section.period().contains(Times.instant(certificate.getCompleteTime()))) {
            certificates.add(() -> certificate);
          }
        });
    Map<String, List<Long>> attested = new HashMap<>();
    certificates.kept().forEach(each -> attested.put(epoch(each), new ArrayList<>()));
    section.watch(
        fact -> fact.did("ATTEST_ERASURE"),
        fact ->
            attested.getOrDefault(fact.detail("epoch"), new ArrayList<>()).add(fact.sequence()));
    section.note(
        "A certificate covers no escrow copy, and only the backup archives that have attested."
            + " It does not cover replicas of those, or writes that reach them later.");
    section.events(
        "Suspensions and revocations",
        fact -> fact.did("SUSPEND_KEY", "REACTIVATE_KEY", "REVOKE_KEY"));
    section.events(
        "Destructions",
        fact -> fact.did("SCHEDULE_DESTRUCTION", "CANCEL_DESTRUCTION", "DESTROY_KEY"));
    section.table(
        "Certificates of erasure",
        "Number, Completed, Covers what was destroyed before, Versions, Attested by, Reason",
        certificates,
        certificate ->
            Report.Line.of(
                attested.getOrDefault(epoch(certificate), List.of()),
                Long.toString(certificate.getNumber()),
                ReportTextFormatter.time(certificate.getCompleteTime(), ""),
                ReportTextFormatter.time(certificate.getTurnTime(), ""),
                Long.toString(certificate.getDestroyedVersions()),
                certificate.getAttestationsList().stream()
                        .map(Attestation::getNode)
                        .collect(Collectors.joining(", "))
                    + skipped(certificate),
                certificate.getReason()));
    section.incompleteIf(!read);
  }

  private static String skipped(ErasureCertificate certificate) {
    return missing("unreachable", certificate.getSkippedListenersList())
        + missing("forgotten", certificate.getForgottenArchivesList());
  }

  private static String missing(String why, List<String> copies) {
    return copies.isEmpty() ? "" : "; NOT by the " + why + " " + String.join(", ", copies);
  }

  /** Attestations name the epoch after the one whose secret is gone. */
  private static String epoch(ErasureCertificate certificate) {
    return Integer.toString(certificate.getEpoch() + 1);
  }

  static boolean isCompromise(AuditRecordView fact) {
    return fact.did("REVOKE_KEY") && fact.detail("reason").endsWith("_COMPROMISE");
  }

  static void compromise(SectionBuilder section, AuditTrailScanner trail) {
    KeyHistoryIndex pasts = new KeyHistoryIndex();
    TruncatedList<AuditRecordView> compromises = section.sample();
    section.watch(fact -> fact.sum() == null && AccessEvidence.isRelease(fact), pasts::released);
    section.watch(fact -> fact.did("ROTATE_KEY"), pasts::rotated);
    section.watchPeriod(RetirementEvidence::isCompromise, fact -> compromises.add(() -> fact));
    section.note("Each row also lists recipients and successors from outside the period.");
    section.noteIf(
        pasts::isFull,
        "There were too many keys and recipients to track, so some may be missing here. Ask for"
            + " one namespace, or run 'quorumkeep key recipients'.");
    section.table(
        "Keys and versions that were revoked as compromised",
        "Time, On, Compromised since, Revoked by, Received by, Followed by",
        compromises,
        fact -> line(fact, pasts, trail));
    section.incompleteIf(section::lacksRecords);
  }

  private static Report.Line line(
      AuditRecordView revoked, KeyHistoryIndex pasts, AuditTrailScanner trail) {
    boolean areAll =
        trail.kept().map(kept -> kept.releases(revoked, pasts::released)).orElseGet(trail::isWhole);
    int version = revoked.record().getVersion();
    TruncatedList<KeyHistoryIndex.Release> recipients =
        pasts.recipients(revoked.resource(), version);
    Optional<KeyHistoryIndex.Rotation> successor =
        pasts.lastRotation(revoked.resource()).filter(to -> version > 0 && to.version() > version);
    List<Long> records = new ArrayList<>(List.of(revoked.sequence()));
    recipients.kept().forEach(release -> records.add(release.sequence()));
    successor.ifPresent(rotation -> records.add(rotation.sequence()));
    String since = revoked.detail("compromise_time");
    String names =
        recipients.kept().stream()
            .map(KeyHistoryIndex.Release::principal)
            .collect(Collectors.joining(", "));
    return Report.Line.of(
        records,
        revoked.when(),
        revoked.subject(),
        since.isEmpty() ? "not stated" : ReportTextFormatter.time(Instant.parse(since)),
        revoked.actor(),
        (areAll ? "" : "NOT ALL ARE KNOWN: ")
            + (names.isEmpty() ? "nobody in the records" : names)
            + (recipients.leftOut() == 0 ? "" : " and " + recipients.leftOut() + " more"),
        successor.map(rotation -> "version " + rotation.version()).orElse("none in the records"));
  }
}
