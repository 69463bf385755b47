// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** What each principal has declared from the reserve of a version's budget. */
final class BudgetShareRows {
  private final RowReader rows;
  private final SortedMap<byte[], Long> changed = new TreeMap<>(Arrays::compareUnsigned);

  BudgetShareRows(RowReader rows) {
    this.rows = rows;
  }

  long get(KeyName name, int version, Principal principal) {
    byte[] key = RowKeys.budgetShare(name, version, principal);
    byte[] row = rows.get(Table.CLUSTER, key);
    return changed.getOrDefault(key, row == null ? 0 : ByteBuffer.wrap(row).getLong());
  }

  void add(KeyName name, int version, Principal principal, long operations) {
    changed.put(
        RowKeys.budgetShare(name, version, principal), get(name, version, principal) + operations);
  }

  void write(KeyValueStore.Batch batch) {
    changed.forEach((key, sum) ->
        batch.put(Table.CLUSTER, key, ByteBuffer.allocate(Long.BYTES).putLong(sum).array()));
    changed.clear();
  }
}
