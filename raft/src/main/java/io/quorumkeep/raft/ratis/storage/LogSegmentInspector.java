// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.storage.DurableDirectories;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentStartEnd;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;

/**
 * What the log files of a stopped node hold, read with Ratis's own reader but without its repairs:
 * at start Ratis takes a damaged end for a torn last write, and cuts it off.
 */
public final class LogSegmentInspector {
  private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
  private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)(?:\\..*)?");
  private static final long OPEN_END = Long.MAX_VALUE - 1;
  private static final SizeInBytes MAX_ENTRY = SizeInBytes.valueOf(8L << 20);
  private static final MethodHandle NEW_RANGE = findRangeFactory();

  private final List<Segment> segments;

  private LogSegmentInspector(List<Segment> segments) {
    this.segments = segments;
  }

  /** Lists the files of {@code current}, which need not exist. */
  public static LogSegmentInspector in(Path current) throws IOException {
    List<Segment> segments = new ArrayList<>();
    if (Files.isDirectory(current)) {
      List<Path> files;
      try (Stream<Path> children = Files.list(current)) {
        files = children.toList();
      }
      for (Path file : files) {
        Segment segment = segment(file);
        if (segment != null) {
          segments.add(segment);
        }
      }
    }
    segments.sort(Comparator.comparingLong(Segment::first));
    return new LogSegmentInspector(segments);
  }

  /**
   * Ends what Ratis had begun when the node died: it drops old files without forcing their
   * directory, and does not start with the gap that a power cut can leave.
   *
   * @param snapshot the index that is in a snapshot, with everything before
   * @return the log without the files before the gap
   * @throws ReplicaFaultException if the snapshot does not have what is missing
   */
  public LogSegmentInspector withoutGap(long snapshot) throws IOException {
    for (int i = segments.size() - 1; i > 0; i--) {
      Segment next = segments.get(i);
      long last = segments.get(i - 1).last();
      if (last + 1 < next.first()) {
        if (snapshot + 1 < next.first()) {
          throw ReplicaFaultException.damaged("the log file before " + next.file() + " is missing");
        }
        for (Segment old : segments.subList(0, i)) {
          Files.delete(old.file());
        }
        return new LogSegmentInspector(segments.subList(i, segments.size()));
      }
    }
    return this;
  }

  /**
   * Removes the entries that a snapshot from the leader has replaced. They remain after a crash
   * during its installation, and builds up to 0.4 kept them if they reached beyond the snapshot.
   *
   * @param committed the high-water mark
   * @return the log that continues the snapshot
   * @throws ReplicaFaultException if later entries may or may not belong to those that were
   *     replaced
   */
  public LogSegmentInspector continuing(LogPosition snapshot, long committed) throws IOException {
    if (segments.isEmpty() || first() > snapshot.index() || snapshot.equals(at(snapshot.index()))) {
      return this;
    }
    // A damaged file must not be taken for one that ends early.
    verifyClosed();
    List<Segment> later =
        segments.stream().filter(each -> each.first() > snapshot.index()).toList();
    // Entries that the leader sent after the snapshot begin a file.
    LogPosition next = new LogSegmentInspector(later).at(snapshot.index() + 1);
    if (next != null && next.term() > snapshot.term() && next.index() > committed) {
      throw ReplicaFaultException.damaged(
          later.get(0).file() + " follows entries that contradict the snapshot at " + snapshot);
    }
    List<Segment> kept = next != null && next.isNewerThan(snapshot) ? later : List.of();
    List<Segment> replaced = new ArrayList<>(segments.subList(0, segments.size() - kept.size()));
    if (kept.isEmpty()) {
      // In this order, what another crash leaves is recognized again.
      Collections.reverse(replaced);
    }
    for (Segment segment : replaced) {
      Files.delete(segment.file());
      DurableDirectories.force(segment.file().resolveSibling("."));
    }
    return new LogSegmentInspector(kept);
  }

  /** The last configuration entry up to an index, or null. */
  public @Nullable LogEntryProto lastConfiguration(long upTo) {
    List<LogEntryProto> found = new ArrayList<>();
    for (int i = segments.size() - 1; i >= 0 && found.isEmpty(); i--) {
      if (segments.get(i).first() <= upTo) {
        read(
            segments.get(i),
            entry -> {
              if (entry.hasConfigurationEntry() && entry.getIndex() <= upTo) {
                found.add(entry);
              }
            });
      }
    }
    return found.isEmpty() ? null : found.get(found.size() - 1);
  }

  /** The oldest first. */
  public List<Segment> segments() {
    return segments;
  }

  /** Checks every closed file. Ratis would fail on a damaged one without saying why. */
  void verifyClosed() {
    segments.stream().filter(each -> !each.isOpen()).forEach(each -> each.verify(each.last()));
  }

  /** The index at which the log begins, or -1 if it is empty. */
  public long first() {
    return segments.isEmpty() ? -1 : segments.get(0).first();
  }

  /** The file with the last entries, or null if there is none. */
  @Nullable Path newest() {
    return segments.isEmpty() ? null : segments.get(segments.size() - 1).file();
  }

  /**
   * The last entry that can be read, or {@link LogPosition#NONE}.
   *
   * @throws ReplicaFaultException if a file is damaged so that it shows
   */
  public LogPosition last() {
    for (int i = segments.size() - 1; i >= 0; i--) {
      LogPosition last = read(segments.get(i), Long.MAX_VALUE);
      if (last != null) {
        return last;
      }
    }
    return LogPosition.NONE;
  }

  /** The entry at an index, or null if the log does not hold it. */
  public @Nullable LogPosition at(long index) {
    for (int i = segments.size() - 1; i >= 0; i--) {
      if (segments.get(i).first() <= index) {
        LogPosition found = read(segments.get(i), index);
        return found != null && found.index() == index ? found : null;
      }
    }
    return null;
  }

  /** Reads the file that holds an index, up to that entry. */
  public void readFileUpTo(long index, Consumer<LogEntryProto> reader) {
    for (Segment segment : segments) {
      if (segment.first() <= index && index <= segment.last()) {
        read(
            segment,
            entry -> {
              if (entry.getIndex() <= index) {
                reader.accept(entry);
              }
            });
      }
    }
  }

  /** Applies every entry that the state does not hold yet. */
  public void applyTo(ReplicatedStateMachine stateMachine) {
    for (int i = 0; i < segments.size(); i++) {
      boolean isOver =
          i + 1 < segments.size()
              && segments.get(i + 1).first() <= stateMachine.applied().index() + 1;
      if (!isOver) {
        read(segments.get(i), entry -> apply(entry, stateMachine));
      }
    }
  }

  private static void apply(LogEntryProto entry, ReplicatedStateMachine stateMachine) {
    if (entry.hasStateMachineLogEntry() && entry.getIndex() > stateMachine.applied().index()) {
      stateMachine.apply(
          new LogPosition(entry.getTerm(), entry.getIndex()),
          ByteStrings.fromRatis(entry.getStateMachineLogEntry().getLogData()));
    }
  }

  /** Reads all of a segment, which checks it, and returns the last entry up to an index. */
  private static @Nullable LogPosition read(Segment segment, long upTo) {
    LogPosition[] last = {null};
    read(
        segment,
        entry -> {
          if (entry.getIndex() <= upTo) {
            last[0] = new LogPosition(entry.getTerm(), entry.getIndex());
          }
        });
    return last[0];
  }

  private static void read(Segment segment, Consumer<LogEntryProto> reader) {
    try {
      LogSegment.readSegmentFile(
          segment.file().toFile(),
          rangeOf(segment),
          MAX_ENTRY,
          CorruptionPolicy.EXCEPTION,
          null,
          reader);
    } catch (IOException | IllegalStateException e) {
      // Ratis reports corruption and I/O errors alike.
      LogSegmentVerifier.verifyAll(segment.file());
      throw new IllegalStateException("cannot read the log file " + segment.file(), e);
    }
  }

  /** The public way to get this, {@code matchLogSegment}, deletes an open file that is empty. */
  private static LogSegmentStartEnd rangeOf(Segment segment) {
    try {
      return (LogSegmentStartEnd)
          NEW_RANGE.invoke(segment.first(), segment.last(), segment.isOpen());
    } catch (Throwable e) {
      throw new IllegalStateException("Ratis refuses the name of " + segment.file(), e);
    }
  }

  private static MethodHandle findRangeFactory() {
    Class<?> range = LogSegmentStartEnd.class;
    MethodType type = MethodType.methodType(range, long.class, long.class, boolean.class);
    try {
      return MethodHandles.privateLookupIn(range, MethodHandles.lookup())
          .findStatic(range, "valueOf", type);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis names its log files differently", e);
    }
  }

  private static @Nullable Segment segment(Path file) throws IOException {
    Matcher closed = CLOSED.matcher(file.getFileName().toString());
    if (closed.matches()) {
      return new Segment(file, Long.parseLong(closed.group(1)), Long.parseLong(closed.group(2)));
    }
    Matcher open = OPEN.matcher(file.getFileName().toString());
    return open.matches() && Files.size(file) > 0
        ? new Segment(file, Long.parseLong(open.group(1)), OPEN_END)
        : null;
  }

  /** One file of the log. The open one has no last index yet. */
  public record Segment(Path file, long first, long last) {
    boolean isOpen() {
      return last == OPEN_END;
    }

    /** Checks that its entries up to an index are there and intact. Returns the bytes read. */
    long verify(long upTo) {
      return LogSegmentVerifier.verify(file, Math.min(last, upTo) - first + 1);
    }
  }
}
