// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out for {@link VoteGuard} what a member with a new disk may have forgotten.
 *
 * <p>Each quorum that the old disk was part of had other voters too. So this asks for terms until
 * the voters that have responded, with intact disks, intersect every quorum. The highest of their
 * terms is at least that of every leader so far, and the newest of their logs has every committed
 * entry. That log also says who the voters are, because the settings of this member may be old.
 */
final class TermDiscovery implements Runnable {
  /** Open to all nodes of the cluster's CA, because a voter may not know a new member yet. */
  static final String METHOD = "ReportTerm";

  private static final Logger LOG = LoggerFactory.getLogger(TermDiscovery.class);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);

  private final PeerId self;
  private final ByteString cluster;
  private final RaftMembership members;
  private final VoteGuard voteGuard;
  private final Map<PeerId, TermReport> reports = new HashMap<>();

  /** They count as having responded, so that a node can join during an upgrade. */
  private final Set<PeerId> olderBuilds = new HashSet<>();

  private volatile @Nullable Started started;
  private volatile boolean asking;

  TermDiscovery(PeerId self, UUID clusterId, RaftMembership members, VoteGuard voteGuard) {
    this.self = self;
    this.cluster = ByteString.copyFromUtf8(clusterId.toString());
    this.members = members;
    this.voteGuard = voteGuard;
  }

  void start(
      RaftServer.Division division, ConfigurationHistory configurations, PeerChannel channel) {
    started = new Started(division, configurations, channel);
  }

  /** Answers {@link #METHOD}. The response is empty if this member cannot vouch for anything. */
  CompletableFuture<ByteString> onRequest(ByteString askingCluster) {
    Started now = started;
    if (now == null || !askingCluster.equals(cluster) || voteGuard.isNew()) {
      return CompletableFuture.completedFuture(ByteString.EMPTY);
    }
    // It may read the log.
    return CompletableFuture.supplyAsync(() -> report(now));
  }

  private ByteString report(Started now) {
    RaftServer.Division division = now.division();
    LogPosition last = ElectionState.lastEntry(division);
    if (!division.getInfo().isAlive() || division.getRaftLog().getSnapshotIndex() > last.index()) {
      return ByteString.EMPTY;
    }
    try {
      return new TermReport(
              self,
              division.getInfo().getCurrentTerm(),
              last,
              now.configurations().inForce(),
              members.known().stream().filter(Peer::voter).toList())
          .encode();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the configurations in the log", e);
    }
  }

  /** Asks all nodes that this member knows of, unless it is still waiting for the last round. */
  @Override
  public void run() {
    Started now = started;
    if (now == null || asking) {
      return;
    }
    if (!voteGuard.isNew()) {
      forget();
    } else if (voteGuard.needsReports()) {
      asking = true;
      CompletableFuture<?>[] calls =
          Stream.concat(members.known().stream(), members.reported().stream())
              .map(Peer::id)
              .distinct()
              .filter(node -> !node.equals(self))
              .map(node -> ask(now.channel(), node))
              .toArray(CompletableFuture<?>[]::new);
      var unused = CompletableFuture.allOf(calls).whenComplete((all, failure) -> endRound(failure));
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

  private CompletableFuture<?> ask(PeerChannel channel, PeerId node) {
    return channel
        .call(node, METHOD, cluster, CALL_TIMEOUT)
        .handleAsync(
            (response, failure) -> {
              accept(node, response, failure);
              return null;
            });
  }

  private synchronized void accept(
      PeerId node, @Nullable ByteString response, @Nullable Throwable failure) {
    if (isOlder(failure)) {
      olderBuilds.add(node);
    } else if (response != null && !response.isEmpty()) {
      TermReport report = parse(response);
      if (report.sender().equals(node)) {
        reports.put(node, report);
      }
    }
    if (!reports.isEmpty()) {
      evaluate();
    }
  }

  private synchronized void endRound(@Nullable Throwable failure) {
    if (failure != null) {
      LOG.warn("cannot read the terms of the other members", failure);
    } else if (reports.isEmpty() && !olderBuilds.isEmpty()) {
      voteGuard.learn(new VoteGuard.Findings(0, LogPosition.NONE, /* fromAllVoters= */ false));
    }
    asking = false;
  }

  private void evaluate() {
    TermReport newest =
        reports.values().stream()
            .reduce((one, other) -> other.last().isNewerThan(one.last()) ? other : one)
            .orElseThrow();
    members.report(newest.voters());
    List<Voters> inForce = newest.configurations();
    Set<PeerId> others = inForce.stream().flatMap(Voters::all).collect(Collectors.toSet());
    others.remove(self);
    Predicate<PeerId> responded = node -> reports.containsKey(node) || olderBuilds.contains(node);
    if (inForce.stream().allMatch(voters -> voters.intersectsEveryQuorum(responded))) {
      long term =
          others.stream()
              .map(node -> reports.getOrDefault(node, newest))
              .mapToLong(TermReport::term)
              .reduce(newest.last().term(), Math::max);
      voteGuard.learn(
          new VoteGuard.Findings(term, newest.last(), reports.keySet().containsAll(others)));
    } else {
      voteGuard.waitFor(
          others.stream().filter(responded.negate()).map(PeerId::value).sorted().toList());
    }
  }

  private synchronized void forget() {
    reports.clear();
    olderBuilds.clear();
    members.report(List.of());
  }

  private static TermReport parse(ByteString response) {
    try {
      return TermReport.decode(response);
    } catch (IOException e) {
      throw new UncheckedIOException("another node sent a malformed report", e);
    }
  }

  private record Started(
      RaftServer.Division division, ConfigurationHistory configurations, PeerChannel channel) {}
}
