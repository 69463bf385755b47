// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.ReplicaFaultException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Ratis's {@code raft-meta.conf}, the log entry that lists the members. Ratis writes it without a
 * checksum, so one is put in front, as a protobuf field that Ratis skips.
 */
record ConfigurationFile(Path path) {
  /** Field 1000, of type fixed32. */
  private static final short TAG = (short) 0xc53e;

  private static final int PREFIX_BYTES = Short.BYTES + Integer.BYTES;

  static ConfigurationFile in(Path current) {
    return new ConfigurationFile(current.resolve("raft-meta.conf"));
  }

  /** Adds the checksum to what Ratis has just written. */
  void seal() throws IOException {
    if (Files.exists(path)) {
      byte[] bytes = Files.readAllBytes(path);
      if (isBareEntry(bytes)) {
        Fsync.replace(path, withChecksum(bytes));
      }
    }
  }

  /**
   * Checks the file, if there is one.
   *
   * @throws ReplicaFaultException if it is damaged
   */
  void verify() throws IOException {
    if (Files.exists(path)) {
      byte[] bytes = Files.readAllBytes(path);
      byte[] entry = Arrays.copyOfRange(bytes, Math.min(PREFIX_BYTES, bytes.length), bytes.length);
      if (!Arrays.equals(bytes, withChecksum(entry)) && !isBareEntry(bytes)) {
        throw ReplicaFaultException.damaged(path + " is damaged");
      }
    }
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
