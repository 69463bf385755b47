// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A node's copy of the state and nothing else, given one entry after the other. */
final class StateMachineFixture {
  private static final OperationRegistry OPERATIONS = OperationRegistry.all();
  static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

  private static final int FEW = 3;

  /** So few that use counts get rows. */
  private static final long RECENT_USES = 20;

  final InMemoryKeyValueStore store = new InMemoryKeyValueStore();

  /** What it was told of its own batches, by their numbers. */
  final Map<Long, List<CommandOutcome>> outcomes = new TreeMap<>();

  private final String node;
  private final long incarnation;
  private final int cacheCapacity;
  private final UnaryOperator<KeyValueStore> asSeen;
  private AuditRetention retention = AuditRetention.FOREVER;
  private ClusterStateMachine machine;
  private Instant clock = START;
  private long index;
  private long batches;

  StateMachineFixture() {
    this("n1", 7, FEW);
  }

  /** So small that rows leave it again. */
  private static final long SMALLEST_ROW_CACHE = 64 << 10;

  StateMachineFixture(String node, long incarnation, int cacheCapacity) {
    this(node, incarnation, cacheCapacity, store -> store);
  }

  /** With something between the state machine and the store. */
  StateMachineFixture(
      String node, long incarnation, int cacheCapacity, UnaryOperator<KeyValueStore> asSeen) {
    this.node = node;
    this.incarnation = incarnation;
    this.cacheCapacity = cacheCapacity;
    this.asSeen = asSeen;
    this.machine = newMachine();
  }

  private ClusterStateMachine newMachine() {
    return new ClusterStateMachine(
        asSeen.apply(store),
        new BatchOwner(node, incarnation, outcomes::put),
        new ClusterStateMachine.Rules(
            new JcaSha256(), OPERATIONS, OPERATIONS.highestLevel(), RECENT_USES),
        (role, term) -> {},
        new ClusterStateMachine.Capacity(cacheCapacity, SMALLEST_ROW_CACHE, retention));
  }

  /** Deletes audit records from now on. */
  void retain(AuditRetention newRetention) {
    retention = newRetention;
    reopen();
  }

  /** Forgets whatever is not in the store. */
  void reopen() {
    machine = newMachine();
    index = Math.max(index, machine.facts().appliedIndex());
  }

  void setClock(Instant now) {
    clock = now;
  }

  ClusterStateMachine machine() {
    return machine;
  }

  /** One entry with one batch of this node. */
  List<CommandOutcome> apply(Command... commands) {
    return apply(List.of(commands));
  }

  List<CommandOutcome> apply(List<Command> commands) {
    long number = ++batches;
    apply(clock, new Batch(node, incarnation, number, commands));
    List<CommandOutcome> told = outcomes.get(number);
    if (told == null) {
      throw new AssertionError("the node was not told of its own batch");
    }
    return told;
  }

  CommandOutcome one(Command command) {
    return apply(command).get(0);
  }

  /** One entry with batches of whomever. */
  void apply(Instant proposedAt, Batch... batchesOfAll) {
    List<ByteString> encoded = new ArrayList<>();
    for (Batch batch : batchesOfAll) {
      encoded.add(LogCodec.encodeBatch(batch));
    }
    machine.apply(
        new LogPosition(Math.max(1, machine.facts().appliedTerm()), ++index),
        LogCodec.encodeEntry(proposedAt, encoded));
  }

  void apply(LogEntry entry) {
    machine.apply(entry.position(), entry.bytes());
  }

  StateReader state() {
    return new StateReader(store);
  }

  List<AuditRecord> audit() {
    List<AuditRecord> records = new ArrayList<>();
    AuditRows.read(store, new JcaSha256(), 1, (record, before, after) -> records.add(record));
    return records;
  }

  AuditRecord lastRecord() {
    List<AuditRecord> all = audit();
    return all.get(all.size() - 1);
  }

  String digest() {
    return HexFormat.of().formatHex(StateDigest.ofReplica(store));
  }

  /** A committed entry. */
  record LogEntry(LogPosition position, ByteString bytes) {}
}
