// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.CommitEvidence;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ratis.ProgressReport.Verdict;
import io.quorumkeep.raft.ratis.storage.HistoryFile;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an old copy of a disk from deciding an election. Such a copy is consistent in itself, so
 * only others can tell.
 *
 * <p>A member votes for a candidate only after they have exchanged a {@link ProgressReport}. If a
 * peer remembers it further than its log reaches, {@link VoteGuard} suspends its vote. And a
 * candidate that fails its {@link EvidenceCheck} gets no vote while an absent voter may have more.
 */
final class StaleDiskGuard {
  static final String METHOD = "ExchangeProgress";

  private static final Logger LOG = LoggerFactory.getLogger(StaleDiskGuard.class);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

  /** An older build that this member cannot reach never reports, and must not wait forever. */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(10);

  private final PeerId self;
  private final RaftMembership members;
  private final HistoryFile history;
  private final VoteGuard voteGuard;
  private final EvidenceCheck evidence;
  private final boolean startedEmpty;
  private final Map<PeerId, ProgressReport> reports = new ConcurrentHashMap<>();
  private final Map<PeerId, Long> awaitedSinceNanos = new ConcurrentHashMap<>();
  private final Set<PeerId> calling = ConcurrentHashMap.newKeySet();
  private volatile RaftServer.@Nullable Division division;

  StaleDiskGuard(
      PeerId self,
      RaftMembership members,
      HistoryFile history,
      VoteGuard voteGuard,
      EvidenceCheck evidence) {
    this.self = self;
    this.members = members;
    this.history = history;
    this.voteGuard = voteGuard;
    this.evidence = evidence;
    this.startedEmpty = evidence.last().index() < 0 && voteGuard.isNew();
  }

  /** Exchanges reports with each member once, and again while there is no leader or any doubt. */
  void poll(RaftServer.Division server, PeerChannel channel, CommitEvidence.LogTail tail) {
    division = server;
    try {
      boolean hasLeader = server.getInfo().getLeaderId() != null;
      evidence.poll(ElectionState.lastEntry(server), hasLeader, tail);
      for (Peer member : members.all()) {
        ProgressReport known = reports.get(member.id());
        boolean isDue = !hasLeader || known == null || known.verdict().blocksElection();
        if (isDue && !member.id().equals(self) && calling.add(member.id())) {
          exchange(server, channel, member.id());
        }
      }
    } catch (RuntimeException e) {
      LOG.warn("cannot compare progress with the other members", e);
    }
  }

  /** Answers {@link #METHOD}. */
  CompletableFuture<ByteString> onExchange(PeerId caller, ByteString request) {
    RaftServer.Division server = division;
    if (server == null) {
      return CompletableFuture.completedFuture(ByteString.EMPTY);
    }
    accept(server, caller, ProgressReport.decode(request));
    return CompletableFuture.completedFuture(reportFor(caller).encode());
  }

  /** Whether a candidate must not get this member's vote now. */
  boolean refuses(PeerId candidate) {
    ProgressReport report = reports.get(candidate);
    if (report == null) {
      long since = awaitedSinceNanos.computeIfAbsent(candidate, id -> System.nanoTime());
      return !startedEmpty && System.nanoTime() - since < REPORT_TIMEOUT.toNanos();
    }
    boolean inDoubt =
        report.verdict().blocksElection()
            || (report.verdict() == Verdict.UNCHECKED && evidence.verdict().blocksElection());
    return inDoubt && !noVoterIsAheadOf(report.last());
  }

  /** Why this member holds up an election; empty if it does not. */
  Optional<String> problem() {
    return voteGuard.problem().or(evidence::problem);
  }

  /** Then waiting gains nothing. {@link Voter} compares the candidate with this member. */
  private boolean noVoterIsAheadOf(LogPosition candidate) {
    return members.all().stream()
        .filter(member -> member.voter() && !member.id().equals(self))
        .map(member -> reports.getOrDefault(member.id(), ProgressReport.NOTHING_KNOWN).last())
        .allMatch(last -> last.index() >= 0 && !last.isNewerThan(candidate));
  }

  private void exchange(RaftServer.Division server, PeerChannel channel, PeerId peer) {
    var unused =
        channel
            .call(peer, METHOD, reportFor(peer).encode(), CALL_TIMEOUT)
            .whenComplete((response, failure) -> {
              calling.remove(peer);
              if (failure == null) {
                accept(server, peer, ProgressReport.decode(response));
              } else if (failure instanceof PeerCallException call && call.isUnknownMethod()) {
                accept(server, peer, ProgressReport.NOTHING_KNOWN);
              } else {
                // Its log may have grown since it last reported.
                reports.computeIfPresent(
                    peer,
                    (id, old) ->
                        new ProgressReport(old.remembered(), LogPosition.NONE, old.verdict()));
              }
            });
  }

  private ProgressReport reportFor(PeerId peer) {
    return new ProgressReport(
        history.progressOf(peer),
        voteGuard.isNew() ? LogPosition.NONE : evidence.last(),
        evidence.verdict());
  }

  private void accept(RaftServer.Division server, PeerId peer, @Nullable ProgressReport report) {
    if (report == null) {
      return;
    }
    RaftLog log = server.getRaftLog();
    long end =
        Math.max(
            evidence.last().index(), Math.max(log.getFlushIndex(), log.getLastCommittedIndex()));
    // For a leader it is too late: the peer's LostEntriesGuard reports the fork.
    if (end < report.remembered() && !server.getInfo().isLeader()) {
      voteGuard.suspend(
          "its log ends at entry "
              + end
              + ", but "
              + peer
              + " saw it reach entry "
              + report.remembered());
    }
    if (report.verdict().blocksElection() && server.getInfo().getLeaderId() == null) {
      evidence.request();
    }
    reports.put(peer, report);
  }
}
