// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import io.quorumkeep.raft.LogPosition;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * The configuration from which a member's log continues: the one as of its snapshot's last entry.
 *
 * <p>Snapshots of builds up to 0.4 do not contain it, so it may be unknown. The entry is then a
 * guess, which says whom to talk to, but never decides an election.
 *
 * @param snapshot the snapshot's last entry, or {@link LogPosition#NONE}
 * @param entry a configuration entry. Unless it is known to be from the log, its term is 0
 */
public record BaseConfiguration(LogPosition snapshot, LogEntryProto entry, boolean isKnown) {

  /** Reads an entry that this build has stored with a snapshot, or has found in the log. */
  public static BaseConfiguration of(LogPosition snapshot, LogEntryProto entry) {
    return new BaseConfiguration(snapshot, entry, entry.getTerm() > 0);
  }

  /** Before a cluster's first entry, the settings name its members. */
  public static BaseConfiguration initial(LogPosition snapshot) {
    return new BaseConfiguration(
        snapshot,
        LogEntryProto.newBuilder().setIndex(RaftLog.INVALID_LOG_INDEX).build(),
        /* isKnown= */ true);
  }

  /**
   * Judges what an older build has left in {@code raft-meta.conf}. An entry with a term is the last
   * one that it applied. Every term begins with a configuration, so the right one has the
   * snapshot's term. An entry without a term came with some chunk of a snapshot, perhaps from a
   * deposed leader.
   */
  public static BaseConfiguration stored(LogPosition snapshot, LogEntryProto entry) {
    boolean fits =
        entry.hasConfigurationEntry()
            && entry.getIndex() <= snapshot.index()
            && entry.getTerm() == snapshot.term();
    return fits ? of(snapshot, entry) : guess(snapshot, entry);
  }

  /**
   * Judges what a leader sends beside a snapshot of an older build, which is its latest
   * configuration. That is also the snapshot's if the leader has written it itself, before the
   * snapshot's last entry.
   *
   * @param leaderTerms the leader's {@link TermHistory}
   */
  public static BaseConfiguration sent(
      InstallSnapshotRequestProto chunk, List<TermHistory.Span> leaderTerms) {
    TermIndexProto last = chunk.getSnapshotChunk().getTermIndex();
    LogPosition snapshot = new LogPosition(last.getTerm(), last.getIndex());
    LogEntryProto entry = chunk.getLastRaftConfigurationLogEntryProto();
    boolean fits =
        entry.hasConfigurationEntry()
            && entry.getIndex() <= snapshot.index()
            && leaderTerms.stream()
                .anyMatch(span ->
                    span.term() == chunk.getLeaderTerm() && span.first() <= entry.getIndex());
    return fits
        ? of(snapshot, entry.toBuilder().setTerm(snapshot.term()).build())
        : guess(snapshot, entry);
  }

  private static BaseConfiguration guess(LogPosition snapshot, LogEntryProto entry) {
    return of(
        snapshot,
        LogEntryProto.newBuilder()
            .setIndex(snapshot.index())
            .setConfigurationEntry(entry.getConfigurationEntry())
            .build());
  }

  /** The same for a later snapshot, if the log has no configuration in between. */
  BaseConfiguration at(LogPosition later) {
    return isInitial() || !isKnown ? guess(later, entry) : of(later, entry);
  }

  public boolean isInitial() {
    return entry.getIndex() < 0;
  }

  /** Not for the {@link #initial} one. */
  public RaftConfiguration configuration() {
    return LogProtoUtils.toRaftConfiguration(entry);
  }
}
