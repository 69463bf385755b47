// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A fault that fails or blocks a node's system calls below its data directory. It lasts until it is
 * closed, across restarts. A node can have one at a time.
 */
public final class FaultyDisk implements AutoCloseable {
  // The layout of the control file, as in faulty-disk.c.
  private static final int MODE = 0;
  private static final int HITS = 4;
  private static final int PREFIX = 8;
  private static final int SIZE = PREFIX + 4096;

  /** How the disk misbehaves. */
  public enum Mode {
    /** Fsync returns EIO. */
    FSYNC_FAILS(1),
    /** Fsync blocks until the fault is closed. */
    FSYNC_HANGS(2),
    /** Writes return ENOSPC. */
    FULL(3),
    /** Writes return EIO. */
    WRITE_FAILS(4),
    /** Fsync reports success and does nothing. */
    FSYNC_LIES(5);

    private final int code;

    Mode(int code) {
      this.code = code;
    }
  }

  private final MappedByteBuffer control;

  private FaultyDisk(MappedByteBuffer control) {
    this.control = control;
  }

  /**
   * Has the nodes preload the library that injects the faults.
   *
   * @throws IllegalStateException if there is no C compiler
   */
  public static ClusterOptions under(ClusterOptions options) {
    return NativeTools.preload(
        options, NativeTools.compile("faulty-disk", "-shared", "-fPIC", "-ldl"));
  }

  /** Injects a fault into all files of a node that was started {@link #under} the library. */
  public static FaultyDisk inject(NodeProcess node, Mode mode) {
    return inject(node, mode, "");
  }

  /** As above, for paths in the data directory that start with {@code prefix}. */
  public static FaultyDisk inject(NodeProcess node, Mode mode, String prefix) {
    Path file = node.directory().resolve("disk-fault");
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      MappedByteBuffer control = channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE);
      String path = node.data().toRealPath().resolve(prefix) + "\0";
      control
          .order(ByteOrder.nativeOrder())
          .putInt(HITS, 0)
          .put(PREFIX, path.getBytes(StandardCharsets.UTF_8));
      VarHandle.fullFence();
      control.putInt(MODE, mode.code);
      return new FaultyDisk(control);
    } catch (IOException e) {
      throw new UncheckedIOException(node + " was not started with FaultyDisk.under", e);
    }
  }

  /** How many system calls have failed or blocked. */
  public int hits() {
    VarHandle.fullFence();
    return control.getInt(HITS);
  }

  @Override
  public void close() {
    control.putInt(MODE, 0);
  }
}
