// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import io.quorumkeep.audit.RecordedGroups;
import io.quorumkeep.client.admin.Scans;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.RequestSum;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An audit record, with the accessors that reports need.
 *
 * @param resumed of a {@linkplain #isBackdated backdated} restore, the time of the next record
 * @param sum set if the record is the first of several in the period
 */
record AuditRecordView(AuditRecord record, @Nullable Instant resumed, @Nullable RequestSum sum) {
  AuditRecordView(AuditRecord record) {
    this(record, /* resumed= */ null, /* sum= */ null);
  }

  long count() {
    return sum == null ? 1 : sum.getCount();
  }

  AuditRecordView last() {
    return sum == null ? this : new AuditRecordView(Scans.lastOf(sum));
  }

  boolean isIn(ReportPeriod period) {
    return sum != null || period.contains(time());
  }

  boolean isRestore() {
    return did("RESTORE_BACKUP", "RECOVER_CLUSTER");
  }

  /** The time of the state that a restore went back to. */
  Instant restoredTime() {
    String said = detail("backup_time") + detail("last_time");
    return said.isEmpty() ? Times.instant(record.getTime()) : Instant.parse(said);
  }

  /** Older builds gave the record of a restore the time of the restored state. */
  boolean isBackdated() {
    return isRestore() && !Times.instant(record.getTime()).isAfter(restoredTime());
  }

  long sequence() {
    return record.getSequence();
  }

  Instant time() {
    return resumed == null ? Times.instant(record.getTime()) : resumed;
  }

  String when() {
    if (resumed != null) {
      return "by " + ReportTextFormatter.time(resumed);
    }
    return isBackdated() ? "not recorded" : ReportTextFormatter.time(time());
  }

  String operation() {
    return record.getOperation();
  }

  String resource() {
    return record.getResource();
  }

  String principal() {
    return record.getPrincipal();
  }

  /** The caller's groups, as grants name them. */
  List<String> groups() {
    return RecordedGroups.parse(detail(RecordedGroups.DETAIL)).stream()
        .map(name -> detail("credential").replace("issuers/", "group:") + "/" + name)
        .toList();
  }

  boolean isAllowed() {
    return record.getDecision() == Decision.DECISION_ALLOWED;
  }

  boolean isDenied() {
    return record.getDecision() == Decision.DECISION_DENIED;
  }

  /** Whether it asked for one of these operations. */
  boolean asked(String... operations) {
    return Arrays.asList(operations).contains(operation());
  }

  /** Whether one of these operations was carried out. */
  boolean did(String... operations) {
    return isAllowed() && asked(operations);
  }

  /** Whether it asked for a key or a version with material from outside the cluster. */
  boolean bringsMaterial() {
    return asked("IMPORT_MATERIAL", "RECOVER_KEY")
        || (asked("CREATE_KEY") && !(detail("registered") + detail("first_version")).isEmpty())
        || (asked("ROTATE_KEY") && !detail("imported_version").isEmpty());
  }

  /** The value of a detail; empty if the record has none of this name. */
  String detail(String name) {
    for (AuditDetail detail : record.getDetailsList()) {
      if (detail.getName().equals(name)) {
        return detail.getValue();
      }
    }
    return "";
  }

  /**
   * All details but those that {@link #act} and {@link #actor} tell, and that of the connection.
   */
  String details() {
    return record.getDetailsList().stream()
        .filter(detail -> !detail.getName().equals("method"))
        .filter(detail -> !detail.getName().equals(KeyExchange.DETAIL))
        .filter(detail -> !detail.getName().equals("scheduled") && !detail.getValue().isEmpty())
        .map(detail ->
            detail.getName().equals("front")
                ? "via: " + via()
                : detail.getName() + ": " + ReportTextFormatter.value(detail.getValue()))
        .collect(Collectors.joining("; "));
  }

  /** The operation, with the method if several share it, and with the reason if it was refused. */
  String act() {
    String method = detail("method");
    return operation()
        + (method.isEmpty() ? "" : " (" + method + ")")
        + (isAllowed() ? "" : ", refused: " + record.getReason());
  }

  /** What it is about, such as {@code pay/card/2} for a version. */
  String subject() {
    int version = record.getVersion();
    return resource().equals("*")
        ? "the cluster"
        : ReportTextFormatter.name(resource()) + (version == 0 ? "" : "/" + version);
  }

  /** Over which API the caller came, and how it was authenticated; empty for a node's own act. */
  String via() {
    if (sum != null && sum.getCoarse()) {
      return "not known";
    }
    if (record.getSource().isEmpty()) {
      return "";
    }
    String api =
        switch (detail("front")) {
          case "" -> "gRPC";
          case "json" -> "JSON API";
          case "vault" -> "Vault API";
          case "aws" -> "AWS KMS API";
          default -> detail("front");
        };
    String credential = detail("credential");
    String login =
        credential.isEmpty()
            ? "certificate"
            : credential
                .replaceFirst("^issuers/", "JWT of ")
                .replaceFirst("^credentials/", "credential ");
    return api + ", " + (detail("token").isEmpty() ? login : "token (from " + login + ")");
  }

  /** Who did it. What is due happens without anybody. */
  String actor() {
    return detail("scheduled").isEmpty() ? principal() : "the cluster, as planned";
  }
}
