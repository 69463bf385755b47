// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.digest;

import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;

/**
 * Defines which rows the digest covers: all but those listed here, so a new kind of row is covered
 * by default. This is part of the storage format. Moving an existing kind of row into or out of the
 * digest needs a new feature level.
 */
public final class CoveredRows {
  private CoveredRows() {}

  /** Leaves out history, and the tables that key uses write. */
  static boolean includes(Table table) {
    return switch (table) {
      case EVENTS, KEY_HISTORY, AUDIT, USAGE, BATCHES, REQUESTS, REQUEST_EXPIRY -> false;
      default -> true;
    };
  }

  public static boolean includes(Table table, byte[] key) {
    return table == Table.CLUSTER
        ? !RowKeys.isWrittenByKeyUses(key) && !RowKeys.isRowDigest(key)
        : includes(table);
  }
}
