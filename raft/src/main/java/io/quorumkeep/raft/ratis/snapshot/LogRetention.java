// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much of the log stays although a snapshot holds it: a little for members that were away for a
 * moment, and more for one that is getting a snapshot, or it would need the next one at once.
 *
 * @param current where the log files are
 */
record LogRetention(Path current) {
  /** So many of the files that are full stay always. */
  private static final int LEAST_FILES = 4;

  private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");

  /**
   * Up to which entry the log may go; -1 if all of it stays.
   *
   * @param snapshot the last entry in a snapshot of this node
   * @param sent the last entry in a snapshot that another member is getting; or the same
   * @param mostBytes stay for that member. With more to catch up on, a new snapshot is faster
   */
  long endOfRest(long snapshot, long sent, long mostBytes) throws IOException {
    long keptBytes = 0;
    int keptFiles = 0;
    for (LogFile file : newestFirst()) {
      // Ratis must find the last entry in the snapshot, to go on after it.
      boolean isNeeded = file.last() >= sent && sent < snapshot && keptBytes < mostBytes;
      if (file.last() <= snapshot && keptFiles >= LEAST_FILES && !isNeeded) {
        return file.last();
      }
      keptBytes += file.bytes();
      keptFiles++;
    }
    return -1;
  }

  /** The file that is being written does not count. */
  private List<LogFile> newestFirst() throws IOException {
    List<LogFile> files = new ArrayList<>();
    for (Path file : SnapshotStore.list(current)) {
      Matcher closed = CLOSED.matcher(file.getFileName().toString());
      if (closed.matches()) {
        files.add(new LogFile(Long.parseLong(closed.group(2)), file.toFile().length()));
      }
    }
    files.sort(Comparator.comparingLong(LogFile::last).reversed());
    return files;
  }

  private record LogFile(long last, long bytes) {}
}
