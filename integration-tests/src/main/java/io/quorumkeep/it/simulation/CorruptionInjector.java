// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.common.Feature;
import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.state.digest.CoveredRows;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.ReplicaFaultException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Changes rows behind a node's back, or damages its disk. Only one node is corrupt at a time, so a
 * sound majority always exists, although it may be down.
 */
final class CorruptionInjector {
  static final List<Fault> KINDS =
      List.of(
          Fault.ROWS_CHANGED_WHILE_RUNNING,
          Fault.ROWS_CHANGED_WHILE_STOPPED,
          Fault.ROWS_AND_DIGEST_CHANGED,
          Fault.USES_MISJUDGED,
          Fault.DISK_DAMAGED);
  private static final List<Table> TABLES =
      List.of(
          Table.CLUSTER,
          Table.KEYS,
          Table.VERSIONS,
          Table.GRANTS,
          Table.NAMESPACES,
          Table.PROPOSALS);
  private static final long MILLISECOND = 1_000_000;
  private static final int MAX_STRIKES = 2;

  private final SimEnvironment world;
  private final List<SimNode> nodes;
  private final SeededRandom random;
  private final Scope life = new Scope();

  /** The first value that each row was seen with. */
  private final Map<String, Row> oldRows = new LinkedHashMap<>();

  private int nextStrikeAtSequence;
  private int strikes;

  private record Row(Table table, byte[] key, byte[] value) {}

  CorruptionInjector(SimEnvironment world, List<SimNode> nodes, SeededRandom random) {
    this.world = world;
    this.nodes = nodes;
    this.random = random;
    this.nextStrikeAtSequence = random.between(30, world.plan().operations());
  }

  void start() {
    world.loop().after(random.between(20 * MILLISECOND, 300 * MILLISECOND), life, this::tick);
  }

  /** Sometimes changes rows of the idle cluster, where only the scrubber can find them. */
  void strikeAtRest() {
    life.end();
    if (world.plan().faults().contains(Fault.ROWS_CHANGED_WHILE_RUNNING) && random.chance(200)) {
      strike(Fault.ROWS_CHANGED_WHILE_RUNNING);
    }
  }

  private void tick() {
    List<Fault> enabled = KINDS.stream().filter(world.journal()::isEnabled).toList();
    if (enabled.isEmpty() || strikes == MAX_STRIKES) {
      return;
    }
    if (world.truth().lastSequence() >= nextStrikeAtSequence) {
      strike(random.pick(enabled));
    }
    rememberRows();
    start();
  }

  /** Notes the present rows, so that a later strike can put them back. */
  void rememberRows() {
    TABLES.forEach(this::rememberRows);
  }

  private void rememberRows(Table table) {
    world
        .truth()
        .store()
        .scan(
            table,
            new byte[0],
            (key, value) -> {
              if (CoveredRows.includes(table, key)) {
                String id = table + HexFormat.of().formatHex(key);
                oldRows.putIfAbsent(id, new Row(table, key, value));
              }
              return true;
            });
  }

  private void strike(Fault fault) {
    SimNode leader = world.log().leader();
    strike(fault, leader != null && random.chance(400) ? leader : random.pick(nodes));
  }

  /** Does nothing if the node is down, or if any node is corrupt already. */
  void strike(Fault fault, SimNode node) {
    SimNode leader = world.log().leader();
    if (!node.isUp()
        || node.store().willFailNextCommit()
        || !Feature.STORED_ROW_DIGEST.isEnabledAt(new StateReader(node.store()).features().level())
        || !nodes.stream().allMatch(each -> each.healer().isHealthy())) {
      return;
    }
    strikes++;
    nextStrikeAtSequence += random.between(30, world.plan().operations());
    world.journal().injected(fault);
    world.journal().note(() -> node + " is corrupted" + (node == leader ? " as the leader" : ""));
    node.healer().markCorrupt();
    switch (fault) {
      case DISK_DAMAGED -> damage(node);
      case USES_MISJUDGED -> node.misjudgeUses();
      case ROWS_CHANGED_WHILE_RUNNING -> {
        changeRows(node.store());
        if (life.isAlive() && random.chance(300)) {
          var unused = node.checkpoint();
        }
      }
      default -> {
        node.crash(false);
        changeRows(node.store());
        if (fault == Fault.ROWS_AND_DIGEST_CHANGED) {
          RowDigest.rewrite(node.store());
        }
        node.store().close();
        node.store().reopen();
      }
    }
  }

  /** The store has no blocks, so this stands in for a failed block checksum. */
  private static void damage(SimNode node) {
    node.healer()
        .halt(
            "reading the store",
            new ReplicaFaultException(ReplicaFaultException.Kind.DAMAGED, "a block is corrupt"));
  }

  /** Puts old rows back, which undoes revocations, and removes a few. */
  private void changeRows(KeyValueStore store) {
    int share = random.between(100, 1_000);
    try (KeyValueStore.Batch batch = store.begin()) {
      for (Row row : oldRows.values()) {
        if (random.chance(20)) {
          batch.delete(row.table(), row.key());
        } else if (random.chance(share)) {
          batch.put(row.table(), row.key(), row.value());
        }
      }
      batch.commit();
    }
  }
}
