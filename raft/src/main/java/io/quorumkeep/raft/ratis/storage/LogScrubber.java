// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ratis.storage.LogSegmentInspector.Segment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Checks the committed entries in the log files of a running member. Ratis renames and deletes
 * files meanwhile, so a finding counts only if it repeats with a new listing.
 *
 * @param durable the last index that is committed and flushed here
 * @param snapshot the last index in the newest snapshot
 */
public record LogScrubber(Path current, LongSupplier durable, LongSupplier snapshot) {
  private static final int ATTEMPTS = 3;

  /**
   * Reads each file once.
   *
   * @throws ReplicaFaultException if one is damaged or missing
   */
  public void run(LongConsumer pace) {
    for (Segment segment : confirmed(this::listWithoutGap)) {
      pace.accept(verifyFileOf(segment.first()));
    }
  }

  /** Checks the file that holds an entry, if there is one, and returns the bytes read. */
  private long verifyFileOf(long index) {
    return confirmed(() -> {
      long end = durable.getAsLong();
      // After a snapshot from the leader, the open file may end before it.
      boolean reachesEnd = end > snapshot.getAsLong();
      return list().stream()
          .filter(each -> each.first() <= index && index <= Math.min(each.last(), end))
          .filter(each -> reachesEnd || !each.isOpen())
          .mapToLong(each -> each.verify(end))
          .sum();
    });
  }

  private List<Segment> listWithoutGap() {
    long end = durable.getAsLong();
    List<Segment> segments = list();
    long covered = snapshot.getAsLong();
    for (Segment segment : segments) {
      if (segment.first() <= covered + 1) {
        covered = Math.max(covered, segment.last());
      }
    }
    if (covered < end) {
      throw ReplicaFaultException.damaged(
          "the log file with entry " + (covered + 1) + " is missing from " + current);
    }
    return segments;
  }

  private List<Segment> list() {
    try {
      return LogSegmentInspector.in(current).segments();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list " + current, e);
    }
  }

  private static <T> T confirmed(Supplier<T> check) {
    for (int attempt = 1; ; attempt++) {
      try {
        return check.get();
      } catch (ReplicaFaultException | UncheckedIOException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
