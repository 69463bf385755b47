// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out when a member with a new disk may vote. Looks every half of the shorter election
 * timeout, until the response is known.
 *
 * <p>If there is a cluster already, it is also kept from being a candidate until then. Ratis leaves
 * such a candidate as it is until it hears from a leader, so that must not be done while a cluster
 * is only beginning.
 */
final class VoteEligibilityCheck implements Runnable {
  /** Asks a member whether it has ever had a part in a cluster. */
  static final String METHOD = "HasHistory";

  private static final Logger LOG = LoggerFactory.getLogger(VoteEligibilityCheck.class);
  private static final Duration CALL = Duration.ofSeconds(1);
  private static final int POLLS_UNTIL_WARNING = 40;

  private final VoteGuard voteGuard;
  private final RaftServer.Division division;
  private final RatisLog.Requests requests;
  private final PeerChannel channel;
  private final List<Peer> others;
  private int polls;
  private volatile boolean paused;
  private volatile boolean busy;
  private volatile boolean hasCluster;

  /** What another first member says of itself. */
  private enum Answer {
    NEW,
    OLD,
    NONE
  }

  /** Makes it for a member; {@code others} are the other first members, or nobody if it joins. */
  VoteEligibilityCheck(
      VoteGuard voteGuard,
      RaftServer.Division division,
      RatisLog.Requests requests,
      PeerChannel channel,
      List<Peer> others) {
    this.voteGuard = voteGuard;
    this.division = division;
    this.requests = requests;
    this.channel = channel;
    this.others = List.copyOf(others);
    this.hasCluster = others.isEmpty();
  }

  @Override
  public void run() {
    try {
      if (division.getInfo().isLeaderReady()) {
        voteGuard.elected();
      }
      if (voteGuard.poll(division.getStateMachine().getLastAppliedTermIndex())) {
        setPause(!votes());
        return;
      }
      setPause(hasCluster);
      polls++;
      if (polls % POLLS_UNTIL_WARNING == 0) {
        LOG.info(
            "this member has a new disk and does not vote. It is waiting for a leader or, if"
                + " the cluster is new, for all initial members to start");
      }
      if (!others.isEmpty() && !busy) {
        askOthers();
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot tell yet whether this member may vote", e);
    }
  }

  /**
   * Ratis takes a node for a voter as soon as it reads in the log that it was one before. If it
   * only listens now, it would give up permanently in the next election.
   */
  private boolean votes() {
    return division.getRaftConf().getPeer(division.getId(), RaftPeerRole.FOLLOWER) != null;
  }

  /** Ratis refuses this while a node is only coming in. So it counts when it was done. */
  private void setPause(boolean pause) throws IOException {
    if (paused == pause) {
      return;
    }
    long call = requests.callIds().incrementAndGet();
    var unused =
        division
            .getRaftServer()
            .leaderElectionManagementAsync(
                pause
                    ? LeaderElectionManagementRequest.newPause(
                        requests.clientId(), requests.self(), requests.groupId(), call)
                    : LeaderElectionManagementRequest.newResume(
                        requests.clientId(), requests.self(), requests.groupId(), call))
            .thenRun(() -> paused = pause);
  }

  private static Answer answer(@Nullable ByteString history, @Nullable Throwable failure) {
    if (failure != null || history == null) {
      return Answer.NONE;
    }
    return history.isEmpty() ? Answer.NEW : Answer.OLD;
  }

  private void askOthers() {
    busy = true;
    List<CompletableFuture<Answer>> answers =
        others.stream()
            .map(
                other ->
                    channel
                        .call(other.id(), METHOD, ByteString.EMPTY, CALL)
                        .handle(VoteEligibilityCheck::answer))
            .toList();
    var unused =
        CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
            .thenRun(
                () -> {
                  if (answers.stream().allMatch(answer -> answer.join() == Answer.NEW)) {
                    voteGuard.begin();
                  }
                  hasCluster |= answers.stream().anyMatch(each -> each.join() == Answer.OLD);
                  busy = false;
                });
  }
}
