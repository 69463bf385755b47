// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The three rows that a use reads, as one cache entry: a key, one of its versions, and that
 * version's use count. The entry holds the version's number, the offsets at which the rows end, and
 * the rows. An empty row does not exist.
 */
final class KeyBundle {
  private static final int HEADER_BYTES = 4 * Integer.BYTES;

  /** Enough for most use counts, so that the entry stays in place when its count grows. */
  private static final int USAGE_BYTES = 24;

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private KeyBundle() {}

  static byte[] of(byte[] key, int number, byte[] version, byte[] usage) {
    int keyEnd = HEADER_BYTES + key.length;
    int versionEnd = keyEnd + version.length;
    return ByteBuffer.allocate(versionEnd + Math.max(USAGE_BYTES, usage.length))
        .putInt(number)
        .putInt(keyEnd)
        .putInt(versionEnd)
        .putInt(versionEnd + usage.length)
        .put(key)
        .put(version)
        .put(usage)
        .array();
  }

  /** The number of the version; 0 if the bundle has only the key. */
  static int number(byte[] bundle) {
    return header(bundle, 0);
  }

  static byte[] row(byte[] bundle, Table table) {
    return switch (table) {
      case KEYS -> Arrays.copyOfRange(bundle, HEADER_BYTES, header(bundle, 1));
      case VERSIONS -> Arrays.copyOfRange(bundle, header(bundle, 1), header(bundle, 2));
      case USAGE -> Arrays.copyOfRange(bundle, header(bundle, 2), header(bundle, 3));
      default -> throw new IllegalArgumentException("a bundle has no row of " + table);
    };
  }

  /** The bundle with another version row or use count. */
  static byte[] with(byte[] bundle, Table table, byte[] row) {
    return of(
        row(bundle, Table.KEYS),
        number(bundle),
        table == Table.VERSIONS ? row : row(bundle, Table.VERSIONS),
        table == Table.USAGE ? row : row(bundle, Table.USAGE));
  }

  private static int header(byte[] bundle, int index) {
    return (int) INTS.get(bundle, index * Integer.BYTES);
  }
}
