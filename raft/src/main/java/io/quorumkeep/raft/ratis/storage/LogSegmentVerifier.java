// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorumkeep.raft.ReplicaFaultException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Checks the checksums in a log file. Unlike Ratis's reader, it tells corruption from an I/O error,
 * parses no entries, and can stop before the part that is being written.
 *
 * <p>A file is a header, entries, and zero padding. An entry is a varint length, that many bytes,
 * and a big-endian CRC-32C of both.
 */
final class LogSegmentVerifier {
  private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int MAX_LENGTH_BITS = 28;
  private static final long ALL = Long.MAX_VALUE;

  private final Path file;
  private final DataInputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private final CRC32C crc = new CRC32C();
  private long offset;

  private LogSegmentVerifier(Path file, DataInputStream in) {
    this.file = file;
    this.in = in;
  }

  /** Checks all entries and the padding of a file that nobody writes. */
  static void verifyAll(Path file) {
    verify(file, ALL);
  }

  /**
   * Checks the first entries of a file.
   *
   * @return the number of bytes read
   * @throws ReplicaFaultException if one is corrupt or missing
   */
  static long verify(Path file, long entries) {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
      return new LogSegmentVerifier(file, in).read(entries);
    } catch (EOFException e) {
      throw ReplicaFaultException.damaged("the log file " + file + " is truncated", e);
    } catch (NoSuchFileException e) {
      throw ReplicaFaultException.damaged("the log file " + file + " is missing", e);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the log file " + file, e);
    }
  }

  private long read(long entries) throws IOException {
    require(Arrays.equals(in.readNBytes(HEADER.length), HEADER), "a wrong header");
    offset = HEADER.length;
    for (long count = 0; count < entries; count++) {
      int next = in.read();
      if (next <= 0) {
        require(entries == ALL, "a missing entry");
        while (next == 0) {
          next = in.read();
        }
        require(next < 0, "data after the last entry");
        break;
      }
      readEntry(next);
    }
    return offset;
  }

  private void readEntry(int firstByte) throws IOException {
    crc.reset();
    crc.update(firstByte);
    int length = firstByte & 0x7f;
    int bits = 7;
    for (int next = firstByte; next >= 0x80; bits += 7) {
      require(bits < MAX_LENGTH_BITS, "an invalid length");
      next = in.readUnsignedByte();
      crc.update(next);
      length |= (next & 0x7f) << bits;
    }
    for (int left = length; left > 0; left -= BUFFER_BYTES) {
      int chunk = Math.min(left, BUFFER_BYTES);
      in.readFully(buffer, 0, chunk);
      crc.update(buffer, 0, chunk);
    }
    require(in.readInt() == (int) crc.getValue(), "a checksum mismatch");
    offset += bits / 7 + length + Integer.BYTES;
  }

  private void require(boolean condition, String finding) {
    if (!condition) {
      throw ReplicaFaultException.damaged(
          "the log file " + file + " is damaged: " + finding + " at byte " + offset);
    }
  }
}
