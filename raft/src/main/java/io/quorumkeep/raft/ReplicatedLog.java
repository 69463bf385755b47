// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;

/** The log that the cluster agrees on. Safe for use by many threads. */
public interface ReplicatedLog {
  /**
   * Asks the cluster to append an entry. Only the leader can.
   *
   * @return completes after the entry was committed by a quorum and applied on this node. Fails
   *     with {@link AppendException}, which says whether the entry may take effect all the same.
   *     Completed on a thread of the log: a continuation must not block.
   * @throws IllegalArgumentException if the entry is empty, or larger than an entry may be. It is
   *     not appended.
   */
  CompletableFuture<LogPosition> propose(ByteString entry);

  /**
   * Tells the other members within milliseconds how far the log is committed, so that they apply
   * it, unless the next entry does. Otherwise they learn it with a heartbeat. Does nothing on a
   * member that does not lead; nothing rests on it.
   */
  void announceCommit();

  RaftStatus status();
}
