// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.erasure.ErasureEvent;
import io.quorumkeep.node.domain.erasure.ErasureEvolution;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.keys.seal.EpochStore;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.machine.LostAuditRecords;
import io.quorumkeep.node.state.machine.RestoreEntry;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Converts the state of one cluster into the initial state of its successor, which has a new id.
 *
 * <p>Keys, grants, a seal and the audit trail go on, the members do not, and {@link RestoreEntry}
 * makes up for what was lost. The new cluster begins with the epoch secrets of the old one, and
 * with an erasure in progress that leads to a secret of its own.
 *
 * <p>Nonces are made of the end of the cluster's id and of audit sequences. Both clusters may give
 * the same sequence from now on, so the end of the new id must be one that no ancestor had.
 */
public final class SuccessorClusterState {
  private static final int ID_END = 8;

  private final KeyValueStore store;
  private final EpochStore epochs;
  private final EntropySource entropy;
  private final ClusterStateMachine.Rules rules;

  /**
   * Works on the directory of the first member of the new cluster.
   *
   * @param store holds the state of the old cluster
   * @param epochs is empty
   */
  public SuccessorClusterState(
      KeyValueStore store,
      EpochStore epochs,
      EntropySource entropy,
      ClusterStateMachine.Rules rules) {
    this.store = store;
    this.epochs = epochs;
    this.entropy = entropy;
    this.rules = rules;
  }

  /** A cluster that has begun, and what its first entry did. */
  public record Begun(String clusterId, RestoreEntry.Result result) {}

  /**
   * Begins the new cluster.
   *
   * @param secrets of all epochs that living material needs; they stay the caller's
   */
  public Begun begin(RestoreEntry.Cause cause, LostAuditRecords lost, EpochSecrets secrets) {
    StateReader state = new StateReader(store);
    List<String> taken = new ArrayList<>(state.ancestors().clusterIds());
    taken.add(state.cluster().clusterId());
    String clusterId = newId(taken);
    epochs.store(clusterId, secrets);
    SortedMap<Integer, String> fingerprints = new TreeMap<>();
    secrets
        .epochs()
        .forEach(epoch -> fingerprints.put(epoch, secrets.fingerprint(epoch, clusterId)));
    RestoreEntry.Result result =
        new RestoreEntry(store, rules, cause, lost, InternalCommands.newId(entropy))
            .write(clusterId);
    ErasureState inherited = state.erasure().inherited(fingerprints);
    ErasureEvent erasure =
        new ErasureEvent.Started(
            result.restore().restoredAt(),
            inherited.epoch() + 1,
            cause.principal().uri(),
            cause.operation(),
            List.of(cause.node()));
    try (KeyValueStore.Batch batch = store.begin()) {
      batch.put(
          Table.CLUSTER, RowKeys.membership(), StorageCodec.MEMBERSHIP.encode(Membership.EMPTY));
      // The Merkle tree goes on, so earlier records keep their proofs. It is signed under a new
      // name.
      batch.delete(Table.CLUSTER, RowKeys.checkpoint());
      batch.put(
          Table.ERASURE,
          RowKeys.single(),
          StorageCodec.ERASURE.encode(
              ErasureEvolution.evolve(inherited, erasure, (name, version, escrow) -> null)));
      batch.put(
          Table.EVENTS,
          RowKeys.event(result.restore().sequence(), 0),
          StorageCodec.EVENT.encode(erasure));
      batch.commit();
    }
    RowDigest.rewrite(store);
    return new Begun(clusterId, result);
  }

  /** Says what {@link #begin} would do, and changes nothing. */
  public static RestoreEntry.Result plan(
      KeyValueStore store,
      ClusterStateMachine.Rules rules,
      RestoreEntry.Cause cause,
      LostAuditRecords lost) {
    return new RestoreEntry(store, rules, cause, lost, new RequestId(0, 1)).plan();
  }

  private String newId(List<String> taken) {
    while (true) {
      ByteBuffer random = ByteBuffer.wrap(entropy.bytes(2 * Long.BYTES));
      String id = new UUID(random.getLong(), random.getLong()).toString();
      if (taken.stream().noneMatch(former -> endOf(former).equals(endOf(id)))) {
        return id;
      }
    }
  }

  private static String endOf(String clusterId) {
    return clusterId.substring(clusterId.length() - ID_END);
  }
}
