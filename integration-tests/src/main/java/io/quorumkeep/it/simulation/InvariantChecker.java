// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.it.simulation.ConditionsModel.Situation;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.domain.policy.DailyUses;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.v1.CheckLeasesResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ValidateChangesResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates every record when it is committed, and every response when it leaves a node. The ids of
 * the promises are those of the project's list: R1 order, R5 definite failures and single effects,
 * A1 and A5 records before answers, S1 and S2 rights and revocations.
 */
final class InvariantChecker {

  private final SimulationTrace journal;
  private final ReferenceReplica referenceReplica;
  private final ReferenceModel referenceModel = new ReferenceModel();
  private final ErasureInvariants epochs;
  private final PredictionChecker predictions;
  private final Map<RequestId, List<AuditRecord>> records = new HashMap<>();
  private final Map<RequestId, SimResponse.Decided> decided = new HashMap<>();
  private final Set<String> recordedSources = new HashSet<>();
  private final Set<String> refusedSources = new HashSet<>();
  private final Map<String, String> materials = new HashMap<>();
  private final Map<String, String> owners = new HashMap<>();
  private final Map<String, SimRequest> sent = new HashMap<>();
  private final Set<Long> counted = new HashSet<>();
  private final Map<String, Long> acknowledgedUses = new HashMap<>();

  /** The record of the last seal that a node said it had carried out. */
  private final Map<String, Long> sealed = new HashMap<>();

  private long acknowledged;

  /** The record that last lifted a seal. A request that waited through the seal may then finish. */
  private long lastLift;

  private int answers;
  private int releases;

  InvariantChecker(SimulationTrace journal, ReferenceReplica referenceReplica) {
    this.journal = journal;
    this.referenceReplica = referenceReplica;
    referenceReplica.listen(this::committed);
    referenceReplica.examine(this::compareState);
    this.predictions = new PredictionChecker(journal);
    this.epochs = new ErasureInvariants(journal, referenceReplica);
  }

  void join(List<SimNode> nodes) {
    epochs.join(nodes);
  }

  /** The last sequence that anybody was told of. */
  long acknowledged() {
    return acknowledged;
  }

  int attempts() {
    return sent.size();
  }

  int answers() {
    return answers;
  }

  int releases() {
    return releases;
  }

  /** The versions, by the records so far, of which something is true. */
  List<KeyVersionName> versions(Predicate<VersionModel> wanted) {
    List<KeyVersionName> found = new ArrayList<>();
    referenceModel
        .keysNow()
        .forEach((resource, key) -> {
          for (int number = 1; number <= key.current(); number++) {
            if (wanted.test(key.version(number))) {
              found.add(new KeyVersionName(KeyName.parse(resource), number));
            }
          }
        });
    return found;
  }

  /** All keys by the records so far, by their names. */
  Map<String, KeyModel> keys() {
    return referenceModel.keysNow();
  }

  @Nullable KeyModel key(KeyName name) {
    return referenceModel.keyNow(name.toString());
  }

  /** An attempt is on its way. */
  void sent(SimRequest.Attempt attempt) {
    sent.put(attempt.source(), attempt.call());
  }

  private void committed(AuditRecord record) {
    count(record);
    predictions.committed(record);
    if (record.source().equals(SimCredentialClient.SOURCE)) {
      return; // It changes no key and no grant, and checks its answers itself.
    }
    if (record.operation().equals("FENCE_REPLICA")) {
      return; // It changes nothing, and SimHealer has checked the verdict.
    }
    checkOrigin(record);
    SimRequest call = sent.get(record.source());
    if (call != null && record.reason().equals(RejectionReason.INPUT_REFUSED.name())) {
      inputRefused(record, call);
      return;
    }
    if (call != null && isRefusalByNode(record)) {
      refusedByNode(record, call);
      return;
    }
    Situation request = Situation.of(record, call);
    String expected = referenceModel.evaluate(record, request);
    if (!expected.equals(record.reason())) {
      journal.violated("S1", "record " + record + " should have ended with \"" + expected + "\"");
    }
    List<AuditRecord> ofId = records.computeIfAbsent(record.requestId(), id -> new ArrayList<>(2));
    if (ReferenceModel.isEffect(record) && ofId.stream().anyMatch(ReferenceModel::isEffect)) {
      journal.violated("R5", "request " + record.requestId() + " took effect twice: " + record);
    }
    boolean image = ReferenceModel.isNeededImage(record);
    if (refusedSources.contains(record.source()) && !image) {
      journal.violated("R5", "attempt " + record.source() + " failed for good, yet: " + record);
    }
    if (SimOperation.isUse(record.operation())
        && !(call != null && call.isReEncryption())
        && recordedSources.contains(record.source())) {
      journal.violated("R5", "attempt " + record.source() + " is recorded twice: " + record);
    }
    ofId.add(record);
    // Escrow copies that were made for another change stay though that came to nothing.
    if (!image) {
      recordedSources.add(record.source());
    }
    if (record.decision() == AuditDecision.ALLOWED && expected.isEmpty()) {
      checkCount(record, request);
      referenceModel.follow(record, request);
      epochs.follow(record);
      if (record.operation().equals("LIFT_SEAL")) {
        lastLift = record.sequence();
      }
    }
  }

  /** A request that does not fit its key, or a change that needs key material under a seal. */
  private static boolean isRefusalByNode(AuditRecord record) {
    return !record.detail("allowed_by").isEmpty()
        || (record.reason().equals(RejectionReason.SEALED.name())
            && !SimOperation.isUse(record.operation()));
  }

  private void refusedByNode(AuditRecord record, SimRequest call) {
    if (!record.detail("allowed_by").isEmpty() && !wasAllowed(call, record.source())) {
      journal.violated("A1", "a use failed that no record allowed: " + record);
    }
    if (record.reason().equals(RejectionReason.SEALED.name())) {
      records.computeIfAbsent(record.requestId(), id -> new ArrayList<>(2)).add(record);
    }
  }

  /** This record follows the one that allowed the use, and counts nothing. */
  private void inputRefused(AuditRecord record, SimRequest call) {
    if (call.expected().input() == Expectation.Input.VALID) {
      journal.violated("S4", "what the cluster made itself is refused: " + record);
    }
    if (!wasAllowed(call, record.source())) {
      journal.violated("A1", "a key was used before a record allowed it: " + record);
    }
    records.computeIfAbsent(record.requestId(), id -> new ArrayList<>()).add(record);
  }

  private boolean wasAllowed(SimRequest call, String source) {
    return records.getOrDefault(call.id(), List.of()).stream()
        .anyMatch(each -> each.source().equals(source) && each.reason().isEmpty());
  }

  private void checkCount(AuditRecord record, Situation request) {
    AuditRecordDetails details = new AuditRecordDetails(record);
    String expected = referenceModel.count(record, request);
    if (!expected.equals((details.text("counted_by") + " " + details.text("uses_today")).strip())) {
      journal.violated("S1", "record " + record + " should have counted \"" + expected + "\"");
    }
  }

  private void count(AuditRecord record) {
    boolean due = ReferenceModel.isDue(record) || ErasureModel.isScheduledStart(record);
    String how = record.reason().isEmpty() ? (due ? " by itself" : "") : " " + record.reason();
    journal.count(record.operation() + how);
    if (record.operation().equals("CREATE_KEY") && record.reason().isEmpty()) {
      KeyKindModel kind = KeyKindModel.of(new AuditRecordDetails(record));
      journal.count("algorithm " + kind.algorithm());
      kind.traits().forEach(trait -> journal.count("trait " + trait));
    }
    String unmet = new AuditRecordDetails(record).text("unmet_condition");
    if (!unmet.isEmpty()) {
      journal.count("unmet " + unmet.substring(0, unmet.indexOf(' ')));
    }
  }

  /** A record names who asked and what for, or the node that saw to what was due. */
  private void checkOrigin(AuditRecord record) {
    AuditRecordDetails details = new AuditRecordDetails(record);
    SimRequest call = sent.get(record.source());
    if (call == null) {
      boolean known =
          ReferenceModel.isFounding(record)
              || (record.source().isEmpty()
                  && record.principal().startsWith(Simulation.NODES)
                  && ReferenceModel.isDue(record))
              || isByNode(record);
      if (!known) {
        journal.violated("A1", "nobody asked for what is recorded: " + record);
      }
      return;
    }
    boolean right =
        record.principal().equals(call.principal().uri())
            && (record.requestId().equals(call.id())
                || (call.operation().needsImages() && ReferenceModel.isNeededImage(record)))
            && !ReferenceModel.isDue(record)
            && !isByNode(record)
            && (!call.operation().isComputation()
                || (call.isRecordedAs(record.operation())
                    && record.resource().equals(call.name().key().toString())))
            && (call.uses() == 0
                || !isProtecting(record)
                || (details.number("operations", 1) == call.uses()
                    && details.number("bytes", 0) == call.bytes()));
    if (call.request() instanceof CreateKeyRequest create && !isRefusalByNode(record)) {
      right &= KeyKindModel.of(details).traits().size() == create.getTraits().getAllFields().size();
    }
    if (!right) {
      journal.violated("A1", "another request was made than is recorded: " + record);
    }
    if (record.details().stream()
        .anyMatch(each -> each.value().contains(ConditionalGrantGenerator.UNNAMED))) {
      journal.violated("A1", "associated data that no grant names is recorded: " + record);
    }
  }

  private static boolean isProtecting(AuditRecord record) {
    KeyUseModel use = KeyUseModel.of(record.operation());
    return use != null
        && use.protects()
        && !record.reason().equals(RejectionReason.INPUT_REFUSED.name())
        && !isRefusalByNode(record);
  }

  /** Whether a record is of what nodes do for an erasure. */
  private static boolean isByNode(AuditRecord record) {
    boolean step = ErasureModel.isStep(record) || ErasureModel.isScheduledStart(record);
    return step && record.source().isEmpty() && record.principal().startsWith(Simulation.NODES);
  }

  /**
   * Compares the state with what the records say: each key and version, the counted operations, the
   * material, which goes with destruction and not before, and the index of deadlines.
   */
  void compareState() {
    epochs.check();
    compareCounts();
    for (AreaModel area : referenceModel.areas()) {
      Object found = area.found(referenceReplica.state());
      if (!found.equals(area.expected())) {
        journal.violated(
            "S1", "the cluster has " + found + ", and by the records " + area.expected());
      }
    }
    Set<String> due = new TreeSet<>();
    referenceModel
        .keysNow()
        .forEach((resource, model) -> {
          compareKey(KeyName.parse(resource), model);
          model.deadlines().forEach(each -> due.add(resource + " " + each));
        });
    Set<String> indexed = new TreeSet<>();
    for (KeyDeadline each : referenceReplica.state().dueAt(Instant.MAX, null, Integer.MAX_VALUE)) {
      indexed.add(
          each.key()
              + " "
              + new VersionModel.Due(
                  each.kind().operation(), each.at().toEpochMilli(), each.version()));
    }
    if (!indexed.equals(due)) {
      journal.violated("R8", "due is " + due + ", and the index has " + indexed);
    }
  }

  /** There is a row for each grant that has counted, and for no other. */
  private void compareCounts() {
    Map<String, DailyUses> rows = new TreeMap<>();
    referenceReplica
        .store()
        .scan(
            Table.CLUSTER,
            RowKeys.dailyUses(""),
            (key, value) -> {
              if (BugInjector.isDailyUses(Table.CLUSTER, key)) {
                String id = new String(key, 1, key.length - 1, StandardCharsets.US_ASCII);
                rows.put(id, StorageCodec.DAILY_USES.decode(value));
              }
              return true;
            });
    if (!rows.equals(referenceModel.counts())) {
      journal.violated(
          "S1", "grants counted " + rows + ", and by the records " + referenceModel.counts());
    }
  }

  private void compareKey(KeyName name, KeyModel model) {
    Key key = referenceReplica.state().key(name);
    if (key == null
        || !key.state().name().equals(model.state())
        || key.currentVersion() != model.current()
        || !key.attributes().owner().equals(model.terms().owner())
        || key.attributes().mirrored() != model.terms().mirrored()
        || key.attributes().deletable() != model.terms().deletable()
        || key.attributes().exportable() != model.terms().exportable()
        || referenceReplica.state().version(name, model.current() + 1) != null) {
      journal.violated("S1", name + " is " + key + ", and by the records " + model);
      return;
    }
    for (int number = 1; number <= model.current(); number++) {
      VersionModel version = model.versions().get(number - 1);
      KeyVersion row = referenceReplica.state().version(name, number);
      if (row == null
          || !row.state().name().equals(version.state())
          || (row.material() == null) != version.isDestroyed()
          || (row.archive() != null) != (version.archived() != null)
          || (referenceReplica.store().get(Table.IMAGES, RowKeys.version(name, number)) != null)
              != (version.archived() != null)
          || referenceReplica.usage(name, number).operations() != version.used()
          || referenceReplica.usage(name, number).bytes() != version.usedBytes()) {
        journal.violated(
            "S1", name + " version " + number + " is " + row + ", and by the records " + version);
      }
    }
  }

  /** Every node opens all material that lives, and finds in it what was released before. */
  void checkMaterials(List<SimNode> nodes) {
    referenceModel.keysNow().keySet().stream()
        .map(resource -> referenceReplica.state().key(KeyName.parse(resource)))
        .filter(Objects::nonNull)
        .forEach(key -> {
          for (int number = 1; number <= key.currentVersion(); number++) {
            KeyVersion version = referenceReplica.state().version(key.name(), number);
            WrappedMaterial material = version == null ? null : version.material();
            if (version != null && material != null) {
              nodes.forEach(node -> checkMaterial(node, key, version, material));
            }
          }
        });
  }

  private void checkMaterial(SimNode node, Key key, KeyVersion version, WrappedMaterial material) {
    String name = key.name() + "/" + version.number();
    String found = String.valueOf(node.open(key, version, material));
    if (found.equals("null") || !materials.getOrDefault(name, found).equals(found)) {
      journal.violated("S4", node + " opens " + name + " and finds " + found);
    }
  }

  /** A response leaves a node. */
  void answered(SimNode node, SimRequest.Attempt attempt, SimResponse reply) {
    answers++;
    journal.note(() -> node + " answers " + attempt.source() + ": " + reply);
    if (reply instanceof SimResponse.Failed failed) {
      failed(attempt, failed.failure());
      return;
    }
    SimResponse.Decided answer = (SimResponse.Decided) reply;
    long upTo = referenceReplica.sequenceAt(node.facts().appliedIndex());
    if (answer.shown() instanceof CheckLeasesResponse leases) {
      checkLeases(node, attempt, leases, upTo);
      return;
    }
    AuditRecord record = recordOf(attempt, answer, upTo);
    if (record == null && isImportOfErasedEpoch(attempt.call(), answer)) {
      return;
    }
    if (record == null) {
      journal.violated(
          "A1", attempt.source() + " got " + answer + " without a record up to " + upTo);
      return;
    }
    if (record.sequence() <= attempt.since()) {
      journal.violated(
          "R1",
          attempt.source()
              + " began after "
              + attempt.since()
              + " was acknowledged, and got "
              + answer);
    }
    checkRepeated(attempt, answer);
    if (answer.material() != null) {
      if (Math.max(record.sequence(), lastLift) < sealed.getOrDefault(node.id().value(), 0L)) {
        journal.violated("S10", node + " had confirmed that it is sealed, and answers " + answer);
      }
      checkRelease(attempt, answer, record, upTo);
    } else if (answer.shown() instanceof SimResponse.SeenKey key) {
      // Metadata is read outside the log, so it shows a changed row until a check finds that.
      if (!node.healer().isCorrupt()) {
        checkRead(attempt, key, record, upTo);
      }
    } else if (answer.shown() instanceof ValidateChangesResponse predicted) {
      if (!node.healer().isCorrupt()) {
        predictions.predicted(
            Objects.requireNonNull(attempt.call().next()), record.sequence(), predicted);
      }
    } else if (answer.shown() instanceof List<?> nodes) {
      for (Object each : nodes) {
        String member = (String) each;
        sealed.merge(member, record.sequence(), Math::max);
        epochs.checkSealed(member, record);
      }
    }
    acknowledged = Math.max(acknowledged, record.sequence());
  }

  /**
   * Imported material is sealed under an epoch. A node without that epoch refuses it without a
   * record, unless an earlier attempt was decided.
   */
  private boolean isImportOfErasedEpoch(SimRequest call, SimResponse.Decided answer) {
    return call.operation() == SimOperation.IMPORT
        && answer.reason() == RejectionReason.INVALID_ARGUMENT
        && !decided.containsKey(call.id())
        && referenceReplica.state().erasure().epoch() > EpochSecrets.FIRST;
  }

  /** A lease is confirmed only if its use was allowed at some moment during the check. */
  private void checkLeases(
      SimNode node, SimRequest.Attempt attempt, CheckLeasesResponse response, long upTo) {
    // Leases are checked outside the log, as metadata is read.
    if (node.healer().isCorrupt() || !response.getConfirmed()) {
      return;
    }
    long from = attempt.sinceAttempt();
    long timeMs = referenceReplica.record(from).timeMs();
    journal.count(
        response.getValidAuditSequencesCount() == 0 ? "no lease confirmed" : "lease confirmed");
    for (long sequence : response.getValidAuditSequencesList()) {
      AuditRecord lease = referenceReplica.record(sequence);
      KeyUseModel use = KeyUseModel.valueOf(lease.operation());
      boolean holds =
          timeMs < lease.timeMs() + new AuditRecordDetails(lease).number("lease_ms", 0)
              && referenceModel.wasUsable(
                  from, upTo, lease.principal(), lease.resource(), lease.version(), use, timeMs);
      if (!holds) {
        journal.violated(
            "S2",
            attempt.source() + " began after record " + from + " and keeps its lease of " + lease);
      }
    }
  }

  private void failed(SimRequest.Attempt attempt, RequestFailure failure) {
    if (failure == RequestFailure.MATERIAL_UNREADABLE && attempt.call().operation().isUse()) {
      journal.violated("R5", attempt.source() + " got material that cannot be opened");
    }
    if (failure.outcomeUnknown() || mayFailAfterItsRecord(attempt, failure)) {
      return;
    }
    refusedSources.add(attempt.source());
    if (recordedSources.contains(attempt.source())) {
      journal.violated("R5", attempt.source() + " took effect and failed with " + failure);
    }
  }

  /**
   * A node computes after the log has allowed it, and does not if the caller's time is over. It may
   * also fail to record that the input was refused, or lack the secret to seal imported material.
   */
  private boolean mayFailAfterItsRecord(SimRequest.Attempt attempt, RequestFailure failure) {
    SimRequest call = attempt.call();
    if (call.isReEncryption()) {
      return true;
    }
    return call.operation().isComputation()
        && wasAllowed(call, attempt.source())
        && (failure == RequestFailure.OVERLOADED
            || call.expected().input() != Expectation.Input.VALID
            || (failure == RequestFailure.SEALED
                && call.request() instanceof ImportMaterialRequest));
  }

  /**
   * A read finds out after its barrier that there is no such key, and a computation that the
   * algorithm cannot do it.
   */
  private static boolean isOutsideLog(SimRequest call, @Nullable RejectionReason reason) {
    if (call.operation().isComputation()) {
      return call.expected().input() == Expectation.Input.UNCHECKED
          && (reason == RejectionReason.INVALID_ARGUMENT
              || reason == RejectionReason.KEY_USAGE_FORBIDS);
    }
    return reason == RejectionReason.KEY_NOT_FOUND
        || reason == RejectionReason.KEY_VERSION_NOT_FOUND
        || reason == RejectionReason.IMAGE_NOT_FOUND;
  }

  /** The committed record that a response rests on, or null if there is none. */
  private @Nullable AuditRecord recordOf(
      SimRequest.Attempt attempt, SimResponse.Decided answer, long upTo) {
    String reason = answer.reason() == null ? "" : answer.reason().name();
    for (AuditRecord record : records.getOrDefault(attempt.call().id(), List.of())) {
      boolean right =
          record.sequence() <= upTo
              && (answer.sequence() == 0 || record.sequence() == answer.sequence())
              && (isOutsideLog(attempt.call(), answer.reason()) || record.reason().equals(reason));
      // A use or a read is answered by its own record only: it is not remembered.
      if (right
          && (attempt.call().operation().isRemembered()
              || record.source().equals(attempt.source()))) {
        return record;
      }
    }
    return null;
  }

  /** The same request again comes to the same. */
  private void checkRepeated(SimRequest.Attempt attempt, SimResponse.Decided answer) {
    // A seal is confirmed again each time, by those nodes that answer then.
    if (!attempt.call().operation().isRemembered()
        || attempt.call().operation() == SimOperation.SEAL) {
      return;
    }
    SimResponse.Decided first = decided.putIfAbsent(attempt.call().id(), answer);
    if (first != null && !first.equals(answer)) {
      journal.violated("R5", attempt.source() + " got " + answer + " after " + first);
    }
  }

  private void checkRelease(
      SimRequest.Attempt attempt, SimResponse.Decided answer, AuditRecord record, long upTo) {
    releases++;
    SimRequest call = attempt.call();
    String resource = call.name().key().toString();
    long from = attempt.sinceAttempt();
    KeyUseModel use =
        call.name().version() > 0 ? KeyUseModel.RETRIEVE_KEY_VERSION : KeyUseModel.RETRIEVE_KEY;
    long timeMs = referenceReplica.isCommitted(from) ? referenceReplica.record(from).timeMs() : 0;
    if (!referenceModel.wasUsable(
        from, upTo, call.principal().uri(), resource, answer.version(), use, timeMs)) {
      journal.violated(
          "S2",
          attempt.source()
              + " began after record "
              + from
              + " and was given version "
              + answer.version()
              + " of "
              + resource
              + " by "
              + answer);
    }
    if (record.decision() != AuditDecision.ALLOWED || record.version() != answer.version()) {
      journal.violated("A1", attempt.source() + " got " + answer + ", recorded is " + record);
    }
    String name = resource + "/" + answer.version();
    checkBudget(call, resource, answer);
    String material = String.valueOf(answer.material());
    String known = materials.putIfAbsent(name, material);
    if (known != null && !known.equals(material)) {
      journal.violated("S4", name + " was " + known + " and is " + material);
    }
    String owner = owners.putIfAbsent(material, name);
    if (owner != null && !owner.equals(name)) {
      journal.violated("S8", owner + " and " + name + " have the same material");
    }
  }

  /** What was acknowledged was counted before; what is counted is within the budget. */
  private void checkBudget(SimRequest call, String resource, SimResponse.Decided answer) {
    int version = answer.version();
    String name = resource + "/" + version;
    if (call.uses() > 0 && counted.add(answer.sequence())) {
      long sum = acknowledgedUses.merge(name, call.uses(), Long::sum);
      // Another node may have acknowledged what this one has not applied yet.
      KeyModel key = referenceModel.keyAt(referenceReplica.lastSequence(), resource);
      if (key == null || sum > key.version(version).used()) {
        journal.violated("S1", sum + " operations of " + name + " were allowed to callers: " + key);
      }
    }
  }

  private void checkRead(
      SimRequest.Attempt attempt, SimResponse.SeenKey key, AuditRecord record, long upTo) {
    if (!referenceModel.wasSo(
        record.sequence(), upTo, key.name(), key.state(), key.currentVersion())) {
      journal.violated("R1", attempt.source() + " read a past " + key);
    }
  }
}
