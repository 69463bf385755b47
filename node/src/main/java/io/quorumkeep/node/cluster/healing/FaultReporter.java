// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorumkeep.peer.v1.FaultReport;
import io.quorumkeep.peer.v1.FaultResponse;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a fenced node's fault to the other members, one round at a time. */
public final class FaultReporter {
  private static final Logger LOG = LoggerFactory.getLogger(FaultReporter.class);
  private static final Duration TIMEOUT = FaultReportHandler.COMMIT_TIMEOUT.plusSeconds(2);

  private volatile FaultReport report;
  private volatile boolean audited;

  /** {@code committed} is the node's high-water mark, or {@link LogPosition#NONE} if unknown. */
  public FaultReporter(ReplicaFault fault, LogPosition committed) {
    this.report =
        FaultReport.newBuilder()
            .setKind(fault.kind().name())
            .setDetail(fault.detail())
            .setCommittedTerm(committed.term())
            .setCommittedIndex(committed.index())
            .build();
  }

  /** Sets what later reports say that the node is waiting for. */
  public void setStatus(String status) {
    report = report.toBuilder().setStatus(status).build();
  }

  /** Completes with the responses of the peers that gave one. Never fails. */
  public CompletableFuture<Map<PeerId, FaultResponse>> ask(
      PeerChannel channel, List<PeerId> peers) {
    Map<PeerId, FaultResponse> responses =
        Collections.synchronizedMap(new TreeMap<>(Comparator.comparing(PeerId::value)));
    CompletableFuture<?>[] calls =
        peers.stream()
            .map(peer -> call(channel, peer, report, response -> responses.put(peer, response)))
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(calls)
        .thenCompose(all -> audit(channel, responses))
        .thenApply(done -> responses);
  }

  /** Asks only one member, so that the trail does not get a record from each. */
  private CompletableFuture<Void> audit(PeerChannel channel, Map<PeerId, FaultResponse> responses) {
    for (Map.Entry<PeerId, FaultResponse> peer : responses.entrySet()) {
      if (!audited && peer.getValue().getUpToDate()) {
        FaultReport request = report.toBuilder().setAudit(true).build();
        return call(channel, peer.getKey(), request, response -> audited = response.getUpToDate());
      }
    }
    return CompletableFuture.completedFuture(null);
  }

  private static CompletableFuture<Void> call(
      PeerChannel channel, PeerId peer, FaultReport request, Consumer<FaultResponse> onResponse) {
    return channel
        .call(peer, FaultReportHandler.METHOD, request.toByteString(), TIMEOUT)
        .thenApply(FaultReporter::parse)
        .thenAccept(onResponse)
        .exceptionally(failure -> {
          LOG.debug("{} did not respond to the fault report", peer, failure);
          return null;
        });
  }

  private static FaultResponse parse(ByteString response) {
    try {
      return FaultResponse.parseFrom(response);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("another node sent a malformed response", e);
    }
  }
}
