// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.PlannedChange;
import io.quorumkeep.v1.ValidateChangesResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares what a dry run said of a change with what became of it, if nothing came between. */
final class PredictionChecker {
  static final String COMPARED = "prediction compared";

  /** The state machine checks these before the rules that a dry run reports. */
  private static final Set<String> CHECKED_FIRST = Set.of("PERMISSION_DENIED", "APPROVAL_REQUIRED");

  private final SimulationTrace journal;
  private final Map<RequestId, Prediction> open = new HashMap<>();
  private long lastChange;

  /** {@code sequence} is the audit record of the dry run. */
  private record Prediction(long sequence, ChangeValidation result) {}

  PredictionChecker(SimulationTrace journal) {
    this.journal = journal;
  }

  /** The change as a dry run takes it; null if it takes none like this, or cannot foresee it. */
  static @Nullable PlannedChange plan(SimRequest change) {
    Message request = change.request();
    if (request == null
        || !change.principal().equals(Simulation.ADMIN)
        || request.getAllFields().keySet().stream()
            .anyMatch(field -> field.getName().matches("proposal|(sealed_)?material"))
        // Time passes between the two, and the grant may have expired by then.
        || (request instanceof CreateGrantRequest grant && grant.getConditions().hasExpireTime())) {
      return null;
    }
    return PlannedChange.getDescriptor().getFields().stream()
        .filter(field -> field.getMessageType().equals(request.getDescriptorForType()))
        .findFirst()
        .map(field -> PlannedChange.newBuilder().setField(field, request).build())
        .orElse(null);
  }

  void predicted(SimRequest change, long sequence, ValidateChangesResponse response) {
    open.put(change.id(), new Prediction(sequence, response.getResults(0)));
  }

  void committed(AuditRecord record) {
    Prediction prediction = open.remove(record.requestId());
    if (prediction != null && lastChange < prediction.sequence()) {
      journal.count(COMPARED);
      if (!matches(prediction.result(), record.reason())) {
        journal.violated(
            "S1", "a dry run said \"" + summary(prediction.result()) + "\" of " + record);
      }
    }
    if (record.decision() == AuditDecision.ALLOWED
        && SimOperation.isRemembered(record.operation())) {
      lastChange = record.sequence();
    }
  }

  private static boolean matches(ChangeValidation predicted, String reason) {
    return summary(predicted).equals(reason)
        || (!predicted.getReason().isEmpty() && CHECKED_FIRST.contains(reason));
  }

  private static String summary(ChangeValidation predicted) {
    if (predicted.getPermissionDenied()) {
      return "PERMISSION_DENIED";
    }
    return predicted.getApprovalRequired() ? "APPROVAL_REQUIRED" : predicted.getReason();
  }
}
