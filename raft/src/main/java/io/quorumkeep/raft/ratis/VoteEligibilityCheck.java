// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out when a member with a new disk may vote, and when a new cluster may hold its first
 * election. Looks every half of the shorter election timeout.
 *
 * <p>The first election waits until all first members may vote. One that is late would find a
 * cluster with a history, and could not tell that from having lost its disk. Until it had caught
 * up, the cluster would bear no failure.
 */
final class VoteEligibilityCheck implements Runnable {
  /** Asks a member whether it has ever had a part in a cluster. */
  static final String METHOD = "HasHistory";

  private static final Logger LOG = LoggerFactory.getLogger(VoteEligibilityCheck.class);
  private static final Duration CALL = Duration.ofSeconds(1);
  private static final int POLLS_UNTIL_WARNING = 40;

  private final VoteGuard voteGuard;
  private final TermDiscovery terms;
  private final RaftServer.Division division;
  private final PeerChannel channel;
  private final List<Peer> others;
  private int polls;
  private volatile boolean busy;

  /** Makes it for a member; {@code others} are the other first members, or nobody if it joins. */
  VoteEligibilityCheck(
      VoteGuard voteGuard,
      TermDiscovery terms,
      RaftServer.Division division,
      PeerChannel channel,
      List<Peer> others) {
    this.voteGuard = voteGuard;
    this.terms = terms;
    this.division = division;
    this.channel = channel;
    this.others = List.copyOf(others);
  }

  @Override
  public void run() {
    try {
      if (voteGuard.poll(division.getStateMachine().getLastAppliedTermIndex())) {
        if (!voteGuard.mayCampaign(ElectionState.lastEntry(division))) {
          askOthers(terms::mayVote, voteGuard::allowFirstElection);
        }
        return;
      }
      polls++;
      if (polls % POLLS_UNTIL_WARNING == 0) {
        LOG.info("{}", voteGuard.problem());
      }
      if (!others.isEmpty()) {
        askOthers(this::hasNoHistory, voteGuard::begin);
      }
    } catch (RuntimeException e) {
      LOG.warn("cannot tell yet whether this member may vote", e);
    }
  }

  private CompletableFuture<Boolean> hasNoHistory(PeerId other) {
    return channel
        .call(other, METHOD, ByteString.EMPTY, CALL)
        .handle((history, failure) -> failure == null && history.isEmpty());
  }

  private void askOthers(
      Function<PeerId, CompletableFuture<Boolean>> question, Runnable ifAllAgree) {
    if (busy) {
      return;
    }
    busy = true;
    List<CompletableFuture<Boolean>> answers = others.stream().map(Peer::id).map(question).toList();
    var unused =
        CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
            .thenRun(
                () -> {
                  if (answers.stream().allMatch(CompletableFuture::join)) {
                    ifAllAgree.run();
                  }
                  busy = false;
                });
  }
}
