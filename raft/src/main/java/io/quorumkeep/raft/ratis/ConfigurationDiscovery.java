// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorumkeep.peer.v1.ReportConfigurationRequest;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the other members for the configuration of a snapshot that has none. This member may come to
 * have the newest log of a majority, and then only it can be elected. Older builds do not respond,
 * which is intended: their configuration may be wrong, even on a leader.
 */
final class ConfigurationDiscovery implements Runnable {
  /** The request is a {@link ReportConfigurationRequest}. The response is a log entry, or empty. */
  static final String METHOD = "ReportConfiguration";

  private static final Logger LOG = LoggerFactory.getLogger(ConfigurationDiscovery.class);

  private final String cluster;
  private final RaftMembership members;
  private final Set<PeerId> calling = ConcurrentHashMap.newKeySet();
  private final Set<PeerId> answering = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Started started;

  ConfigurationDiscovery(UUID clusterId, RaftMembership members) {
    this.cluster = clusterId.toString();
    this.members = members;
  }

  void start(ElectionState state, ConfigurationGuard configurations, PeerChannel channel) {
    started = new Started(state, configurations, channel);
  }

  /** Answers {@link #METHOD}, one call of each member at a time. */
  CompletableFuture<ByteString> onRequest(PeerId caller, ByteString body) {
    ReportConfigurationRequest request;
    try {
      request = ReportConfigurationRequest.parseFrom(body);
    } catch (InvalidProtocolBufferException e) {
      return CompletableFuture.failedFuture(e);
    }
    Started now = started;
    if (now == null || !request.getClusterId().equals(cluster) || !answering.add(caller)) {
      return CompletableFuture.completedFuture(ByteString.EMPTY);
    }
    return CompletableFuture.supplyAsync(() -> {
      try {
        return now.configurations()
            .find(TermIndex.valueOf(request.getSnapshotTerm(), request.getSnapshotIndex()))
            .map(entry -> ByteString.copyFrom(entry.toByteArray()))
            .orElse(ByteString.EMPTY);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot look up a configuration for " + caller, e);
      } finally {
        answering.remove(caller);
      }
    });
  }

  @Override
  public void run() {
    Started now = started;
    if (now != null && !now.configurations().knowsCommitted()) {
      for (Peer member : members.known()) {
        if (!member.id().equals(now.state().self()) && calling.add(member.id())) {
          ask(now, member.id());
        }
      }
    }
  }

  private void ask(Started now, PeerId member) {
    LogPosition snapshot = now.configurations().snapshot();
    ReportConfigurationRequest request =
        ReportConfigurationRequest.newBuilder()
            .setClusterId(cluster)
            .setSnapshotTerm(snapshot.term())
            .setSnapshotIndex(snapshot.index())
            .build();
    var unused =
        now.channel()
            .call(member, METHOD, request.toByteString(), TermDiscovery.CALL_TIMEOUT)
            .whenCompleteAsync((response, failure) -> {
              try {
                if (failure == null) {
                  now.configurations()
                      .learn(snapshot, LogEntryProto.parseFrom(response.toByteArray()));
                }
              } catch (IOException | RuntimeException e) {
                LOG.warn("cannot use the configuration from {}", member, e);
              } finally {
                calling.remove(member);
              }
            });
  }

  private record Started(
      ElectionState state, ConfigurationGuard configurations, PeerChannel channel) {}
}
