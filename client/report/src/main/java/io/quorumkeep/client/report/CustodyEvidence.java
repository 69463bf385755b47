// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.v1.Member;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The sections that rest on the records which are kept forever: root keys, custodians, drills. */
final class CustodyEvidence {
  private CustodyEvidence() {}

  static void storage(SectionBuilder section, ClusterInventory inventory) {
    Set<String> members =
        inventory.status().getMembersList().stream()
            .map(Member::getNode)
            .collect(Collectors.toCollection(TreeSet::new));
    Map<String, AuditRecordView> latest = new TreeMap<>();
    TruncatedList<AuditRecordView> ofPeriod = section.sample();
    boolean read =
        inventory.keptRecords(fact -> {
          if (fact.did("RECORD_ROOT_KEY")) {
            latest.put(fact.record().getNode(), fact);
            if (section.period().contains(fact.time())) {
              ofPeriod.add(() -> fact);
            }
          }
        });
    TruncatedList<String> nodes = section.sample();
    (members.isEmpty() ? latest.keySet() : members).forEach(node -> nodes.add(() -> node));
    section.note(
        "Each row shows what a node reported when 'quorumkeep evidence root-key' was run.");
    String columns = "Node, Said at, Providers, Shares";
    section.table(
        "What each member said last",
        columns,
        nodes,
        node ->
            Optional.ofNullable(latest.get(node))
                .map(CustodyEvidence::protection)
                .orElse(Report.Line.of(List.of(), node, read ? "NEVER" : "not known", "", "")));
    section.incompleteIf(!read || members.isEmpty());
    section.table("What nodes said in the period", columns, ofPeriod, CustodyEvidence::protection);
    section.incompleteIf(!read);
    section.events(
        "Seals and new root keys",
        fact ->
            fact.did(
                "SEAL", "LIFT_SEAL", "ROTATE_ROOT_KEYS", "REPLACE_ROOT_KEY", "RETIRE_TRUSTED_KEY"));
  }

  private static Report.Line protection(AuditRecordView said) {
    String providers = said.detail("providers");
    String shares = said.detail("shares");
    return Report.Line.of(
        List.of(said.sequence()),
        said.record().getNode(),
        said.when(),
        providers.isEmpty() ? "not known: the root key was not open" : providers.replace(",", ", "),
        shares.isEmpty() ? "" : said.detail("threshold") + " of " + shares + " open it");
  }

  static void custodians(SectionBuilder section, ClusterInventory inventory) {
    Map<String, AuditRecordView> accepted = new LinkedHashMap<>();
    Map<String, AuditRecordView> ended = new HashMap<>();
    boolean read =
        inventory.keptRecords(fact -> {
          String acceptance = fact.detail("acceptance");
          if (fact.did("ACCEPT_CUSTODY") && fact.time().isBefore(section.period().to())) {
            accepted.put(Long.toString(fact.sequence()), fact);
          } else if (fact.did("END_CUSTODY") && fact.time().isBefore(section.period().from())) {
            accepted.remove(acceptance);
          } else if (fact.did("END_CUSTODY") && accepted.containsKey(acceptance)) {
            ended.putIfAbsent(acceptance, fact);
          }
        });
    TruncatedList<AuditRecordView> custodians = section.sample();
    accepted.values().forEach(fact -> custodians.add(() -> fact));
    section.note("Each row shows what the principal entered. This report does not verify it.");
    section.table(
        "Who was a custodian in the period",
        "Person, Principal, Keeps, Accepted, Duties, Ended",
        custodians,
        fact -> custodian(fact, Optional.ofNullable(ended.get(Long.toString(fact.sequence())))));
    section.incompleteIf(!read);
  }

  private static Report.Line custodian(AuditRecordView accepted, Optional<AuditRecordView> end) {
    String document = accepted.detail("document_sha256");
    return Report.Line.of(
        List.of(accepted.sequence(), end.map(AuditRecordView::sequence).orElse(0L)),
        accepted.detail("person"),
        accepted.principal(),
        accepted.detail("custody"),
        accepted.when(),
        accepted.detail("duties") + (document.isEmpty() ? "" : " (SHA-256 " + document + ")"),
        end.map(fact -> (fact.when() + " " + fact.detail("reason")).strip()).orElse(""));
  }

  static void recovery(SectionBuilder section, ClusterInventory inventory) {
    TruncatedList<AuditRecordView> drills = section.sample();
    boolean read =
        inventory.keptRecords(fact -> {
          if (fact.did("RECORD_DRILL") && section.period().contains(began(fact))) {
            drills.add(() -> fact);
          }
        });
    section.note("This report does not verify drills, or that a backup was finished.");
    section.table(
        "Drills",
        "Began, Exercise, Outcome, Took, Participants, Findings, Recorded",
        drills,
        fact ->
            Report.Line.of(
                List.of(fact.sequence()),
                ReportTextFormatter.time(began(fact)),
                fact.detail("exercise"),
                fact.detail("outcome"),
                fact.detail("duration").replace("PT", "").toLowerCase(Locale.ROOT),
                fact.detail("participants"),
                fact.detail("findings"),
                fact.when() + " by " + fact.principal()));
    section.incompleteIf(!read);
    section.events("Backups", fact -> fact.did("CREATE_BACKUP"));
    section.events("Images in the archive", fact -> fact.did("ARCHIVE_KEY", "EXPORT_ARCHIVE"));
    section.events("Recoveries", fact -> fact.did("RECOVER_KEY") || fact.isRestore());
  }

  private static Instant began(AuditRecordView drill) {
    String said = drill.detail("start_time");
    return said.isEmpty() ? drill.time() : Instant.parse(said);
  }
}
