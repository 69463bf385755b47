// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.backup.ArchiveLocation;
import io.quorumkeep.backup.RecoveryKeyName;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.offsite.ArchiveReport;
import io.quorumkeep.node.domain.offsite.OffsiteCommand;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsitePolicy;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.offsite.RecoveryKeys;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.ConfirmOffsiteResponse;
import io.quorumkeep.v1.ForgetBackupArchiveRequest;
import io.quorumkeep.v1.ForgetBackupArchiveResponse;
import io.quorumkeep.v1.SetOffsitePolicyRequest;
import io.quorumkeep.v1.SetOffsitePolicyResponse;
import io.quorumkeep.v1.WaiveOffsitePolicyRequest;
import io.quorumkeep.v1.WaiveOffsitePolicyResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The operations of {@code OffsiteService}. */
public final class OffsiteOperations {
  private static final Pattern ARCHIVE_ID = Pattern.compile("[A-Za-z0-9-]{1,64}");
  private static final int MAX_EPOCHS = 64;

  private OffsiteOperations() {}

  public static OperationGroup<StateQueries> group() {
    OperationGroup<StateQueries> to = new OperationGroup<>();
    to.add(
        SetOffsitePolicyRequest.getDefaultInstance(),
        SetOffsitePolicyResponse.getDefaultInstance(),
        new Change<>(
            OffsiteOperations::setPolicy, rule -> SetOffsitePolicyResponse.getDefaultInstance()));
    to.add(
        WaiveOffsitePolicyRequest.getDefaultInstance(),
        WaiveOffsitePolicyResponse.getDefaultInstance(),
        new Change<>(OffsiteOperations::waive, OffsiteMessages::waiver));
    to.add(
        ForgetBackupArchiveRequest.getDefaultInstance(),
        ForgetBackupArchiveResponse.getDefaultInstance(),
        new Change<>(
            OffsiteOperations::forget, rule -> ForgetBackupArchiveResponse.getDefaultInstance()));
    to.add(
        ConfirmOffsiteRequest.getDefaultInstance(),
        ConfirmOffsiteResponse.getDefaultInstance(),
        new Confirm());
    return to;
  }

  private static OffsiteCommand setPolicy(SetOffsitePolicyRequest request) {
    var unused = RequestFieldParser.reason(request.getReason());
    int required =
        request.getRequiredCopies() == 0
            ? Math.min(1, request.getCopiesCount())
            : request.getRequiredCopies();
    return new OffsiteCommand.SetPolicy(
        RequestFieldParser.value(
            "copies", () -> new OffsitePolicy(request.getCopiesList(), required)),
        RequestFieldParser.optionalProposal(request.getProposal()));
  }

  private static OffsiteCommand waive(WaiveOffsitePolicyRequest request) {
    var unused = RequestFieldParser.reason(request.getReason());
    if (!request.hasDuration()) {
      throw RequestFieldParser.unset("duration");
    }
    Duration duration = RequestFieldParser.duration("duration", request.getDuration());
    String proposal = RequestFieldParser.optionalProposal(request.getProposal());
    return RequestFieldParser.value("duration", () -> new OffsiteCommand.Waive(duration, proposal));
  }

  private static OffsiteCommand forget(ForgetBackupArchiveRequest request) {
    var unused = RequestFieldParser.reason(request.getReason());
    return new OffsiteCommand.Forget(
        copy(request.getArchive()), RequestFieldParser.optionalProposal(request.getProposal()));
  }

  private static String copy(String archive) {
    return OffsitePolicy.ARCHIVES
        + RequestFieldParser.resourceId("archive", archive, "a backup archive");
  }

  private record Change<Q extends Message, A extends Message>(
      Function<Q, OffsiteCommand> parser, Function<OffsiteRule, A> response)
      implements Operation<Q, A, StateQueries> {
    @Override
    public ParsedRequest.Change read(Q request, Settled settled) {
      return new ParsedRequest.ChangeOffsite(parser.apply(request));
    }

    @Override
    public CompletableFuture<A> answer(Q request, CommandOutcome outcome, StateQueries queries) {
      return CompletableFuture.completedFuture(response.apply(queries.offsite()));
    }
  }

  /** Uses no worker thread: new keys wait for it, so it must not queue behind slow requests. */
  private static final class Confirm
      implements Operation<ConfirmOffsiteRequest, ConfirmOffsiteResponse, StateQueries> {
    /** Apply cannot look the chain head up, because nodes retain different audit records. */
    @Override
    public Settled settle(
        ConfirmOffsiteRequest request, StateQueries queries, @Nullable RejectionReason refused) {
      long sequence = request.getAuditSequence();
      ChainHead own = sequence < 0 || sequence == Long.MAX_VALUE ? null : queries.headAt(sequence);
      if (own != null) {
        return Settled.ofPayload(new Digest(own.digest()), null);
      }
      // On the second attempt the node has caught up, so the record is past its retention.
      return refused == null ? Settled.NOTHING : Settled.ofPayload(head(request), null);
    }

    @Override
    public ParsedRequest.Change read(ConfirmOffsiteRequest request, Settled settled) {
      String copy = copy(request.getArchive());
      require(
          ARCHIVE_ID.matcher(request.getArchiveId()).matches(),
          "archive_id",
          "have 1 to 64 letters, digits and hyphens");
      require(
          request.getClusterId().isEmpty() || ARCHIVE_ID.matcher(request.getClusterId()).matches(),
          "cluster_id",
          "be the ID of a cluster");
      require(request.getLogIndex() >= 0, "log_index", "not be negative");
      require(request.getAuditSequence() >= 0, "audit_sequence", "not be negative");
      boolean withdraws = request.getDamaged() || request.getNextBaseIndex() > 0;
      require(
          !withdraws || request.getAuditSequence() == 0,
          "audit_sequence",
          "be 0 for a damaged archive, and with next_base_index");
      require(
          request.getEpochsCount() <= MAX_EPOCHS
              && request.getEpochsList().stream().allMatch(epoch -> epoch > 0),
          "epochs",
          "be at most " + MAX_EPOCHS + " positive numbers");
      OffsiteMark report =
          new OffsiteMark(
                  copy,
                  request.getArchiveId(),
                  request.getAuditSequence(),
                  request.getLogIndex(),
                  null,
                  request.getEpochsList(),
                  "")
              .with(archive(request));
      return new ParsedRequest.ChangeOffsite(
          new OffsiteCommand.Confirm(
              report,
              request.getClusterId(),
              head(request),
              settled.commitment(),
              request.getDamaged()));
    }

    private static ArchiveReport archive(ConfirmOffsiteRequest request) {
      require(request.getBaseIndex() >= 0, "base_index", "not be negative");
      require(request.getNextBaseIndex() >= 0, "next_base_index", "not be negative");
      require(request.getSweepIndex() >= 0, "sweep_index", "not be negative");
      require(
          request.getRecoveryKeysCount() <= RecoveryKeys.MAX,
          "recovery_keys",
          "have at most " + RecoveryKeys.MAX + " items");
      return new ArchiveReport(
          RequestFieldParser.text("location", request.getLocation(), ArchiveLocation.MAX_LENGTH),
          request.getLocalDisk(),
          request.getBaseIndex(),
          request.getRecoveryKeysList().stream()
              .map(key -> RequestFieldParser.text("recovery_keys", key, RecoveryKeyName.MAX_LENGTH))
              .toList(),
          request.getNextBaseIndex(),
          request.getBaseChecked(),
          /* highestSequence= */ 0,
          request.getSweepIndex());
    }

    private static Digest head(ConfirmOffsiteRequest request) {
      return request.getAuditSequence() == 0 && request.getChainHead().isEmpty()
          ? new Digest(ChainHead.start().digest())
          : RequestFieldParser.value(
              "chain_head", () -> new Digest(request.getChainHead().toByteArray()));
    }

    private static void require(boolean valid, String field, String rule) {
      if (!valid) {
        throw RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT, field, field + " must " + rule);
      }
    }

    @Override
    public CompletableFuture<ConfirmOffsiteResponse> answer(
        ConfirmOffsiteRequest request, CommandOutcome outcome, StateQueries queries) {
      OffsiteState state = queries.offsite().state();
      OffsiteMark mark = state.mark(copy(request.getArchive()));
      return CompletableFuture.completedFuture(
          ConfirmOffsiteResponse.newBuilder()
              .setConfirmedSequence(mark.sequence())
              .addAllRecoveryKeys(state.recoveryKeys().ofAllMembers())
              .setMinBaseIndex(mark.archive().minBaseIndex())
              .setSweepIndex(mark.archive().sweepIndex())
              .setOldestNeededEpoch(queries.erasure().needed().firstKey())
              .build());
    }
  }
}
