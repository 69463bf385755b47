// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.domain.DomainEvent;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.audit.RecordEncoding;
import io.quorumkeep.node.domain.credential.CredentialEvent;
import io.quorumkeep.node.domain.erasure.ErasureCertificate;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.ErasureDecider;
import io.quorumkeep.node.domain.erasure.ErasureDecision;
import io.quorumkeep.node.domain.erasure.ErasureEvent;
import io.quorumkeep.node.domain.erasure.ErasureEvolution;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.governance.GovernanceEvent;
import io.quorumkeep.node.domain.governance.GovernanceRules;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.key.AliasChanged;
import io.quorumkeep.node.domain.key.Deadline;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyEvolution;
import io.quorumkeep.node.domain.key.KeyImage;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.Grants;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import io.quorumkeep.node.domain.policy.PolicyRules;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.RequestClock;
import io.quorumkeep.node.state.codec.RequestResult;
import io.quorumkeep.node.state.codec.Stored;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.CachedRows;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the commands of one entry did, gathered so that it is written at once: a version that was
 * used a hundred times is one row.
 */
final class EntryWork {
  private static final byte[] NOTHING = new byte[0];
  private static final int MANY_VERSIONS = 1_000;

  private final LiveState state;
  private final LogPosition position;
  private final Instant now;
  private final RequestClock requestClock;
  private final Sha256 sha256;
  private final ChainHead headBefore;
  private final List<AuditRecord> records = new ArrayList<>();
  private final List<AuditRecord> kept = new ArrayList<>();
  private final List<EventRow> events = new ArrayList<>();
  private final Map<KeyName, Key> keys = new LinkedHashMap<>();
  private final Map<VersionId, KeyVersion> versions = new LinkedHashMap<>();
  private final Set<VersionId> newVersions = new LinkedHashSet<>();
  private final Map<String, Grant> grantsMade = new LinkedHashMap<>();
  private final List<String> grantsRevoked = new ArrayList<>();
  private final Map<String, NamespacePolicy> policies = new LinkedHashMap<>();
  private final Map<String, Proposal> proposals = new LinkedHashMap<>();
  private final Map<RequestKey, RequestResult> requests = new LinkedHashMap<>();
  private final DeadlineRows deadlines = new DeadlineRows();
  private final ImageRows images = new ImageRows();
  private final List<ErasureCertificate> certificates = new ArrayList<>();
  private final TreeWork tree;
  private final ErasureState erasureBefore;
  private final Features featuresBefore;
  private final ClusterSeal sealBefore;
  private final Membership membershipBefore;
  private final Ancestors ancestorsBefore;
  private ChainHead head;
  private String clusterId;
  private long publishedSequence;

  /**
   * An event.
   *
   * @param historyKey by which the history of its key, or of the grants, finds it; null if it is
   *     about neither
   */
  private record EventRow(byte[] key, byte @Nullable [] historyKey, byte[] value) {}

  /**
   * Begins an entry.
   *
   * @param proposedAt the leader's clock in it
   */
  EntryWork(LiveState state, LogPosition position, Instant proposedAt, Sha256 sha256) {
    Instant last = state.facts().logTime();
    this.state = state;
    this.position = position;
    this.now = proposedAt.isAfter(last) ? proposedAt : last;
    this.requestClock = state.facts().requestClock().at(proposedAt);
    this.sha256 = sha256;
    this.headBefore = state.facts().auditHead();
    this.head = headBefore;
    this.tree = new TreeWork(state, sha256);
    this.erasureBefore = state.erasure();
    this.featuresBefore = state.features();
    this.sealBefore = state.seal();
    this.membershipBefore = state.membership();
    this.ancestorsBefore = state.ancestors();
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
    head = head.next(RecordEncoding.encode(record), sha256);
    records.add(record);
    tree.record(head);
  }

  ChainHead head() {
    return head;
  }

  TreeWork tree() {
    return tree;
  }

  private void add(byte[] row, byte @Nullable [] historyKey, DomainEvent event) {
    byte[] stored = Stored.EVENT.encode(event);
    events.add(new EventRow(row, historyKey, stored));
    tree.event(stored);
  }

  void add(long sequence, AliasChanged event) {
    add(RowKeys.event(sequence, 0), null, event);
  }

  /** Keeps a copy of the record that was written last, which is never deleted. */
  void keepLastRecord() {
    kept.add(records.get(records.size() - 1));
  }

  /** Folds the events of one command, whose audit record has {@code sequence}. */
  void evolve(long sequence, List<KeyEvent> happened) {
    int ordinal = 0;
    for (KeyEvent event : happened) {
      evolve(event);
      byte[] row = RowKeys.event(sequence, ordinal++);
      add(row, RowKeys.keyEvent(event.name(), row), event);
    }
  }

  private void evolve(KeyEvent event) {
    Key before = state.key(event.name());
    VersionId concerned = new VersionId(event.name(), event.version());
    KeyVersion versionBefore =
        before == null || event.version() == 0 ? null : state.version(concerned);
    Key key = KeyEvolution.evolve(before, versionBefore, event);
    state.put(key);
    keys.put(key.name(), key);
    deadlines.changed(Deadline.of(before), Deadline.of(key));
    state.put(state.erasure().counting(before, key));
    if (event.version() > 0) {
      state.put(concerned, evolveVersion(concerned, versionBefore, event));
    }
    destroyVersions(
        KeyEvolution.versionsDestroyed(before, event)
            .mapToObj(number -> new VersionId(event.name(), number))
            .toList(),
        event);
  }

  /** They may be many, and are looked at once: so they are read together and not remembered. */
  private void destroyVersions(List<VersionId> ids, KeyEvent event) {
    Map<VersionId, KeyVersion> before = new LinkedHashMap<>();
    state.versionsOnce(ids, before::put);
    for (VersionId id : ids) {
      KeyVersion version = before.get(id);
      // Only a restore leaves numbers without a version.
      if (version == null
          ? state.ancestors().restores().isEmpty()
          : version.state() != KeyState.DESTROYED) {
        state.putOnce(id, evolveVersion(id, version, event));
      }
    }
  }

  private KeyVersion evolveVersion(VersionId id, @Nullable KeyVersion before, KeyEvent event) {
    KeyVersion version = KeyEvolution.evolveVersion(before, event);
    state.put(
        state.erasure().counting(before == null ? null : before.material(), version.material()));
    versions.put(id, version);
    if (before == null) {
      newVersions.add(id);
    }
    deadlines.changed(Deadline.of(id.key(), before), Deadline.of(id.key(), version));
    return version;
  }

  /** Whether so many versions changed that more destructions had better wait for another entry. */
  boolean hasChangedMany() {
    return versions.size() >= MANY_VERSIONS;
  }

  /** What a command does that was accepted, beside its events. */
  void accepted(KeyCommand command) {
    images.accepted(command, now);
  }

  /** An image that came with what was due, and was needed. */
  void archived(VersionId version, KeyImage image) {
    images.archived(version, image, now);
  }

  /**
   * Folds an event about grants.
   *
   * @param ordinal events that the same command had before it
   */
  void evolve(long sequence, int ordinal, PolicyEvent event) {
    Grants grants = PolicyRules.evolve(state.grants(), event);
    state.put(grants);
    if (event instanceof PolicyEvent.GrantCreated created) {
      grantsMade.put(created.grant().id(), created.grant());
      grantsRevoked.remove(created.grant().id());
    } else {
      String id = ((PolicyEvent.GrantRevoked) event).grantId();
      grantsMade.remove(id);
      grantsRevoked.add(id);
      state.grantCounts().forget(id);
    }
    byte[] row = RowKeys.event(sequence, ordinal);
    add(row, RowKeys.grantEvent(row), event);
  }

  /**
   * Folds an event about a policy or a proposal.
   *
   * @param ordinal events that the same command had before it
   */
  void evolve(long sequence, int ordinal, GovernanceEvent event) {
    if (event instanceof GovernanceEvent.NamespacePolicySet set) {
      NamespacePolicy policy = GovernanceRules.evolve(state.policy(set.namespace()), set);
      state.put(set.namespace(), policy);
      policies.put(set.namespace(), policy);
    } else {
      GovernanceEvent.OfProposal happened = (GovernanceEvent.OfProposal) event;
      Proposal proposal = GovernanceRules.evolve(state.proposal(happened.id()), happened);
      state.put(proposal, now);
      proposals.put(proposal.id(), proposal);
    }
    add(RowKeys.event(sequence, ordinal), null, event);
  }

  /** Folds an event about a credential, after so many others of the same command. */
  void evolve(long sequence, int ordinal, CredentialEvent event) {
    state.logins().evolve(event);
    add(RowKeys.event(sequence, ordinal), null, event);
  }

  /** The versions as they are now, for one step of an erasure. */
  StepVersions versionsFor(ErasureCommand step) {
    StepVersions seen = new StepVersions(state);
    seen.readAhead(step);
    return seen;
  }

  /** Decides a step of an erasure. */
  ErasureDecision decide(ErasureCommand step, Principal principal, StepVersions seen) {
    return ErasureDecider.decide(
        state.erasure(), step, seen, new ErasureDecider.Position(now, position.index(), principal));
  }

  /** Folds the events of one step of an erasure, whose audit record has {@code sequence}. */
  void evolveErasure(long sequence, List<ErasureEvent> happened, StepVersions seen) {
    int ordinal = 0;
    for (ErasureEvent event : happened) {
      state.put(ErasureEvolution.evolve(state.erasure(), event, seen));
      if (event instanceof ErasureEvent.Rewrapped rewrapped) {
        rewrapped.materials().forEach(moved -> move(moved, seen));
      } else if (event instanceof ErasureEvent.Erased erased) {
        certificates.add(erased.certificate());
      }
      add(RowKeys.event(sequence, ordinal++), null, event);
    }
  }

  /** An erasure under way does not wait for a member that has left. */
  void left(long sequence, String member, Principal principal) {
    evolveErasure(
        sequence,
        ErasureDecider.left(
            state.erasure(), member, new ErasureDecider.Position(now, position.index(), principal)),
        new StepVersions(state));
  }

  private void move(ErasureEvent.Moved moved, StepVersions seen) {
    VersionId id = new VersionId(moved.name(), moved.version());
    KeyVersion version = Objects.requireNonNull(seen.version(id)).withMaterial(moved.material());
    seen.put(id, version);
    versions.put(id, version);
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

  /** Whether the material that the events bring, if any, is wrapped under the current epoch. */
  boolean isOfThisEpoch(List<KeyEvent> events) {
    for (KeyEvent event : events) {
      WrappedMaterial material = event.material();
      if (material != null && material.epoch() != state.erasure().epoch()) {
        return false;
      }
    }
    return true;
  }

  Usage count(RecordedUse use, long sequence) {
    return state.uses().count(use, now, sequence);
  }

  @Nullable RequestResult request(RequestKey key) {
    RequestResult inThisEntry = requests.get(key);
    return inThisEntry == null ? state.request(key.bytes()) : inThisEntry;
  }

  void put(RequestKey key, RequestResult result) {
    requests.put(key, result);
  }

  /**
   * The cluster begins.
   *
   * @param sequence of the audit record, which has one event before this
   */
  void bootstrap(long sequence, String id, String fingerprint) {
    clusterId = id;
    ErasureEvent founded = new ErasureEvent.Founded(now, fingerprint);
    state.put(ErasureEvolution.evolve(state.erasure(), founded, (name, version) -> null));
    add(RowKeys.event(sequence, 1), null, founded);
  }

  /** The state goes on as that of another cluster. */
  void succeed(String id) {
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
      KeyValueStore store, RequestExpiry expiry, SeenBatches seen, AuditRetention retention) {
    ClusterFacts facts =
        new ClusterFacts(
            clusterId,
            now,
            position.term(),
            position.index(),
            head,
            publishedSequence,
            requestClock);
    try (CachedRows.Batch batch = state.batch(store)) {
      putKeys(batch);
      state.uses().write(batch, head.sequence(), state.features().rules());
      state.grantCounts().write(batch);
      state.logins().write(batch, now);
      state.aliases().write(batch);
      grantsRevoked.forEach(id -> batch.delete(Table.GRANTS, RowKeys.grant(id)));
      grantsMade.forEach(
          (id, grant) -> batch.put(Table.GRANTS, RowKeys.grant(id), Stored.GRANT.encode(grant)));
      policies.forEach(
          (namespace, policy) ->
              batch.put(
                  Table.NAMESPACES,
                  RowKeys.namespacePolicy(namespace),
                  Stored.NAMESPACE_POLICY.encode(policy)));
      proposals.forEach(
          (id, proposal) ->
              batch.put(Table.PROPOSALS, RowKeys.proposal(id), Stored.PROPOSAL.encode(proposal)));
      for (EventRow event : events) {
        batch.put(Table.EVENTS, event.key(), event.value());
        byte[] historyKey = event.historyKey();
        if (historyKey != null) {
          batch.put(Table.KEY_HISTORY, historyKey, NOTHING);
        }
      }
      if (!records.isEmpty()) {
        batch.put(
            Table.AUDIT,
            RowKeys.sequence(headBefore.sequence() + 1),
            AuditRows.encode(headBefore, records, state.features().rules()));
      }
      retention.write(store, batch, headBefore, facts, state.uses().needed());
      tree.write(batch);
      deadlines.write(batch);
      images.write(batch);
      putClusterState(batch);
      RequestExpiry.keep(batch, requests, requestClock.age(), position.index());
      expiry.expire(batch, requestClock.age());
      seen.write(batch);
      batch.put(Table.CLUSTER, RowKeys.single(), Stored.CLUSTER.encode(facts));
      batch.commit();
    }
    state.committed(facts);
  }

  /** Whoever makes a key or a version will soon use it, so that these rows are kept in memory. */
  private void putKeys(CachedRows.Batch batch) {
    keys.forEach(
        (name, key) -> {
          boolean isNew = newVersions.contains(new VersionId(name, 1));
          batch.put(Table.KEYS, RowKeys.key(name), Stored.KEY.encode(key), isNew);
        });
    versions.forEach(
        (id, version) -> {
          byte[] row = RowKeys.version(id.key(), id.version());
          boolean isNew = newVersions.contains(id);
          batch.put(Table.VERSIONS, row, Stored.VERSION.encode(version), isNew);
          if (isNew) {
            batch.expect(Table.USAGE, row);
          }
        });
  }

  private void putClusterState(KeyValueStore.Batch batch) {
    if (!state.features().equals(featuresBefore)) {
      batch.put(Table.FEATURES, RowKeys.single(), Stored.FEATURES.encode(state.features()));
    }
    if (!state.seal().equals(sealBefore)) {
      batch.put(Table.CLUSTER, RowKeys.seal(), Stored.SEAL.encode(state.seal()));
    }
    if (!state.membership().equals(membershipBefore)) {
      batch.put(Table.CLUSTER, RowKeys.membership(), Stored.MEMBERSHIP.encode(state.membership()));
    }
    if (!state.ancestors().equals(ancestorsBefore)) {
      batch.put(Table.CLUSTER, RowKeys.ancestors(), Stored.ANCESTORS.encode(state.ancestors()));
    }
    if (!state.erasure().equals(erasureBefore)) {
      batch.put(Table.ERASURE, RowKeys.single(), Stored.ERASURE.encode(state.erasure()));
    }
    for (AuditRecord record : kept) {
      batch.put(
          Table.CLUSTER, RowKeys.keptRecord(record.sequence()), RecordEncoding.encode(record));
    }
    for (ErasureCertificate certificate : certificates) {
      batch.put(
          Table.CERTIFICATES,
          RowKeys.sequence(certificate.number()),
          Stored.CERTIFICATE.encode(certificate));
    }
  }
}
