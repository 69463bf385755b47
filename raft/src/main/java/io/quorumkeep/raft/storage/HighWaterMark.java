// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.storage;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The highest log position that this node knows to be committed and to be in its own log.
 *
 * <p>It is written after each apply, which survives the death of the process, and forced to disk at
 * least once a second, which bounds what a power cut can hide. It only rises.
 *
 * <p>The file has two slots of 512 bytes, a sector each, written in turn, so a torn write leaves
 * the other one. A slot is, big-endian: magic (8 bytes), sequence (8), term (8), index (8), CRC-32C
 * of the bytes before (4).
 */
public final class HighWaterMark implements AutoCloseable {
  public static final String FILE_NAME = "high-water-mark";

  private static final Logger LOG = LoggerFactory.getLogger(HighWaterMark.class);
  private static final long MAGIC = 0x514b_4857_4d31_0a00L;
  private static final int SLOT_BYTES = 512;
  private static final int CRC_OFFSET = 32;
  private static final int USED_BYTES = 36;
  private static final Duration FORCE_INTERVAL = Duration.ofMillis(500);

  private final Path file;
  private final FileChannel channel;
  private final ScheduledExecutorService forcer;
  private final ByteBuffer slot = ByteBuffer.allocateDirect(SLOT_BYTES);
  private long sequence;
  private volatile LogPosition position;
  private volatile boolean dirty;

  private HighWaterMark(Path file, FileChannel channel, Slot last) {
    this.file = file;
    this.channel = channel;
    this.sequence = last.sequence();
    this.position = last.position();
    this.forcer =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("high-water-mark"));
  }

  /**
   * Opens the mark.
   *
   * @param logExists whether this node has a log; then the mark must exist, too
   * @param haltPolicy is called if an fsync fails: a retry could succeed without writing anything
   * @throws ReplicaFaultException if the mark is missing or damaged beside a log
   */
  public static HighWaterMark open(Path file, boolean logExists, HaltPolicy haltPolicy) {
    try {
      // A power cut during the first start can leave an empty file.
      boolean fresh = !logExists && (Files.notExists(file) || Files.size(file) == 0);
      Slot last = fresh ? Slot.EMPTY : newest(file);
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      HighWaterMark mark = new HighWaterMark(file, channel, last);
      if (fresh) {
        mark.initialize();
      }
      long millis = FORCE_INTERVAL.toMillis();
      ScheduledFuture<?> unused =
          mark.forcer.scheduleWithFixedDelay(
              () -> mark.forceOrHalt(haltPolicy), millis, millis, TimeUnit.MILLISECONDS);
      return mark;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open the high-water mark " + file, e);
    }
  }

  private void initialize() throws IOException {
    try {
      writeBothSlots();
      Fsync.forceWithName(file);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Reads the file, and rewrites it from memory if a slot is damaged.
   *
   * @throws ReplicaFaultException if it is missing
   */
  public synchronized void scrub() throws IOException {
    if (read(file).contains(Slot.EMPTY)) {
      LOG.error("the high-water mark {} was damaged on disk; rewriting it", file);
      writeBothSlots();
    }
  }

  private void writeBothSlots() throws IOException {
    write(position);
    write(position);
  }

  /** Reads a stopped node's mark. Returns {@link LogPosition#NONE} if it is missing or corrupt. */
  public static LogPosition peek(Path file) {
    try {
      return Collections.max(read(file).stream().map(Slot::position).toList());
    } catch (ReplicaFaultException e) {
      return LogPosition.NONE;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the high-water mark " + file, e);
    }
  }

  public Path file() {
    return file;
  }

  public LogPosition position() {
    return position;
  }

  /** Raises the mark; a position at or below it changes nothing. */
  public synchronized void raise(LogPosition to) {
    if (to.index() <= position.index()) {
      return;
    }
    try {
      write(to);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the high-water mark " + file, e);
    }
  }

  @Override
  public void close() {
    // An interrupt would close the channel.
    forcer.shutdown();
    try (channel) {
      channel.force(false);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the high-water mark " + file, e);
    }
  }

  private void write(LogPosition to) throws IOException {
    long next = sequence + 1;
    slot.clear();
    slot.putLong(MAGIC).putLong(next).putLong(to.term()).putLong(to.index());
    slot.putInt(crc(slot.duplicate().flip()));
    slot.flip();
    long start = (next & 1) * SLOT_BYTES;
    while (slot.hasRemaining()) {
      channel.write(slot, start + slot.position());
    }
    sequence = next;
    position = to;
    dirty = true;
  }

  private void forceOrHalt(HaltPolicy haltPolicy) {
    if (!dirty) {
      return;
    }
    try {
      dirty = false;
      channel.force(false);
    } catch (IOException e) {
      if (!forcer.isShutdown()) {
        haltPolicy.halt("syncing the high-water mark " + file, e);
      }
    }
  }

  private static Slot newest(Path file) throws IOException {
    Slot last = Collections.max(read(file), Comparator.comparingLong(Slot::sequence));
    if (last.sequence() == 0) {
      throw ReplicaFaultException.damaged(
          "the high-water mark "
              + file
              + " is damaged, so nothing shows how far the log must reach");
    }
    return last;
  }

  private static List<Slot> read(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      return List.of(readSlot(channel, 0), readSlot(channel, SLOT_BYTES));
    } catch (NoSuchFileException e) {
      throw ReplicaFaultException.damaged(
          "the high-water mark " + file + " is missing although there is a log beside it", e);
    }
  }

  private static Slot readSlot(FileChannel channel, long start) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(USED_BYTES);
    int read = 0;
    while (bytes.hasRemaining() && read >= 0) {
      read = channel.read(bytes, start + bytes.position());
    }
    bytes.flip();
    if (bytes.remaining() < USED_BYTES
        || bytes.getLong(0) != MAGIC
        || bytes.getInt(CRC_OFFSET) != crc(bytes.duplicate().limit(CRC_OFFSET))) {
      return Slot.EMPTY;
    }
    return new Slot(bytes.getLong(8), new LogPosition(bytes.getLong(16), bytes.getLong(24)));
  }

  private static int crc(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  private record Slot(long sequence, LogPosition position) {
    static final Slot EMPTY = new Slot(0, LogPosition.NONE);
  }
}
