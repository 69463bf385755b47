// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.ErasureDecision;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates steps of an erasure. Only nodes ask for those after the first, and each has its effect
 * once whatever its request id: the state says whether it was taken. So the log need not remember
 * the request.
 */
final class ErasureHandler {
  private static final String EVERYTHING = ResourcePattern.EVERYTHING.text();

  private final EntryWriteSet writes;
  private final AuditRecordWriter records;

  ErasureHandler(EntryWriteSet writes, AuditRecordWriter records) {
    this.writes = writes;
    this.records = records;
  }

  CommandOutcome evaluate(Command command, ErasureCommand step) {
    ErasureStepVersions seen = writes.erasure().versionsFor(step);
    ErasureDecision decision = writes.erasure().decide(step, command.origin().principal(), seen);
    if (decision instanceof ErasureDecision.Accepted accepted) {
      long sequence = record(command, step, null);
      writes.erasure().evolve(sequence, accepted.events(), seen);
      return CommandOutcome.done(sequence, null);
    }
    Rejection rejection = ((ErasureDecision.Rejected) decision).rejection();
    return CommandOutcome.rejected(record(command, step, rejection), rejection);
  }

  private long record(Command command, ErasureCommand step, @Nullable Rejection rejection) {
    return records.write(
        command,
        ErasureAuditDetails.operation(step),
        EVERYTHING,
        0,
        rejection,
        ErasureAuditDetails.of(step));
  }
}
