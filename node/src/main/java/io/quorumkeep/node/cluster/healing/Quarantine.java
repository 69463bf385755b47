// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import io.quorumkeep.common.Fsync;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the log, snapshots and store of the last heal for diagnosis. Files are renamed, never
 * copied. The epoch file never goes here, because a second copy would outlive an erasure.
 */
public final class Quarantine {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final List<String> REPLICATED = List.of("store", "raft");
  private static final long RESERVE_BYTES = 1L << 30;

  private final Path data;
  private final Path directory;

  public Quarantine(Path data) {
    this.data = data;
    this.directory = data.resolve("quarantine");
  }

  public Path directory() {
    return directory;
  }

  /**
   * Moves the replicated data here, in place of that of an earlier fault. Can be repeated after a
   * crash.
   *
   * @param keep files that stay where they are, even if they were configured to be among the data
   */
  public synchronized void moveIn(ReplicaFault fault, List<Path> keep) {
    Path target = directory.resolve(Long.toString(fault.detectedAt().toEpochMilli()));
    try {
      if (!Files.exists(target)) {
        delete();
      }
      for (String name : REPLICATED) {
        if (Files.isDirectory(data.resolve(name))) {
          moveContents(data.resolve(name), Files.createDirectories(target.resolve(name)), keep);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot move the data to " + target, e);
    }
  }

  /** Deletes the quarantined files unless there is room for a second copy, and a reserve. */
  public synchronized void deleteIfShortOfSpace(long freeBytes) {
    if (Files.exists(directory) && freeBytes < sizeBytes() + RESERVE_BYTES) {
      LOG.warn("only {} MiB are free, so {} is not kept", freeBytes >> 20, directory);
      delete();
    }
  }

  /** Durably deletes the quarantined files, if there are any. */
  public synchronized void delete() {
    if (!Files.exists(directory)) {
      return;
    }
    try {
      deleteTree(directory);
      Fsync.force(data);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + directory, e);
    }
    LOG.info("deleted {}", directory);
  }

  private long sizeBytes() {
    try (Stream<Path> tree = Files.walk(directory)) {
      return tree.mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list " + directory, e);
    }
  }

  /** The directory itself stays, because it may be a mount point or a symbolic link. */
  private static void moveContents(Path from, Path to, List<Path> keep) throws IOException {
    try (Stream<Path> entries = Files.list(from)) {
      for (Path entry : entries.filter(each -> !stays(each, keep)).toList()) {
        try {
          Files.move(entry, to.resolve(entry.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
          LOG.warn("deleting {}, because it is on another file system than {}", entry, to);
          deleteTree(entry);
        }
      }
    }
    Fsync.force(to);
    Fsync.force(from);
  }

  /** Rotated files begin with the name of the file that they were. */
  private static boolean stays(Path entry, List<Path> keep) {
    Path path = entry.toAbsolutePath().normalize();
    return path.endsWith("lost+found")
        || keep.stream()
            .map(file -> file.toAbsolutePath().normalize())
            .anyMatch(file -> file.startsWith(path) || path.toString().startsWith(file + "."));
  }

  private static void deleteTree(Path root) throws IOException {
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
