// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.audit.RecordedGroups;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.Restore;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.audit.LostChange;
import io.quorumkeep.node.domain.audit.RestoreHandling;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.trust.Retirements;
import io.quorumkeep.node.state.codec.AccountDetails;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.CachedRows;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.tls.KeyExchange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The first entry of a cluster that begins with the state of another one. It is in no log: the
 * first member begins with a snapshot after it.
 *
 * <p>It writes the record of the restore, repeats the restrictions that were lost, and postpones
 * destructions. A trail is not signed, so nothing is taken from it that allows more than the
 * restored state did. The exceptions are a cancelled destruction and an extension, because they
 * save data, and KMIP's Activation Date.
 */
public final class RestoreEntry {
  /** Version numbers to skip for rotations that never reached a trail. */
  private static final int MARGIN = 1_000;

  private static final long SECONDS_OF_DAY = Duration.ofDays(1).toSeconds();
  private static final long MAX_MINUTES = Duration.ofDays(3_650).toMinutes();

  private final KeyValueStore store;
  private final ClusterStateMachine.Rules rules;
  private final Cause cause;
  private final LostAuditRecords lost;
  private final RequestId requestId;

  /**
   * What brings the new cluster about.
   *
   * @param operation as audit records name it
   * @param node the name of the first member
   * @param principal that of the first member
   * @param details for the audit record
   * @param hold whether to refuse key uses, even if no restriction is known to be missing
   * @param cloneSources as in {@link Restore}
   */
  public record Cause(
      String operation,
      String node,
      Principal principal,
      List<Detail> details,
      Instant now,
      boolean hold,
      List<String> cloneSources) {
    public Cause(
        String operation,
        String node,
        Principal principal,
        List<Detail> details,
        Instant now,
        boolean hold) {
      this(operation, node, principal, details, now, hold, List.of());
    }

    public Cause {
      details = List.copyOf(details);
    }
  }

  /**
   * What the entry does.
   *
   * @param postponed the new deadlines of the destructions that were due or near
   * @param sealed whether a seal by command is in force afterwards
   */
  public record Result(
      Restore restore,
      SortedMap<LostChangeOutcome, List<LostChange>> changes,
      List<KeyDeadline> postponed,
      boolean sealed,
      Retirements retired) {
    public List<LostChange> changes(LostChangeOutcome kind) {
      return changes.getOrDefault(kind, List.of());
    }
  }

  /** Writes the records of this entry. */
  record Recorder(AuditRecordWriter records, Command command) {
    private static final List<String> OF_THE_CALLER =
        List.of(
            "front",
            "credential",
            "issued_in",
            KeyExchange.DETAIL,
            AccountDetails.SUBJECT,
            RecordedGroups.DETAIL,
            "repeats");

    long write(String operation, String resource, int version, List<Detail> details) {
      return records.write(command, operation, resource, version, null, details);
    }

    /** The record says what the lost one did, so that a later restore can repeat it again. */
    long repeat(String operation, LostChange change) {
      AuditRecord record = change.record();
      List<Detail> details = new ArrayList<>();
      if (operation.equals(record.operation())) {
        record.details().stream()
            .filter(detail -> !OF_THE_CALLER.contains(detail.name()))
            // A token that revoked itself is named by this detail alone.
            .filter(detail ->
                !detail.name().equals("token") || operation.equals(Permission.LOG_IN.name()))
            .forEach(details::add);
      } else if (operation.equals(Permission.SCHEDULE_DESTRUCTION.name())) {
        details.add(new Detail("after", KeyCommand.ScheduleDestruction.LONGEST.toString()));
      }
      details.add(repeats(change));
      return write(operation, record.resource(), record.version(), details);
    }
  }

  /** Works on a store that holds the state of the former cluster. */
  public RestoreEntry(
      KeyValueStore store,
      ClusterStateMachine.Rules rules,
      Cause cause,
      LostAuditRecords lost,
      RequestId requestId) {
    this.store = store;
    this.rules = rules;
    this.cause = cause;
    this.lost = lost;
    this.requestId = requestId;
  }

  static Detail repeats(LostChange change) {
    return new Detail("repeats", Long.toString(change.record().sequence()));
  }

  /** Says what would happen, and writes nothing. */
  public Result plan() {
    WorkingState state = state();
    return run(state, work(state), "", null);
  }

  /**
   * Writes the entry. Its first record says how it ends, so it is planned first. The caller must
   * rewrite the row digest afterward.
   */
  public Result write(String clusterId) {
    Result planned = plan();
    WorkingState state = state();
    EntryWriteSet writes = work(state);
    Result result = run(state, writes, clusterId, planned);
    writes.setClusterId(clusterId);
    writes.commit(
        store::begin,
        new IdempotencyExpiry(store),
        new BatchDeduplicator(store),
        new AuditUpkeep(store, AuditRetention.FOREVER, Runnable::run));
    try (KeyValueStore.Batch batch = store.begin()) {
      lost.keys().forEach(name -> batch.put(Table.CLUSTER, RowKeys.lostKey(name), new byte[] {1}));
      lost.names()
          .forEach(name -> batch.put(Table.CLUSTER, RowKeys.lostName(name), new byte[] {1}));
      lost.protections().forEach((id, more) -> spend(batch, id, more));
      batch.commit();
    }
    return result;
  }

  /** What a version protected after the restored state still counts against its budget. */
  private void spend(KeyValueStore.Batch batch, VersionId id, Usage more) {
    StateReader reader = new StateReader(store);
    if (reader.version(id.key(), id.version()) != null) {
      Usage had = reader.usage(id.key(), id.version());
      Usage sum =
          new Usage(
              had.count(),
              had.operations() + more.operations(),
              Usage.saturatedSum(had.bytes(), more.bytes()),
              had.lastUsedAt(),
              had.lastSequence());
      batch.put(
          Table.USAGE, RowKeys.version(id.key(), id.version()), StorageCodec.USAGE.encode(sum));
    }
  }

  private WorkingState state() {
    return new WorkingState(store, new CachedRows(store, 1 << 16), rules, 1_000);
  }

  private EntryWriteSet work(WorkingState state) {
    ClusterFacts facts = state.facts();
    Instant earliest = facts.logTime().plusMillis(1);
    Instant now = Instant.ofEpochMilli(cause.now().toEpochMilli());
    return new EntryWriteSet(
        state,
        new LogPosition(facts.appliedTerm() + 1, facts.appliedIndex() + 1),
        now.isAfter(earliest) ? now : earliest,
        rules.sha256());
  }

  private Result run(
      WorkingState state, EntryWriteSet writes, String clusterId, @Nullable Result planned) {
    Command command =
        new Command(
            new Origin(cause.principal(), ""), requestId, 0, new CommandBody.AdvanceCursor(0));
    Recorder recorder = new Recorder(new AuditRecordWriter(writes, cause.node()), command);
    long sequence =
        recorder.write(
            cause.operation(),
            "*",
            0,
            planned == null ? List.of() : details(state.facts(), clusterId, planned));
    Feature needed = neededFeature();
    if (!needed.isEnabledAt(state.featureLevel())) {
      int level = needed.level();
      List<Detail> levels =
          List.of(
              new Detail("level", Integer.toString(level)),
              new Detail("from", Integer.toString(state.features().level())));
      LongSupplier record =
          () -> recorder.write(Permission.RAISE_FEATURE_LEVEL.name(), "*", 0, levels);
      new FeatureLevelHandler(state, writes)
          .change(record.getAsLong(), state.features().at(level), record);
    }
    writes.offsite().restored(sequence);
    state.trust().put(state.trust().keys().inherited());
    LostKeyChangeReplayer keys =
        new LostKeyChangeReplayer(state, writes, recorder, cause.principal());
    LostAccessChangeReplayer access =
        new LostAccessChangeReplayer(state, writes, recorder, cause.principal());
    SortedMap<LostChangeOutcome, List<LostChange>> changes = new TreeMap<>();
    for (LostChange change : lost.changes()) {
      changes.computeIfAbsent(repeat(change, keys, access), kind -> new ArrayList<>()).add(change);
    }
    lost.dailyUses().forEach(access::count);
    List<KeyDeadline> postponed = keys.postponeDestructions(new StateReader(store));
    ClusterFacts before = state.facts();
    Long count = lost.count();
    Restore restore =
        new Restore(
            sequence,
            before.clusterId(),
            writes.now(),
            before.logTime(),
            count == null ? null : Long.valueOf(count + lost.forkRecords()),
            lost.replayed() + lost.forkRecords(),
            versionsToSkip(Duration.between(before.logTime(), writes.now())),
            cause.hold()
                || (lost.hasUnread() && !lost.evidence().isLossless())
                || changes.containsKey(LostChangeOutcome.FAILED),
            0,
            cause.cloneSources(),
            0);
    state.put(state.ancestors().and(restore));
    return new Result(restore, changes, postponed, state.seal().inForce(), state.trust().retired());
  }

  /** Older builds would neither hold, skip, reserve nor retire, so they must not join. */
  private Feature neededFeature() {
    if (!cause.cloneSources().isEmpty()) {
      return Feature.CLONES;
    }
    if (lost.changes().stream().anyMatch(TrustHandler::isRetirement)) {
      return Feature.RECORDED_TRUST;
    }
    // Extensions came with the same level as lost Names.
    return lost.names().isEmpty()
            && lost.changes().stream().noneMatch(LostKeyChangeReplayer::isExtension)
        ? Feature.LOSS_TRACKING
        : Feature.LOST_NAMES;
  }

  /**
   * Grows with the age of the state, so that two restores of it differ even if neither knows of the
   * other. It grows more slowly after a day, because destroying a key steps through the gap.
   */
  private int versionsToSkip(Duration age) {
    if (lost.evidence().isLossless() && !cause.hold()) {
      return 0;
    }
    long byAge = Math.min(SECONDS_OF_DAY, age.toSeconds()) + Math.min(MAX_MINUTES, age.toMinutes());
    // The margin covers a few lost versions. Adding them could hit a later restore's number.
    int known = lost.mostVersions();
    return Math.toIntExact(MARGIN + byAge + (known > MARGIN / 2 ? known : 0));
  }

  private LostChangeOutcome repeat(
      LostChange change, LostKeyChangeReplayer keys, LostAccessChangeReplayer access) {
    String proposal = change.detail("proposal");
    if (!proposal.isEmpty()) {
      var unused = access.closeProposal(proposal.substring(proposal.indexOf('/') + 1), change);
    }
    boolean isOfKey = change.record().resource().matches("namespaces/[^/]+/keys/[^/]+");
    if (isOfKey && keys.isMissing(change)) {
      return LostChangeOutcome.NEEDLESS;
    }
    RestoreHandling declared = rules.requests().afterRestore(change.record());
    if (declared == RestoreHandling.REPLAY) {
      Permission operation = Permission.valueOf(change.record().operation());
      return isOfKey ? keys.repeat(operation, change) : access.repeat(operation, change);
    }
    if (declared == RestoreHandling.REPORT) {
      return LostChangeOutcome.LOST;
    }
    return isOfKey && keys.isDestroyed(change)
        ? LostChangeOutcome.NEEDLESS
        : LostChangeOutcome.FAILED;
  }

  private List<Detail> details(ClusterFacts before, String clusterId, Result planned) {
    List<Detail> details = new ArrayList<>();
    details.add(new Detail("cluster_id", clusterId));
    details.add(new Detail("former_cluster_id", before.clusterId()));
    details.add(new Detail("former_index", Long.toString(before.appliedIndex())));
    details.addAll(cause.details());
    details.addAll(AuditDetails.ofLoss(planned.restore()));
    if (planned.restore().replayedRecords() > 0) {
      details.add(
          new Detail(
              "repeated_restrictions",
              Integer.toString(planned.changes(LostChangeOutcome.REPEATED).size())));
      details.add(new Detail("lost_versions", Long.toString(lost.versions())));
    }
    details.add(new Detail("postponed_destructions", Integer.toString(planned.postponed().size())));
    details.add(
        new Detail("skipped_versions", Integer.toString(planned.restore().skippedVersions())));
    if (!cause.cloneSources().isEmpty()) {
      details.add(new Detail("clone", "true"));
    }
    if (planned.restore().held()) {
      details.add(new Detail("held", "true"));
    }
    return details;
  }
}
