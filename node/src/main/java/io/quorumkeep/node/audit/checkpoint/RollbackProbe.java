// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.checkpoint;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.audit.witness.WitnessClient;
import io.quorumkeep.node.audit.witness.WitnessClient.Answer;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.commit.InternalCommands;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Asks one witness, once, whether the cluster was rolled back. What a witness publishes may be
 * stale or absent, so it can only prove a rollback. Agreement takes its response to an offer.
 *
 * <p>Each step completes with what the trail lacks, which is empty if the witness agrees, or fails
 * if there was no clear answer.
 */
final class RollbackProbe {
  private static final CompletableFuture<Optional<String>> AGREES =
      completedFuture(Optional.empty());

  private final WitnessSession link;
  private final WitnessClient witness;
  private final InternalCommands commands;
  private final AuditCheckpointer checkpointer;
  private final Scheduler scheduler;
  private @Nullable SignedNote published;
  private boolean publishesNone;
  private boolean hasSigned;

  RollbackProbe(
      WitnessSession link,
      WitnessClient witness,
      InternalCommands commands,
      AuditCheckpointer checkpointer,
      Scheduler scheduler) {
    this.link = link;
    this.witness = witness;
    this.commands = commands;
    this.checkpointer = checkpointer;
    this.scheduler = scheduler;
  }

  CompletableFuture<Optional<String>> run() {
    return witness
        .last(link.origin())
        .handleAsync(
            (note, failure) -> {
              // Many witnesses publish nothing. If this one is down, the offer says so.
              published = failure == null ? note.orElse(null) : null;
              publishesNone = failure == null && note.isEmpty();
              return published;
            },
            scheduler)
        .thenComposeAsync(note -> note == null ? AGREES : link.compare(note, commands), scheduler)
        .thenComposeAsync(lacks -> lacks.isEmpty() ? ask() : completedFuture(lacks), scheduler);
  }

  private CompletableFuture<Optional<String>> ask() {
    SignedNote own = link.ownCheckpoint();
    SignedNote note = own == null ? published : own;
    if (note != null) {
      return offer(note);
    }
    if (!publishesNone) {
      return signAndAsk(1);
    }
    // A node that replays the log may not have reached the cluster's first checkpoint yet.
    return commands
        .barrier()
        .thenComposeAsync(current -> link.ownCheckpoint() == null ? AGREES : ask(), scheduler);
  }

  private CompletableFuture<Optional<String>> offer(SignedNote note) {
    long cosigned = link.isCosigned(note) ? sizeOf(note) : 0;
    return link.submit(cosigned, List.of(), note)
        .thenComposeAsync(
            answer -> {
              if (answer instanceof Answer.Holds holds) {
                return holds(holds.size(), note, Math.max(cosigned, sizeOf(published)));
              }
              if (answer instanceof Answer.Distrusted distrusted) {
                if (published != null && !published.text().equals(note.text())) {
                  // After a key rotation it still trusts the checkpoint that it holds.
                  return offer(published);
                }
                boolean isNew = publishesNone && distrusted.isUnknownCluster() && cosigned == 0;
                return isNew ? AGREES : distrust(distrusted);
              }
              return completedFuture(verdict(note, answer));
            },
            scheduler);
  }

  private CompletableFuture<Optional<String>> holds(long size, SignedNote note, long cosigned) {
    if (size < cosigned) {
      throw new IllegalStateException(
          "it has lost a checkpoint that it cosigned; restore it, or replace it with a new"
              + " witness");
    }
    if (published != null && size == sizeOf(published)) {
      return AGREES;
    }
    return link.compare(size, commands)
        .thenComposeAsync(
            lacks -> lacks.isEmpty() ? prove(size, note) : completedFuture(lacks), scheduler);
  }

  /** The trail is long enough. Only a consistency proof shows that it has the same records. */
  private CompletableFuture<Optional<String>> prove(long size, SignedNote note) {
    if (size > sizeOf(note)) {
      return link.isHeard() ? AGREES : signAndAsk(size);
    }
    List<byte[]> proof = link.consistency(size, sizeOf(note));
    // A cluster that has deleted these records has gone on for long since it last agreed.
    return proof == null
        ? AGREES
        : link.submit(size, proof, note).thenApplyAsync(answer -> verdict(note, answer), scheduler);
  }

  private Optional<String> verdict(SignedNote note, Answer answer) {
    if (answer instanceof Answer.Cosigned cosigned) {
      var unused = link.accept(note, cosigned);
      return Optional.empty();
    }
    if (answer instanceof Answer.Inconsistent) {
      return Optional.of(link.otherRecords());
    }
    throw new IllegalStateException("its response changed between requests; retrying");
  }

  /** Gets a checkpoint of at least this size, which is signed only if the cluster has none. */
  private CompletableFuture<Optional<String>> signAndAsk(long size) {
    if (hasSigned) {
      throw new IllegalStateException(
          "cannot sign a checkpoint to query it with; is the cluster sealed, or below feature"
              + " level "
              + Feature.CHECKPOINTS.level()
              + "?");
    }
    hasSigned = true;
    return commands
        .barrier()
        .thenComposeAsync(
            current ->
                sizeOf(link.ownCheckpoint()) < size
                    ? checkpointer.signNow()
                    : completedFuture(current),
            scheduler)
        .thenComposeAsync(signed -> ask(), scheduler);
  }

  /** A node that waits cannot be asked for its keys, so the failure has the one that is needed. */
  private CompletableFuture<Optional<String>> distrust(Answer.Distrusted answer) {
    return checkpointer
        .keys()
        .handle((keys, failure) -> {
          String key = failure == null && !keys.isEmpty() ? "" + keys.get(0) : "unavailable";
          throw new IllegalStateException(answer.advice() + ". The cluster's key is " + key);
        });
  }

  private static long sizeOf(@Nullable SignedNote note) {
    return note == null ? 0 : Checkpoint.parse(note.text()).size();
  }
}
