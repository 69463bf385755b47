// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit.confirm;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.batch.AppliedState;
import io.quorumkeep.node.domain.batch.BatchListener;
import io.quorumkeep.node.domain.batch.Fingerprint;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this replica's fingerprints with those of the other voters.
 *
 * <p>Raft makes the logs equal, but a bug or a changed row can still make one replica compute
 * another outcome, such as allowing a revoked key. So a result waits until another voter reports
 * the same fingerprint for its entry. A mismatch does not say who is wrong, so this replica counts
 * as diverged only if it differs from a majority.
 *
 * <p>Most fingerprints arrive with other messages. If a result waits and none is expected, this
 * asks the voter that responded last, and soon afterward all of them. All state is confined to one
 * scheduler.
 */
public final class ReplicaComparator implements Confirmations {
  /** How long a result waits for one voter before the others are asked too. */
  static final Duration HEDGE_DELAY = Duration.ofMillis(10);

  /** How often to ask while an entry is unconfirmed, or a voter differs. */
  static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaComparator.class);

  private final Dependencies deps;
  private final Scheduler scheduler;
  private final FingerprintExchange exchange;
  private final FingerprintHistory history = new FingerprintHistory();
  private final HeldResults held = new HeldResults();
  private final Set<PeerId> callsInFlight = new HashSet<>();

  /** The voters that differ, each with the last index at which it did. */
  private final Map<PeerId, Long> differing = new LinkedHashMap<>();

  private volatile @Nullable Peers peers;
  private volatile Fingerprint latest = Fingerprint.NONE;
  private volatile AppliedState confirmed = AppliedState.NONE;
  private volatile Optional<String> disagreement = Optional.empty();
  private volatile boolean stopped;

  private @Nullable PeerId preferred;
  private long wantedIndex = -1;
  private long askedIndex = -1;
  private boolean hedgeScheduled;
  private boolean retryScheduled;
  private boolean pollCoolingDown;
  private boolean pollWanted;

  /**
   * What it works with.
   *
   * @param responder completes the futures of {@link #await}
   * @param timeout how long a result is held at most
   * @param messageDelay how late responses are while nodes are short of CPU. Asking again any
   *     sooner would make the shortage worse
   * @param carriers the peer methods whose messages also carry fingerprints
   * @param onConfirmed runs whenever {@link #confirmed} advances; must not block
   */
  public record Dependencies(
      Scheduler scheduler,
      Executor responder,
      TimeSource time,
      Duration timeout,
      Supplier<Duration> messageDelay,
      Set<String> carriers,
      HaltPolicy halt,
      Runnable onConfirmed) {}

  private record Peers(ReplicatedLog log, PeerChannel channel) {}

  public ReplicaComparator(Dependencies deps) {
    this.deps = deps;
    this.scheduler = deps.scheduler();
    this.exchange = new FingerprintExchange(new LocalEndpoint(), deps.carriers(), deps.time());
  }

  public FingerprintExchange exchange() {
    return exchange;
  }

  /** Returns the state machine's listener, which gives {@code delegate} confirmed outcomes only. */
  public BatchListener guard(BatchListener delegate) {
    return new ConfirmingBatchListener(this, delegate);
  }

  public void start(ReplicatedLog log, PeerChannel channel) {
    peers = new Peers(log, channel);
    scheduler.execute(this::proceed);
  }

  /** Confirms nothing from now on, and fails what is held. Peers still get responses. */
  public void stop() {
    stopped = true;
    scheduler.execute(held::failAll);
  }

  @Override
  public AppliedState confirmed() {
    return confirmed;
  }

  @Override
  public CompletableFuture<Void> await(long index) {
    if (!stopped && index <= confirmed.index()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    scheduler.execute(() -> {
      wantedIndex = Math.max(wantedIndex, index);
      enqueue(index, () -> released.complete(true), () -> released.complete(false));
    });
    return released.thenAcceptAsync(
        isConfirmed -> {
          if (!isConfirmed) {
            throw new RequestFailedException(RequestFailure.OUTCOME_UNKNOWN);
          }
        },
        deps.responder());
  }

  /** Whether the state was confirmed since it was loaded, and has not been disputed since. */
  public boolean isInAgreement() {
    return confirmed.index() >= 0 && disagreement.isEmpty();
  }

  @Override
  public Optional<String> problem() {
    Optional<String> known = disagreement;
    // Without a leader, the missing comparison is only a symptom.
    return known.isEmpty()
            && confirmed.index() < 0
            && latest.index() >= 0
            && peers != null
            && status().leader() != null
        ? Optional.of("this node has not compared its state with another voter's yet")
        : known;
  }

  /** A snapshot says nothing about what the replaced state computed, so held results fail. */
  void loaded(AppliedState state) {
    scheduler.execute(() -> {
      held.failAll();
      history.clear();
      differing.clear();
      confirmed = AppliedState.NONE;
      wantedIndex = state.index();
      askedIndex = -1;
    });
    applied(state);
  }

  void applied(AppliedState state) {
    latest = state.fingerprint();
    scheduler.execute(() -> {
      history.add(state);
      proceed();
    });
  }

  /** Holds the outcomes of one of this node's batches. The actions run on the scheduler. */
  void hold(long index, Runnable release, Runnable fail) {
    scheduler.execute(() -> {
      // A follower need not ask: the response to its batch has the leader's fingerprint.
      if (isRunning() && (status().isLeader() || !differing.isEmpty())) {
        wantedIndex = Math.max(wantedIndex, index);
      }
      enqueue(index, release, fail);
    });
  }

  private void enqueue(long index, Runnable release, Runnable fail) {
    if (stopped) {
      fail.run();
    } else if (index <= confirmed.index()) {
      release.run();
    } else {
      long deadline = deps.time().nanos() + deps.timeout().toNanos();
      held.add(new HeldResults.Result(index, deadline, release, fail));
      proceed();
      scheduleHedge();
    }
  }

  /** Takes the next step toward confirming the latest entry. */
  private void proceed() {
    long index = history.latest().index();
    if (!isRunning() || (index <= confirmed.index() && held.isEmpty())) {
      return;
    }
    Voters voters = Voters.of(status());
    differing.keySet().retainAll(voters.others());
    if (voters.isOnlySelf() || isRollingUpgrade(voters)) {
      confirm(history.latest());
    } else if (wantedIndex > Math.max(askedIndex, confirmed.index()) && index >= wantedIndex) {
      PeerId first = preferred;
      ask(first != null && voters.others().contains(first) ? List.of(first) : voters.others());
    }
    if (index > confirmed.index() || !held.isEmpty()) {
      scheduleRetry();
    }
  }

  /** An older build cannot confirm anything, and it may be the only other voter that is up. */
  private boolean isRollingUpgrade(Voters voters) {
    return !Feature.CONFIRMED_OUTCOMES.isEnabledAt(history.latest().featureLevel())
        && differing.isEmpty()
        && voters.others().stream().anyMatch(exchange::runsOlderBuild);
  }

  private void scheduleHedge() {
    if (hedgeScheduled || held.isEmpty()) {
      return;
    }
    hedgeScheduled = true;
    long index = held.newestIndex();
    scheduler.after(
        HEDGE_DELAY.plus(roundTripDelay()),
        () -> {
          hedgeScheduled = false;
          askAllUnlessConfirmed(index);
          if (held.newestIndex() > index) {
            scheduleHedge();
          }
        });
  }

  private void scheduleRetry() {
    if (retryScheduled) {
      return;
    }
    retryScheduled = true;
    long index = history.latest().index();
    scheduler.after(
        RETRY_INTERVAL.plus(roundTripDelay()),
        () -> {
          retryScheduled = false;
          held.failExpired(deps.time().nanos());
          askAllUnlessConfirmed(index);
          proceed();
        });
  }

  private Duration roundTripDelay() {
    return deps.messageDelay().get().multipliedBy(2);
  }

  private void askAllUnlessConfirmed(long index) {
    if (!isRunning() || index <= confirmed.index()) {
      return;
    }
    RaftStatus status = status();
    // Most voters refuse calls from a node that is still joining.
    if (!held.isEmpty() || status.members().stream().anyMatch(m -> m.id().equals(status.self()))) {
      peers().log().announceCommit();
      ask(Voters.of(status).others());
    }
  }

  /** Each voter gets one call at a time, so one call confirms many entries under load. */
  private void ask(List<PeerId> voters) {
    for (PeerId voter : voters) {
      if (callsInFlight.add(voter)) {
        askedIndex = history.latest().index();
        call(voter, () -> callsInFlight.remove(voter));
      }
    }
  }

  /** Asks all voters about the same index, which is what a verdict needs. */
  private void pollVoters() {
    pollWanted = pollCoolingDown;
    if (pollCoolingDown || !isRunning()) {
      return;
    }
    pollCoolingDown = true;
    Voters.of(status()).others().forEach(voter -> call(voter, () -> {}));
    scheduler.after(
        RETRY_INTERVAL,
        () -> {
          pollCoolingDown = false;
          if (pollWanted) {
            pollVoters();
          }
        });
  }

  private void call(PeerId voter, Runnable ended) {
    var unused =
        exchange
            .compare(peers().channel(), voter, history.latest().fingerprint())
            .whenComplete((theirs, failure) ->
                scheduler.execute(() -> {
                  ended.run();
                  if (failure == null) {
                    responded(voter, theirs);
                  } else {
                    LOG.debug("{} did not send its fingerprint", voter, failure);
                    demote(voter);
                  }
                  proceed();
                }));
  }

  private void responded(PeerId voter, Fingerprint theirs) {
    long before = confirmed.index();
    receive(voter, theirs);
    if (confirmed.index() > before) {
      preferred = voter;
      // It may have been busy when the others were asked about a later entry.
      askedIndex = -1;
    }
  }

  private void demote(PeerId voter) {
    if (voter.equals(preferred)) {
      preferred = null;
      askedIndex = -1;
    }
  }

  private void receive(PeerId peer, Fingerprint theirs) {
    if (theirs.index() >= 0) {
      history.lookUp(theirs.index(), ours -> compare(ours, peer, theirs));
    }
  }

  private void compare(FingerprintHistory.Entry ours, PeerId peer, Fingerprint theirs) {
    long index = theirs.index();
    if (!isRunning() || ours.state().index() != index) {
      return;
    }
    Voters voters = Voters.of(status());
    if (!voters.others().contains(peer)) {
      return;
    }
    if (theirs.equals(ours.state().fingerprint())) {
      ours.mismatches().remove(peer);
      if (differing.getOrDefault(peer, Long.MAX_VALUE) <= index) {
        differing.remove(peer);
        LOG.info("{} has the same state as this node again, at log index {}", peer, index);
      }
      confirm(ours.state());
      return;
    }
    if (!differing.containsKey(peer)) {
      LOG.warn("{} differs from this node at log index {}; asking all voters", peer, index);
    }
    differing.merge(peer, index, Math::max);
    ours.mismatches().put(peer, theirs);
    ReplicaFaultException fault = voters.verdict(ours, theirs);
    if (fault == null) {
      demote(peer);
      updateDisagreement();
      pollVoters();
    } else {
      disagreement = Optional.of(Objects.requireNonNull(fault.getMessage()));
      stop();
      deps.halt().halt("comparing this replica with the other voters", fault);
    }
  }

  private void confirm(AppliedState state) {
    if (state.index() > confirmed.index()) {
      confirmed = state;
      held.releaseUpTo(state.index());
      deps.onConfirmed().run();
    }
    updateDisagreement();
  }

  private void updateDisagreement() {
    disagreement =
        differing.values().stream().anyMatch(index -> index > confirmed.index())
            ? Optional.of(
                "this node's state differs from that of "
                    + differing.keySet()
                    + ", and no majority says which is correct; start any voter that is down, or"
                    + " see docs/operations/healing.md")
            : Optional.empty();
  }

  private boolean isRunning() {
    return peers != null && !stopped;
  }

  private Peers peers() {
    return Objects.requireNonNull(peers);
  }

  private RaftStatus status() {
    return peers().log().status();
  }

  private final class LocalEndpoint implements FingerprintExchange.Endpoint {
    @Override
    public Fingerprint latest() {
      return latest;
    }

    @Override
    public CompletableFuture<Fingerprint> at(long index) {
      CompletableFuture<Fingerprint> found = new CompletableFuture<>();
      scheduler.execute(
          () -> history.lookUp(index, entry -> found.complete(entry.state().fingerprint())));
      return found;
    }

    @Override
    public void received(PeerId peer, Fingerprint fingerprint) {
      scheduler.execute(() -> receive(peer, fingerprint));
    }
  }
}
