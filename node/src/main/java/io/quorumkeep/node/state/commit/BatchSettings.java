// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.state.codec.BatchWriter;
import io.quorumkeep.node.state.codec.LogCodec;
import java.time.Duration;

/**
 * The bounds of group commit.
 *
 * @param maxCommands commands in one batch
 * @param maxEntryBytes the largest entry that the log takes
 * @param maxInFlight entries or forwarded batches that a node has in progress
 * @param maxPending requests that a node holds; more are refused
 * @param requestTimeout how long a request may take that brings no deadline of its own
 * @param maxLeaderWait how long a node without a leader holds the requests of callers
 * @param maxDelay the most that the {@link BatchController} adds to a request
 */
public record BatchSettings(
    int maxCommands,
    int maxEntryBytes,
    int maxInFlight,
    int maxPending,
    Duration requestTimeout,
    Duration maxLeaderWait,
    Duration maxDelay) {
  private static final int PENDING_ENTRIES = 16;

  public BatchSettings {
    if (maxCommands < 1 || maxInFlight < 1 || maxPending < 1) {
      throw new IllegalArgumentException("every limit must be at least 1");
    }
    if (maxEntryBytes < 2 * BatchWriter.MAX_FRAME_BYTES) {
      throw new IllegalArgumentException("an entry must have room for a command");
    }
  }

  /** Callers wait for a leader as long as for any response, and batches for a fiftieth of that. */
  public BatchSettings(
      int maxCommands,
      int maxEntryBytes,
      int maxInFlight,
      int maxPending,
      Duration requestTimeout) {
    this(
        maxCommands,
        maxEntryBytes,
        maxInFlight,
        maxPending,
        requestTimeout,
        requestTimeout,
        requestTimeout.dividedBy(50));
  }

  /** The largest command that fits into an entry, whoever asks. */
  int maxCommandBytes() {
    return LogCodec.maxBatchBytes(maxEntryBytes) - BatchWriter.MAX_FRAME_BYTES;
  }

  /** The bytes of the requests that a node holds, and also of the batches that others sent it. */
  long maxPendingBytes() {
    return (long) PENDING_ENTRIES * maxEntryBytes;
  }
}
