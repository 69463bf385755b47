// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.state.store.AuditSumRows;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.EnumSet;

/**
 * SHA-256 over rows: for each table its number, and for each of its rows the length and bytes of
 * key and value, in key order. Replicas at the same log position have the same.
 */
public final class StateDigest {
  private static final byte[] FIRST = new byte[0];

  private StateDigest() {}

  /**
   * The digest of all state. The audit records and their sums are left out, for the chain head in
   * the cluster's row covers them.
   */
  public static byte[] ofReplica(RowReader rows) {
    return of(rows, EnumSet.complementOf(EnumSet.of(Table.AUDIT)));
  }

  /** A table without rows leaves no trace: an older build does not know the tables of a newer. */
  static byte[] of(RowReader rows, EnumSet<Table> tables) {
    MessageDigest digest = Hashing.newSha256();
    tables.stream()
        .sorted(Comparator.comparingInt(Table::number))
        .forEach(table -> {
          boolean[] any = {false};
          rows.scan(
              table,
              FIRST,
              (key, value) -> {
                if (AuditSumRows.includes(table, key)) {
                  return true;
                }
                if (!any[0]) {
                  any[0] = true;
                  digest.update((byte) table.number());
                }
                digest.update(
                    ByteBuffer.allocate(8).putInt(key.length).putInt(value.length).array());
                digest.update(key);
                digest.update(value);
                return true;
              });
        });
    return digest.digest();
  }
}
