// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How one entry changes the index of deadlines. */
final class DeadlineRows {
  private static final byte[] NOTHING = new byte[0];

  // Whether each row is there after the entry.
  private final Map<KeyDeadline, Boolean> rows = new LinkedHashMap<>();

  void changed(List<KeyDeadline> before, List<KeyDeadline> after) {
    if (before.equals(after)) {
      return;
    }
    before.forEach(deadline -> rows.put(deadline, false));
    after.forEach(deadline -> rows.put(deadline, true));
  }

  /** Writes the changes. The store has no row yet of any of {@code newKeys}. */
  void write(KeyValueStore.Batch batch, Set<KeyName> newKeys) {
    rows.forEach((deadline, present) -> {
      if (present && newKeys.contains(deadline.key())) {
        batch.insert(Table.DUE, RowKeys.due(deadline), NOTHING);
      } else if (present) {
        batch.put(Table.DUE, RowKeys.due(deadline), NOTHING);
      } else {
        batch.delete(Table.DUE, RowKeys.due(deadline));
      }
    });
  }
}
