// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.cluster.backup.BackupLogFeed;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.ReadLogResponse;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Returns encrypted log entries to an archiver. */
final class ReadLogOperation
    implements PolledOperation<ReadLogRequest, ReadLogResponse, BackupLogFeed> {
  private static final Pattern CLUSTER_ID = Pattern.compile("[0-9a-f-]{36}");
  private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");

  @Override
  public ParsedRequest.Change read(ReadLogRequest request, Settled settled) {
    var unused = cursor(request);
    return ParsedRequest.Read.FREE;
  }

  @Override
  public boolean hasSession(Principal caller, BackupLogFeed feed) {
    return feed.hasSession(caller);
  }

  @Override
  public CompletableFuture<ReadLogResponse> poll(
      ReadLogRequest request, Principal caller, BackupLogFeed feed) {
    return feed.read(caller, cursor(request), request.getAwaitChange())
        .thenApply(result ->
            ReadLogResponse.newBuilder()
                .setClusterId(result.clusterId())
                .setChunk(result.chunk())
                .setSealedKeys(result.sealedKeys())
                .setFeatureLevel(feed.featureLevel())
                .setMore(result.status() == BackupLogFeed.Status.MORE)
                .setPurged(result.status() == BackupLogFeed.Status.PURGED)
                .setDiverged(result.status() == BackupLogFeed.Status.DIVERGED)
                .build());
  }

  private static BackupLogFeed.Cursor cursor(ReadLogRequest request) {
    require(CLUSTER_ID.matcher(request.getClusterId()).matches(), "cluster_id", "a cluster ID");
    require(request.getAfterIndex() >= 0, "after_index", "at least 0");
    require(request.getAuditSequence() >= 0, "audit_sequence", "at least 0");
    require(
        DIGEST.matcher(request.getAuditHead()).matches(),
        "audit_head",
        "64 lower-case hexadecimal digits");
    require(request.getEpoch() >= 1, "epoch", "at least 1");
    ChainHead head =
        new ChainHead(request.getAuditSequence(), HexFormat.of().parseHex(request.getAuditHead()));
    return new BackupLogFeed.Cursor(
        request.getClusterId(), request.getAfterIndex(), head, request.getEpoch());
  }

  private static void require(boolean valid, String field, String expected) {
    if (!valid) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, field, "must be " + expected);
    }
  }
}
