// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.key.LostName;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The Names that restores reserved, without those that this log entry has released. */
final class LostNameRows {
  private final WorkingState state;
  private final Set<LostName> released = new TreeSet<>();

  LostNameRows(WorkingState state) {
    this.state = state;
  }

  boolean isReserved(LostName name) {
    return !state.ancestors().restores().isEmpty()
        && !released.contains(name)
        && new StateReader(state.rows()).isLost(name);
  }

  void release(List<LostName> names) {
    released.addAll(names);
  }

  void write(KeyValueStore.Batch batch) {
    released.forEach(name -> batch.delete(Table.CLUSTER, RowKeys.lostName(name)));
  }
}
