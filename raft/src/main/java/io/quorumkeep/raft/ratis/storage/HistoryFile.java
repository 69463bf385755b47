// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.PeerId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link TermHistory}, the {@link MemberNames}, and how far each member had come, across
 * restarts.
 *
 * <p>Two slots are written in turn, and all that they hold only grows, so a reader merges those
 * that are intact. Losing both weakens the detection of rollbacks and of former members, and harms
 * nothing else.
 */
public final class HistoryFile {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryFile.class);
  private static final int SLOTS = 2;
  private static final int SLOT_BYTES = 16 << 10;
  private static final int BODY_BYTES = SLOT_BYTES - Integer.BYTES;
  private static final int MAX_MEMBERS = 128;

  private final Path path;
  private final TermHistory terms = new TermHistory();
  private final MemberNames names = new MemberNames();
  private final Map<String, Long> progress = new ConcurrentSkipListMap<>();
  private byte[] saved = new byte[0];
  private int nextSlot;
  private boolean closed;

  private HistoryFile(Path path) {
    this.path = path;
  }

  /** Without a log, an existing file is left over from other data, and is overwritten. */
  public static HistoryFile open(Path directory, boolean hasLog) throws IOException {
    HistoryFile file = new HistoryFile(directory.resolve("history"));
    List<ByteBuffer> slots = hasLog ? file.readSlots() : List.of();
    slots.forEach(file::merge);
    if (slots.size() < SLOTS) {
      file.rewrite();
    }
    return file;
  }

  public TermHistory terms() {
    return terms;
  }

  public MemberNames names() {
    return names;
  }

  /** The last committed entry that a member is known to have had on disk; -1 if none. */
  public long progressOf(PeerId member) {
    return progress.getOrDefault(member.value(), -1L);
  }

  /** Notes the commit indexes that Ratis passes around, and saves what has changed. */
  public synchronized void update(RaftServer.Division division) throws IOException {
    if (closed) {
      return;
    }
    long own = division.getRaftLog().getLastCommittedIndex();
    for (CommitInfoProto commit : division.getCommitInfos()) {
      progress.merge(
          commit.getServer().getId().toStringUtf8(),
          Math.min(own, commit.getCommitIndex()),
          Math::max);
    }
    while (progress.size() > MAX_MEMBERS) {
      progress.remove(Collections.min(progress.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
    byte[] body = encode();
    if (!Arrays.equals(body, saved)) {
      write(body);
    }
  }

  /** Rewrites the file from memory if it is damaged. */
  public synchronized void scrub() throws IOException {
    if (!closed && readSlots().size() < SLOTS) {
      LOG.error("{} was damaged on disk; rewriting it", path);
      rewrite();
    }
  }

  /** Saves for the last time. */
  public synchronized void close(RaftServer.Division division) {
    try {
      update(division);
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot save {}", path, e);
    }
    closed = true;
  }

  private void rewrite() throws IOException {
    for (int slot = 0; slot < SLOTS; slot++) {
      write(encode());
    }
    Fsync.forceWithName(path);
  }

  private void write(byte[] body) throws IOException {
    try (RandomAccessFile out = new RandomAccessFile(path.toFile(), "rw")) {
      out.seek((long) nextSlot * SLOT_BYTES);
      out.write(ByteBuffer.allocate(SLOT_BYTES).put(body).putInt(Checksums.crc32c(body)).array());
      out.getFD().sync();
    }
    nextSlot = (nextSlot + 1) % SLOTS;
    saved = body;
  }

  private List<ByteBuffer> readSlots() throws IOException {
    ByteBuffer in = ByteBuffer.wrap(Files.notExists(path) ? new byte[0] : Files.readAllBytes(path));
    List<ByteBuffer> intact = new ArrayList<>();
    while (in.remaining() >= SLOT_BYTES) {
      byte[] body = new byte[BODY_BYTES];
      if (in.get(body).getInt() == Checksums.crc32c(body)) {
        intact.add(ByteBuffer.wrap(body));
      }
    }
    return intact;
  }

  private byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(BODY_BYTES);
    out.putInt(progress.size());
    progress.forEach(
        (name, index) -> out.put((byte) name.length()).put(name.getBytes(US_ASCII)).putLong(index));
    byte[] spans = terms.encode();
    out.putInt(spans.length).put(spans).put(names.encodeWithout(List.of()));
    return out.array();
  }

  private void merge(ByteBuffer in) {
    for (int left = in.getInt(); left > 0; left--) {
      byte[] name = new byte[in.get()];
      in.get(name);
      progress.merge(new String(name, US_ASCII), in.getLong(), Math::max);
    }
    int length = in.getInt();
    TermHistory.decode(in.slice(in.position(), length)).forEach(terms::record);
    // An older build has kept only the names of those whose progress it saw.
    if (!names.merge(in.position(in.position() + length))) {
      names.add(progress.keySet());
    }
  }
}
