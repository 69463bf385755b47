// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecordEncoding;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.codec.RequestClock;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RecentAuditRecords;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A store with an audit trail as a cluster would have written it. The records depend on their
 * sequence only, so two trails of the same cluster are equal as far as both go.
 */
public final class AuditTrail {
  public static final AuditChainId CHAIN = new AuditChainId("test-cluster", 0);
  private static final long FIRST_TIME_MS = 1_795_500_000_000L;

  private final Sha256 sha256 = new JcaSha256();
  final RecentAuditRecords recent = new RecentAuditRecords();
  private final KeyValueStore store;
  private final String node;
  private final int level;
  private final long pauseMs;
  private volatile ChainHead head = ChainHead.start();
  private volatile @Nullable ChainHead confirmed;

  public AuditTrail() {
    this(new InMemoryKeyValueStore(), "node-1");
  }

  /** A trail in {@code store}; trails with different nodes have different histories. */
  public AuditTrail(KeyValueStore store, String node) {
    this(store, node, Feature.DENSE_AUDIT_ROWS.level() - 1, 1_001);
  }

  /**
   * A trail as a cluster of a feature level writes it.
   *
   * @param pauseMs between records; 0 where those of one row share their time
   */
  public AuditTrail(KeyValueStore store, String node, int level, long pauseMs) {
    this.store = store;
    this.node = node;
    this.level = level;
    this.pauseMs = pauseMs;
  }

  public KeyValueStore store() {
    return store;
  }

  public ChainHead head() {
    return head;
  }

  /** Writes a row of {@code count} records. */
  public synchronized void append(int count) {
    List<AuditRecord> records = new ArrayList<>(count);
    ChainHead before = head;
    ChainHead at = before;
    List<ChainHead> heads = new ArrayList<>(List.of(before));
    for (int i = 0; i < count; i++) {
      AuditRecord record = record(at.sequence() + 1);
      records.add(record);
      at = at.next(AuditRecordEncoding.encode(record), sha256);
      heads.add(at);
    }
    recent.add(new RecentAuditRecords.Row(records, heads, count));
    try (KeyValueStore.Batch batch = store.begin()) {
      batch.put(
          Table.AUDIT,
          RowKeys.sequence(before.sequence() + 1),
          AuditRows.encode(before, records, level));
      batch.commit();
    }
    head = at;
  }

  /** How far reports of the publisher came. */
  public long published() {
    return new StateReader(store).cluster().publishedSequence();
  }

  /** What applying a report of the publisher does. */
  public synchronized void published(long sequence) {
    ClusterFacts facts =
        new ClusterFacts("", Instant.EPOCH, 1, 1, head, sequence, RequestClock.START);
    try (KeyValueStore.Batch batch = store.begin()) {
      batch.put(Table.CLUSTER, RowKeys.single(), StorageCodec.CLUSTER.encode(facts));
      batch.commit();
    }
  }

  /** Sets what another voter has computed. Until then, every record counts as confirmed. */
  void confirm(ChainHead upTo) {
    confirmed = upTo;
  }

  /** Forgets the oldest row. */
  public void dropFirstRow() {
    try (KeyValueStore.Batch batch = store.begin()) {
      batch.delete(Table.AUDIT, RowKeys.sequence(AuditRows.firstSequence(store)));
      batch.commit();
    }
  }

  public AuditPublisher.Source source() {
    return new AuditPublisher.Source(
        store,
        recent,
        new JcaSha256(),
        new AuditJsonEncoder(CHAIN),
        () -> Objects.requireNonNullElse(confirmed, head));
  }

  /** All records from {@code sequence} on, as they go out. */
  public List<ExportedRecord> exported(long sequence) {
    AuditJsonEncoder json = new AuditJsonEncoder(CHAIN);
    List<ExportedRecord> all = new ArrayList<>();
    AuditRows.read(
        store,
        new JcaSha256(),
        sequence,
        (record, before, after) -> all.add(json.export(record, before, after)));
    return all;
  }

  /** The bytes of all records, one string for each. */
  public List<String> lines() {
    return exported(1).stream().map(InMemoryTopic::text).toList();
  }

  private AuditRecord record(long sequence) {
    boolean denied = sequence % 7 == 0;
    return new AuditRecord(
        sequence,
        FIRST_TIME_MS + sequence * pauseMs,
        3,
        100,
        node,
        "spiffe://prod/ns/pay/sa/svc-payments",
        "10.2.3.4:" + (1024 + sequence % 60_000),
        "RETRIEVE_KEY",
        "namespaces/pay/keys/card-" + sequence % 100,
        denied ? 0 : 3,
        new RequestId(0x0198f3c07f117d52L, sequence),
        denied ? AuditDecision.DENIED : AuditDecision.ALLOWED,
        denied ? "PERMISSION_DENIED" : "",
        denied ? List.of() : List.of(new AuditRecord.Detail("algorithm", "AES_256")));
  }
}
