// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.cluster.backup.SuccessorClusterState;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.keys.seal.EpochStore;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.machine.LostAuditRecords;
import io.quorumkeep.node.state.machine.RestoreEntry;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Backs a node up at a seeded moment, and restores that at the end with the records that followed.
 * It only reads the cluster, and schedules nothing, so a run is the same with and without it.
 */
final class RestoreDrill {
  private final SimEnvironment world;
  private final List<SimNode> nodes;
  private final SeededRandom random;
  private final int dueAfterOperations;
  private @Nullable Backup backup;

  private record Backup(InMemoryKeyValueStore store, EpochSecrets secrets) {}

  RestoreDrill(SimEnvironment world, List<SimNode> nodes, SeededRandom random) {
    this.world = world;
    this.nodes = nodes;
    this.random = random;
    this.dueAfterOperations = random.below(world.plan().operations());
  }

  /** Tries one node at a time, until one is up and has the secrets. */
  void backUpIfDue(int operations) {
    if (backup == null && operations >= dueAfterOperations) {
      backup = backUp(random.pick(nodes));
    }
  }

  /** Replaces any earlier backup. */
  void backUpNow(SimNode node) {
    backup = backUp(node);
  }

  private static @Nullable Backup backUp(SimNode node) {
    if (!node.isUp()
        || !node.healer().isHealthy()
        || node.isSealed()
        || !tracksLosses(node.store())) {
      return null;
    }
    ErasureState erasure = new StateReader(node.store()).erasure();
    EpochSecrets needed = new EpochSecrets();
    try (EpochSecrets all = node.epochStore().load()) {
      for (int epoch : erasure.secrets().keySet()) {
        if (epoch == erasure.epoch() || erasure.materials().byEpoch().containsKey(epoch)) {
          if (!all.has(epoch, Simulation.CLUSTER, erasure.secrets().get(epoch))) {
            needed.close();
            return null;
          }
          needed.put(epoch, all, epoch);
        }
      }
    }
    return new Backup(copy(node.store()), needed);
  }

  /** At lower feature levels, a restore does not keep the names of lost keys from being reused. */
  private static boolean tracksLosses(RowReader rows) {
    return Feature.LOSS_TRACKING.isEnabledAt(new StateReader(rows).features().level());
  }

  /** Row by row, because a checkpoint would change what the next crash can lose. */
  private static InMemoryKeyValueStore copy(RowReader rows) {
    InMemoryKeyValueStore copy = new InMemoryKeyValueStore();
    try (KeyValueStore.Batch batch = copy.begin()) {
      for (Table table : Table.values()) {
        rows.scan(
            table,
            new byte[0],
            (key, value) -> {
              batch.put(table, key, value);
              return true;
            });
      }
      batch.commit();
    }
    return copy;
  }

  /** Restores the backup, and compares the result with the cluster, which has come to rest. */
  void restore(Instant now) {
    Backup taken = backup;
    if (taken == null) {
      if (tracksLosses(world.truth().store())) {
        world.journal().violated("R17", "no node could be backed up");
      }
      return;
    }
    InMemoryKeyValueStore store = taken.store();
    try (KeyValueStore.View before = store.view();
        EpochSecrets secrets = taken.secrets()) {
      RestoreEntry.Cause cause =
          new RestoreEntry.Cause(
              "RESTORE_BACKUP",
              "n1",
              new Principal(Simulation.NODES + "n1"),
              List.of(),
              now,
              /* hold= */ false);
      EpochStore file =
          new SimEpochStore(nodes.get(0), world.journal(), random, SeededBug.NONE, new byte[0]);
      var unused =
          new SuccessorClusterState(
                  store, file, random::fill, Simulation.rules(OperationRegistry.all()))
              .begin(cause, trailAfter(store), secrets);
      new RestoreInvariants(world.journal(), world.truth().store(), store, now).check(before);
    } catch (RuntimeException e) {
      world.journal().violated("R17", "the restore fails: " + e);
    }
  }

  private LostAuditRecords trailAfter(InMemoryKeyValueStore store) {
    LostAuditRecords lost = new LostAuditRecords(store, ReplicaSettings.rulesOfThisBuild());
    long published = world.bug() == SeededBug.RESTORE_WITHOUT_TRAIL ? 0 : world.topic().size();
    for (long sequence = 1; sequence <= published; sequence++) {
      lost.add(world.truth().record(sequence), world.truth().head(sequence));
    }
    return lost;
  }
}
