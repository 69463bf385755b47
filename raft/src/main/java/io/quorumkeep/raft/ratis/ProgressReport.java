// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What one member tells another before they vote.
 *
 * @param remembered the last committed entry that the receiver is known to have had; -1 if none
 * @param last where the sender's log ends; {@link LogPosition#NONE} if it may not vote
 */
record ProgressReport(long remembered, LogPosition last, Verdict verdict) {
  /** Stands in for the report of an older build. */
  static final ProgressReport NOTHING_KNOWN =
      new ProgressReport(-1, LogPosition.NONE, Verdict.PASSED);

  private static final int BYTES = 3 * Long.BYTES + 1;

  /** How the sender's log compares with the evidence outside the cluster. */
  enum Verdict {
    /** The log has grown since the last comparison. */
    UNCHECKED(0),
    CHECKING(1),
    PASSED(2),
    LACKS_ENTRIES(3);

    private final byte code;

    Verdict(int code) {
      this.code = (byte) code;
    }

    boolean blocksElection() {
      return this == CHECKING || this == LACKS_ENTRIES;
    }
  }

  ByteString encode() {
    return ByteString.copyFrom(
        ByteBuffer.allocate(BYTES)
            .putLong(remembered)
            .putLong(last.term())
            .putLong(last.index())
            .put(verdict.code)
            .array());
  }

  /** Null for the empty response of a member that is still starting. */
  static @Nullable ProgressReport decode(ByteString bytes) {
    if (bytes.size() < BYTES) {
      return null;
    }
    ByteBuffer in = bytes.asReadOnlyByteBuffer();
    long remembered = in.getLong();
    LogPosition last = new LogPosition(in.getLong(), in.getLong());
    byte code = in.get();
    return new ProgressReport(
        remembered,
        last,
        Arrays.stream(Verdict.values())
            .filter(each -> each.code == code)
            .findFirst()
            .orElse(Verdict.UNCHECKED));
  }
}
