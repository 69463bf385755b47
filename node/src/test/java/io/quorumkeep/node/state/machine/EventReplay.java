// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.AliasName;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.DomainEvent;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.credential.CredentialEvent;
import io.quorumkeep.node.domain.credential.CredentialRules;
import io.quorumkeep.node.domain.erasure.ErasureCertificate;
import io.quorumkeep.node.domain.erasure.ErasureEvent;
import io.quorumkeep.node.domain.erasure.ErasureEvolution;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.governance.GovernanceEvent;
import io.quorumkeep.node.domain.governance.GovernanceRules;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.key.AliasChanged;
import io.quorumkeep.node.domain.key.AliasTarget;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyEvolution;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.NamespaceChanged;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import io.quorumkeep.node.domain.policy.PolicyRules;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.CachedRows;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyIndex;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes keys, versions, use counts, grants, policies, proposals, epochs and the index of histories
 * once more from nothing but what happened: the events, and the audit records of releases, which
 * are the events of uses. What comes out must be what the store holds already: see {@link #check}.
 *
 * <p>Reads the audit trail from its first record on, so it cannot be done after that was purged.
 */
public final class EventReplay {
  private static final int CHANGES_IN_A_BATCH = 1_000;
  private static final byte[] FIRST = new byte[0];

  /** What events alone determine. Use counts are compared too, but not their rows. */
  private static final EnumSet<Table> EVENT_SOURCED =
      EnumSet.of(
          Table.KEYS,
          Table.VERSIONS,
          Table.GRANTS,
          Table.NAMESPACES,
          Table.PROPOSALS,
          Table.KEY_HISTORY);

  private final KeyValueStore into;
  private final StateReader written;
  private final Map<KeyName, Key> keys = new LinkedHashMap<>();
  private final Map<VersionId, KeyVersion> versions = new LinkedHashMap<>();
  private final Map<VersionId, Usage> usages = new LinkedHashMap<>();
  private final Map<String, NamespacePolicy> policies = new LinkedHashMap<>();
  private final Map<String, Proposal> proposals = new LinkedHashMap<>();
  private final List<byte[]> history = new ArrayList<>();
  private final Map<String, Credential> credentials = new TreeMap<>();
  private final List<ErasureCertificate> certificates = new ArrayList<>();
  private final Map<String, NamespaceChanged> namespaces = new LinkedHashMap<>();
  private final Map<AliasName, AliasTarget> aliases = new LinkedHashMap<>();
  private GrantSet grants = GrantSet.NONE;
  private ErasureState erasure = ErasureState.start();

  private EventReplay(KeyValueStore into) {
    this.into = into;
    this.written = new StateReader(into);
  }

  /**
   * Replays a store, which nobody writes meanwhile.
   *
   * @return what came out
   * @throws CorruptLogException if that is not the same, or nothing can come out
   */
  public static KeyValueStore check(KeyValueStore store) {
    InMemoryKeyValueStore again = new InMemoryKeyValueStore();
    replay(store, again);
    if (!Arrays.equals(
        StateDigest.of(again, EVENT_SOURCED), StateDigest.of(store, EVENT_SOURCED))) {
      throw new CorruptLogException("the events do not give the rows that the store holds");
    }
    checkIndex(store);
    Map<String, Usage> counted = usages(store, again);
    Map<String, Usage> recorded = usages(again, again);
    if (!counted.equals(recorded)) {
      throw new CorruptLogException("counted are " + counted + ", recorded are " + recorded);
    }
    return again;
  }

  /** Throws {@link CorruptLogException} unless the keys and versions give the store's index. */
  public static void checkIndex(KeyValueStore store) {
    if (KeyIndex.isComplete(store) && !indexIn(store).equals(indexOf(store))) {
      throw new CorruptLogException("the keys do not give the index that the store holds");
    }
  }

  private static Set<ByteString> indexIn(KeyValueStore store) {
    Set<ByteString> rows = new HashSet<>();
    store.scan(
        Table.CLUSTER,
        new byte[] {0x50},
        (row, nothing) -> row[0] < KeyIndex.backfill()[0] && rows.add(ByteString.copyFrom(row)));
    return rows;
  }

  private static Set<ByteString> indexOf(KeyValueStore store) {
    List<byte[]> rows = new ArrayList<>();
    store.scan(
        Table.KEYS,
        FIRST,
        (key, row) -> {
          rows.addAll(KeyIndex.rowsOf(StorageCodec.KEY.decode(row)));
          return true;
        });
    store.scan(
        Table.VERSIONS,
        FIRST,
        (key, row) -> {
          rows.addAll(KeyIndex.rowsOf(nameIn(key), StorageCodec.VERSION.decode(row)));
          return true;
        });
    return rows.stream().map(ByteString::copyFrom).collect(Collectors.toSet());
  }

  /** Of the row of a version, or of its use count. */
  private static KeyName nameIn(byte[] key) {
    int end = key.length - Integer.BYTES;
    String[] names = new String(key, 0, end, StandardCharsets.ISO_8859_1).split("\0", -1);
    return new KeyName(names[0], names[1]);
  }

  /** The use counts by a store, of all versions that have a row of them in {@code complete}. */
  private static Map<String, Usage> usages(KeyValueStore store, KeyValueStore complete) {
    long head = new StateReader(store).cluster().auditHead().sequence();
    KeyUseCounters counts =
        new KeyUseCounters(store, new CachedRows(store, 64 << 10), new JcaSha256(), head, head);
    Map<String, Usage> usages = new TreeMap<>();
    complete.scan(
        Table.USAGE,
        FIRST,
        (key, row) -> {
          int version = ByteBuffer.wrap(key).getInt(key.length - Integer.BYTES);
          KeyName name = nameIn(key);
          usages.put(name + " " + version, counts.read(name, version));
          return true;
        });
    return usages;
  }

  /**
   * Replays a store, which nobody writes meanwhile.
   *
   * @param into an empty store
   * @throws CorruptLogException if an event cannot follow what was before it, a version was
   *     released that there is not, or audit records are missing
   */
  private static void replay(KeyValueStore from, KeyValueStore into) {
    EventReplay replay = new EventReplay(into);
    from.scan(
        Table.EVENTS,
        FIRST,
        (key, value) -> {
          replay.evolve(key, StorageCodec.EVENT.decode(value));
          replay.saveIfMany();
          return true;
        });
    replay.save();
    if (!List.copyOf(replay.credentials.values())
        .equals(new StateReader(from).credentials("", Integer.MAX_VALUE))) {
      throw new CorruptLogException("the events do not give the credentials that the store holds");
    }
    if (!replay.grants.roles().all().equals(new StateReader(from).grantSet().roles().all())) {
      throw new CorruptLogException("the events do not give the roles that the store holds");
    }
    replay.namespaces.forEach((name, last) -> {
      if (!Objects.equals(new StateReader(from).namespace(name), last.settings())) {
        throw new CorruptLogException("the events do not give the namespace " + name);
      }
    });
    replay.aliases.forEach((name, target) -> {
      AliasTarget stored = new StateReader(from).alias(name);
      if (!Objects.equals(stored, target.keyId().isEmpty() ? null : target)) {
        throw new CorruptLogException("the events do not give the alias " + name);
      }
    });
    AuditRows.read(
        from,
        new JcaSha256(),
        1,
        (record, before, after) -> {
          replay.count(record);
          replay.saveIfMany();
          return true;
        });
    replay.save();
  }

  private void evolve(byte[] row, DomainEvent event) {
    if (event instanceof KeyEvent ofKey) {
      evolve(row, ofKey);
    } else if (event instanceof PolicyEvent ofGrants) {
      history.add(RowKeys.grantEvent(row));
      grants = PolicyRules.evolve(grants, ofGrants);
    } else if (event instanceof GovernanceEvent ofGovernance) {
      evolve(ofGovernance);
    } else if (event instanceof CredentialEvent happened) {
      credentials.compute(happened.id(), (id, before) -> CredentialRules.evolve(before, happened));
    } else if (event instanceof NamespaceChanged changed) {
      namespaces.put(changed.namespace(), changed);
    } else if (event instanceof AliasChanged alias) {
      aliases.put(
          new AliasName(alias.namespace(), alias.id()),
          new AliasTarget(alias.keyId(), alias.managedBy(), alias.owner()));
    } else {
      evolve((ErasureEvent) event);
    }
  }

  private void evolve(byte[] row, KeyEvent event) {
    history.add(RowKeys.keyEvent(event.name(), row));
    VersionId id = new VersionId(event.name(), event.version());
    KeyVersion versionBefore = event.version() == 0 ? null : version(id);
    Key before = key(event.name());
    Key after = KeyEvolution.evolve(before, versionBefore, event);
    keys.put(event.name(), after);
    erasure = erasure.counting(before, after);
    if (event.version() > 0) {
      evolveVersion(id, event);
    }
    KeyEvolution.versionsDestroyed(before, event)
        .mapToObj(number -> new VersionId(event.name(), number))
        .forEach(other -> destroyVersion(other, event));
  }

  private void destroyVersion(VersionId id, KeyEvent event) {
    KeyVersion before = version(id);
    if (before == null || before.state() != KeyState.DESTROYED) {
      evolveVersion(id, event);
    }
  }

  private void evolveVersion(VersionId id, KeyEvent event) {
    KeyVersion before = version(id);
    KeyVersion after = KeyEvolution.evolveVersion(before, event);
    erasure = erasure.countingVersion(before, after, event);
    versions.put(id, after);
  }

  private void evolve(ErasureEvent event) {
    erasure = ErasureEvolution.evolve(erasure, event, this::materialOf);
    if (event instanceof ErasureEvent.Rewrapped rewrapped) {
      for (ErasureEvent.Moved moved : rewrapped.materials()) {
        VersionId id = new VersionId(moved.name(), moved.version());
        versions.put(
            id, Objects.requireNonNull(version(id)).rewrapped(moved.escrow(), moved.material()));
      }
    } else if (event instanceof ErasureEvent.Erased erased) {
      certificates.add(erased.certificate());
    }
  }

  private @Nullable WrappedMaterial materialOf(KeyName name, int version, boolean escrow) {
    KeyVersion found = version(new VersionId(name, version));
    return found == null ? null : found.wrapped(escrow);
  }

  private void evolve(GovernanceEvent event) {
    if (event instanceof GovernanceEvent.NamespacePolicySet set) {
      policies.put(set.namespace(), GovernanceRules.evolve(policy(set.namespace()), set));
    } else {
      GovernanceEvent.OfProposal happened = (GovernanceEvent.OfProposal) event;
      Proposal before = proposals.get(happened.id());
      proposals.put(
          happened.id(),
          GovernanceRules.evolve(
              before == null ? written.proposal(happened.id()) : before, happened));
    }
  }

  private NamespacePolicy policy(String namespace) {
    NamespacePolicy changed = policies.get(namespace);
    NamespacePolicy policy = changed == null ? written.namespacePolicy(namespace) : changed;
    return policy == null ? NamespacePolicy.DEFAULT : policy;
  }

  private void count(AuditRecord record) {
    AuditedKeyUse use = AuditedKeyUse.of(record);
    if (use == null) {
      return;
    }
    if (version(use.version()) == null) {
      throw new CorruptLogException(
          "audit record " + record.sequence() + " releases a version that does not exist");
    }
    usages.put(
        use.version(),
        usage(use.version())
            .plusOne(
                Instant.ofEpochMilli(record.timeMs()),
                record.sequence(),
                use.operations(),
                use.bytes()));
  }

  private @Nullable Key key(KeyName name) {
    Key changed = keys.get(name);
    return changed == null ? written.key(name) : changed;
  }

  private @Nullable KeyVersion version(VersionId id) {
    KeyVersion changed = versions.get(id);
    return changed == null ? written.version(id.key(), id.version()) : changed;
  }

  private Usage usage(VersionId id) {
    Usage changed = usages.get(id);
    return changed == null ? written.usage(id.key(), id.version()) : changed;
  }

  private void saveIfMany() {
    int changes =
        history.size() + versions.size() + usages.size() + policies.size() + proposals.size();
    if (changes >= CHANGES_IN_A_BATCH) {
      save();
    }
  }

  /** Grants are few, so all of them are written each time. */
  private void save() {
    try (KeyValueStore.Batch batch = into.begin()) {
      keys.forEach(
          (name, key) -> batch.put(Table.KEYS, RowKeys.key(name), StorageCodec.KEY.encode(key)));
      versions.forEach((id, version) ->
          batch.put(
              Table.VERSIONS,
              RowKeys.version(id.key(), id.version()),
              StorageCodec.VERSION.encode(version)));
      usages.forEach((id, usage) ->
          batch.put(
              Table.USAGE,
              RowKeys.version(id.key(), id.version()),
              StorageCodec.USAGE.encode(usage)));
      policies.forEach((namespace, policy) ->
          batch.put(
              Table.NAMESPACES,
              RowKeys.namespacePolicy(namespace),
              StorageCodec.NAMESPACE_POLICY.encode(policy)));
      proposals.forEach((id, proposal) ->
          batch.put(Table.PROPOSALS, RowKeys.proposal(id), StorageCodec.PROPOSAL.encode(proposal)));
      history.forEach(row -> batch.put(Table.KEY_HISTORY, row, FIRST));
      into.scan(
          Table.GRANTS,
          FIRST,
          (id, row) -> {
            batch.delete(Table.GRANTS, id);
            return true;
          });
      for (Grant grant : grants.all()) {
        batch.put(Table.GRANTS, RowKeys.grant(grant.id()), StorageCodec.GRANT.encode(grant));
      }
      batch.put(Table.ERASURE, RowKeys.single(), StorageCodec.ERASURE.encode(erasure));
      for (ErasureCertificate certificate : certificates) {
        batch.put(
            Table.CERTIFICATES,
            RowKeys.sequence(certificate.number()),
            StorageCodec.CERTIFICATE.encode(certificate));
      }
      batch.commit();
    }
    certificates.clear();
    keys.clear();
    versions.clear();
    usages.clear();
    policies.clear();
    proposals.clear();
    history.clear();
  }
}
