// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.ByteString;
import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.node.audit.checkpoint.AuditCheckpointer;
import io.quorumkeep.node.audit.checkpoint.CheckpointSigner;
import io.quorumkeep.node.audit.checkpoint.ProofQueries;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.v1.GetCheckpointRequest;
import io.quorumkeep.v1.GetCheckpointResponse;
import io.quorumkeep.v1.ListCheckpointKeysRequest;
import io.quorumkeep.v1.ListCheckpointKeysResponse;
import io.quorumkeep.v1.ProveAuditRecordsRequest;
import io.quorumkeep.v1.ProveAuditRecordsResponse;
import io.quorumkeep.v1.ProveUseRequest;
import io.quorumkeep.v1.ProveUseResponse;
import io.quorumkeep.v1.RecordPath;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The operations of {@code CheckpointService}. */
public final class CheckpointOperations {
  private static final int MAX_RECORDS = 100;

  private CheckpointOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(ProofQueries proofs, AuditCheckpointer checkpointer) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.longQuestion(
        GetCheckpointRequest.getDefaultInstance(),
        GetCheckpointResponse.getDefaultInstance(),
        request ->
            (visibility, deps) ->
                deps.proofs()
                    .admit(
                        visibility.principal(),
                        () -> covering(request.getFresh() ? Long.MAX_VALUE : 0, deps))
                    .thenApply(
                        note -> GetCheckpointResponse.newBuilder().setCheckpoint(note).build()));
    to.longQuestion(
        ListCheckpointKeysRequest.getDefaultInstance(),
        ListCheckpointKeysResponse.getDefaultInstance(),
        request ->
            (visibility, deps) -> deps.proofs().admit(visibility.principal(), () -> keys(deps)));
    to.longQuestion(
        ProveAuditRecordsRequest.getDefaultInstance(),
        ProveAuditRecordsResponse.getDefaultInstance(),
        request -> {
          List<Long> sequences = request.getSequencesList();
          require(
              !sequences.isEmpty()
                  && sequences.size() <= MAX_RECORDS
                  && Collections.min(sequences) > 0,
              "sequences",
              "specify 1 to " + MAX_RECORDS + " records, numbered from 1");
          require(request.getTreeSize() >= 0, "tree_size", "a size must not be negative");
          return (visibility, deps) ->
              deps.proofs()
                  .admit(
                      visibility.principal(), () -> prove(sequences, request.getTreeSize(), deps));
        });
    to.longQuestion(
        ProveUseRequest.getDefaultInstance(),
        ProveUseResponse.getDefaultInstance(),
        request -> {
          KeyName key = RequestFieldParser.keyName(request.getName());
          require(request.getSequence() > 0, "sequence", "records are numbered from 1");
          return (visibility, deps) ->
              deps.proofs()
                  .admit(
                      visibility.principal(),
                      () -> proveUse(request.getSequence(), key, visibility.principal(), deps));
        });
    return to;
  }

  /** The first checkpoint makes the keys. */
  private static CompletableFuture<ListCheckpointKeysResponse> keys(Dependencies deps) {
    return covering(1, deps)
        .thenCompose(note -> deps.checkpointer().keys())
        .thenApply(keys ->
            ListCheckpointKeysResponse.newBuilder()
                .addAllKeys(keys.stream().map(each -> each.key().toString()).toList())
                .addAllImportedKeys(
                    keys.stream()
                        .filter(CheckpointSigner.ListedKey::isImported)
                        .map(each -> each.key().toString())
                        .toList())
                .build());
  }

  private static CompletableFuture<ProveAuditRecordsResponse> prove(
      List<Long> sequences, long treeSize, Dependencies deps) {
    return covering(treeSize == 0 ? Collections.max(sequences) : 0, deps)
        .thenApply(note -> {
          ProveAuditRecordsResponse.Builder answer = ProveAuditRecordsResponse.newBuilder();
          long size = treeSize == 0 ? size(note) : treeSize;
          for (Optional<ProofQueries.Path> path : deps.proofs().paths(sequences, size)) {
            answer.addPaths(
                path.map(CheckpointOperations::message)
                    .orElseGet(RecordPath::newBuilder)
                    .setSequence(sequences.get(answer.getPathsCount())));
          }
          return answer.setCheckpoint(treeSize == 0 ? note : "").build();
        });
  }

  /** The refusal is the same for a record of somebody else and for one that is not there. */
  private static CompletableFuture<ProveUseResponse> proveUse(
      long sequence, KeyName key, Principal caller, Dependencies deps) {
    ProofQueries proofs = deps.proofs();
    return CompletableFuture.supplyAsync(() -> proofs.record(sequence), proofs.reader())
        .thenCompose(record -> {
          if (record == null || !isOwnUse(record, key, caller)) {
            throw RequestRejectedException.of(ErrorCatalog.RECORD_NOT_FOUND);
          }
          return covering(sequence, deps);
        })
        .thenApply(note -> {
          ProofQueries.Path path =
              proofs
                  .paths(List.of(sequence), size(note))
                  .get(0)
                  .orElseThrow(() -> RequestRejectedException.of(ErrorCatalog.RECORD_NOT_FOUND));
          RecordProof proof = RecordProof.of(message(path).build(), SignedNote.parse(note));
          return ProveUseResponse.newBuilder().setProof(proof.toString()).build();
        });
  }

  /** The record of a denial names grants, which the caller may not be allowed to know. */
  private static boolean isOwnUse(AuditRecord record, KeyName key, Principal caller) {
    return record.principal().equals(caller.uri())
        && record.resource().equals(key.toString())
        && record.decision() == AuditDecision.ALLOWED;
  }

  /** The last checkpoint once it covers a record. What follows runs where proofs are made. */
  private static CompletableFuture<String> covering(long sequence, Dependencies deps) {
    return deps.checkpointer()
        .cover(sequence)
        .thenApplyAsync(
            outcome -> {
              Rejection rejection = outcome.rejection();
              if (rejection != null) {
                throw RequestRejectedException.of(rejection);
              }
              return deps.proofs().checkpoint();
            },
            deps.proofs().reader());
  }

  private static long size(String note) {
    return Checkpoint.parse(SignedNote.parse(note).text()).size();
  }

  private static RecordPath.Builder message(ProofQueries.Path path) {
    return RecordPath.newBuilder()
        .setCanonical(ByteString.copyFrom(path.canonical()))
        .setPreviousHead(ByteString.copyFrom(path.before().digest()))
        .setIndex(path.index())
        .addAllHashes(path.hashes().stream().map(ByteString::copyFrom).toList());
  }

  private static void require(boolean good, String field, String description) {
    if (!good) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, field, description);
    }
  }
}
