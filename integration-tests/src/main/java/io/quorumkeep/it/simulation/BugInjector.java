// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.api.operations.TimeMessages;
import io.quorumkeep.node.audit.export.AuditSink;
import io.quorumkeep.node.audit.export.ExportedRecord;
import io.quorumkeep.node.audit.export.SinkException;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Entry;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.RewrapItem;
import io.quorumkeep.node.domain.find.IndexTerm;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.ScheduledActionKind;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.policy.FieldsMet;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyIndex;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.v1.CheckLeasesRequest;
import io.quorumkeep.v1.CheckLeasesResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.RotateCredentialRequest;
import io.quorumkeep.v1.ValidateChangesRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What each {@link SeededBug} does to the wiring. Without one, nothing here changes anything. */
final class BugInjector {
  private static final int ENTRIES_TOO_MANY = 3;
  private static final int RECORDS_TOO_MANY = 100;
  private static final OperationRegistry OPERATIONS = OperationRegistry.all();

  private BugInjector() {}

  /** A store is about to be opened again. */
  static void beforeStart(SeededBug bug, KeyValueStore store) {
    if (bug == SeededBug.DEDUP_LOST_AT_RESTART) {
      delete(store, (table, key) -> table == Table.REQUESTS || table == Table.REQUEST_EXPIRY);
    } else if (bug == SeededBug.DAILY_USES_LOST_AT_RESTART) {
      delete(store, BugInjector::isDailyUses);
    }
  }

  static boolean isDailyUses(Table table, byte[] key) {
    return isLike(RowKeys.dailyUses(""), table, key);
  }

  private static void delete(KeyValueStore store, BiPredicate<Table, byte[]> lost) {
    try (KeyValueStore.Batch batch = store.begin()) {
      for (Table table : Table.values()) {
        store.scan(
            table,
            new byte[0],
            (key, value) -> {
              if (lost.test(table, key)) {
                batch.delete(table, key);
              }
              return true;
            });
      }
      batch.commit();
    }
  }

  /** The first entry that a restarted node applies. */
  static int firstEntry(SeededBug bug, SimLog log, long appliedIndex, long believedIndex) {
    int right = log.countUpTo(appliedIndex);
    return switch (bug) {
      case REAPPLY_AFTER_RESTART -> Math.max(0, right - 1);
      case APPLIED_INDEX_AHEAD_OF_STORE -> log.countUpTo(believedIndex);
      default -> right;
    };
  }

  static int entryAfterSnapshot(SeededBug bug, SimLog log, long appliedIndex) {
    int right = log.countUpTo(appliedIndex);
    return bug == SeededBug.SNAPSHOT_WITHOUT_LAST_ENTRIES
        ? Math.min(log.size(), right + ENTRIES_TOO_MANY)
        : right;
  }

  /** An entry as one node applies it. */
  static ByteString entryAsApplied(
      SeededBug bug, ByteString bytes, SimNode node, EpochSecrets secrets) {
    if (bug == SeededBug.LEFT_OVER_SECRET_USED
        && node.facts().clusterId().isEmpty()
        && secrets.has(EpochSecrets.FIRST)) {
      String own = secrets.fingerprint(EpochSecrets.FIRST, Simulation.CLUSTER);
      CommandBody bootstrap =
          new CommandBody.Bootstrap(Simulation.CLUSTER, Simulation.ADMIN, own, SimLog.FIRST_TERM);
      return rewrite(bytes, null, command -> with(bootstrap, command));
    }
    return bug == SeededBug.WALL_CLOCK_IN_APPLY
        ? rewrite(bytes, node.now(), command -> command)
        : bytes;
  }

  /** An entry as {@link Fault#USES_MISJUDGED} makes one node see it. */
  static ByteString withUsesByAdmin(ByteString bytes) {
    return rewrite(
        bytes,
        null,
        command ->
            command.body() instanceof CommandBody.Use ? as(Simulation.ADMIN, command) : command);
  }

  /** An entry as every node applies it. */
  static ByteString entryAsCommitted(SeededBug bug, ByteString bytes, StateReader state) {
    return switch (bug) {
      case MATERIAL_BOUND_TO_OTHER_VERSION ->
          rewrite(bytes, null, command -> withNextVersion(command, state));
      case ROTATION_TWICE -> rewrite(bytes, null, command -> rotatedAgain(command, state));
      case PROPOSER_APPROVES -> rewrite(bytes, null, command -> approvedByOther(command, state));
      case PROCESSED_WITH_CURRENT_VERSION -> rewrite(bytes, null, BugInjector::withCurrentVersion);
      case UNSUPPORTED_LEVEL_ANNOUNCED -> rewrite(bytes, null, BugInjector::withHighestLevel);
      case REWRAPPED_BLOBS_SWAPPED -> rewrite(bytes, null, BugInjector::withBlobsSwapped);
      case EXPIRED_PROPOSAL_USABLE -> rewrite(bytes, null, BugInjector::withLongLife);
      case FIELDS_OF_OLD_GRANTS_TRUSTED -> rewrite(bytes, null, BugInjector::asIfComparedWithAll);
      default -> bytes;
    };
  }

  /** What a command asks for, if it is a request of the public API. */
  private static ParsedRequest.@Nullable Change askedBy(Command command) {
    return command.body() instanceof CommandBody.Request request
        ? OPERATIONS.read(request, OPERATIONS.highestLevel()).change()
        : null;
  }

  private static Command with(CommandBody body, Command command) {
    return new Command(command.origin(), command.requestId(), command.requestHash(), body);
  }

  private static Command as(Principal principal, Command command) {
    return new Command(
        new Origin(principal, command.origin().source()),
        command.requestId(),
        command.requestHash(),
        command.body());
  }

  private static Command rotatedAgain(Command command, StateReader state) {
    if (command.body() instanceof CommandBody.Due asked
        && asked.due().kind() == ScheduledActionKind.ROTATE
        && asked.due().material() != null) {
      Key key = state.key(asked.name());
      if (key != null && !key.isRotationDue(state.cluster().logTime())) {
        KeyCommand again =
            new KeyCommand.Rotate(asked.name(), key.currentVersion() + 1, asked.due().material());
        return as(Simulation.ADMIN, with(ApiRequests.of(again), command));
      }
    }
    return command;
  }

  private static Command approvedByOther(Command command, StateReader state) {
    if (askedBy(command) instanceof ParsedRequest.Govern govern
        && govern.command() instanceof GovernanceCommand.ApproveProposal approve) {
      Proposal proposal = state.proposal(approve.id());
      Principal who = command.origin().principal();
      if (proposal != null && proposal.proposer().equals(who) && !who.equals(Simulation.ADMIN)) {
        return as(Simulation.ADMIN, command);
      }
    }
    return command;
  }

  private static Command asIfComparedWithAll(Command command) {
    if (!(command.body() instanceof CommandBody.Use use)) {
      return command;
    }
    FieldsMet met = Objects.requireNonNullElse(use.fieldsMet(), FieldsMet.NOT_COMPARED);
    return with(use.meeting(new FieldsMet(Long.MAX_VALUE, met.malformed(), met.fields())), command);
  }

  private static Command withCurrentVersion(Command command) {
    return command.body() instanceof CommandBody.Use use
            && !use.kind().releases()
            && !use.kind().protects()
        ? with(use.expecting(0), command)
        : command;
  }

  private static Command withHighestLevel(Command command) {
    // n1 tells the truth, so that the cluster begins at the level of the old build.
    return command.body() instanceof CommandBody.SupportFeatureLevel said
            && !said.member().equals("n1")
        ? with(
            new CommandBody.SupportFeatureLevel(
                said.member(), OPERATIONS.highestLevel(), said.members()),
            command)
        : command;
  }

  /** A request as the node that takes it passes it on. */
  static Message request(SeededBug bug, Message request) {
    if (bug == SeededBug.TRAITS_DROPPED && request instanceof CreateKeyRequest create) {
      return create.toBuilder().clearTraits().build();
    }
    if (bug == SeededBug.DRY_RUN_IGNORES_STATE
        && request instanceof ValidateChangesRequest dryRun) {
      return dryRun.toBuilder().setFieldsOnly(true).build();
    }
    return bug == SeededBug.OLD_SECRET_OUTLIVES_ROTATION
            && request instanceof RotateCredentialRequest rotate
        ? rotate.toBuilder().setOverlap(TimeMessages.of(Duration.ofHours(1))).build()
        : request;
  }

  static CheckLeasesResponse leases(
      SeededBug bug, CheckLeasesRequest request, CheckLeasesResponse right) {
    return bug == SeededBug.LEASES_ALWAYS_CONFIRMED
        ? right.toBuilder().addAllValidAuditSequences(request.getAuditSequencesList()).build()
        : right;
  }

  private static Command withLongLife(Command command) {
    return askedBy(command) instanceof ParsedRequest.Govern govern
            && govern.command() instanceof GovernanceCommand.CreateProposal create
        ? with(
            ApiRequests.of(
                new GovernanceCommand.CreateProposal(
                    create.id(), create.action(), create.reason(), null)),
            command)
        : command;
  }

  private static Command withBlobsSwapped(Command command) {
    if (!(command.body() instanceof CommandBody.Erase erase)
        || !(erase.command() instanceof ErasureCommand.RewrapMaterials rewrap)) {
      return command;
    }
    List<RewrapItem> items = rewrap.items();
    List<RewrapItem> swapped = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      RewrapItem item = items.get(i);
      byte[] blob = items.get((i + 1) % items.size()).blob();
      swapped.add(
          new RewrapItem(item.name(), item.version(), item.oldEpoch(), item.oldEnd(), blob));
    }
    return with(
        new CommandBody.Erase(new ErasureCommand.RewrapMaterials(rewrap.epoch(), swapped)),
        command);
  }

  /** The store that a state machine is given. */
  static KeyValueStore store(SeededBug bug, String owner, KeyValueStore right) {
    return switch (bug) {
      case USES_NOT_STORED -> new LossyStore(right, (table, key, value) -> table == Table.USAGE);
      case USES_NOT_STORED_ON_ONE_NODE ->
          owner.equals("n1")
              ? new LossyStore(right, (table, key, value) -> table == Table.USAGE)
              : right;
      case RECENT_USES_LOST_IN_CRASH -> new LossyStore(right, new WithoutTrail());
      case RETENTION_PAST_CURSOR -> new LossyStore(right, new EagerRetention());
      case USES_COUNTED_TWICE -> new LossyStore(right, new ForgetfulCounts());
      case BATCH_ACTS_TWICE -> new LossyStore(right, (table, key, value) -> table == Table.BATCHES);
      case DAILY_USES_OUTLIVE_GRANT ->
          new LossyStore(right, (table, key, value) -> value == null && isDailyUses(table, key));
      case ALIAS_NOT_DELETED ->
          new LossyStore(
              right,
              (table, key, value) -> value == null && isLike(RowKeys.alias("", ""), table, key));
      case NAMESPACE_NOT_STORED -> without(RowKeys.declaredNamespace(""), right);
      case NAMES_NOT_INDEXED -> without(KeyIndex.byName("", IndexTerm.ANY_ATTRIBUTE, ""), right);
      case EVIDENCE_NOT_KEPT -> without(RowKeys.keptRecord(0), right);
      case MEMBERS_NOT_STORED -> without(RowKeys.membership(), right);
      case IMAGE_NOT_STORED -> new LossyStore(right, (table, key, value) -> table == Table.IMAGES);
      case POLICY_NOT_STORED ->
          new LossyStore(right, (table, key, value) -> table == Table.NAMESPACES);
      case DESTROYED_MATERIAL_KEPT -> new LossyStore(right, BugInjector::isDestroyedVersion);
      case PROPOSAL_NOT_CONSUMED -> new LossyStore(right, BugInjector::isConsumedProposal);
      case CANCELLED_DESTRUCTION_STAYS_DUE ->
          new LossyStore(right, BugInjector::isEndOfDestruction);
      default -> right;
    };
  }

  /** A store that loses all rows of the same kind as this one. */
  private static KeyValueStore without(byte[] example, KeyValueStore right) {
    return new LossyStore(right, (table, key, value) -> isLike(example, table, key));
  }

  /** The first byte of a key of {@link Table#CLUSTER} says which kind of row it is. */
  private static boolean isLike(byte[] example, Table table, byte[] key) {
    return table == Table.CLUSTER && key[0] == example[0];
  }

  /** Hides the audit trail, from which recent uses are counted again. */
  private static final class WithoutTrail implements LossyStore.Loss {
    @Override
    public boolean isLost(Table table, byte[] key, byte @Nullable [] value) {
      return false;
    }

    @Override
    public boolean isHidden(Table table) {
      return table == Table.AUDIT;
    }
  }

  /** Deletes more audit records than it is told to. */
  private static final class EagerRetention implements LossyStore.Loss {
    @Override
    public boolean isLost(Table table, byte[] key, byte @Nullable [] value) {
      return false;
    }

    @Override
    public byte[] deletedBefore(Table table, byte[] key) {
      return table == Table.AUDIT
          ? RowKeys.sequence(RowKeys.sequenceOf(key) + RECORDS_TOO_MANY)
          : key;
    }
  }

  /** Writes use counts without the last record that they counted. */
  private static final class ForgetfulCounts implements LossyStore.Loss {
    @Override
    public boolean isLost(Table table, byte[] key, byte @Nullable [] value) {
      return false;
    }

    @Override
    public byte[] written(Table table, byte[] value) {
      if (table != Table.USAGE) {
        return value;
      }
      Usage usage = StorageCodec.USAGE.decode(value);
      return StorageCodec.USAGE.encode(
          new Usage(usage.count(), usage.operations(), usage.bytes(), usage.lastUsedAt(), 0));
    }
  }

  private static boolean isDestroyedVersion(Table table, byte[] key, byte @Nullable [] value) {
    return table == Table.VERSIONS
        && value != null
        && StorageCodec.VERSION.decode(value).state() == KeyState.DESTROYED;
  }

  private static boolean isConsumedProposal(Table table, byte[] key, byte @Nullable [] value) {
    if (table != Table.PROPOSALS || value == null) {
      return false;
    }
    Proposal.Closing closing = StorageCodec.PROPOSAL.decode(value).closing();
    return closing != null && closing.consumed();
  }

  private static boolean isEndOfDestruction(Table table, byte[] key, byte @Nullable [] value) {
    return table == Table.DUE
        && value == null
        && RowKeys.deadline(key).kind() == ScheduledActionKind.DESTROY;
  }

  /** How many operations of a retrieval the log is told of. */
  static long usesCounted(SeededBug bug, long uses) {
    return bug == SeededBug.BUDGET_COUNTED_AT_EDGE ? Math.min(1, uses) : uses;
  }

  static void afterRestart(SeededBug bug, SimProcess process) {
    if (bug == SeededBug.DUE_FORGOTTEN_AFTER_RESTART) {
      process.stopDueWork();
    }
  }

  private static Command withNextVersion(Command command, StateReader state) {
    if (askedBy(command) instanceof ParsedRequest.ChangeKey change
        && change.command() instanceof KeyCommand.Rotate rotate) {
      Key key = state.key(rotate.name());
      if (key != null) {
        return with(
            ApiRequests.of(
                new KeyCommand.Rotate(rotate.name(), key.currentVersion() + 1, rotate.material())),
            command);
      }
    }
    return command;
  }

  private static ByteString rewrite(
      ByteString bytes, @Nullable Instant proposedAt, UnaryOperator<Command> change) {
    Entry entry = LogCodec.decodeEntry(bytes);
    List<ByteString> batches = new ArrayList<>();
    for (Batch batch : entry.batches()) {
      List<Command> commands = batch.commands().stream().map(change).toList();
      batches.add(
          LogCodec.encodeBatch(
              new Batch(
                  batch.node(),
                  batch.incarnation(),
                  batch.number(),
                  batch.settledBelow(),
                  commands)));
    }
    return LogCodec.encodeEntry(proposedAt == null ? entry.proposedAt() : proposedAt, batches);
  }

  static AuditSink sink(SeededBug bug, AuditSink right) {
    return switch (bug) {
      case PUBLISHER_TRUSTS_ITS_MEMORY -> new Remembering(right);
      case PUBLISHER_IGNORES_FAILURES -> new Ignorant(right);
      default -> right;
    };
  }

  /** Knows better than the topic where to go on. */
  private static final class Remembering implements AuditSink {
    private final AuditSink topic;
    private @Nullable ChainHead last;

    Remembering(AuditSink topic) {
      this.topic = topic;
    }

    @Override
    public ChainHead openAndFindTail() {
      ChainHead tail = topic.openAndFindTail();
      return last == null ? tail : last;
    }

    @Override
    public void append(List<ExportedRecord> records) {
      topic.append(records);
      last = records.get(records.size() - 1).head();
    }

    @Override
    public void close() {
      topic.close();
    }
  }

  /** Goes on after an append that failed as if it had not. */
  private static final class Ignorant implements AuditSink {
    private final AuditSink topic;

    Ignorant(AuditSink topic) {
      this.topic = topic;
    }

    @Override
    public ChainHead openAndFindTail() {
      return topic.openAndFindTail();
    }

    @Override
    public void append(List<ExportedRecord> records) {
      try {
        topic.append(records);
      } catch (SinkException e) {
        var unused = topic.openAndFindTail();
      }
    }

    @Override
    public void close() {
      topic.close();
    }
  }
}
