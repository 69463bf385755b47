// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.file;

import io.quorumkeep.common.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts a stream in blocks, on a few threads. Each of them reads a block, converts it, waits
 * until the blocks before it are written, and writes the result. So the threads share all of the
 * work, and the memory that they need does not depend on the length.
 */
final class ParallelBlockProcessor {
  private static final int MOST_THREADS = 4;
  private static final int END = -1;

  private final Object reading = new Object();
  private final InputStream in;
  private final OutputStream out;
  private final int blockBytes;
  private final LongConsumer progress;

  // Under the lock of reading.
  private long blocks;
  private int firstOfNext;

  // Under the lock of this.
  private long turn;
  private long bytes;
  private @Nullable Throwable failure;

  /**
   * Blocks of a stream.
   *
   * @param blockBytes of each but the last, which may be shorter
   * @param progress is told how many bytes were read for what is written; by one thread at a time
   */
  ParallelBlockProcessor(InputStream in, OutputStream out, int blockBytes, LongConsumer progress) {
    this.in = in;
    this.out = out;
    this.blockBytes = blockBytes;
    this.progress = progress;
  }

  /**
   * Reads all, and writes what becomes of it. Afterwards nobody touches the streams any more.
   *
   * @param conversions makes one for each thread
   */
  void convert(Supplier<Conversion> conversions) throws IOException {
    List<Thread> others = new ArrayList<>();
    for (int i = 1; i < Math.min(MOST_THREADS, Runtime.getRuntime().availableProcessors()); i++) {
      Thread other = DaemonThreads.create("quorumkeep-file-" + i, () -> work(conversions));
      other.start();
      others.add(other);
    }
    work(conversions);
    others.forEach(ParallelBlockProcessor::awaitEnd);
    throwFailure();
  }

  private void work(Supplier<Conversion> conversions) {
    try {
      Conversion conversion = conversions.get();
      byte[] block = new byte[blockBytes];
      Read read = read(block);
      while (read != null && write(read, conversion.convert(read, block))) {
        read = read(block);
      }
    } catch (IOException | RuntimeException | Error e) {
      fail(e);
    }
  }

  /** Reads the next block, or returns null if there is none. An empty stream has an empty one. */
  private @Nullable Read read(byte[] block) throws IOException {
    synchronized (reading) {
      if (firstOfNext == END) {
        return null;
      }
      int known = 0;
      if (blocks > 0) {
        block[0] = (byte) firstOfNext;
        known = 1;
      }
      int length = known + in.readNBytes(block, known, block.length - known);
      firstOfNext = length < block.length ? END : in.read();
      return new Read(blocks++, length, firstOfNext == END);
    }
  }

  /** Writes when all before it is written. Returns false if the work has failed meanwhile. */
  private synchronized boolean write(Read read, ByteBuffer result) throws IOException {
    while (turn != read.number() && failure == null) {
      try {
        wait();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while converting a file");
      }
    }
    if (failure != null) {
      return false;
    }
    out.write(result.array(), result.arrayOffset(), result.remaining());
    bytes += read.length();
    progress.accept(bytes);
    turn++;
    notifyAll();
    return true;
  }

  private synchronized void fail(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
    notifyAll();
  }

  private synchronized void throwFailure() throws IOException {
    if (failure instanceof IOException e) {
      throw e;
    }
    if (failure instanceof Error e) {
      throw e;
    }
    if (failure != null) {
      throw (RuntimeException) failure;
    }
  }

  private static void awaitEnd(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * What was read.
   *
   * @param number of the block, from 0 on
   */
  record Read(long number, int length, boolean last) {}

  /** What one thread does with its blocks. */
  @FunctionalInterface
  interface Conversion {
    /**
     * Converts a block.
     *
     * @return has an array, and is no longer needed when the next call begins
     */
    ByteBuffer convert(Read read, byte[] block) throws IOException;
  }
}
