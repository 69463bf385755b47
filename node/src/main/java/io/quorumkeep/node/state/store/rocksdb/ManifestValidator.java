// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Looks at the manifest of a database before RocksDB does. A single wrong bit in the kind of a
 * record sends RocksDB 11.8 into an endless loop: the node would neither start nor say why.
 */
final class ManifestValidator {
  static final Pattern NAME = Pattern.compile("MANIFEST-\\d{1,20}");

  private static final int CRC_MASK_DELTA = 0xa282ead8;
  private static final int CRC_MASK_ROTATION = 15;
  private static final int BLOCK_BYTES = 32 << 10;

  /** Checksum, length and kind. */
  private static final int HEADER_BYTES = 7;

  private static final int LENGTH_AT = 4;
  private static final int KIND_AT = 6;

  /** In the place of a kind: nothing more was written in this block. */
  private static final int NOTHING = 0;

  /** A record in one piece, or its first, a middle or its last piece. */
  private static final int LAST_KIND = 4;

  private ManifestValidator() {}

  /** Checks CURRENT and the manifest of a closed database. Its last record may be torn. */
  static void check(Path directory) {
    Path manifest = current(directory);
    checkRecords(manifest, ByteBuffer.wrap(read(manifest)));
  }

  /** Checks that a manifest begins with {@code length} bytes of complete records. */
  static void checkPrefix(Path manifest, long length) {
    byte[] bytes = read(manifest);
    if (bytes.length < length
        || checkRecords(manifest, ByteBuffer.wrap(bytes, 0, (int) length)) != length) {
      throw RocksFailures.damaged(
          manifest + " is damaged: its records do not end at byte " + length);
    }
  }

  /** Returns the manifest that CURRENT names, which must exist. */
  static Path current(Path directory) {
    Path current = directory.resolve("CURRENT");
    String text = new String(read(current), ISO_8859_1);
    String name = text.strip();
    if (!text.equals(name + "\n") || !NAME.matcher(name).matches()) {
      throw RocksFailures.damaged(current + " is damaged");
    }
    if (Files.notExists(directory.resolve(name))) {
      throw RocksFailures.damaged(current + " names " + name + ", which is missing");
    }
    return directory.resolve(name);
  }

  private static byte[] read(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      throw RocksFailures.damaged(file + " is missing", e);
    } catch (IOException e) {
      throw RocksFailures.during("read " + file, e);
    }
  }

  /** Returns where the next record would begin. */
  private static int checkRecords(Path manifest, ByteBuffer bytes) {
    bytes.order(ByteOrder.LITTLE_ENDIAN);
    int at = 0;
    while (at + HEADER_BYTES <= bytes.limit()) {
      int endOfBlock = (at / BLOCK_BYTES + 1) * BLOCK_BYTES;
      int kind = Byte.toUnsignedInt(bytes.get(at + KIND_AT));
      if (at + HEADER_BYTES > endOfBlock || (kind == NOTHING && bytes.getInt(at) == 0)) {
        at = endOfBlock;
      } else if (kind > LAST_KIND) {
        throw RocksFailures.damaged(
            manifest + " is damaged: it has a record of kind " + kind + " at " + at);
      } else {
        int end = at + HEADER_BYTES + Short.toUnsignedInt(bytes.getShort(at + LENGTH_AT));
        if (end <= bytes.limit() && bytes.getInt(at) != maskedCrc(bytes, at + KIND_AT, end)) {
          throw RocksFailures.damaged(
              manifest + " is damaged: the record at " + at + " fails its checksum");
        }
        if (end > bytes.limit() && endsEarlier(bytes, at)) {
          throw RocksFailures.damaged(
              manifest + " is damaged: the record at " + at + " has a wrong length");
        }
        at = end;
      }
    }
    return at;
  }

  /** The checksum does not cover the length. Unlike a torn record, a whole one still matches it. */
  private static boolean endsEarlier(ByteBuffer bytes, int at) {
    return IntStream.rangeClosed(at + HEADER_BYTES, bytes.limit())
        .anyMatch(end -> bytes.getInt(at) == maskedCrc(bytes, at + KIND_AT, end));
  }

  private static int maskedCrc(ByteBuffer bytes, int from, int to) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(from, to - from));
    return Integer.rotateRight((int) crc.getValue(), CRC_MASK_ROTATION) + CRC_MASK_DELTA;
  }
}
