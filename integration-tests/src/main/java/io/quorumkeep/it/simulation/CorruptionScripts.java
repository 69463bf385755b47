// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static io.quorumkeep.it.simulation.ScriptRequests.KEY;

import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.util.List;
import java.util.Objects;

/** Scripts in which one node is corrupt, and must be found and healed before it does harm. */
final class CorruptionScripts {
  private CorruptionScripts() {}

  /** The leader allows a use that its followers, which lag, will refuse. */
  static void misjudgedUse(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    run.allowed(requests.revokeFirstGrant());
    run.clock().pass(1_000);
    SimNode leader = cluster.leader();
    cluster.whileLagging(
        cluster.followers(),
        500,
        () -> {
          cluster.corruption().strike(Fault.USES_MISJUDGED, leader);
          run.send(leader, requests.retrieve(KEY));
        });
  }

  /** A row changes in an idle cluster, where only the scrubber reads it. */
  static void changedRowAtRest(AimedRun run) {
    undoSuspension(run, run.cluster().follower());
  }

  /** A node is asked for a snapshot right after one of its rows has changed. */
  static void changedRowInSnapshot(AimedRun run) {
    SimNode node = run.cluster().follower();
    undoSuspension(run, node);
    var unused = node.checkpoint();
  }

  /**
   * A node finds a corrupt block while another lags, so it must wait before it discards its data.
   */
  static void damagedDisk(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    List<SimNode> followers = cluster.followers();
    cluster.whileLagging(
        List.of(followers.get(0)),
        8_000,
        () -> {
          cluster.corruption().strike(Fault.DISK_DAMAGED, followers.get(1));
          run.clock().awaitEvents("FENCE_REPLICA");
        });
  }

  /** Suspends the key, and has the fault put old rows back on a follower. */
  static void oldRows(AimedRun run, Fault fault) {
    ScriptCluster cluster = run.cluster();
    cluster.corruption().rememberRows();
    run.allowed(run.requests().suspend(KEY));
    cluster.catchUp();
    cluster.corruption().strike(fault, cluster.follower());
    run.useKey(3);
  }

  private static void undoSuspension(AimedRun run, SimNode node) {
    byte[] row = RowKeys.key(KEY);
    byte[] active = Objects.requireNonNull(node.store().get(Table.KEYS, row));
    run.allowed(run.requests().suspend(KEY));
    run.clock().pass(2_000);
    node.healer().markCorrupt();
    try (KeyValueStore.Batch batch = node.store().begin()) {
      batch.put(Table.KEYS, row, active);
      batch.commit();
    }
  }
}
