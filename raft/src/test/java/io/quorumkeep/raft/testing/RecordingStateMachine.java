// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.testing;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedStateMachine;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps every entry in memory, where it outlives the member that feeds it, as a store on disk would
 * outlive the process. Fails on purpose on request.
 */
public final class RecordingStateMachine implements ReplicatedStateMachine {
  private static final String FILE = "entries";

  /** What became of this member, in order. */
  private final List<Role> roles = new CopyOnWriteArrayList<>();

  private final List<ByteString> entries = new ArrayList<>();
  private final AtomicInteger checkpoints = new AtomicInteger();
  private boolean held;
  private volatile boolean corruptFiles;
  private LogPosition applied = LogPosition.NONE;
  private int applies;
  private int restores;
  private @Nullable ByteString poison;
  private @Nullable ByteString hang;
  private long appliedAtNanos;
  private long ballastBytes;

  @Override
  public synchronized LogPosition applied() {
    return applied;
  }

  @Override
  public synchronized void apply(LogPosition position, ByteString entry) {
    if (position.index() <= applied.index()) {
      throw new IllegalStateException("applied twice: " + position);
    }
    hangWhile(entry);
    if (entry.equals(poison)) {
      throw new IllegalStateException("poison at " + position);
    }
    entries.add(entry);
    applied = position;
    applies++;
    appliedAtNanos = System.nanoTime();
  }

  @Override
  public LogPosition checkpoint(Path directory) {
    awaitCheckpoints();
    return write(directory);
  }

  private synchronized LogPosition write(Path directory) {
    try {
      Files.createDirectory(directory);
      try (DataOutputStream out =
          new DataOutputStream(
              new BufferedOutputStream(Files.newOutputStream(directory.resolve(FILE))))) {
        out.writeLong(applied.term());
        out.writeLong(applied.index());
        out.writeInt(entries.size());
        for (ByteString entry : entries) {
          out.writeInt(entry.size());
          entry.writeTo(out);
        }
      }
      try (RandomAccessFile ballast =
          new RandomAccessFile(directory.resolve("ballast").toFile(), "rw")) {
        ballast.setLength(ballastBytes);
      }
      return applied;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a checkpoint", e);
    }
  }

  @Override
  public synchronized void restore(Path directory) {
    try (DataInputStream in = new DataInputStream(Files.newInputStream(directory.resolve(FILE)))) {
      applied = new LogPosition(in.readLong(), in.readLong());
      entries.clear();
      int count = in.readInt();
      for (int i = 0; i < count; i++) {
        entries.add(ByteString.copyFrom(in.readNBytes(in.readInt())));
      }
      restores++;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a checkpoint", e);
    }
  }

  @Override
  public void verifyFile(Path file) {
    if (corruptFiles) {
      throw ReplicaFaultException.damaged(file + " has a corrupt block");
    }
  }

  /** From now on, every file of a checkpoint fails its block checks. */
  public void findCorruptFiles() {
    corruptFiles = true;
  }

  @Override
  public void role(Role role, long term) {
    roles.add(role);
  }

  /** From now on, snapshots have so many bytes more than the entries need. */
  public synchronized void ballast(long bytes) {
    ballastBytes = bytes;
  }

  /** All entries, in order. */
  public synchronized List<ByteString> entries() {
    return List.copyOf(entries);
  }

  /** How often {@link #apply} was called, since it was made. */
  public synchronized int applies() {
    return applies;
  }

  /** How often {@link #restore} was called. */
  public synchronized int restores() {
    return restores;
  }

  /** When the last entry was applied, by {@link System#nanoTime}. */
  public synchronized long appliedAtNanos() {
    return appliedAtNanos;
  }

  public List<Role> roles() {
    return List.copyOf(roles);
  }

  /** From now on, a checkpoint does not begin until this is called again with false. */
  public void holdCheckpoints(boolean hold) {
    synchronized (checkpoints) {
      held = hold;
      checkpoints.notifyAll();
    }
  }

  /** How many checkpoints were asked for. */
  public int checkpoints() {
    return checkpoints.get();
  }

  private void awaitCheckpoints() {
    synchronized (checkpoints) {
      checkpoints.incrementAndGet();
      try {
        while (held) {
          checkpoints.wait();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted before a checkpoint", e);
      }
    }
  }

  private synchronized void hangWhile(ByteString entry) {
    try {
      while (entry.equals(hang)) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while applying", e);
    }
  }

  /** From now on, applying this entry does not end until this is called with null. */
  public synchronized void hangOn(@Nullable ByteString entry) {
    hang = entry;
    notifyAll();
  }

  /** From now on, applying this entry fails. */
  public synchronized void failOn(ByteString entry) {
    poison = entry;
  }
}
