// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.ElectionTimeouts;
import io.quorumkeep.raft.election.Candidacy;
import io.quorumkeep.raft.election.VoteCount;
import io.quorumkeep.raft.election.VoteRequest;
import io.quorumkeep.raft.election.VoteResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds this member's elections when Ratis has timed the leader out.
 *
 * <p>{@link Candidacy} and {@link VoteCount} decide. Between elections, its thread runs the checks
 * of {@link ConfigurationGuard}.
 */
final class Candidate implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Candidate.class);

  /** How often it looks at the role while the leader is overdue. Ratis announces no change. */
  private static final Duration POLL = Duration.ofMillis(20);

  /** The same for a member that may not be a candidate, which can last for days. */
  private static final Duration IDLE_POLL = Duration.ofMillis(100);

  /** After a failure, others get so many timeouts to win instead. */
  private static final int TIMEOUTS_AFTER_FAILURE = 3;

  private final ElectionState state;
  private final RaftServer.Division division;
  private final PeerId self;
  private final ConfigurationGuard configurations;
  private final VoteGuard voteGuard;
  private final ElectionTimeouts timeouts;
  private final StuckTimerWorkaround timer;
  private final Thread thread;

  /** One thread for each other voter, since a round cancels its calls when it ends. */
  private final ExecutorService calls;

  /** The last term that began with a transfer of leadership, and so needs no pre-vote. */
  private volatile long transferredTerm = -1;

  private volatile Optional<String> problem = Optional.empty();
  private volatile boolean closed;

  Candidate(
      ElectionState state,
      ConfigurationGuard configurations,
      VoteGuard voteGuard,
      ElectionTimeouts timeouts) {
    this.state = state;
    this.division = state.division();
    this.self = state.self();
    this.configurations = configurations;
    this.voteGuard = voteGuard;
    this.timeouts = timeouts;
    this.timer = new StuckTimerWorkaround(state);
    this.thread = DaemonThreads.create(self + "-election", this::run);
    this.calls = Executors.newCachedThreadPool(DaemonThreads.factory(self + "-vote-request"));
  }

  void start() {
    thread.start();
  }

  /** Why this member's last election made no leader; empty once it has had one since. */
  Optional<String> problem() {
    return problem;
  }

  /** How long a follower has not heard from its leader. */
  static long silenceMillis(DivisionInfo info) {
    return info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs();
  }

  /** The leader hands over. The term rises at once, or its next heartbeat would end the attempt. */
  StartLeaderElectionReplyProto onTransfer(StartLeaderElectionRequestProto request)
      throws IOException {
    return state.atomically(() -> {
      if (!candidacy().mayCampaign()) {
        return StartLeaderElectionReplyProto.newBuilder()
            .setServerReply(VoteMessages.replyHeader(request.getServerRequest(), false))
            .build();
      }
      StartLeaderElectionReplyProto reply =
          ((RaftServerProtocol) division).startLeaderElection(request);
      if (reply.getServerReply().getSuccess()) {
        transferredTerm = state.beginTerm();
        LockSupport.unpark(thread);
      }
      return reply;
    });
  }

  private void run() {
    while (!closed && division.getInfo().isAlive()) {
      try {
        LockSupport.parkNanos(poll().toNanos());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      } catch (IOException | RuntimeException e) {
        if (!closed && division.getInfo().isAlive()) {
          String failure = "this node failed in an election: " + e.getMessage();
          problem = Optional.of(failure);
          LOG.error("{}. It will try again", failure, e);
          LockSupport.parkNanos(timeouts.max().toNanos() * TIMEOUTS_AFTER_FAILURE);
        }
      }
    }
  }

  /** Returns how long nothing can be due. */
  private Duration poll() throws IOException, InterruptedException {
    DivisionInfo info = division.getInfo();
    if (info.isCandidate()) {
      return campaign() ? POLL : IDLE_POLL;
    }
    timer.poll();
    if (info.getLeaderId() != null) {
      problem = Optional.empty();
      configurations.verify();
      Duration untilOverdue = timeouts.min().minusMillis(silenceMillis(info));
      return untilOverdue.compareTo(POLL) > 0 ? untilOverdue : POLL;
    }
    return POLL;
  }

  /** Returns whether this member may be a candidate. */
  private boolean campaign() throws IOException, InterruptedException {
    Optional<VoteCount> next = state.atomically(this::firstRound);
    boolean campaigns = next.isPresent();
    while (next.isPresent()) {
      VoteCount round = next.get();
      ask(round);
      next = state.atomically(() -> roundAfter(round));
    }
    return campaigns;
  }

  private Optional<VoteCount> firstRound() throws IOException {
    if (!division.getInfo().isCandidate()) {
      return Optional.empty();
    }
    state.forgetLeader();
    Candidacy candidacy = candidacy();
    if (!candidacy.mayCampaign()) {
      problem =
          candidacy.inForce().isEmpty()
              ? Optional.of(ConfigurationGuard.UNKNOWN)
              : Optional.empty();
      return Optional.empty();
    }
    long term = division.getInfo().getCurrentTerm();
    boolean preVote = term != transferredTerm;
    transferredTerm = -1;
    return Optional.of(candidacy.round(term, preVote));
  }

  /** After the pre-vote come the vote, its confirmation if it needs one, and the leadership. */
  private Optional<VoteCount> roundAfter(VoteCount round) throws IOException {
    if (!conclude(round)) {
      return Optional.empty();
    }
    Candidacy candidacy = candidacy();
    if (!candidacy.mayCampaign()) {
      return Optional.empty();
    }
    if (round.request().preVote()) {
      return Optional.of(candidacy.round(state.beginTerm(), /* preVote= */ false));
    }
    Optional<VoteCount> confirmation = round.confirmation();
    if (confirmation.isEmpty()) {
      state.lead();
    }
    return confirmation;
  }

  private Candidacy candidacy() throws IOException {
    return new Candidacy(
        self,
        configurations.verify(),
        ElectionState.lastEntry(division),
        !voteGuard.isNew(),
        !state.isInstallingSnapshot() && !state.writes().isOverwritePending(),
        voteGuard.isFirstElectionDue());
  }

  /** Returns whether this member goes on. If it lost, it waits for a timeout as a follower. */
  private boolean conclude(VoteCount round) throws IOException {
    if (!isRunning(round)) {
      return false;
    }
    if (round.isWon()) {
      return true;
    }
    String now = "this node lost its last election: " + round.missingVotes();
    if (!problem.equals(Optional.of(now))) {
      problem = Optional.of(now);
      LOG.info("{}, in term {}", now, round.request().term());
    }
    // Without the responses, the timeout has passed already.
    if (round.isLost()) {
      state.follow(round.highestTerm());
    }
    return false;
  }

  private boolean isRunning(VoteCount round) {
    DivisionInfo info = division.getInfo();
    return !closed
        && info.isAlive()
        && info.isCandidate()
        && info.getCurrentTerm() == round.request().term();
  }

  /** Asks all other voters, and waits until it has won, all have responded, or time is up. */
  private void ask(VoteCount round) throws InterruptedException {
    Optional<String> ownRefusal = voteGuard.refusal(round.request());
    if (ownRefusal.isPresent()) {
      round.refuse(self, "does not vote, because " + ownRefusal.get());
    }
    BlockingQueue<Runnable> responses = new LinkedBlockingQueue<>();
    List<Future<?>> pending = new ArrayList<>();
    try {
      for (PeerId voter : round.others()) {
        pending.add(calls.submit(() -> responses.add(call(round, voter))));
      }
      long start = System.nanoTime();
      double random = ThreadLocalRandom.current().nextDouble();
      while (!round.isOver()
          && isRunning(round)
          && System.nanoTime() - start
              < round.timeoutNanos(timeouts.min().toNanos(), timeouts.max().toNanos(), random)) {
        Runnable response = responses.poll(POLL.toNanos(), TimeUnit.NANOSECONDS);
        if (response != null) {
          response.run();
        }
      }
    } finally {
      pending.forEach(call -> call.cancel(/* mayInterruptIfRunning= */ true));
    }
  }

  /** Returns what adds the outcome to the round. */
  private Runnable call(VoteCount round, PeerId voter) {
    VoteRequest asked = round.request();
    RequestVoteRequestProto request =
        VoteMessages.request(
            division.getMemberId(), voter, asked.term(), asked.last(), asked.preVote());
    try {
      VoteResponse response =
          VoteMessages.decode(division.getRaftServer().getServerRpc().requestVote(request));
      return () -> round.add(voter, response);
    } catch (IOException | RuntimeException e) {
      return () -> round.refuse(voter, VoteMessages.describe(e));
    }
  }

  /** Does not interrupt the thread, which would close a file that it writes. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    calls.shutdownNow();
  }
}
