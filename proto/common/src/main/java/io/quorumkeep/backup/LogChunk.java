// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive committed log entries, as a node encrypted them.
 *
 * @param header in plaintext, and authenticated as associated data
 * @param ciphertext of {@link #encodeEntries}
 */
public record LogChunk(Header header, ByteString ciphertext) {
  private static final int MAGIC = 0x514b4c31; // "QKL1"

  /**
   * Describes a chunk. It has every entry above {@code afterIndex} up to {@code end}, except for
   * Raft's own, so indexes may be skipped.
   *
   * @param epoch whose secret the encryption key is derived from
   */
  public record Header(String clusterId, int epoch, long afterIndex, ArchivePosition end) {
    public byte[] encode() {
      return BinaryFormat.encode(out -> {
        out.writeInt(MAGIC);
        out.writeUTF(clusterId);
        out.writeInt(epoch);
        out.writeLong(afterIndex);
        end.writeTo(out);
      });
    }
  }

  /** A log entry, as the state machine applies it. */
  public record Entry(long term, long index, ByteString data) {}

  public ByteString encode() {
    return ByteString.copyFrom(header.encode()).concat(ciphertext);
  }

  public static LogChunk decode(ByteString bytes) {
    return BinaryFormat.decode("a log chunk", bytes, LogChunk::readFrom);
  }

  static LogChunk readFrom(DataInputStream in) throws IOException {
    BinaryFormat.expect(in, MAGIC);
    return new LogChunk(
        new Header(in.readUTF(), in.readInt(), in.readLong(), ArchivePosition.readFrom(in)),
        UnsafeByteOperations.unsafeWrap(in.readAllBytes()));
  }

  /** The plaintext of a chunk. */
  public static byte[] encodeEntries(List<Entry> entries) {
    return BinaryFormat.encode(out -> {
      out.writeInt(entries.size());
      for (Entry entry : entries) {
        out.writeLong(entry.term());
        out.writeLong(entry.index());
        out.writeInt(entry.data().size());
        entry.data().writeTo(out);
      }
    });
  }

  /** Reads a plaintext that was authenticated. */
  public static List<Entry> decodeEntries(byte[] plaintext) {
    return BinaryFormat.decode(
        "a log chunk",
        UnsafeByteOperations.unsafeWrap(plaintext),
        in -> {
          List<Entry> entries = new ArrayList<>();
          for (int left = in.readInt(); left > 0; left--) {
            long term = in.readLong();
            long index = in.readLong();
            byte[] data = in.readNBytes(in.readInt());
            entries.add(new Entry(term, index, UnsafeByteOperations.unsafeWrap(data)));
          }
          return entries;
        });
  }
}
