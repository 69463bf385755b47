// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.config.ElectionTimeouts;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Makes this member step down as leader.
 *
 * <p>Ratis takes no entries while it waits for a successor, and it asks that successor only once. A
 * member that has just got its vote lets the request pass, and one that is down never hears it. So
 * each attempt lasts one election timeout at most, and entries pass between two attempts.
 */
final class LeaderStepDown {
  /** How Ratis 3.3.0 says that an attempt failed before it had set the timer that ends it. */
  private static final Pattern WITHOUT_TIMER =
      Pattern.compile(
          "COMPLETED_EXCEPTIONALLY|NULL_LOG_APPENDER|initializer.get\\(\\) returns null");

  private final RaftServer.Division division;
  private final RatisLog.Requests requests;
  private final ElectionTimeouts timeouts;
  private final Executor afterPause;

  LeaderStepDown(
      RaftServer.Division division, RatisLog.Requests requests, ElectionTimeouts timeouts) {
    this.division = division;
    this.requests = requests;
    this.timeouts = timeouts;
    this.afterPause =
        CompletableFuture.delayedExecutor(timeouts.min().toMillis() / 2, TimeUnit.MILLISECONDS);
  }

  /**
   * Has a follower elected at once.
   *
   * @param to the successor. If this is null, the voters that answer are asked in turn, and this
   *     member steps down if none of them takes over.
   */
  CompletableFuture<Void> handOver(@Nullable RaftPeerId to, Duration timeout) {
    if (!division.getInfo().isLeaderReady()) {
      return ask(to, timeout);
    }
    List<RaftPeerId> successors = to == null ? votersThatAnswer() : List.of(to);
    if (successors.isEmpty()) {
      return stepDown(timeout);
    }
    CompletableFuture<Void> transfer = new Transfer(successors, timeout).attempt(0);
    return to != null ? transfer : transfer.exceptionallyCompose(failure -> stepDown(timeout));
  }

  /**
   * Leaves the choice to the next election, which this member may win again. This also works for a
   * leader that does not serve yet.
   */
  CompletableFuture<Void> stepDown(Duration timeout) {
    return ask(null, timeout);
  }

  /** The one that answered last comes first. */
  private List<RaftPeerId> votersThatAnswer() {
    return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
        .filter(follower -> follower.getLastRpcElapsedTimeMs() <= 2 * timeouts.max().toMillis())
        .sorted(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
        .map(follower -> RaftPeerId.valueOf(follower.getId().getId()))
        .filter(this::isVoter)
        .toList();
  }

  private boolean isVoter(RaftPeerId member) {
    return division.getRaftConf().getPeer(member) != null;
  }

  private CompletableFuture<Void> ask(@Nullable RaftPeerId successor, Duration timeout) {
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            requests.clientId(),
            requests.self(),
            requests.groupId(),
            requests.callIds().incrementAndGet(),
            successor,
            timeout.toMillis());
    return AdminRequest.send(() -> division.getRaftServer().transferLeadershipAsync(request));
  }

  /** After such a failure, Ratis takes no entries until the next election. */
  private static boolean blocksForGood(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(cause -> WITHOUT_TIMER.matcher(String.valueOf(cause.getMessage())).find());
  }

  /** The attempts to have one of some followers elected. */
  private final class Transfer {
    private final List<RaftPeerId> successors;
    private final long deadlineNanos;
    private final long term = division.getInfo().getCurrentTerm();

    Transfer(List<RaftPeerId> successors, Duration timeout) {
      this.successors = successors;
      this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    CompletableFuture<Void> attempt(int number) {
      return ask(successors.get(number % successors.size()), timeouts.min())
          .exceptionallyComposeAsync(failure -> goOn(number + 1, failure), afterPause);
    }

    /** An election can outlast the attempt that began it. */
    private CompletableFuture<Void> goOn(int number, Throwable failure) {
      DivisionInfo info = division.getInfo();
      RaftPeerId leader = info.getLeaderId();
      if (leader != null && successors.contains(leader)) {
        return CompletableFuture.completedFuture(null);
      }
      if (info.isLeader() && blocksForGood(failure)) {
        return stepDown(timeouts.max())
            .thenCompose(done -> CompletableFuture.failedFuture(failure));
      }
      boolean isOpen = info.isLeader() || (leader == null && info.getCurrentTerm() > term);
      boolean hasTime = deadlineNanos - System.nanoTime() > 0;
      return isOpen
              && hasTime
              && info.isAlive()
              && successors.stream().anyMatch(LeaderStepDown.this::isVoter)
          ? attempt(number)
          : CompletableFuture.failedFuture(failure);
    }
  }
}
