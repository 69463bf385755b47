// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.CommittedLog;
import io.quorumkeep.raft.LogPosition;
import java.io.UncheckedIOException;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads applied entries from Ratis's log.
 *
 * @param loadedSnapshot the index of the last snapshot that this member started with or installed.
 *     Up to there, its log may still hold entries that were never committed
 */
public record RatisCommittedLog(RaftLog log, LongSupplier loadedSnapshot) implements CommittedLog {
  @Override
  public boolean scan(long after, long last, BiPredicate<LogPosition, ByteString> visitor) {
    for (long index = after + 1; index <= last; index++) {
      LogEntryProto entry = index > loadedSnapshot.getAsLong() ? read(index) : null;
      if (entry == null) {
        return false;
      }
      if (entry.hasStateMachineLogEntry()
          && !visitor.test(
              new LogPosition(entry.getTerm(), index),
              ByteStrings.fromRatis(entry.getStateMachineLogEntry().getLogData()))) {
        break;
      }
    }
    return true;
  }

  private @Nullable LogEntryProto read(long index) {
    try {
      return log.get(index);
    } catch (RaftLogIOException e) {
      if (index < log.getStartIndex()) {
        return null; // Its file was purged during the read.
      }
      throw new UncheckedIOException("cannot read log entry " + index, e);
    }
  }
}
