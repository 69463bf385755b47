// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.storage;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.StartRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes changes of directories durable, and knows file systems on which nothing is. */
public final class DurableDirectories {
  private static final Logger LOG = LoggerFactory.getLogger(DurableDirectories.class);
  private static final Path MOUNTS = Path.of("/proc/self/mounts");
  private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs", "rootfs");

  private DurableDirectories() {}

  /**
   * Refuses a directory whose file system forgets everything in a power cut.
   *
   * @param allowNonDurable warn instead of refusing
   * @throws StartRefusedException naming the directory and the reason
   */
  public static void require(Path directory, boolean allowNonDurable) {
    Optional<String> complaint = complaint(directory);
    if (complaint.isPresent() && !allowNonDurable) {
      throw new StartRefusedException(
          complaint.get()
              + ". This node would lose its vote and the entries it acknowledged. Put the"
              + " directory on a disk. For testing, set raft.allowNonDurableDirectories to true");
    }
    if (complaint.isPresent()) {
      LOG.warn("{}", complaint.get());
    }
  }

  /** Why nothing in a directory is durable, or empty if no reason is known. */
  public static Optional<String> complaint(Path directory) {
    try {
      return reason(directory.toRealPath(), Files.readAllLines(MOUNTS))
          .map(reason ->
              "data in " + directory + " would not survive a power failure: it is " + reason);
    } catch (IOException | InvalidPathException e) {
      LOG.warn("cannot determine the file system of {}", directory, e);
      return Optional.empty();
    }
  }

  /** Forces the entries of a directory to disk. */
  public static void force(Path directory) {
    try {
      Fsync.force(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot fsync the directory " + directory, e);
    }
  }

  /** Forces the entries of a directory and of all directories in it. */
  public static void forceAll(Path directory) {
    try (Stream<Path> tree = Files.walk(directory)) {
      tree.filter(Files::isDirectory).forEach(DurableDirectories::force);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list " + directory, e);
    }
  }

  /**
   * Why a file system forgets, or empty if it does not.
   *
   * @param directory without symbolic links
   * @param mounts lines of the kernel: device, mount point, type, options
   */
  static Optional<String> reason(Path directory, List<String> mounts) {
    List<String> mount = List.of("", "/", "", "");
    for (String line : mounts) {
      List<String> fields = Arrays.asList(line.split(" ", -1));
      if (directory.startsWith(path(fields.get(1)))
          && path(fields.get(1)).getNameCount() >= path(mount.get(1)).getNameCount()) {
        mount = fields;
      }
    }
    String device = mount.get(0);
    String type = mount.get(2);
    if (IN_MEMORY.contains(type)) {
      return Optional.of("in memory (" + type + ")");
    }
    if (device.startsWith("/dev/ram") || device.startsWith("/dev/zram")) {
      return Optional.of("in memory (" + device + ")");
    }
    List<String> options = Arrays.asList(mount.get(3).split(",", -1));
    if (type.equals("overlay") && options.contains("volatile")) {
      return Optional.of("on an overlay that is mounted volatile");
    }
    return Optional.empty();
  }

  /** The kernel writes a space as {@code \040}. */
  private static Path path(String mountPoint) {
    return Path.of(mountPoint.replace("\\040", " "));
  }
}
