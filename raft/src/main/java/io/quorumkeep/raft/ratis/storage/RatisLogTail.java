// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.CommitEvidence;
import java.io.UncheckedIOException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;

/** The entries of Ratis's log after the last one applied. */
public record RatisLogTail(RaftLog log, LongSupplier applied) implements CommitEvidence.LogTail {
  @Override
  public boolean anyMatch(Predicate<ByteString> test) {
    try {
      for (long index = log.getNextIndex() - 1; index > applied.getAsLong(); index--) {
        LogEntryProto entry = log.get(index);
        if (entry != null
            && entry.hasStateMachineLogEntry()
            && test.test(ByteStrings.fromRatis(entry.getStateMachineLogEntry().getLogData()))) {
          return true;
        }
      }
      return false;
    } catch (RaftLogIOException e) {
      throw new UncheckedIOException("cannot read the end of the log", e);
    }
  }
}
