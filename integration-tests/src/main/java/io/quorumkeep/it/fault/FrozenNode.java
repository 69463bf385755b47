// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * A fault that stops a node together with its monotonic clock, like a suspended VM. When it is
 * closed, the node continues, and none of its timeouts or leases has run out.
 */
public final class FrozenNode implements AutoCloseable {
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

  // As in frozen-clock.c.
  private static final int HIDDEN = 0;
  private static final int SLOW_SINCE = 8;
  private static final int SIZE = 16;
  private static final int SLOWDOWN = 5;

  private final NodeProcess node;
  private final long frozenAt = System.nanoTime();

  private FrozenNode(NodeProcess node) {
    this.node = node;
  }

  /**
   * Has the nodes preload the library that hides the time. Call this before {@link
   * FakeWallClocks#under}, whose library passes calls straight to the C library.
   *
   * @throws IllegalStateException if there is no C compiler
   */
  public static ClusterOptions under(ClusterOptions options) {
    return NativeTools.preload(
        options, NativeTools.compile("frozen-clock", "-shared", "-fPIC", "-ldl"));
  }

  /**
   * Freezes a node that was started {@link #under} the library.
   *
   * @throws IllegalStateException if it has exited
   */
  public static FrozenNode freeze(NodeProcess node) {
    node.pause();
    // Its clock would go backward if any time in which it still ran were hidden.
    Await.until(node + " has stopped", STOP_TIMEOUT, () -> isStopped(node));
    return new FrozenNode(node);
  }

  private static boolean isStopped(NodeProcess node) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(node.pid()), "stat"));
      return stat.startsWith(") T", stat.lastIndexOf(')'));
    } catch (IOException e) {
      throw new IllegalStateException(node + " has exited", e);
    }
  }

  /**
   * Lets the node continue with a clock that runs at a fifth of its speed, until it is frozen
   * again. On a busy machine, it can then still act before its first timeout.
   */
  public void closeWithSlowClock() {
    thaw(/* slow= */ true);
  }

  @Override
  public void close() {
    thaw(/* slow= */ false);
  }

  private void thaw(boolean slow) {
    Path file = node.directory().resolve("frozen-clock");
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      MappedByteBuffer control = channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE);
      long since = control.order(ByteOrder.nativeOrder()).getLong(SLOW_SINCE);
      long stoppedAt = since == 0 ? frozenAt : since + (frozenAt - since) / SLOWDOWN;
      long now = System.nanoTime();
      control.putLong(HIDDEN, control.getLong(HIDDEN) + now - stoppedAt);
      control.putLong(SLOW_SINCE, slow ? now : 0);
      VarHandle.fullFence();
    } catch (IOException e) {
      throw new UncheckedIOException(node + " was not started with FrozenNode.under", e);
    } finally {
      node.resume();
    }
  }
}
