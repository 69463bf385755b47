// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecordEncoding;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.RequestClock;
import io.quorumkeep.node.state.codec.RequestResult;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.CachedRows;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RecentAuditRecords;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of one log entry. It owns the log time and the audit chain.
 *
 * <p>After a crash, a node replays the log from the position in its store. So an entry's changes,
 * its audit records and that position must be stored together or not at all. Each feature collects
 * its own rows, and {@link #commit} puts them into one atomic batch.
 */
final class EntryWriteSet {
  private final WorkingState state;
  private final LogPosition position;
  private final Instant now;
  private final RequestClock requestClock;
  private final Sha256 sha256;
  private final ChainHead headBefore;
  private final List<AuditRecord> records = new ArrayList<>();
  private final List<ChainHead> heads = new ArrayList<>();
  private final List<AuditRecord> kept = new ArrayList<>();
  private final Map<IdempotencyKey, RequestResult> requests = new LinkedHashMap<>();
  private final MerkleTreeUpdate tree;
  private final EventRows events;
  private final OffsiteRows offsite;
  private final KeyRows keys;
  private final GrantRows grants;
  private final GovernanceRows governance;
  private final CredentialRows credentials;
  private final ErasureRows erasure;
  private final ClusterRows cluster;
  private ChainHead head;
  private int auditRowBytes;
  private String clusterId;
  private long publishedSequence;

  /**
   * Begins an entry.
   *
   * @param proposedAt the leader's clock in it
   */
  EntryWriteSet(WorkingState state, LogPosition position, Instant proposedAt, Sha256 sha256) {
    Instant last = state.facts().logTime();
    this.state = state;
    this.position = position;
    this.now = proposedAt.isAfter(last) ? proposedAt : last;
    this.requestClock = state.facts().requestClock().at(proposedAt);
    this.sha256 = sha256;
    this.headBefore = state.facts().auditHead();
    this.head = headBefore;
    heads.add(headBefore);
    this.tree = new MerkleTreeUpdate(state, sha256);
    this.events = new EventRows(tree);
    this.offsite = new OffsiteRows(state, position.index(), now);
    this.keys = new KeyRows(state, events, offsite, now);
    this.grants = new GrantRows(state, events);
    this.governance = new GovernanceRows(state, events, now);
    this.credentials = new CredentialRows(state, events, now);
    this.erasure = new ErasureRows(state, events, keys, offsite, position, now);
    this.cluster = new ClusterRows(state);
    this.clusterId = state.facts().clusterId();
    this.publishedSequence = state.facts().publishedSequence();
  }

  LogPosition position() {
    return position;
  }

  /** Log time of the entry: it never runs backwards. */
  Instant now() {
    return now;
  }

  /** The sequence that the next audit record will have. */
  long nextSequence() {
    return head.sequence() + 1;
  }

  void record(AuditRecord record) {
    head = head.next(AuditRecordEncoding.encode(record), sha256);
    records.add(record);
    heads.add(head);
    tree.record(head);
  }

  ChainHead head() {
    return head;
  }

  MerkleTreeUpdate tree() {
    return tree;
  }

  EventRows events() {
    return events;
  }

  OffsiteRows offsite() {
    return offsite;
  }

  KeyRows keys() {
    return keys;
  }

  GrantRows grants() {
    return grants;
  }

  GovernanceRows governance() {
    return governance;
  }

  CredentialRows credentials() {
    return credentials;
  }

  ErasureRows erasure() {
    return erasure;
  }

  ClusterRows cluster() {
    return cluster;
  }

  /** Keeps a copy of the record that was written last, which is never deleted. */
  void keepLastRecord() {
    kept.add(lastRecord());
  }

  AuditRecord lastRecord() {
    return records.get(records.size() - 1);
  }

  Usage count(AuditedKeyUse use, long sequence) {
    return state.uses().count(use, now, sequence);
  }

  @Nullable RequestResult request(IdempotencyKey key) {
    RequestResult inThisEntry = requests.get(key);
    return inThisEntry == null ? state.request(key.bytes()) : inThisEntry;
  }

  void put(IdempotencyKey key, RequestResult result) {
    requests.put(key, result);
  }

  /** At bootstrap, and when a restore continues the state as a new cluster. */
  void setClusterId(String id) {
    clusterId = id;
  }

  String clusterId() {
    return clusterId;
  }

  void published(long sequence) {
    publishedSequence = Math.max(publishedSequence, Math.min(sequence, head.sequence()));
  }

  /** Writes everything, with the log position, in one batch. */
  void commit(
      Supplier<KeyValueStore.Batch> begin,
      IdempotencyExpiry expiry,
      BatchDeduplicator seen,
      AuditUpkeep upkeep) {
    ClusterFacts facts =
        new ClusterFacts(
            clusterId,
            now,
            position.term(),
            position.index(),
            head,
            publishedSequence,
            requestClock);
    try (CachedRows.Batch batch = state.batch(begin.get())) {
      keys.write(batch);
      state.uses().write(batch, head.sequence(), state.featureLevel());
      state.aliases().write(batch);
      state.namespaces().write(batch);
      grants.write(batch);
      governance.write(batch);
      credentials.write(batch);
      erasure.write(batch);
      cluster.write(batch);
      state.trust().write(batch);
      state.budgetShares().write(batch);
      offsite.write(batch, facts, !events.isEmpty());
      events.write(batch);
      writeRecords(batch);
      upkeep.write(batch, headBefore, facts, state.uses().needed());
      tree.write(batch);
      state.outcomes().write(batch);
      IdempotencyExpiry.keep(batch, requests, requestClock.age(), position.index());
      expiry.expire(batch, requestClock.age());
      seen.write(batch);
      batch.put(Table.CLUSTER, RowKeys.single(), StorageCodec.CLUSTER.encode(facts));
      batch.commit();
    }
    state.committed(facts);
  }

  /** Call it after {@link #commit}. */
  void addRecordsTo(RecentAuditRecords recent) {
    if (!records.isEmpty()) {
      recent.add(new RecentAuditRecords.Row(records, heads, auditRowBytes));
    }
  }

  private void writeRecords(KeyValueStore.Batch batch) {
    if (!records.isEmpty()) {
      byte[] row = AuditRows.encode(headBefore, records, state.featureLevel());
      auditRowBytes = row.length;
      batch.put(Table.AUDIT, RowKeys.sequence(headBefore.sequence() + 1), row);
    }
    for (AuditRecord record : kept) {
      batch.put(
          Table.CLUSTER, RowKeys.keptRecord(record.sequence()), AuditRecordEncoding.encode(record));
    }
  }
}
