// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.policy.DailyUses;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * How many uses each grant with a bound has allowed. A grant has one row at most, which is written
 * once for each entry that counts against it, and goes with the grant. One thread uses it.
 */
final class GrantUseCounters {
  private final RowReader rows;

  /** By the id of the grant. It holds no more than there are grants. */
  private final Map<String, DailyUses> known = new LinkedHashMap<>();

  private final Set<String> changed = new LinkedHashSet<>();

  GrantUseCounters(RowReader rows) {
    this.rows = rows;
  }

  /** Up to now, with the uses of the entry that is being applied. */
  DailyUses get(String grantId) {
    return known.computeIfAbsent(grantId, this::read);
  }

  private DailyUses read(String grantId) {
    byte[] row = rows.get(Table.CLUSTER, RowKeys.dailyUses(grantId));
    return row == null ? DailyUses.NONE : StorageCodec.DAILY_USES.decode(row);
  }

  /** Counts uses, and returns how many there were on this day. */
  long count(String grantId, long uses, Instant now) {
    DailyUses after = get(grantId).plus(uses, now);
    known.put(grantId, after);
    changed.add(grantId);
    return after.count();
  }

  /** The grant was revoked. Another one of its name begins at nothing. */
  void forget(String grantId) {
    known.put(grantId, DailyUses.NONE);
    changed.add(grantId);
  }

  /** Writes what the entry changed. */
  void write(KeyValueStore.Batch batch) {
    for (String grantId : changed) {
      DailyUses uses = get(grantId);
      if (uses.equals(DailyUses.NONE)) {
        batch.delete(Table.CLUSTER, RowKeys.dailyUses(grantId));
        known.remove(grantId);
      } else {
        batch.put(Table.CLUSTER, RowKeys.dailyUses(grantId), StorageCodec.DAILY_USES.encode(uses));
      }
    }
    changed.clear();
  }
}
