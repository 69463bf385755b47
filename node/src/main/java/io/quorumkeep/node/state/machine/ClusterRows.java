// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;

/** Writes the feature level, seal, membership and restore history if a log entry changed them. */
final class ClusterRows {

  private final WorkingState state;
  private final Features featuresBefore;
  private final ClusterSeal sealBefore;
  private final Membership membershipBefore;
  private final Ancestors ancestorsBefore;

  ClusterRows(WorkingState state) {
    this.state = state;
    this.featuresBefore = state.features();
    this.sealBefore = state.seal();
    this.membershipBefore = state.membership();
    this.ancestorsBefore = state.ancestors();
  }

  void put(Features features) {
    state.put(features);
  }

  void put(ClusterSeal seal) {
    state.put(seal);
  }

  void put(Membership membership) {
    state.put(membership);
  }

  void write(KeyValueStore.Batch batch) {
    if (!state.features().equals(featuresBefore)) {
      batch.put(Table.FEATURES, RowKeys.single(), StorageCodec.FEATURES.encode(state.features()));
    }
    if (!state.seal().equals(sealBefore)) {
      batch.put(Table.CLUSTER, RowKeys.seal(), StorageCodec.SEAL.encode(state.seal()));
    }
    if (!state.membership().equals(membershipBefore)) {
      batch.put(
          Table.CLUSTER, RowKeys.membership(), StorageCodec.MEMBERSHIP.encode(state.membership()));
    }
    if (!state.ancestors().equals(ancestorsBefore)) {
      batch.put(
          Table.CLUSTER, RowKeys.ancestors(), StorageCodec.ANCESTORS.encode(state.ancestors()));
    }
  }
}
