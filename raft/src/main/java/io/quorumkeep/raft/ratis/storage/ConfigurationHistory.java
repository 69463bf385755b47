// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import io.quorumkeep.raft.LogPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Derives a member's configurations from its snapshot and its log. It scans committed entries once,
 * and the rest of the log each time. The caller keeps the log from being truncated meanwhile.
 */
public final class ConfigurationHistory {
  private final RaftConfiguration initial;
  private final Supplier<RaftLog> log;
  private final LongSupplier highWaterMark;
  private final NavigableMap<Long, LogEntryProto> committed = new ConcurrentSkipListMap<>();

  /**
   * While an overwrite is pending, Ratis may evict entries from its cache that it cannot read back
   * yet.
   */
  private final Map<TermIndex, LogEntryProto> cache = new HashMap<>();

  private volatile BaseConfiguration base;
  private long scanned;

  /** The high-water mark says what is committed after a restart, until a leader does. */
  public ConfigurationHistory(
      BaseConfiguration base,
      RaftConfiguration initial,
      Supplier<RaftLog> log,
      LongSupplier highWaterMark) {
    this.base = base;
    this.initial = initial;
    this.log = log;
    this.highWaterMark = highWaterMark;
    this.scanned = base.snapshot().index();
  }

  /** Thread-safe. */
  public BaseConfiguration base() {
    return base;
  }

  /**
   * Continues from a snapshot that was installed, or whose configuration another member has
   * supplied.
   */
  public void rebase(BaseConfiguration next) {
    base = next;
    committed.headMap(next.snapshot().index()).clear();
    scanned = Math.max(scanned, next.snapshot().index());
  }

  /** Whether {@link #inForce} begins with a committed configuration. Thread-safe. */
  public boolean knowsCommitted() {
    return base.isKnown() || !committed.isEmpty();
  }

  /**
   * The last committed configuration, if that is known, and all later ones. The latest comes last.
   */
  public List<RaftConfiguration> inForce() throws IOException {
    List<LogEntryProto> entries = entriesInForce();
    return entries.isEmpty() && base.isInitial()
        ? List.of(initial)
        : entries.stream().map(LogProtoUtils::toRaftConfiguration).toList();
  }

  /**
   * The configuration as of a committed entry, if this member has that entry, and the configuration
   * may still be in force.
   */
  public Optional<LogEntryProto> find(TermIndex entry) throws IOException {
    if (!log.get().contains(entry) && log.get().getLastCommittedIndex() < entry.getIndex()) {
      return Optional.empty();
    }
    return entriesInForce().stream()
        .filter(each -> each.getIndex() <= entry.getIndex())
        .reduce((earlier, later) -> later);
  }

  private List<LogEntryProto> entriesInForce() throws IOException {
    commit(Math.max(log.get().getLastCommittedIndex(), highWaterMark.getAsLong()));
    List<LogEntryProto> entries = read(log.get().getNextIndex() - 1);
    cache.clear();
    expect(entries);
    if (!committed.isEmpty()) {
      entries.add(0, committed.lastEntry().getValue());

    } else if (base.isKnown() && !base.isInitial()) {
      entries.add(0, base.entry());
    }
    return entries;
  }

  /** The configuration for a new snapshot. Afterward the log up to there may be purged. */
  public BaseConfiguration asOf(LogPosition snapshot) throws IOException {
    commit(snapshot.index());
    Map.Entry<Long, LogEntryProto> last = committed.floorEntry(snapshot.index());
    if (last == null) {
      return base.at(snapshot);
    }
    committed.headMap(last.getKey()).clear();
    return BaseConfiguration.of(snapshot, last.getValue());
  }

  /** Notes entries that are about to be appended. They count only if the log gets them. */
  public void expect(List<LogEntryProto> entries) {
    for (LogEntryProto entry : entries) {
      if (entry.hasConfigurationEntry()) {
        cache.put(TermIndex.valueOf(entry), entry);
      }
    }
  }

  private void commit(long index) throws IOException {
    read(index).forEach(entry -> committed.put(entry.getIndex(), entry));
    scanned = Math.max(scanned, index);
  }

  /** The configuration entries after those that were scanned. */
  private List<LogEntryProto> read(long last) throws IOException {
    List<LogEntryProto> found = new ArrayList<>();
    if (scanned < last) {
      for (LogEntryHeader header : log.get().getEntries(scanned + 1, last + 1)) {
        if (header.getLogEntryBodyCase() == LogEntryProto.LogEntryBodyCase.CONFIGURATIONENTRY) {
          LogEntryProto cached = cache.get(header.getTermIndex());
          found.add(cached == null ? log.get().get(header.getIndex()) : cached);
        }
      }
    }
    return found;
  }
}
