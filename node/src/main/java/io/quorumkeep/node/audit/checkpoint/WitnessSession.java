// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.checkpoint;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.SuccessorNotice;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.audit.witness.WitnessClient;
import io.quorumkeep.node.audit.witness.WitnessClient.Answer;
import io.quorumkeep.node.domain.checkpoint.AuditTree;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.store.MerkleProofReader;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's communication with one witness, and what it knows of that witness. It runs on one
 * scheduler.
 */
final class WitnessSession {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessSession.class);
  private static final String OTHER_RECORDS =
      ", but the trail here has other records: those that were signed are missing";

  private final WitnessClient witness;
  private final RowReader rows;
  private final StateReader state;
  private final Scheduler scheduler;
  private final Runnable whenRolledBack;
  private long size;
  private volatile boolean heard;
  private volatile boolean replaced;
  private volatile Optional<String> rolledBack = Optional.empty();
  private volatile Optional<String> unanswered = Optional.empty();
  private volatile Optional<String> unsigned = Optional.empty();

  /** The size of the last checkpoint that this node offered. */
  private long offered;

  WitnessSession(
      WitnessClient witness, RowReader rows, Scheduler scheduler, Runnable whenRolledBack) {
    this.whenRolledBack = whenRolledBack;
    this.witness = witness;
    this.rows = rows;
    this.state = new StateReader(rows);
    this.scheduler = scheduler;
  }

  VerifierKey key() {
    return witness.key();
  }

  /** Whether it has told this process what it holds. */
  boolean isHeard() {
    return heard;
  }

  /** What the cluster lacks of what the witness holds; else empty. No later answer clears it. */
  Optional<String> rolledBack() {
    return rolledBack;
  }

  /** Why it did not answer last time, or has not cosigned since; empty if all is well. */
  Optional<String> trouble() {
    return unanswered.or(() -> unsigned);
  }

  /** Asks whether the cluster was rolled back. Never fails. */
  CompletableFuture<Void> inquire(InternalCommands commands, AuditCheckpointer checkpointer) {
    return new RollbackProbe(this, witness, commands, checkpointer, scheduler)
        .run()
        .handleAsync(
            (missing, failure) -> {
              if (failure == null) {
                heard(missing);
              }
              unanswered = rolledBack.isEmpty() ? told(failure, unanswered) : Optional.empty();
              return null;
            },
            scheduler);
  }

  private void heard(Optional<String> missing) {
    heard = true;
    if (rolledBack.isEmpty() && missing.isPresent()) {
      rolledBack = missing;
      whenRolledBack.run();
    }
  }

  /** Whether {@link #rolledBack} tells of a successor, and not of missing records. */
  boolean isReplaced() {
    return replaced;
  }

  /** Submits a checkpoint. A valid successor notice fences this node, and fails the call. */
  CompletableFuture<Answer> submit(long oldSize, List<byte[]> proof, SignedNote note) {
    return witness
        .add(oldSize, proof, note)
        .thenCompose(answer ->
            answer instanceof Answer.Replaced notice
                ? CompletableFuture.supplyAsync(
                    () -> {
                      throw fence(notice);
                    },
                    scheduler)
                : CompletableFuture.completedFuture(answer));
  }

  private IllegalStateException fence(Answer.Replaced answer) {
    SuccessorNotice notice = answer.verify(key(), origin());
    replaced = true;
    heard(
        Optional.of(
            "the witness "
                + key().name()
                + " reports that it was restored as "
                + notice.successor()
                + " at "
                + notice.time()));
    return new IllegalStateException("it signs nothing for a cluster that was replaced");
  }

  String origin() {
    return Checkpoint.originOf(state.cluster().clusterId());
  }

  /** The last checkpoint of this cluster, if it has signed one. */
  @Nullable SignedNote ownCheckpoint() {
    String note = state.checkpoint().note();
    return note.startsWith(origin() + "\n") ? SignedNote.parse(note) : null;
  }

  /** What the trail lacks of a checkpoint that the witness has published. */
  CompletableFuture<Optional<String>> compare(SignedNote note, InternalCommands commands) {
    Checkpoint held = Checkpoint.parse(note.text());
    if (!isCosigned(note)) {
      throw new IllegalStateException("its response is not signed with the configured key");
    }
    if (!held.origin().equals(origin())) {
      throw new IllegalStateException("it returned a checkpoint of " + held.origin());
    }
    if (held.size() >= offered) {
      unsigned = Optional.empty();
    }
    return held.sequence() <= state.cluster().auditHead().sequence()
        ? CompletableFuture.completedFuture(missing(held))
        : commands.barrier().thenApplyAsync(current -> missing(held), scheduler);
  }

  /** What the trail lacks of a checkpoint of which only the size is known. */
  CompletableFuture<Optional<String>> compare(long heldSize, InternalCommands commands) {
    return missing(heldSize).isEmpty()
        ? CompletableFuture.completedFuture(Optional.empty())
        : commands.barrier().thenApplyAsync(current -> missing(heldSize), scheduler);
  }

  /** The consistency proof between two sizes; null if its records were deleted. */
  @Nullable List<byte[]> consistency(long oldSize, long newSize) {
    MerkleProofReader reader =
        new MerkleProofReader(rows, new JcaSha256(), Objects.requireNonNull(state.tree()));
    return oldSize == 0 || reader.reaches(oldSize - 1)
        ? reader.consistency(oldSize, newSize)
        : null;
  }

  String otherRecords() {
    return "the witness " + key().name() + " holds a checkpoint" + OTHER_RECORDS;
  }

  private Optional<String> missing(long heldSize) {
    AuditTree tree = Objects.requireNonNull(state.tree());
    long held = tree.firstSequence() + heldSize - 1;
    return heldSize <= tree.size()
        ? Optional.empty()
        : Optional.of(
            "the witness "
                + key().name()
                + " holds a checkpoint of audit record "
                + held
                + endsBefore(held, tree.firstSequence() + tree.size() - 1));
  }

  private static String endsBefore(long held, long last) {
    return (", but the trail here ends with record " + last + ": ")
        + ("records " + (last + 1) + " to " + held + " are missing");
  }

  private Optional<String> missing(Checkpoint held) {
    long last = state.cluster().auditHead().sequence();
    String holds =
        "the witness "
            + key().name()
            + " holds a checkpoint of audit record "
            + held.sequence()
            + " from "
            + held.time();
    if (last < held.sequence()) {
      return Optional.of(holds + endsBefore(held.sequence(), last));
    }
    AuditTree tree = state.tree();
    if (tree != null && tree.firstSequence() == held.firstSequence()) {
      MerkleProofReader reader = new MerkleProofReader(rows, new JcaSha256(), tree);
      // A cluster that has deleted these records has gone on for long since it last agreed.
      if (!reader.reaches(held.size() - 1)
          || Arrays.equals(reader.root(held.size()).bytes(), held.root())) {
        return Optional.empty();
      }
    }
    return Optional.of(holds + OTHER_RECORDS);
  }

  /** What came of offering a checkpoint. */
  record Offer(List<SignedNote.Line> cosignatures, boolean isOvertaken) {}

  /** Asks for a cosignature. Never fails. */
  CompletableFuture<Offer> offer(SignedNote note, AuditTree tree, InternalCommands commands) {
    return CompletableFuture.completedFuture(note)
        .thenCompose(same -> add(note, tree, commands, /* mayRepeat= */ true))
        .handleAsync(
            (offer, failure) -> {
              offered = tree.size();
              unsigned = told(failure, unsigned);
              return offer == null ? new Offer(List.of(), false) : offer;
            },
            scheduler);
  }

  /** Other nodes offer checkpoints too, so the witness may have to say first where it is. */
  private CompletableFuture<Offer> add(
      SignedNote note, AuditTree tree, InternalCommands commands, boolean mayRepeat) {
    MerkleProofReader reader = new MerkleProofReader(rows, new JcaSha256(), tree);
    long old = reader.reaches(size - 1) ? size : 0;
    return submit(old, reader.consistency(old, tree.size()), note)
        .thenComposeAsync(
            answer -> {
              if (answer instanceof Answer.Cosigned cosigned) {
                return CompletableFuture.completedFuture(new Offer(accept(note, cosigned), false));
              }
              if (answer instanceof Answer.Distrusted distrusted) {
                throw new IllegalStateException(distrusted.advice());
              }
              if (!(answer instanceof Answer.Holds holds)) {
                heard(Optional.of(otherRecords()));
                return CompletableFuture.completedFuture(new Offer(List.of(), false));
              }
              size = holds.size();
              if (size > tree.size() || !mayRepeat) {
                return compare(size, commands).thenApplyAsync(this::overtaken, scheduler);
              }
              if (size > 0 && !reader.reaches(size - 1)) {
                throw new IllegalStateException(
                    "it holds a checkpoint of records that this node has deleted, so nothing"
                        + " can be proved to it; replace it with a new witness");
              }
              return add(note, tree, commands, /* mayRepeat= */ false);
            },
            scheduler);
  }

  private Offer overtaken(Optional<String> missing) {
    if (missing.isPresent()) {
      heard(missing);
    }
    return new Offer(List.of(), true);
  }

  /**
   * Verifies a cosignature. One that covers only origin, size and root shows that the witness
   * agrees, but verifiers would refuse it.
   *
   * @return the cosignature if it covers the whole text
   */
  List<SignedNote.Line> accept(SignedNote note, Answer.Cosigned answer) {
    List<SignedNote.Line> whole = cosignatures(note.text(), answer.cosignatures());
    String head = note.text().lines().limit(3).collect(Collectors.joining("\n", "", "\n"));
    if (whole.isEmpty() && cosignatures(head, answer.cosignatures()).isEmpty()) {
      throw new IllegalStateException("its response is not signed with the configured key");
    }
    if (whole.isEmpty() && !heard) {
      LOG.warn(
          "the witness {} detects rollbacks, but its cosignatures omit extension lines, so"
              + " checkpoints do not carry them",
          key().name());
    }
    size = Checkpoint.parse(note.text()).size();
    if (size >= offered) {
      unsigned = Optional.empty();
    }
    heard(Optional.empty());
    return whole;
  }

  boolean isCosigned(SignedNote note) {
    return !cosignatures(note.text(), note.signatures()).isEmpty();
  }

  private List<SignedNote.Line> cosignatures(String text, List<SignedNote.Line> lines) {
    return lines.stream()
        .filter(key()::isNamedBy)
        .limit(1)
        .filter(line -> key().verifiesEd25519(text, line.signature()))
        .toList();
  }

  /** The words for how a call ended. A failure is logged unless it is the same as before. */
  private Optional<String> told(@Nullable Throwable failure, Optional<String> before) {
    Throwable cause = failure == null ? null : CompletionExceptions.unwrap(failure);
    String why = cause instanceof IllegalStateException ? cause.getMessage() : "" + cause;
    Optional<String> now =
        cause == null
            ? Optional.empty()
            : Optional.of("the witness " + key().name() + " cannot be used: " + why);
    if (now.isPresent() && !now.equals(before)) {
      LOG.warn("{}", now.get());
    }
    return now;
  }
}
