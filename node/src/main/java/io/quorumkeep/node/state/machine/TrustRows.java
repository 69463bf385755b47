// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.trust.Retirement;
import io.quorumkeep.node.domain.trust.Retirements;
import io.quorumkeep.node.domain.trust.TrustedKeySet;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.util.ArrayList;
import java.util.List;

/** The trusted keys and the retirements in memory, and what an entry changed of them. */
final class TrustRows {
  private final List<Retirement> added = new ArrayList<>();
  private TrustedKeySet keys;
  private Retirements retired;
  private boolean haveKeysChanged;

  TrustRows(StateReader reader) {
    this.keys = reader.trustedKeys();
    this.retired = reader.retirements();
  }

  TrustedKeySet keys() {
    return keys;
  }

  Retirements retired() {
    return retired;
  }

  void put(TrustedKeySet next) {
    haveKeysChanged |= !next.equals(keys);
    keys = next;
  }

  void add(Retirement retirement) {
    retired = retired.with(retirement);
    added.add(retirement);
  }

  void write(KeyValueStore.Batch batch) {
    if (haveKeysChanged) {
      batch.put(Table.CLUSTER, RowKeys.trustedKeys(), StorageCodec.TRUSTED_KEYS.encode(keys));
    }
    for (Retirement each : added) {
      batch.put(Table.CLUSTER, RowKeys.retirement(each.id()), StorageCodec.RETIREMENT.encode(each));
    }
    haveKeysChanged = false;
    added.clear();
  }
}
