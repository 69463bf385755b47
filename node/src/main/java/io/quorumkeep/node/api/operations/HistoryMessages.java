// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.audit.RefusalCause;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.policy.Denial;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.state.query.Coverage;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.node.state.query.history.AuditScanPage;
import io.quorumkeep.node.state.query.history.GrantDryRun;
import io.quorumkeep.node.state.query.history.HistoryQueries.AccessAsOf;
import io.quorumkeep.node.state.query.history.HistoryQueries.KeyAsOf;
import io.quorumkeep.node.state.query.history.KeyEventHistory;
import io.quorumkeep.node.state.query.history.KeyRecipients;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.v1.AnswerCoverage;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.CheckAccessResponse;
import io.quorumkeep.v1.DryRunExample;
import io.quorumkeep.v1.DryRunGrantResponse;
import io.quorumkeep.v1.GetKeyAtResponse;
import io.quorumkeep.v1.KeyEvent;
import io.quorumkeep.v1.ListKeyEventsResponse;
import io.quorumkeep.v1.ListRecipientsResponse;
import io.quorumkeep.v1.Recipient;
import java.time.Instant;
import java.util.List;

/** Answers about the past as messages. */
final class HistoryMessages {
  private static final int MAX_GRANTS = 1_000;
  private static final int MAX_DECIDING_GRANTS = 100;

  private HistoryMessages() {}

  static GetKeyAtResponse key(KeyAsOf then) {
    List<Grant> grants = then.grants();
    return GetKeyAtResponse.newBuilder()
        .setKey(KeyMessages.key(then.key()))
        .setVersion(
            KeyMessages.version(
                new StateQueries.KeyAnswer(then.key(), then.version(), Usage.NONE, null)))
        .addAllGrants(grants.stream().limit(MAX_GRANTS).map(GrantMessages::grant).toList())
        .setGrantsTruncated(grants.size() > MAX_GRANTS)
        .setTime(TimeMessages.of(then.time()))
        .setLastEventSequence(then.lastEvent())
        .build();
  }

  static ListKeyEventsResponse events(PageRequest request, List<KeyEventHistory.Recorded> found) {
    Page<KeyEventHistory.Recorded, KeyEvent> page = request.of(found, HistoryMessages::event);
    return ListKeyEventsResponse.newBuilder()
        .addAllEvents(page.messages())
        .setNextPageToken(
            page.next(last -> last.position().sequence() + "-" + last.position().ordinal()))
        .build();
  }

  private static KeyEvent event(KeyEventHistory.Recorded recorded) {
    KeyEvent.Builder out =
        KeyEvent.newBuilder()
            .setType(recorded.event().type())
            .setTime(TimeMessages.of(recorded.event().occurredAt()))
            .setSequence(recorded.position().sequence())
            .setVersion(recorded.event().version());
    AuditRecord record = recorded.record();
    if (record != null) {
      out.setPrincipal(record.principal());
      // How the connection was secured says nothing of the key.
      record.details().stream()
          .filter(detail -> !detail.name().equals(KeyExchange.DETAIL))
          .forEach(detail ->
              out.addDetails(
                  AuditDetail.newBuilder().setName(detail.name()).setValue(detail.value())));
    }
    return out.build();
  }

  static CheckAccessResponse access(AccessAsOf then) {
    CheckAccessResponse.Builder out =
        CheckAccessResponse.newBuilder().setTime(TimeMessages.of(then.time()));
    then.grants().stream()
        .limit(MAX_DECIDING_GRANTS)
        .map(GrantMessages::grant)
        .forEach(out::addGrants);
    Rejection rejection = then.rejection();
    if (rejection == null) {
      return out.setAllowed(true).build();
    }
    Denial denial = then.denial();
    return out.setReason(rejection.reason().name())
        .setDetail(denial == null ? rejection.detail() : cause(denial))
        .build();
  }

  private static String cause(Denial denial) {
    return RefusalCause.text(denial.details(), AuditRecord.Detail::name, AuditRecord.Detail::value);
  }

  static ListRecipientsResponse recipients(PageRequest request, KeyRecipients found) {
    AuditScanPage page = found.page();
    ListRecipientsResponse.Builder out =
        ListRecipientsResponse.newBuilder()
            .setDeletedRecords(page.deleted())
            .setCoverage(coverage(page))
            .setFromSequence(page.from())
            .setToSequence(page.to())
            .setEndSequence(page.end())
            .setNextPageToken(HistoryOperations.next(request, page, List.of()));
    found.recipients().forEach(recipient -> out.addRecipients(recipient(recipient)));
    return out.build();
  }

  private static Recipient recipient(KeyRecipients.Recipient recipient) {
    Recipient.Builder out = Recipient.newBuilder();
    TimeMessages.ifAny(recipient.leaseEnd(), out::setLeaseExpireTime);
    return out.setPrincipal(recipient.principal())
        .setCount(recipient.count())
        .setFirstTime(TimeMessages.of(recipient.firstTime()))
        .setLastTime(TimeMessages.of(recipient.lastTime()))
        .setFirstSequence(recipient.firstSequence())
        .setLastSequence(recipient.lastSequence())
        .build();
  }

  static DryRunGrantResponse dryRun(PageRequest request, GrantDryRun run) {
    AuditScanPage page = run.page();
    DryRunGrantResponse.Builder out =
        DryRunGrantResponse.newBuilder()
            .setUses(run.uses())
            .setWouldBeDenied(run.wouldBeDenied())
            .setWouldBeAllowed(run.wouldBeAllowed())
            .setCoverage(coverage(page))
            .setFromSequence(page.from())
            .setToSequence(page.to())
            .setEndSequence(page.end())
            .setNextPageToken(HistoryOperations.next(request, page, run.counts()));
    if (run.undecided() > 0) {
      out.setUndecided(run.undecided());
    }
    run.examples().forEach(example -> out.addExamples(example(example)));
    return out.build();
  }

  private static DryRunExample example(GrantDryRun.Example example) {
    AuditRecord record = example.record();
    return DryRunExample.newBuilder()
        .setSequence(record.sequence())
        .setTime(TimeMessages.of(Instant.ofEpochMilli(record.timeMs())))
        .setPrincipal(record.principal())
        .setOperation(record.operation())
        .setResource(record.resource())
        .setVersion(record.version())
        .setRecorded(ClusterOperations.decision(record.decision()))
        .setWouldBeAllowed(example.allowed())
        .setReason(example.reason())
        .build();
  }

  static AnswerCoverage coverage(AuditScanPage page) {
    return coverage(page.coverage());
  }

  static AnswerCoverage coverage(Coverage covered) {
    return AnswerCoverage.newBuilder()
        .setStartTime(TimeMessages.of(covered.start()))
        .setEndTime(TimeMessages.of(covered.end()))
        .addAllGaps(covered.gaps())
        .build();
  }
}
