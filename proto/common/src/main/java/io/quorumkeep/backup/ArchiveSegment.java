// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.common.Hashing;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One link in the chain of a backup archive. Its digests detect damage. Only the chunk is
 * authenticated.
 *
 * @param number 1, 2, 3 and so on
 * @param previous the {@link #digest} of its predecessor; empty for the first
 * @param catalog the archive with this segment in it
 * @param successor empty, except in the closing marker: the cluster that was restored
 * @param chunk null if the segment only changes the catalog or closes the archive
 */
public record ArchiveSegment(
    long number,
    String previous,
    ArchiveCatalog catalog,
    String successor,
    @Nullable LogChunk chunk) {
  private static final int MAGIC = 0x514b5331; // "QKS1"
  private static final int DIGEST_BYTES = 32;

  public boolean isClosingMarker() {
    return !successor.isEmpty();
  }

  public String digest() {
    return BinaryFormat.sha256(body());
  }

  private byte[] body() {
    return BinaryFormat.encode(out -> {
      out.writeInt(MAGIC);
      out.writeLong(number);
      out.writeUTF(previous);
      catalog.writeTo(out);
      out.writeUTF(successor);
      out.writeBoolean(chunk != null);
      if (chunk != null) {
        chunk.encode().writeTo(out);
      }
    });
  }

  byte[] encode() {
    byte[] body = body();
    return ByteBuffer.allocate(body.length + DIGEST_BYTES)
        .put(body)
        .put(Hashing.sha256(body))
        .array();
  }

  static ArchiveSegment decode(String subject, byte[] bytes) {
    byte[] body = Arrays.copyOf(bytes, Math.max(0, bytes.length - DIGEST_BYTES));
    if (!Arrays.equals(Hashing.sha256(body), 0, DIGEST_BYTES, bytes, body.length, bytes.length)) {
      throw new BackupException(subject + " is corrupt");
    }
    return BinaryFormat.decode(
        subject,
        UnsafeByteOperations.unsafeWrap(body),
        in -> {
          BinaryFormat.expect(in, MAGIC);
          return new ArchiveSegment(
              in.readLong(),
              in.readUTF(),
              ArchiveCatalog.readFrom(in),
              in.readUTF(),
              in.readBoolean() ? LogChunk.readFrom(in) : null);
        });
  }
}
