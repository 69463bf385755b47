// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.election.DiskRecovery;
import io.quorumkeep.raft.election.TermReport;
import io.quorumkeep.raft.election.Voters;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges {@link TermReport}s. A member asks all others while it recovers from the loss of its
 * disk.
 */
final class TermDiscovery implements Runnable {
  /** Open to all nodes of the cluster's CA, because a voter may not know a new member yet. */
  static final String METHOD = "ReportTerm";

  private static final Logger LOG = LoggerFactory.getLogger(TermDiscovery.class);

  /**
   * A first call includes a TLS handshake, which takes seconds in a JVM that is cold and short of
   * CPU.
   */
  static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  private final PeerId self;
  private final ByteString cluster;
  private final RaftMembership members;
  private final VoteGuard voteGuard;
  private final Set<PeerId> calling = ConcurrentHashMap.newKeySet();

  /** Callers share a report that has not been begun, so few tasks wait while the log is locked. */
  private @Nullable CompletableFuture<ByteString> nextReport;

  private CompletableFuture<ByteString> lastReport =
      CompletableFuture.completedFuture(ByteString.EMPTY);

  private volatile @Nullable Started started;

  TermDiscovery(PeerId self, UUID clusterId, RaftMembership members, VoteGuard voteGuard) {
    this.self = self;
    this.cluster = ByteString.copyFromUtf8(clusterId.toString());
    this.members = members;
    this.voteGuard = voteGuard;
  }

  void start(ElectionState state, ConfigurationGuard configurations, PeerChannel channel) {
    started = new Started(state, configurations, channel);
  }

  /** Answers {@link #METHOD}. The response is empty if this member cannot vouch for anything. */
  synchronized CompletableFuture<ByteString> onRequest(ByteString askingCluster) {
    Started now = started;
    if (now == null || !askingCluster.equals(cluster) || voteGuard.isNew()) {
      return CompletableFuture.completedFuture(ByteString.EMPTY);
    }
    if (nextReport == null) {
      lastReport = lastReport.handleAsync((previous, failure) -> report(now));
      nextReport = lastReport;
    }
    return nextReport.copy();
  }

  private ByteString report(Started now) {
    synchronized (this) {
      nextReport = null;
    }
    try {
      return now.state().atomically(() -> report(now.state(), now.configurations()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the configurations in the log", e);
    }
  }

  private ByteString report(ElectionState state, ConfigurationGuard configurations)
      throws IOException {
    List<Voters> inForce = configurations.verify();
    if (inForce.isEmpty() || !configurations.knowsCommitted() || state.isInstallingSnapshot()) {
      return ByteString.EMPTY;
    }
    return new TermReport(
            self,
            state.division().getInfo().getCurrentTerm(),
            ElectionState.lastEntry(state.division()),
            inForce,
            members.known().stream()
                .filter(peer -> peer.voter() || configurations.mayBeVoter(peer.id()))
                .toList())
        .encode();
  }

  @Override
  public void run() {
    Started now = started;
    if (now == null) {
      return;
    }
    if (voteGuard.isNew()) {
      askAll(now);
    } else {
      members.report(List.of());
    }
  }

  /** A silent node delays no question to another. */
  private void askAll(Started now) {
    boolean asksAll = calling.isEmpty();
    CompletableFuture<?>[] calls =
        Stream.concat(members.known().stream(), members.reported().stream())
            .map(Peer::id)
            .distinct()
            .filter(node -> !node.equals(self) && calling.add(node))
            .map(node -> ask(now, node))
            .toArray(CompletableFuture<?>[]::new);
    if (asksAll) {
      var unused =
          CompletableFuture.allOf(calls).thenRun(() -> voteGuard.update(DiskRecovery::onAllAsked));
    }
  }

  /** Whether a node responds, and may vote. An older build cannot tell, and counts as if it may. */
  CompletableFuture<Boolean> mayVote(PeerId node) {
    return Objects.requireNonNull(started)
        .channel()
        .call(node, METHOD, cluster, CALL_TIMEOUT)
        .handle((response, failure) -> failure == null ? !response.isEmpty() : isOlder(failure));
  }

  private static boolean isOlder(@Nullable Throwable failure) {
    return failure instanceof PeerCallException call && call.isUnknownMethod();
  }

  private CompletableFuture<?> ask(Started now, PeerId node) {
    return now.channel()
        .call(node, METHOD, cluster, CALL_TIMEOUT)
        .handleAsync((response, failure) -> {
          try {
            if (isOlder(failure)) {
              voteGuard.update(recovery -> recovery.onOlderBuild(node));
            } else if (response != null && !response.isEmpty()) {
              accept(node, TermReport.decode(response));
            }
          } catch (IOException | RuntimeException e) {
            LOG.warn("cannot use the report of {}", node, e);
          } finally {
            calling.remove(node);
          }
          return null;
        });
  }

  private void accept(PeerId node, TermReport report) {
    voteGuard.update(recovery -> {
      recovery.onReport(node, report);
      members.report(recovery.reportedVoters());
    });
  }

  private record Started(
      ElectionState state, ConfigurationGuard configurations, PeerChannel channel) {}
}
