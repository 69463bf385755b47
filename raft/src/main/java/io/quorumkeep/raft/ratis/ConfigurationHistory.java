// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/** The configurations that may be in force. Ratis tells only the latest one in the log. */
final class ConfigurationHistory {
  private final RaftServer.Division division;
  private final Supplier<@Nullable RaftConfiguration> applied;
  private volatile @Nullable Cached cached;

  /**
   * Makes it for a running member.
   *
   * @param applied the last configuration that was applied; null before the first
   */
  ConfigurationHistory(
      RaftServer.Division division, Supplier<@Nullable RaftConfiguration> applied) {
    this.division = division;
    this.applied = applied;
  }

  /** The last one that is known to be committed, and all later ones. The latest comes last. */
  List<Voters> inForce() throws IOException {
    RaftConfiguration committed = applied.get();
    RaftConfiguration latest = division.getRaftConf();
    long from = committed == null ? RaftLog.INVALID_LOG_INDEX : committed.getLogEntryIndex();
    Cached known = cached;
    if (known != null && known.from() == from && known.latest().equals(latest)) {
      return known.voters();
    }
    List<Voters> voters = new ArrayList<>();
    if (from < latest.getLogEntryIndex()) {
      if (committed != null) {
        voters.add(Voters.of(committed));
      }
      voters.addAll(between(from, latest.getLogEntryIndex()));
    }
    voters.add(Voters.of(latest));
    cached = new Cached(from, latest, List.copyOf(voters));
    return voters;
  }

  private List<Voters> between(long after, long before) throws IOException {
    RaftLog log = division.getRaftLog();
    long first = Math.max(after + 1, log.getStartIndex());
    List<Voters> found = new ArrayList<>();
    if (first < before && log.getLastEntryTermIndex() != null) {
      for (LogEntryHeader header : log.getEntries(first, before)) {
        LogEntryProto entry = isConfiguration(header) ? log.get(header.getIndex()) : null;
        if (entry != null && entry.hasConfigurationEntry()) {
          found.add(Voters.of(LogProtoUtils.toRaftConfiguration(entry)));
        }
      }
    }
    return found;
  }

  private static boolean isConfiguration(@Nullable LogEntryHeader header) {
    return header != null
        && header.getLogEntryBodyCase() == LogEntryProto.LogEntryBodyCase.CONFIGURATIONENTRY;
  }

  private record Cached(long from, RaftConfiguration latest, List<Voters> voters) {}
}
