// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.checkpoint;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecordEncoding;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.checkpoint.AuditTree;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.commit.PayloadBudget;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.MerkleProofReader;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads checkpoints, and the paths that lead from audit records to their roots. */
public final class ProofQueries {
  /** A response takes no more records when they have so many bytes. */
  private static final int MAX_BYTES = 512 << 10;

  /** Calls that wait for a checkpoint or a proof at one time. One caller gets half of them. */
  private static final int MAX_CALLS = 128;

  private final PayloadBudget room = new PayloadBudget(MAX_CALLS, Long.MAX_VALUE);
  private final RowReader rows;
  private final StateReader state;
  private final Executor reader;

  /**
   * The way from a record to a root.
   *
   * @param before the chain before the record
   */
  public record Path(
      AuditRecord record, byte[] canonical, ChainHead before, long index, List<byte[]> hashes) {}

  /**
   * Makes queries of a store.
   *
   * @param reader where proofs are made, since each reads up to 2,048 records
   */
  public ProofQueries(RowReader rows, Executor reader) {
    this.rows = rows;
    this.state = new StateReader(rows);
    this.reader = reader;
  }

  /** Lets a call work, if its caller has not too many in progress. */
  public <T> CompletableFuture<T> admit(Principal caller, Supplier<CompletableFuture<T>> work) {
    return room.during(caller, work);
  }

  public Executor reader() {
    return reader;
  }

  /** The last signed note; empty if there is none. */
  public String checkpoint() {
    return state.checkpoint().note();
  }

  /** The record with this number, or null if this node does not have it. */
  public @Nullable AuditRecord record(long sequence) {
    return AuditRows.find(rows, sequence);
  }

  /**
   * Paths in the tree of the first leaves, for as many of the records as one answer holds.
   *
   * @return nothing for a record that cannot be proved in that tree
   */
  public List<Optional<Path>> paths(List<Long> sequences, long size) {
    AuditTree tree = Objects.requireNonNull(state.tree(), "this request is in the tree");
    MerkleProofReader subtrees = new MerkleProofReader(rows, new JcaSha256(), tree);
    List<Optional<Path>> paths = new ArrayList<>();
    long bytes = 0;
    for (int i = 0; i < sequences.size() && bytes < MAX_BYTES; i++) {
      long sequence = sequences.get(i);
      long index = sequence - tree.firstSequence();
      if (index < size && subtrees.reaches(index) && subtrees.reaches(size - 1)) {
        Path path = path(sequence, index, subtrees.path(index, size));
        bytes += path.canonical().length;
        paths.add(Optional.of(path));
      } else {
        paths.add(Optional.empty());
      }
    }
    return paths;
  }

  private Path path(long sequence, long index, List<byte[]> hashes) {
    List<Path> found = new ArrayList<>();
    AuditRows.read(
        rows,
        new JcaSha256(),
        sequence,
        (record, before, after) -> {
          found.add(new Path(record, AuditRecordEncoding.encode(record), before, index, hashes));
          return false;
        });
    return found.get(0);
  }
}
