// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.keys.unseal.UnsealShareCollector;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.AcceptCustodyRequest;
import io.quorumkeep.v1.AcceptCustodyResponse;
import io.quorumkeep.v1.DrillOutcome;
import io.quorumkeep.v1.EndCustodyRequest;
import io.quorumkeep.v1.EndCustodyResponse;
import io.quorumkeep.v1.ListKeptRecordsRequest;
import io.quorumkeep.v1.ListKeptRecordsResponse;
import io.quorumkeep.v1.RecordDrillRequest;
import io.quorumkeep.v1.RecordDrillResponse;
import io.quorumkeep.v1.RecordRootKeyRequest;
import io.quorumkeep.v1.RecordRootKeyResponse;
import io.quorumkeep.v1.SignReportRequest;
import io.quorumkeep.v1.SignReportResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The operations of {@code EvidenceService}. */
public final class EvidenceOperations {
  private static final int LINE = 256;
  private static final int PARAGRAPH = 1_024;
  private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

  private EvidenceOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(StateQueries queries, UnsealShareCollector shares) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.add(
        SignReportRequest.getDefaultInstance(),
        SignReportResponse.getDefaultInstance(),
        new SignReport());
    to.add(
        AcceptCustodyRequest.getDefaultInstance(),
        AcceptCustodyResponse.getDefaultInstance(),
        new Statement<>(
            EvidenceOperations::acceptance,
            record -> AcceptCustodyResponse.newBuilder().setRecord(record).build()));
    to.add(
        EndCustodyRequest.getDefaultInstance(),
        EndCustodyResponse.getDefaultInstance(),
        new Statement<>(
            EvidenceOperations::end,
            record -> EndCustodyResponse.newBuilder().setRecord(record).build()));
    to.add(
        RecordDrillRequest.getDefaultInstance(),
        RecordDrillResponse.getDefaultInstance(),
        new Statement<>(
            EvidenceOperations::drill,
            record -> RecordDrillResponse.newBuilder().setRecord(record).build()));
    to.add(
        RecordRootKeyRequest.getDefaultInstance(),
        RecordRootKeyResponse.getDefaultInstance(),
        new RecordRootKey());
    to.question(
        ListKeptRecordsRequest.getDefaultInstance(),
        ListKeptRecordsResponse.getDefaultInstance(),
        EvidenceOperations::list);
    return to;
  }

  private static ParsedRequest.Change acceptance(AcceptCustodyRequest request) {
    requireText("person", request.getPerson(), LINE);
    requireText("custody", request.getCustody(), LINE);
    requireText("duties", request.getDuties(), PARAGRAPH);
    if (!request.getDocumentSha256().isEmpty()) {
      requireDigest("document_sha256", request.getDocumentSha256());
    }
    return ParsedRequest.Testify.KEPT;
  }

  private static ParsedRequest.Change end(EndCustodyRequest request) {
    var unused = RequestFieldParser.reason(request.getReason());
    if (request.getAcceptance() < 1) {
      throw RequestFieldParser.unset("acceptance");
    }
    return new ParsedRequest.Testify(/* kept= */ true, request.getAcceptance());
  }

  private static ParsedRequest.Change drill(RecordDrillRequest request) {
    requireText("exercise", request.getExercise(), LINE);
    if (request.getOutcome() == DrillOutcome.UNRECOGNIZED) {
      throw RequestFieldParser.unknownEnum("outcome", request.getOutcomeValue());
    }
    if (request.getOutcome() == DrillOutcome.DRILL_OUTCOME_UNSPECIFIED) {
      throw RequestFieldParser.unset("outcome");
    }
    if (request.hasStartTime()) {
      var unused = RequestFieldParser.timestamp("start_time", request.getStartTime());
    }
    if (RequestFieldParser.duration("duration", request.getDuration()).isNegative()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "duration", "a duration must not be negative");
    }
    var unusedParticipants =
        RequestFieldParser.text("participants", request.getParticipants(), LINE);
    var unusedKey = RequestFieldParser.text("recovery_key", request.getRecoveryKey(), LINE);
    var unusedFindings = RequestFieldParser.text("findings", request.getFindings(), PARAGRAPH);
    if (!RequestFieldParser.text("damaged_archive_id", request.getDamagedArchiveId(), LINE)
            .isEmpty()
        && request.getOutcome() != DrillOutcome.DRILL_OUTCOME_FAILED) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "damaged_archive_id", "only a failed drill finds damage");
    }
    return ParsedRequest.Testify.KEPT;
  }

  private static OperationGroup.Reply<ListKeptRecordsResponse, Dependencies> list(
      ListKeptRecordsRequest request) {
    PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    long after = page.afterNumbers()[0];
    return (visibility, deps) -> {
      Page<AuditRecord, io.quorumkeep.v1.AuditRecord> found =
          page.of(
              deps.queries().keptRecords(after, page.size() + 1),
              ListAuditRecordsOperation::unchained);
      return ListKeptRecordsResponse.newBuilder()
          .addAllRecords(found.messages())
          .setNextPageToken(found.next(last -> last.sequence() + "-0"))
          .build();
    };
  }

  private static void requireText(String field, String text, int maxLength) {
    if (RequestFieldParser.text(field, text, maxLength).isBlank()) {
      throw RequestFieldParser.unset(field);
    }
  }

  private static void requireDigest(String field, String text) {
    if (!SHA256.matcher(text).matches()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, field, field + " must be 64 lowercase hexadecimal digits");
    }
  }

  private static CompletableFuture<io.quorumkeep.v1.AuditRecord> kept(
      CommandOutcome outcome, Dependencies deps) {
    return deps.queries()
        .read(() ->
            ListAuditRecordsOperation.unchained(
                deps.queries().keptRecords(outcome.sequence() - 1, 1).get(0)));
  }

  /** Something that the caller says. The response is the record of it, which is kept. */
  private record Statement<Q extends Message, A extends Message>(
      Function<Q, ParsedRequest.Change> check, Function<io.quorumkeep.v1.AuditRecord, A> showing)
      implements Operation<Q, A, Dependencies> {
    @Override
    public ParsedRequest.Change read(Q request, Settled settled) {
      return check.apply(request);
    }

    @Override
    public CompletableFuture<A> answer(Q request, CommandOutcome outcome, Dependencies deps) {
      return kept(outcome, deps).thenApply(showing);
    }
  }

  /** The record is not kept: the report carries it. */
  private static final class SignReport
      implements Operation<SignReportRequest, SignReportResponse, Dependencies> {
    @Override
    public ParsedRequest.Change read(SignReportRequest request, Settled settled) {
      requireDigest("content_sha256", request.getContentSha256());
      requireDigest("citations_sha256", request.getCitationsSha256());
      var unused = RequestFieldParser.text("title", request.getTitle(), LINE);
      return new ParsedRequest.Testify(/* kept= */ false, 0);
    }

    @Override
    public CompletableFuture<SignReportResponse> answer(
        SignReportRequest request, CommandOutcome outcome, Dependencies deps) {
      return CompletableFuture.completedFuture(
          SignReportResponse.newBuilder().setSequence(outcome.sequence()).build());
    }
  }

  /** The node speaks here, and not the caller. */
  private static final class RecordRootKey
      implements Operation<RecordRootKeyRequest, RecordRootKeyResponse, Dependencies> {
    @Override
    public RecordRootKeyRequest complete(RecordRootKeyRequest request, Dependencies deps) {
      UnsealShareCollector.Protection protection = deps.shares().protection();
      return request.toBuilder()
          .clearProviders()
          .addAllProviders(protection.providers())
          .setShares(protection.shares())
          .setThreshold(protection.threshold())
          .build();
    }

    @Override
    public ParsedRequest.Change read(RecordRootKeyRequest request, Settled settled) {
      return ParsedRequest.Testify.KEPT;
    }

    @Override
    public CompletableFuture<RecordRootKeyResponse> answer(
        RecordRootKeyRequest request, CommandOutcome outcome, Dependencies deps) {
      return kept(outcome, deps)
          .thenApply(record -> RecordRootKeyResponse.newBuilder().setRecord(record).build());
    }
  }
}
