// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.checkpoint;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.checkpoint.AuditTree;
import io.quorumkeep.node.domain.checkpoint.CheckpointToSign;
import io.quorumkeep.node.domain.checkpoint.KeptCheckpoint;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates the signing of checkpoints: by the leader when one is due, and by any node whose
 * caller waits for a proof. The log says what is to be signed, this node signs it, the witnesses
 * cosign it, and the log keeps it. One is in progress at a time, and all who wait share the next.
 */
public final class AuditCheckpointer {
  private static final Logger LOG = LoggerFactory.getLogger(AuditCheckpointer.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Between two checkpoints, so that callers cannot keep a node signing. */
  private static final Duration PAUSE = Duration.ofMillis(250);

  private static final int MAX_ATTEMPTS = 3;

  private final Scheduler scheduler;
  private final TimeSource time;
  private final InternalCommands commands;
  private final KeyMaterialService materials;
  private final StateReader state;
  private final RollbackDetector witnesses;
  private final CheckpointSigner signatures;
  private final PollingLoop loop;
  private @Nullable CompletableFuture<CommandOutcome> next;
  private boolean busy;

  /**
   * What it works with.
   *
   * @param scheduler the one that {@code witnesses} runs on
   */
  public record Dependencies(
      Scheduler scheduler,
      TimeSource time,
      EntropySource entropy,
      InternalCommands commands,
      KeyMaterialService materials,
      StateReader state,
      RollbackDetector witnesses) {}

  /** Makes it. It signs only for callers until it is started. */
  public AuditCheckpointer(Dependencies deps) {
    this.scheduler = deps.scheduler();
    this.time = deps.time();
    this.commands = deps.commands();
    this.materials = deps.materials();
    this.state = deps.state();
    this.witnesses = deps.witnesses();
    this.signatures = new CheckpointSigner(materials, state, deps.entropy());
    this.loop = new PollingLoop(scheduler, INTERVAL);
  }

  public void start(ReplicatedLog log) {
    loop.start(() -> poll(log));
  }

  public void stop() {
    loop.stop();
  }

  /**
   * Ensures that the last checkpoint covers a record that this node has applied.
   *
   * @return the outcome of signing, which may be a rejection
   */
  public CompletableFuture<CommandOutcome> cover(long sequence) {
    return CompletableFuture.completedFuture(CommandOutcome.done(0, null))
        .thenComposeAsync(
            covered ->
                state.checkpoint().sequence() >= sequence
                    ? CompletableFuture.completedFuture(covered)
                    : signNow(),
            scheduler);
  }

  /** The public keys of checkpoints. */
  public CompletableFuture<List<CheckpointSigner.ListedKey>> keys() {
    return CompletableFuture.supplyAsync(() -> signatures.verifierKeys(origin()), scheduler);
  }

  private boolean isRolledBack() {
    return witnesses.check() == RequestFailure.CLUSTER_SET_BACK;
  }

  private String origin() {
    return Checkpoint.originOf(state.cluster().clusterId());
  }

  private void poll(ReplicatedLog log) {
    if (log.status().isLeader()
        && !busy
        && witnesses.check() == null
        && !materials.isSealed()
        && !state.seal().inForce()
        && Feature.CHECKPOINTS.isEnabledAt(state.features().featureLevel())
        && state.checkpoint().isOutdated(state.cluster().auditHead().sequence(), time.now())) {
      loop.await(
          signNow()
              .thenAccept(outcome -> {
                if (outcome.rejection() != null) {
                  LOG.warn("no checkpoint was signed: {}", outcome.rejection());
                }
              }),
          failure -> LOG.warn("no checkpoint was signed; retrying: {}", failure.toString()));
    }
  }

  /** To be called on the scheduler. */
  CompletableFuture<CommandOutcome> signNow() {
    CompletableFuture<CommandOutcome> shared = next == null ? new CompletableFuture<>() : next;
    next = shared;
    if (!busy) {
      work();
    }
    return shared;
  }

  private void work() {
    CompletableFuture<CommandOutcome> waiting = next;
    next = null;
    busy = waiting != null;
    if (waiting != null) {
      var unused =
          attempt(MAX_ATTEMPTS)
              .whenComplete((outcome, failure) -> {
                scheduler.after(PAUSE, this::work);
                if (failure == null) {
                  waiting.complete(outcome);
                } else {
                  waiting.completeExceptionally(failure);
                }
              });
    }
  }

  private CompletableFuture<CommandOutcome> attempt(int attempts) {
    if (isRolledBack()) {
      return CompletableFuture.failedFuture(
          new RequestFailedException(RequestFailure.CLUSTER_SET_BACK));
    }
    if (materials.isSealed()) {
      return CompletableFuture.failedFuture(new RequestFailedException(RequestFailure.SEALED));
    }
    return CompletableFuture.supplyAsync(signatures::request, scheduler)
        .thenCompose(request -> commands.submit(request, TIMEOUT))
        .thenComposeAsync(
            outcome ->
                outcome.resource() instanceof CheckpointToSign order
                    ? sign(order, attempts)
                    : CompletableFuture.completedFuture(outcome),
            scheduler);
  }

  private CompletableFuture<CommandOutcome> sign(CheckpointToSign order, int attempts) {
    AuditTree tree = order.tree();
    Checkpoint checkpoint =
        new Checkpoint(
            origin(),
            tree.size(),
            tree.root(new JcaSha256()).bytes(),
            order.head().sequence(),
            order.head().digest(),
            tree.stateDigest().bytes(),
            order.time());
    SignedNote note = signatures.sign(checkpoint, order.signers());
    List<CompletableFuture<WitnessSession.Offer>> offers =
        witnesses.links().stream().map(link -> link.offer(note, tree, commands)).toList();
    return CompletableFuture.allOf(offers.toArray(CompletableFuture<?>[]::new))
        .thenComposeAsync(
            answered -> {
              if (isRolledBack()) {
                throw new RequestFailedException(RequestFailure.CLUSTER_SET_BACK);
              }
              SignedNote cosigned = note;
              for (CompletableFuture<WitnessSession.Offer> offer : offers) {
                if (offer.join().isOvertaken()) {
                  // Another node was faster, or the cluster was rolled back while it ran.
                  witnesses.askSoon();
                  if (attempts > 1) {
                    return attempt(attempts - 1);
                  }
                }
                cosigned = cosigned.and(offer.join().cosignatures());
              }
              KeptCheckpoint kept =
                  new KeptCheckpoint(checkpoint.sequence(), order.time(), cosigned.toString());
              return commands.submit(new CommandBody.KeepCheckpoint(kept), TIMEOUT);
            },
            scheduler);
  }
}
