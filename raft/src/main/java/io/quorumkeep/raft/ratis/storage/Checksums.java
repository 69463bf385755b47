// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import java.util.zip.CRC32C;

/** The checksum of small metadata files. */
final class Checksums {
  private Checksums() {}

  static int crc32c(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
