// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft;

import com.google.protobuf.ByteString;
import io.quorumkeep.tls.CertificatePath;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * The state machine that the cluster replicates.
 *
 * <p>All methods but {@link #role}, {@link #checkpoint} and the two that verify are called by one
 * thread at a time, in log order, on every node. The adapter never calls {@link #apply} with an
 * index at or below {@link #applied()}. Anything thrown here stops the process: a replica that
 * skips an entry has left the cluster without saying so.
 */
public interface ReplicatedStateMachine {
  /**
   * The position up to which the store holds the effects of every entry; {@link LogPosition#NONE}
   * when it is empty. It never runs backwards except by {@link #restore}.
   */
  LogPosition applied();

  /** Applies a committed entry. All of its effects, and its position, become visible together. */
  void apply(LogPosition position, ByteString entry);

  /**
   * Writes all of the state into {@code directory}, which does not exist yet, and forces it to
   * disk. Another thread may apply entries meanwhile, and is not held up: what is written is the
   * state after one of them, or as it was at the call.
   *
   * @return the position of the last entry in what was written. Entries up to there may be purged
   */
  LogPosition checkpoint(Path directory);

  /**
   * Whether the state may become a snapshot now, which other members could install. If not, a
   * snapshot that is due waits, and one that is requested fails. From any thread.
   */
  default boolean mayCheckpoint() {
    return true;
  }

  /**
   * Completes when the checkpoint at {@code position} is known to be correct, and fails after a
   * bounded time otherwise. The checkpoint is discarded then.
   */
  default CompletableFuture<Void> confirmCheckpoint(LogPosition position) {
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Checks one file of a checkpoint against the checksums inside it: before it enters a snapshot,
   * and when it arrives from the leader. For damage, a {@link ReplicaFaultException} is in the
   * cause chain. That halts this node only if the file is its own.
   */
  default void verifyFile(Path file) {}

  /**
   * Checks a whole checkpoint from the leader before it replaces anything. Throwing rejects it, and
   * halts nobody.
   */
  default void verify(Path directory) {}

  /**
   * Replaces all state by that of a verified checkpoint, whose files must not be changed: link or
   * copy them. Afterwards {@link #applied()} is the checkpoint's position.
   */
  void restore(Path directory);

  /** Whether a peer with this certificate must be refused. From any thread, for each message. */
  default boolean isRevoked(String principal, CertificatePath path) {
    return false;
  }

  /** This node became, or ceased to be, the leader. May come from any thread; must not block. */
  void role(Role role, long term);

  /** What a node is in a term. */
  enum Role {
    LEADER,
    FOLLOWER
  }
}
