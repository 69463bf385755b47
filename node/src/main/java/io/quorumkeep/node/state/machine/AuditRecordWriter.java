// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.state.codec.AccountDetails;
import io.quorumkeep.tls.KeyExchange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the audit records of the commands that one node took. */
final class AuditRecordWriter {
  private final EntryWriteSet writes;
  private final String node;

  // Commands of one caller mostly follow each other.
  private @Nullable Origin lastOrigin;
  private List<AuditRecord.Detail> ofLastOrigin = List.of();

  AuditRecordWriter(EntryWriteSet writes, String node) {
    this.writes = writes;
    this.node = node;
  }

  /** Writes the record of one command, and returns its sequence. */
  long write(
      Command command,
      String operation,
      String resource,
      int version,
      @Nullable Rejection rejection,
      List<AuditRecord.Detail> details) {
    long sequence = writes.nextSequence();
    writes.record(
        new AuditRecord(
            sequence,
            writes.now().toEpochMilli(),
            writes.position().term(),
            writes.position().index(),
            node,
            command.origin().principal().uri(),
            command.origin().source(),
            operation,
            resource,
            version,
            command.requestId(),
            AuditDecision.of(rejection),
            rejection == null ? "" : rejection.reason().name(),
            withOrigin(details, command.origin())));
    return sequence;
  }

  private List<AuditRecord.Detail> withOrigin(List<AuditRecord.Detail> details, Origin origin) {
    if (!origin.equals(lastOrigin)) {
      lastOrigin = origin;
      ofLastOrigin = detailsOf(origin);
    }
    if (details.isEmpty()) {
      return ofLastOrigin;
    }
    List<AuditRecord.Detail> all = new ArrayList<>(details);
    all.addAll(ofLastOrigin);
    return List.copyOf(all);
  }

  private static List<AuditRecord.Detail> detailsOf(Origin origin) {
    Login login = origin.login();
    List<AuditRecord.Detail> details = new ArrayList<>();
    add(details, "front", origin.front());
    if (login != null) {
      add(details, "credential", login.credential());
      add(details, "issued_in", login.issuedIn() == 0 ? "" : Long.toString(login.issuedIn()));
      add(details, "token", login.token());
    }
    add(details, KeyExchange.DETAIL, origin.keyExchange());
    if (login != null) {
      AccountDetails.of(login.account()).forEach(each -> add(details, each.name(), each.value()));
    }
    return List.copyOf(details);
  }

  private static void add(List<AuditRecord.Detail> details, String name, String value) {
    if (!value.isEmpty()) {
      details.add(new AuditRecord.Detail(name, value));
    }
  }
}
