// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.machine.AuditRetention;
import io.quorumkeep.node.state.machine.BatchOwner;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.machine.LostAuditRecords;
import io.quorumkeep.node.state.machine.RestoreEntry;
import io.quorumkeep.node.state.machine.StateDigest;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** A state machine on a store in memory, which the sample log is written with and replayed on. */
final class SampleReplica {
  static final String NODE = "n1";
  static final long INCARNATION = 7;

  /** This is so low that use counts get rows. The digests of released samples depend on it. */
  private static final long RECENT_USES = 20;

  static final ClusterStateMachine.Rules RULES =
      new ClusterStateMachine.Rules(
          new JcaSha256(),
          OperationRegistry.all(),
          OperationRegistry.all().highestLevel(),
          RECENT_USES);

  private final KeyValueStore store = new InMemoryKeyValueStore();

  record Row(Table table, byte[] key, byte[] value) {}

  SampleReplica(List<Row> rows) {
    try (KeyValueStore.Batch batch = store.begin()) {
      rows.forEach(row -> batch.put(row.table(), row.key(), row.value()));
      batch.commit();
    }
  }

  /** Each entry gets a new state machine, which has to read what the entries before it wrote. */
  List<CommandOutcome> apply(ByteString entry) {
    List<CommandOutcome> outcomes = new ArrayList<>();
    ClusterStateMachine machine =
        new ClusterStateMachine(
            store,
            new BatchOwner(NODE, INCARNATION, (number, told) -> outcomes.addAll(told)),
            RULES,
            (role, term) -> {},
            new ClusterStateMachine.Capacity(3, 64 << 10, AuditRetention.FOREVER));
    ClusterFacts facts = machine.facts();
    machine.apply(
        new LogPosition(Math.max(1, facts.appliedTerm()), Math.max(0, facts.appliedIndex()) + 1),
        entry);
    return outcomes;
  }

  /** Restores an earlier state of this replica, with the audit trail that it has now. */
  SampleReplica restore(List<Row> backup, Instant now) {
    SampleReplica restored = new SampleReplica(backup);
    LostAuditRecords lost = new LostAuditRecords(restored.store, RULES);
    String cluster = new StateReader(store).cluster().clusterId();
    AuditRows.read(
        store, new JcaSha256(), 1, (record, before, after) -> lost.add(cluster, record, after));
    Principal admin = new Principal("spiffe://example.org/admin");
    var cause =
        new RestoreEntry.Cause("RESTORE_BACKUP", NODE, admin, List.of(), now, /* hold= */ true);
    var unused =
        new RestoreEntry(restored.store, RULES, cause, lost, new RequestId(2, 1)).write("restored");
    RowDigest.rewrite(restored.store);
    return restored;
  }

  List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    for (Table table : Table.values()) {
      store.scan(table, new byte[0], (key, value) -> rows.add(new Row(table, key, value)));
    }
    return rows;
  }

  /** Covers all rows, and the audit records through the head of their chain. */
  String digest() {
    return HexFormat.of().formatHex(StateDigest.ofReplica(store));
  }
}
