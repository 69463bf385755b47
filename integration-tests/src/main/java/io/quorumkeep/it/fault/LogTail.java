// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import com.google.protobuf.CodedOutputStream;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** Follows the Raft log of a running node, like {@code tail -F}. Not safe for threads. */
final class LogTail {
  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");
  private static final long HEADER_BYTES = "RaftLog1".length();

  /** The open segment, and the one that may have been closed since the last read. */
  private static final int FOLLOWED_SEGMENTS = 2;

  private final NodeProcess node;

  /** By inode and first index, because closing a segment renames it. */
  private final Map<String, Long> offsets = new HashMap<>();

  LogTail(NodeProcess node) {
    this.node = node;
  }

  /** The entries that were written since the last call, in no particular order. */
  List<LogEntry> read() {
    List<LogEntry> entries = new ArrayList<>();
    RaftFiles.list(node, "current")
        .filter(file -> firstIndex(file) >= 0)
        .sorted(Comparator.comparingLong(LogTail::firstIndex).reversed())
        .limit(FOLLOWED_SEGMENTS)
        .forEach(file -> read(file, entries));
    return entries;
  }

  private void read(File segment, List<LogEntry> entries) {
    Path path = segment.toPath();
    try (InputStream file = new BufferedInputStream(Files.newInputStream(path))) {
      String key =
          Files.readAttributes(path, BasicFileAttributes.class).fileKey()
              + " "
              + firstIndex(segment);
      long offset = offsets.getOrDefault(key, HEADER_BYTES);
      file.skipNBytes(offset);
      CRC32C checksum = new CRC32C();
      InputStream checked = new CheckedInputStream(file, checksum);
      // The preallocated rest of a segment is zeros, which parse as an empty entry.
      for (LogEntryProto entry = LogEntryProto.parseDelimitedFrom(checked);
          entry != null && entry.getSerializedSize() > 0;
          entry = LogEntryProto.parseDelimitedFrom(checked)) {
        if (new DataInputStream(file).readInt() != (int) checksum.getValue()) {
          return;
        }
        checksum.reset();
        int size = entry.getSerializedSize();
        offset += CodedOutputStream.computeUInt32SizeNoTag(size) + size + Integer.BYTES;
        offsets.put(key, offset);
        entries.add(new LogEntry(entry));
      }
    } catch (IOException expected) {
      // An entry is half written, the segment was renamed, or the disk has lost power. The next
      // call continues after the last whole entry.
    }
  }

  private static long firstIndex(File file) {
    Matcher name = SEGMENT.matcher(file.getName());
    return name.matches() ? Long.parseLong(name.group(1)) : -1;
  }
}
