// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import io.quorumkeep.node.state.store.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Looks at the manifest of a database before RocksDB does. A single wrong bit in the kind of a
 * record sends RocksDB 11.8 into an endless loop: the node would neither start nor say why.
 */
final class ManifestValidator {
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

  /**
   * Checks the kinds of all records; RocksDB checks their checksums.
   *
   * @throws StoreException if one is of a kind that no manifest has
   */
  static void check(Path directory) {
    try {
      Path current = directory.resolve("CURRENT");
      if (Files.exists(current)) {
        Path manifest = directory.resolve(Files.readString(current).strip());
        check(manifest, ByteBuffer.wrap(Files.readAllBytes(manifest)));
      }
    } catch (IOException e) {
      throw RocksFailures.during("read the manifest of " + directory, e);
    }
  }

  private static void check(Path manifest, ByteBuffer bytes) {
    bytes.order(ByteOrder.LITTLE_ENDIAN);
    int at = 0;
    while (at + HEADER_BYTES <= bytes.limit()) {
      int endOfBlock = (at / BLOCK_BYTES + 1) * BLOCK_BYTES;
      int kind = Byte.toUnsignedInt(bytes.get(at + KIND_AT));
      if (at + HEADER_BYTES > endOfBlock || kind == NOTHING) {
        at = endOfBlock;
      } else if (kind > LAST_KIND) {
        throw new StoreException(
            manifest + " is damaged: it has a record of kind " + kind + " at " + at);
      } else {
        at += HEADER_BYTES + Short.toUnsignedInt(bytes.getShort(at + LENGTH_AT));
      }
    }
  }
}
