// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.erasure;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.erasure.EpochOffer;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.ErasureDecider;
import io.quorumkeep.node.domain.erasure.ErasurePhase;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.erasure.RewrapItem;
import io.quorumkeep.node.domain.offsite.OffsiteErasure;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.keys.seal.EpochTransferException;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicatedLog;
import io.quorumkeep.raft.RetainedHistory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the epoch secrets of this node as the log has them, and drives erasures: as a member, to
 * get the secrets that it lacks, and to forget the old ones; as the leader, to make the next one,
 * to turn the epoch and to move what lives.
 *
 * <p>It remembers nothing that matters. Every look begins with the replicated state and with the
 * secrets that this node has, and takes the one step that is missing, so it goes on after a crash
 * and on another leader. It begins after a barrier: with the state of before a restart it might
 * take a secret that is current by now for one that came to nothing, and destroy it.
 *
 * <p>Confined to one scheduler, which writes to the epoch file and so may block for a moment.
 */
public final class ErasureCoordinator {
  /** The request for epoch secrets. */
  public static final String REQUEST_METHOD = "RequestEpochSecrets";

  private static final Logger LOG = LoggerFactory.getLogger(ErasureCoordinator.class);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(10);

  /** Looks after which an epoch turns though a member lacks its secret: about three seconds. */
  private static final int GRACE_TICKS = 12;

  /** Looks after which a leader offers another secret, when nobody gives it the one on offer. */
  private static final int FETCH_TICKS = 40;

  /** Looks between two attempts at what failed for a reason that lasts: about a minute. */
  private static final int REST_TICKS = 240;

  /** Looks that are left out when the epoch file cannot be written: about ten seconds. */
  private static final int FILE_REST_TICKS = 40;

  /** Rewrap commands in flight: enough for a full round of the log. */
  private static final int WINDOW = 8;

  /** Requests of others in progress from which on there is one at a time. */
  private static final int BUSY = 32;

  private final Identity identity;
  private final ErasureDependencies deps;
  private final PollingLoop loop;
  private final EpochSecretFetcher missing;
  private final KeyRewrapper rewrapping;
  private @Nullable ReplicatedLog log;
  private @Nullable PeerChannel channel;
  private boolean current;
  private boolean busy;
  private boolean pausing;
  private int rewrapsInFlight;
  private int majorityTicks;
  private int fetchTicks;
  private int scheduleTicks = REST_TICKS;
  private int restTicks;
  private int fileRestTicks;

  /**
   * Who this node is.
   *
   * @param name as a member
   * @param members all members at the moment, this one among them
   * @param scheduled whether to begin an erasure each day that versions were destroyed
   */
  public record Identity(PeerId name, Supplier<List<PeerId>> members, boolean scheduled) {}

  public ErasureCoordinator(Identity identity, ErasureDependencies deps) {
    this.identity = identity;
    this.deps = deps;
    this.loop = new PollingLoop(deps.scheduler(), TICK);
    this.missing = new EpochSecretFetcher(deps);
    this.rewrapping = new KeyRewrapper(deps.store(), deps.materials(), deps.commands().largest());
  }

  /** Begins to look. */
  public void start(ReplicatedLog replicatedLog, PeerChannel peers) {
    log = replicatedLog;
    channel = peers;
    loop.start(this::tick);
  }

  /** Ends. What is in progress comes to nothing here, and goes on elsewhere or after a restart. */
  public void stop() {
    loop.stop();
  }

  /**
   * Answers {@link #REQUEST_METHOD}: those of the secrets asked for that this node has.
   *
   * @throws EpochTransferException if this node has those of another cluster
   */
  public ByteString onRequest(ByteString request) {
    return UnsafeByteOperations.unsafeWrap(deps.vault().answer(request.toByteArray()));
  }

  private void tick() {
    pausing = false;
    countTicks();
    poll();
  }

  private void countTicks() {
    ErasureRun run = deps.epochs().get().run();
    boolean waitsToTurn =
        run != null && run.phase() == ErasurePhase.DISTRIBUTING && run.isHeldByMajority();
    majorityTicks = waitsToTurn ? majorityTicks + 1 : 0;
    fetchTicks = run != null && missing.lacksOffer(run) ? fetchTicks + 1 : 0;
    scheduleTicks++;
    restTicks = Math.max(0, restTicks - 1);
    fileRestTicks = Math.max(0, fileRestTicks - 1);
  }

  /** Takes the step that is missing, if there is one. */
  private void poll() {
    if (loop.isStopped() || busy || fileRestTicks > 0 || !mayHaveSecrets()) {
      return;
    }
    try {
      String clusterId = deps.facts().get().clusterId();
      deps.vault().begun(clusterId, deps.epochs().get().secrets().get(EpochSecrets.FIRST));
      if (!current) {
        if (!pausing) {
          catchUp();
        }
        return;
      }
      ErasureState state = deps.epochs().get();
      if (deps.admission().check() != null) {
        // Getting secrets destroys nothing, and the node needs them to unseal.
        if (missing.lacksSecret(state)) {
          fetch();
        }
        return;
      }
      tidy(state);
      if (!takePart(state) && leads()) {
        lead(state);
      }
    } catch (EpochFileException e) {
      rest(e);
    }
  }

  private void rest(EpochFileException e) {
    LOG.error("the epoch secrets cannot be stored; retrying soon", e);
    fileRestTicks = FILE_REST_TICKS;
  }

  /** Whether there is a cluster that is not sealed, and no other one's secrets are in the way. */
  private boolean mayHaveSecrets() {
    String clusterId = deps.facts().get().clusterId();
    if (clusterId.isEmpty() || isLocked() || !deps.isTrusted().getAsBoolean()) {
      return false;
    }
    Optional<String> conflict = deps.vault().conflictWith(clusterId);
    if (conflict.isPresent() && restTicks == 0) {
      LOG.error("this node is sealed: {}", conflict.get());
      restTicks = REST_TICKS;
    }
    return conflict.isEmpty();
  }

  private boolean isLocked() {
    return deps.vault().lock().order() != 0;
  }

  private boolean leads() {
    ReplicatedLog known = log;
    return known != null && known.status().isLeader();
  }

  private void catchUp() {
    await(
        deps.commands().barrier(),
        (outcome, failure) -> {
          current = failure == null;
          pausing = failure != null;
        });
  }

  // ---- as a member ----

  /** Forgets secrets that nothing is, or will be, wrapped under. */
  private void tidy(ErasureState state) {
    ErasureRun run = state.run();
    boolean done = run == null || run.isAttestedBy(self()) || !isMember(run);
    if (done && !missing.lacksSecret(state) && state.needsNothingBefore(state.epoch())) {
      forgetBefore(state.epoch());
    } else if (!state.secrets().isEmpty() && !missing.lacksSecret(state)) {
      // A later erasure may have taken over before this member had purged.
      forgetBefore(state.secrets().firstKey());
    }
  }

  private void forgetBefore(int epoch) {
    for (int old : deps.vault().secrets().epochs()) {
      if (old < epoch) {
        deps.vault().forget(old);
        LOG.info("overwrote the secret of epoch {}", old);
      }
    }
  }

  /** Whether this member had something to do, or has not what it needs yet. */
  private boolean takePart(ErasureState state) {
    ErasureRun run = state.run();
    if (missing.lacksSecret(state)) {
      if (run != null && mayReplaceOffer(run) && leads()) {
        return false;
      }
      fetch();
      return true;
    }
    EpochOffer offer = run == null ? null : run.offer();
    if (run == null || offer == null || !isMember(run)) {
      return false;
    }
    if (!run.holders().contains(self())) {
      propose(new ErasureCommand.HoldEpoch(run.toEpoch(), self(), offer.fingerprint()));
      return true;
    }
    if (run.phase() == ErasurePhase.PURGING && !run.isAttestedBy(self())) {
      purge(run);
      return true;
    }
    return false;
  }

  private boolean mayReplaceOffer(ErasureRun run) {
    return !deps.vault().isSealed()
        && run.phase() == ErasurePhase.DISTRIBUTING
        && fetchTicks >= FETCH_TICKS
        && !run.isHeldByMajority();
  }

  /** Asks the others for what is missing. */
  private void fetch() {
    PeerChannel known = channel;
    if (pausing || known == null) {
      return;
    }
    pausing = true;
    await(missing.fetch(known, others()), (done, failure) -> {});
  }

  /**
   * Gives up history, forgets the old epoch, and says so, in this order: a crash in between repeats
   * what was done, and nothing is attested that was not.
   */
  private void purge(ErasureRun run) {
    if (pausing) {
      return;
    }
    pausing = true;
    await(
        deps.history().drop(),
        (history, failure) -> {
          if (history == null || history.snapshotIndex() < run.purgeIndex()) {
            LOG.warn("cannot purge history before index {} yet", run.purgeIndex(), failure);
          } else {
            attest(run, history);
          }
        });
  }

  private void attest(ErasureRun run, RetainedHistory history) {
    if (deps.vault().isSealed()) {
      // Nothing is in memory, so nothing would be overwritten on disk.
      return;
    }
    if (deps.admission().check() != null) {
      return;
    }
    forgetBefore(run.toEpoch());
    propose(
        new ErasureCommand.AttestErasure(
            run.toEpoch(), self(), history.snapshotIndex(), history.firstLogIndex()));
  }

  // ---- as the leader ----

  private void lead(ErasureState state) {
    ErasureRun run = state.run();
    if (run == null) {
      beginIfDue(state);
      return;
    }
    switch (run.phase()) {
      case DISTRIBUTING -> distribute(state, run);
      case REWRAPPING -> {
        if (state.remaining() == 0) {
          propose(new ErasureCommand.CompleteRewrap(run.toEpoch()));
        } else {
          rewrap(run);
        }
      }
      case PURGING -> {
        rewrapping.restart();
        if (run.canBeTakenOver()
            && Feature.SUCCESSIVE_ERASURES.isEnabledAt(
                new StateReader(deps.store()).features().featureLevel())) {
          beginIfDue(state);
        }
      }
    }
  }

  private void beginIfDue(ErasureState state) {
    if (scheduleTicks < REST_TICKS) {
      return;
    }
    if (new StateReader(deps.store()).offsite().recoveryKeys().needsNewEpoch()) {
      begin("a recovery key was removed", /* scheduled= */ false);
    } else if (new StateReader(deps.store()).trustedKeys().exposedEpoch() >= state.epoch()) {
      begin("a trusted key was retired", /* scheduled= */ false);
    } else if (identity.scheduled() && ErasureDecider.isDue(state, deps.time().now())) {
      begin("scheduled", /* scheduled= */ true);
    }
  }

  private void begin(String reason, boolean scheduled) {
    scheduleTicks = 0;
    List<String> members = identity.members().get().stream().map(PeerId::value).toList();
    propose(new ErasureCommand.Start(members, reason, scheduled));
  }

  private void distribute(ErasureState state, ErasureRun run) {
    EpochOffer offer = run.offer();
    if (offer == null) {
      offer(run, "");
    } else if (missing.lacksOffer(run)) {
      LOG.warn(
          "no member provides the offered secret of epoch {}: generating another", run.toEpoch());
      offer(run, offer.fingerprint());
    } else if (mayTurn(run) && state.unfinished() == 0) {
      rewrapping.restart();
      propose(new ErasureCommand.TurnEpoch(run.toEpoch()));
    }
  }

  /** A majority is enough, but a member that is a little late would have to refuse requests. */
  private boolean mayTurn(ErasureRun run) {
    OffsiteState offsite = new StateReader(deps.store()).offsite();
    if (!new OffsiteErasure(offsite, deps.facts().get().logTime()).mayTurn(run)) {
      return false;
    }
    boolean all = run.holders().size() == run.members().size();
    return all || (run.isHeldByMajority() && majorityTicks >= GRACE_TICKS);
  }

  private void offer(ErasureRun run, String replaces) {
    if (!isMember(run) || pausing) {
      return;
    }
    if (!replaces.isEmpty() || !deps.vault().secrets().has(run.toEpoch())) {
      deps.vault().create(run.toEpoch());
    }
    String fingerprint = deps.vault().fingerprint(run.toEpoch());
    if (fingerprint == null) {
      throw new IllegalStateException("a newly generated secret is missing");
    }
    propose(
        new ErasureCommand.OfferEpoch(
            run.toEpoch(), new EpochOffer(fingerprint, self()), replaces));
  }

  private void rewrap(ErasureRun run) {
    if (restTicks > 0) {
      return;
    }
    int window = deps.load().getAsInt() > BUSY ? 1 : WINDOW;
    while (rewrapsInFlight < window && !pausing && !rewrapping.isAtEnd()) {
      List<RewrapItem> items = rewrapping.next(run.toEpoch());
      if (!items.isEmpty()) {
        propose(run, items);
      }
    }
    if (rewrapping.isAtEnd() && rewrapsInFlight == 0 && !pausing) {
      // The next pass, at the next tick or later, finds what this one could not move.
      if (rewrapping.unreadable() > 0) {
        LOG.error(
            "{} key versions cannot be unwrapped on this node: the erasure waits until another"
                + " leader rewraps them, or they are destroyed",
            rewrapping.unreadable());
        restTicks = REST_TICKS;
      }
      rewrapping.restart();
      pausing = true;
    }
  }

  private void propose(ErasureRun run, List<RewrapItem> items) {
    rewrapsInFlight++;
    var unused =
        submit(new ErasureCommand.RewrapMaterials(run.toEpoch(), items))
            .whenComplete((outcome, failure) ->
                deps.scheduler()
                    .execute(() -> {
                      rewrapsInFlight--;
                      pausing |= failure != null || outcome.rejection() != null;
                      poll();
                    }));
  }

  // ---- both ----

  private void propose(ErasureCommand step) {
    if (pausing && !(step instanceof ErasureCommand.AttestErasure)) {
      return;
    }
    await(
        submit(step),
        (outcome, failure) -> {
          Rejection rejection = outcome == null ? null : outcome.rejection();
          if (failure != null || rejection != null) {
            LOG.debug("an erasure step failed: {} {}", step, rejection, failure);
            pausing = true;
          }
        });
  }

  private CompletableFuture<CommandOutcome> submit(ErasureCommand step) {
    return deps.commands().submit(new CommandBody.Erase(step), PROPOSAL_TIMEOUT);
  }

  /** Looks at nothing else until {@code future} is done and {@code then} was run, here. */
  private <T> void await(
      CompletableFuture<T> future, BiConsumer<@Nullable T, @Nullable Throwable> then) {
    busy = true;
    var unused =
        future.whenComplete((value, failure) ->
            deps.scheduler()
                .execute(() -> {
                  busy = false;
                  if (!loop.isStopped()) {
                    accept(then, value, failure);
                    poll();
                  }
                }));
  }

  private <T> void accept(
      BiConsumer<@Nullable T, @Nullable Throwable> then,
      @Nullable T value,
      @Nullable Throwable failure) {
    try {
      if (failure instanceof EpochFileException unstored) {
        throw unstored;
      }
      then.accept(value, failure);
    } catch (EpochFileException e) {
      rest(e);
    }
  }

  private String self() {
    return identity.name().value();
  }

  private boolean isMember(ErasureRun run) {
    return run.members().contains(self());
  }

  private List<PeerId> others() {
    return identity.members().get().stream().filter(peer -> !peer.equals(identity.name())).toList();
  }
}
