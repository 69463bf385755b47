// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Intent;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.batch.RequestReader;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.governance.Sight;
import io.quorumkeep.node.domain.policy.Grants;
import io.quorumkeep.node.state.codec.RequestResult;
import java.util.ArrayList;
import java.util.List;

/**
 * Judges requests of the public API. The steps are the same for every request: was it seen before,
 * what does it ask for, may the principal, did others approve, can it be. What differs is in {@link
 * Changes}. Whatever the answer, the request leaves one audit record.
 */
final class RequestJudge {
  private static final Rejection REUSED =
      new Rejection(
          Reason.REQUEST_ID_REUSED, "this request_id was already used for another request");

  private final LiveState state;
  private final EntryWork work;
  private final RequestReader reader;
  private final PrincipalHashes hashes;
  private final RecordWriter records;
  private final Approvals approvals;

  RequestJudge(
      LiveState state,
      EntryWork work,
      RequestReader reader,
      PrincipalHashes hashes,
      RecordWriter records) {
    this.state = state;
    this.work = work;
    this.reader = reader;
    this.hashes = hashes;
    this.records = records;
    this.approvals = new Approvals(state, work);
  }

  Outcome judge(Command command, CommandBody.Request request) {
    Principal principal = command.origin().principal();
    RequestKey key =
        command.requestHash() == 0
            ? null
            : RequestKey.of(hashes.of(principal), command.requestId());
    RequestResult earlier = key == null ? null : work.request(key);
    Intent asked = reader.read(request, state.features().rules());
    Grants grants = state.grants().at(work.now(), command.origin().source());
    LoginJudge logins = new LoginJudge(state, work, grants, command.origin());
    // This is not remembered: the same request may come again with a login that holds.
    Rejection barred = logins.refusal(asked);
    if (barred != null) {
      return Outcome.rejected(record(command, asked.subject(), Judgement.refused(barred)), barred);
    }
    if (earlier != null && earlier.requestHash() != command.requestHash()) {
      return Outcome.rejected(record(command, asked.subject(), Judgement.refused(REUSED)), REUSED);
    }
    boolean isRead = asked.change() instanceof Intent.Read;
    if (earlier != null && !isRead) {
      return asked.subject().permission() == Permission.ISSUE_CREDENTIAL
              && earlier.resource() instanceof Credential issued
          ? showAgain(command, asked.subject(), grants, issued)
          : again(earlier);
    }
    Judgement judgement =
        asked
            .change()
            .match(
                new Changes(
                    state,
                    work,
                    approvals,
                    grants,
                    asked.subject(),
                    principal,
                    logins,
                    earlier != null));
    Rejection rejection = judgement.rejection();
    if (rejection != null && judgement.isToBeRepaired()) {
      return Outcome.rejected(0, rejection);
    }
    long sequence = record(command, asked.subject(), judgement);
    Judgement.Left left =
        rejection == null ? judgement.effect().happen(sequence) : new Judgement.Left(0, null);
    approvals.consume(sequence, left.events(), judgement.clearance());
    // A read is remembered if it used a proposal up: the same request again needs no other.
    if (key != null && earlier == null && (!isRead || judgement.clearance().usesProposal())) {
      Reason reason = rejection == null ? null : rejection.reason();
      work.put(key, new RequestResult(command.requestHash(), sequence, reason, left.resource()));
    }
    Sight sight = isRead && rejection == null ? new Sight(grants, principal) : null;
    return new Outcome(sequence, rejection, left.resource(), null, sight);
  }

  /** The same request again, because its answer was lost: the same reply, and no second effect. */
  private static Outcome again(RequestResult earlier) {
    Reason reason = earlier.reason();
    return reason == null
        ? Outcome.done(earlier.sequence(), earlier.resource())
        : Outcome.rejected(earlier.sequence(), new Rejection(reason, ""));
  }

  /** The answer has a secret, so a repetition is judged and recorded, though it has no effect. */
  private Outcome showAgain(
      Command command, Intent.Subject subject, Grants grants, Credential issued) {
    Judgement judgement =
        new CredentialJudge(state, work, grants, command.origin().principal()).again(issued);
    long sequence = record(command, subject, judgement);
    Rejection rejection = judgement.rejection();
    return rejection == null
        ? Outcome.done(sequence, issued)
        : Outcome.rejected(sequence, rejection);
  }

  private long record(Command command, Intent.Subject subject, Judgement judgement) {
    List<Detail> details = new ArrayList<>(subject.details());
    details.addAll(judgement.details());
    details.addAll(approvals.approvers(judgement.clearance()));
    int version = judgement.version() == 0 ? subject.version() : judgement.version();
    return records.write(
        command,
        subject.permission().name(),
        subject.resource(),
        version,
        judgement.rejection(),
        details);
  }
}
