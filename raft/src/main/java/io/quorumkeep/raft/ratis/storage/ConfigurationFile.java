// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.ReplicaFaultException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis's {@code raft-meta.conf}, the log entry that lists the members. Ratis writes it without a
 * checksum, so one is put in front, as a protobuf field that Ratis skips.
 *
 * <p>Ratis only logs a failed write, and on a full disk it replaces the file with an empty one. So
 * the file has a copy, which is durable before the entry counts as applied.
 */
public record ConfigurationFile(Path path) {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigurationFile.class);

  /** Field 1000, of type fixed32. */
  private static final short TAG = (short) 0xc53e;

  private static final int PREFIX_BYTES = Short.BYTES + Integer.BYTES;

  public static ConfigurationFile in(Path current) {
    return new ConfigurationFile(current.resolve("raft-meta.conf"));
  }

  /** Makes the entry durable, in place of whatever Ratis has written. */
  public void write(LogEntryProto entry) throws IOException {
    byte[] bytes = withChecksum(entry.toByteArray());
    Fsync.replace(copy(), bytes);
    Fsync.replace(path, bytes);
  }

  /**
   * Removes what a failed first write has left: an empty file without a copy. Call it only if the
   * log holds every configuration that this member has had.
   */
  void discardFailedFirstWrite() throws IOException {
    if (Files.exists(path) && Files.size(path) == 0 && Files.notExists(copy())) {
      Files.delete(path);
    }
  }

  /**
   * Restores the file from its copy, or the copy from the file, if there is either.
   *
   * @throws ReplicaFaultException if neither is intact
   */
  void repair() throws IOException {
    if (Files.notExists(path) && Files.notExists(copy())) {
      return;
    }
    byte[] intact = readIntact(path);
    if (intact == null) {
      intact = readIntact(copy());
      if (intact == null) {
        throw ReplicaFaultException.damaged(path + " is damaged, and has no intact copy");
      }
      LOG.error("{} was damaged on disk; restoring it from its copy", path);
    }
    for (Path file : List.of(copy(), path)) {
      if (Files.notExists(file) || !Arrays.equals(Files.readAllBytes(file), intact)) {
        Fsync.replace(file, intact);
      }
    }
  }

  /** The entry, or the default instance if there is no file. Call {@link #repair} first. */
  public LogEntryProto read() throws IOException {
    byte[] bytes = readIntact(path);
    return bytes == null
        ? LogEntryProto.getDefaultInstance()
        : LogEntryProto.parseFrom(Arrays.copyOfRange(bytes, PREFIX_BYTES, bytes.length));
  }

  public void delete() throws IOException {
    Files.deleteIfExists(copy());
    Files.deleteIfExists(path);
  }

  private Path copy() {
    return path.resolveSibling(path.getFileName() + ".copy");
  }

  /** The content with its checksum, or null if the file is missing or damaged. */
  private static byte @Nullable [] readIntact(Path file) throws IOException {
    if (Files.notExists(file)) {
      return null;
    }
    byte[] bytes = Files.readAllBytes(file);
    byte[] entry = Arrays.copyOfRange(bytes, Math.min(PREFIX_BYTES, bytes.length), bytes.length);
    if (Arrays.equals(bytes, withChecksum(entry))) {
      return bytes;
    }
    return isBareEntry(bytes) ? withChecksum(bytes) : null;
  }

  private static byte[] withChecksum(byte[] entry) {
    return ByteBuffer.allocate(PREFIX_BYTES + entry.length)
        .putShort(TAG)
        .putInt(Checksums.crc32c(entry))
        .put(entry)
        .array();
  }

  private static boolean isBareEntry(byte[] bytes) {
    try {
      LogEntryProto entry = LogEntryProto.parseFrom(bytes);
      return entry.hasConfigurationEntry() && entry.getUnknownFields().asMap().isEmpty();
    } catch (InvalidProtocolBufferException e) {
      return false;
    }
  }
}
