// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import io.quorumkeep.dev.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** An ext4 file system in a sparse file, whose power can be cut. Mounting it needs root. */
public final class DiskImage implements AutoCloseable {
  /** No periodic journal commit and no implicit flush on rename: only fsync can be relied on. */
  private static final String MOUNT_OPTIONS = "loop,commit=600,noauto_da_alloc,noinit_itable";

  private static final Duration UNMOUNT_TIMEOUT = Duration.ofMinutes(1);

  private final Path image;
  private final Path mountPoint;
  private final Path powerCut = NativeTools.compile("power-cut");
  private boolean mounted;

  private DiskImage(Path image, Path mountPoint) {
    this.image = image;
    this.mountPoint = mountPoint;
  }

  /**
   * Creates an image next to {@code mountPoint}, and mounts it there. Neither may exist yet.
   *
   * @throws IllegalStateException if this user or machine cannot do that
   */
  public static DiskImage create(Path mountPoint) throws IOException {
    Path directory = Files.createDirectory(mountPoint).toRealPath();
    Path image = Files.createFile(Path.of(directory + ".ext4"));
    DiskImage disk = new DiskImage(image, directory);
    NativeTools.run("/sbin/mkfs.ext4", "-q", "-E", "lazy_journal_init", image.toString(), "4G");
    disk.mount();
    return disk;
  }

  /** Drops everything that was not synced. The processes that used the disk must have ended. */
  public synchronized void cutPower() {
    if (!mounted) {
      throw new IllegalStateException(image + " is not mounted");
    }
    NativeTools.run(powerCut.toString(), mountPoint.toString(), image.toString());
    // A tripwire may have a file open for a moment.
    Await.until(mountPoint + " is unmounted", UNMOUNT_TIMEOUT, this::tryUnmount);
    mounted = false;
    mount();
  }

  private boolean tryUnmount() {
    try {
      NativeTools.run("umount", mountPoint.toString());
      return true;
    } catch (IllegalStateException e) {
      if (String.valueOf(e.getMessage()).contains("busy")) {
        return false;
      }
      throw e;
    }
  }

  /** Throws {@link IllegalStateException} unless a power cut drops exactly the unsynced data. */
  public void selfTest() throws IOException {
    Path file = mountPoint.resolve("self-test");
    Files.writeString(file, "synced", StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
    Files.writeString(file, " and unsynced", StandardOpenOption.APPEND);
    cutPower();
    String left = Files.readString(file);
    Files.delete(file);
    if (!left.equals("synced")) {
      throw new IllegalStateException("a power cut left \"" + left + "\" on the disk");
    }
  }

  private void mount() {
    NativeTools.run(
        "mount", "-t", "ext4", "-o", MOUNT_OPTIONS, image.toString(), mountPoint.toString());
    mounted = true;
  }

  /** Unmounts the image, even if a process still uses it. The image file stays. */
  @Override
  public synchronized void close() {
    if (mounted) {
      NativeTools.run("umount", "--lazy", mountPoint.toString());
      mounted = false;
    }
  }
}
