// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis's directory {@code current}, with the vote and the log of this member.
 *
 * <p>Ratis 3.3.0 forces files, but never a directory. After a power cut, a file that it renamed can
 * have its old name or its old content: a member can vote twice in a term, and a log file can be
 * missing or be there twice. So this stands in for Ratis's own file of the vote, and forces the
 * directory before anything rests on a change in it.
 *
 * <p>Ratis can tell a term before it has persisted it. So this takes no vote back, and {@link
 * #awaitTerm} holds a reply until its term is durable.
 */
public final class RatisStorageDirectory implements RaftStorageMetadataFile, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RatisStorageDirectory.class);
  private static final long TIMEOUT_SECONDS = 30;
  private static final VarHandle HOLDER;
  private static final VarHandle FILE;

  static {
    try {
      Class<?> holder = Class.forName(RaftStorageImpl.class.getName() + "$MetaFile");
      MethodHandles.Lookup lookup = MethodHandles.lookup();
      HOLDER =
          MethodHandles.privateLookupIn(RaftStorageImpl.class, lookup)
              .findVarHandle(RaftStorageImpl.class, "metaFile", holder);
      FILE =
          MethodHandles.privateLookupIn(holder, lookup)
              .findVarHandle(holder, "ref", AtomicReference.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis stores votes differently", e);
    }
  }

  private final Path group;
  private final Path directory;
  private final Consumer<Path> force;
  private final HaltPolicy haltPolicy;
  private volatile RaftStorageMetadata durable = RaftStorageMetadata.getDefault();

  private volatile @Nullable RaftConfiguration applied;

  private final VoteFile file;

  /** The log file that is written, open so that its number is given to no other file. */
  private @Nullable FileChannel log;

  private @Nullable Path logName;
  private @Nullable Object logNumber;

  /**
   * The directory of a member.
   *
   * @param group Ratis's directory of the group
   * @param force makes all changes in a directory durable
   * @param haltPolicy is called if that fails for a vote: a member must not forget it
   */
  public RatisStorageDirectory(Path group, Consumer<Path> force, HaltPolicy haltPolicy) {
    this.group = group;
    this.directory = group.resolve("current");
    this.file = VoteFile.in(directory);
    this.force = force;
    this.haltPolicy = haltPolicy;
  }

  /** Makes durable what is there, and takes the place of Ratis's own file of the vote. */
  @SuppressWarnings("unchecked")
  public synchronized void open(RaftStorage storage) throws IOException {
    durable = storage.getMetadataFile().getMetadata();
    applied = ((RaftStorageImpl) storage).readRaftConfiguration();
    if (!file.holds(durable)) {
      file.write(durable);
    }
    // Ratis takes all that it reads for durable, but a killed process may not have fsynced it.
    Path newest = LogSegmentInspector.in(directory).newest();
    if (newest != null) {
      Fsync.force(newest);
    }
    force();
    ((AtomicReference<RaftStorageMetadataFile>) FILE.get(HOLDER.get(storage))).set(this);
  }

  @Override
  public RaftStorageMetadata getMetadata() {
    return durable;
  }

  /** Returns when the term and the vote are durable, or later ones are. */
  @Override
  public synchronized void persist(RaftStorageMetadata next) throws IOException {
    if (next.equals(durable) || next.getTerm() < durable.getTerm()) {
      return;
    }
    if (next.getTerm() == durable.getTerm() && !durable.getVotedFor().toString().isEmpty()) {
      throw new IOException("this member has voted differently: " + durable + ", not " + next);
    }
    try {
      file.write(next);
      force.accept(directory);
    } catch (IOException | RuntimeException e) {
      haltPolicy.halt("making a vote durable", e);
      throw new IOException("cannot make a vote durable", e);
    }
    durable = next;
    notifyAll();
  }

  /** Checks what Ratis is about to read. {@code last} is the last entry of this member. */
  public void verify(LogPosition last) throws IOException {
    file.verify(last);
    if (last.index() < 0 || LogSegmentInspector.in(directory).first() == 0) {
      ConfigurationFile.in(directory).discardFailedFirstWrite();
    }
    ConfigurationFile.in(directory).repair();
    LogSegmentInspector.in(directory).verifyClosed();
  }

  /** Checks the metadata of a running member. The vote is in memory, so it can be rewritten. */
  public synchronized void scrub() throws IOException {
    ConfigurationFile.in(directory).repair();
    if (!file.holds(durable)) {
      LOG.error("{} was damaged on disk; rewriting it", file.path());
      file.write(durable);
      force.accept(directory);
    }
  }

  /** Makes the list of members durable. Ratis has just tried to write it. */
  public synchronized void persistConfiguration(LogEntryProto entry) throws IOException {
    ConfigurationFile.in(directory).write(entry);
    force();
    RaftConfiguration before = applied;
    // After a restart, older ones are applied again.
    if (before == null || before.getLogEntryIndex() <= entry.getIndex()) {
      applied = LogProtoUtils.toRaftConfiguration(entry);
    }
  }

  /** The latest list of members that was made durable; null if there is none. */
  public @Nullable RaftConfiguration appliedConfiguration() {
    return applied;
  }

  /** Waits until a term is durable, before another member hears of it. */
  public void awaitTerm(long term) {
    if (term > durable.getTerm()) {
      awaitLaterTerm(term);
    }
  }

  private synchronized void awaitLaterTerm(long term) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    try {
      while (term > durable.getTerm()) {
        long left = end - System.nanoTime();
        if (left <= 0) {
          throw new IllegalStateException("term " + term + " was not persisted");
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted before term " + term + " was durable", e);
    }
  }

  /**
   * Makes the names of the log files durable, if one was begun, ended or cut off since the last
   * call. The thread that writes the log calls this before entries count.
   */
  public void settleLog() throws IOException {
    if (logName != null && Objects.equals(logNumber, number(logName))) {
      return;
    }
    force();
    close();
    Path newest = LogSegmentInspector.in(directory).newest();
    if (newest != null) {
      log = FileChannel.open(newest);
      logName = newest;
      logNumber = number(newest);
    }
  }

  /** Makes all changes durable here and in the two directories around it. */
  void force() {
    force.accept(group.resolveSibling("."));
    force.accept(group);
    force.accept(directory);
  }

  private static @Nullable Object number(Path file) throws IOException {
    try {
      return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  @Override
  public void close() throws IOException {
    if (log != null) {
      log.close();
    }
  }
}
