// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.v1.AcceptLossRequest;
import io.quorumkeep.v1.AcceptLossResponse;
import io.quorumkeep.v1.Restore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Shows what restores have lost, and lets an administrator accept it. */
final class RestoreOperations
    implements Operation<AcceptLossRequest, AcceptLossResponse, ClusterOperations.Dependencies> {
  @Override
  public ParsedRequest.Change read(AcceptLossRequest request, Settled settled) {
    var unused = RequestFieldParser.reason(request.getReason());
    return new ParsedRequest.AcceptLoss();
  }

  @Override
  public CompletableFuture<AcceptLossResponse> answer(
      AcceptLossRequest request, CommandOutcome outcome, ClusterOperations.Dependencies deps) {
    return CompletableFuture.completedFuture(AcceptLossResponse.getDefaultInstance());
  }

  /** Of restores by older builds, the state has only the former cluster, and the last sequence. */
  static List<Restore> messages(Ancestors ancestors) {
    List<Restore> messages = new ArrayList<>();
    List<String> ids = ancestors.clusterIds();
    for (int i = 0; i < ids.size() - ancestors.restores().size(); i++) {
      long sequence = i == ids.size() - 1 ? ancestors.firstSequence() : 0;
      messages.add(
          Restore.newBuilder().setFormerClusterId(ids.get(i)).setAuditSequence(sequence).build());
    }
    for (var restore : ancestors.restores()) {
      messages.add(
          Restore.newBuilder()
              .setAuditSequence(restore.sequence())
              .setFormerClusterId(restore.formerClusterId())
              .setRestoreTime(TimeMessages.of(restore.restoredAt()))
              .setStateTime(TimeMessages.of(restore.stateAt()))
              .setLossKnown(restore.lostRecords() != null)
              .setLostRecords(Objects.requireNonNullElse(restore.lostRecords(), 0L))
              .setReplayedRecords(restore.replayedRecords())
              .setHeld(restore.held())
              .setAcceptedIn(restore.acceptedIn())
              .build());
    }
    return messages;
  }
}
