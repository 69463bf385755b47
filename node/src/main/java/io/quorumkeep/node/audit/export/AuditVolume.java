// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps audit files from filling their volume, which by default also holds the log and the store. A
 * node halts on a full volume, and its successor as leader would then write the same records.
 */
public record AuditVolume(
    Path file, FileRotationLimits limits, LongSupplier totalBytes, LongSupplier freeBytes) {
  private static final Logger LOG = LoggerFactory.getLogger(AuditVolume.class);
  private static final long MAX_RESERVE = 4L << 30;
  private static final long MAX_FLOOR = 512L << 20;
  private static final int FILES_PER_VOLUME = 16;
  private static final Duration WARNING_PERIOD = Duration.ofDays(7);

  public static AuditVolume of(Path file, FileRotationLimits limits) {
    File directory = file.toAbsolutePath().resolveSibling(".").toFile();
    return new AuditVolume(
        file.toAbsolutePath(), limits, directory::getTotalSpace, directory::getUsableSpace);
  }

  /** Whether the current file must end early, because only a rotated one can make room. */
  boolean isTooLarge(long length) {
    long total = totalBytes.getAsLong();
    return mayDelete() && total > 0 && length > total / FILES_PER_VOLUME;
  }

  private boolean mayDelete() {
    return limits.bytes() > 0 && limits.files() > 0;
  }

  private boolean isShort() {
    return mayDelete() && freeBytes.getAsLong() < Math.min(MAX_RESERVE, totalBytes.getAsLong() / 4);
  }

  /**
   * Deletes the oldest rotated files while space is short. A few small ones are not the cause, and
   * stay.
   */
  public void makeRoom() throws IOException {
    if (!isShort()) {
      return;
    }
    List<Path> ended = RotatedFiles.oldestFirst(file);
    long kept = bytesOf(ended);
    for (Path old : ended) {
      if (!isShort() || kept <= totalBytes.getAsLong() / FILES_PER_VOLUME) {
        return;
      }
      kept -= old.toFile().length();
      drop(old);
    }
  }

  /**
   * Release 0.4 let audit files fill their volume, which keeps the node from starting. This
   * compresses those that may not be deleted: the current file, and with some limits the rotated
   * ones too. Call it before the sink is open.
   *
   * @param beforeCompressing frees a few blocks for the first piece, in case the volume has none
   */
  public void compressIfFull(Runnable beforeCompressing) throws IOException {
    InPlaceCompression compression = new InPlaceCompression(file, freeBytes);
    if (!compression.isUnfinished() && !isFilledByKeptFiles()) {
      return;
    }
    LOG.warn(
        "audit files fill their volume: compressing them into {}.until-*.gz. Collect and remove"
            + " those files, because the node never deletes them",
        file);
    beforeCompressing.run();
    try {
      if (compression.isUnfinished()) {
        compression.finish();
      }
      for (Path rotated : keptRotatedFiles()) {
        if (isFilledByKeptFiles()) {
          compression.compressRotated(rotated);
        }
      }
      if (isFilledByKeptFiles()) {
        compression.compressCurrent();
      }
    } catch (SinkException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private boolean isFilledByKeptFiles() throws IOException {
    return (isShort() || isFull())
        && file.toFile().length() + bytesOf(keptRotatedFiles()) > totalBytes.getAsLong() / 4;
  }

  private List<Path> keptRotatedFiles() throws IOException {
    return mayDelete() ? List.of() : RotatedFiles.oldestFirst(file);
  }

  private static long bytesOf(List<Path> files) {
    return files.stream().mapToLong(each -> each.toFile().length()).sum();
  }

  private boolean isFull() {
    return freeBytes.getAsLong() < Math.min(MAX_FLOOR, totalBytes.getAsLong() / 8);
  }

  private void drop(Path old) throws IOException {
    LOG.warn(
        "deleting {} before audit.file.maxFiles is reached, because the volume is nearly full",
        old);
    Files.deleteIfExists(old);
    Files.write(notice(), String.valueOf(old.getFileName()).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Throws rather than take the last space. The records then wait in the outbox, where they are
   * smaller.
   */
  void requireRoom() throws IOException {
    makeRoom();
    long free = freeBytes.getAsLong();
    if (isFull()) {
      throw new IOException(
          "only " + (free >> 20) + " MiB are free; move audit files away, or grow the volume");
    }
  }

  /** Empty unless a file was deleted early in the last days. */
  public Optional<String> warning(Instant now) {
    Instant at = Instant.ofEpochMilli(notice().toFile().lastModified());
    return now.isAfter(at.plus(WARNING_PERIOD))
        ? Optional.empty()
        : Optional.of(
            "audit files were deleted for lack of space, last at "
                + at
                + "; collect them sooner, grow the volume, or publish to Kafka");
  }

  /** Hidden, so that no collector takes it for an audit file. */
  private Path notice() {
    return file.resolveSibling(".audit-files-dropped");
  }
}
