// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import com.google.protobuf.Timestamp;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The sections about which keys there are, how they were made, and how long they are used. */
final class KeyEvidence {
  private static final String HIDDEN = "may not be seen";
  private static final int MOST_NAMESPACES = 100_000;

  private KeyEvidence() {}

  static void inventory(SectionBuilder section, ClusterInventory inventory) {
    TruncatedList<Key> keys = inventory.keys();
    ToLongFunction<String> created = section.last(names(keys), fact -> fact.did("CREATE_KEY"));
    ToLongFunction<String> changed =
        section.last(
            names(keys),
            fact ->
                fact.did("ACTIVATE_KEY", "ROTATE_KEY", "UPDATE_KEY")
                    || fact.did("SUSPEND_KEY", "REACTIVATE_KEY", "REVOKE_KEY"));
    section.note(
        "Strength is in bits. Each row cites the records of the creation and of the last change.");
    section.table(
        "Keys that were not destroyed when the report was made",
        "Key, Algorithm, Strength, Purpose, Owner, State, Created, Protects until, May leave",
        keys,
        key ->
            Report.Line.of(
                List.of(created.applyAsLong(key.getName()), changed.applyAsLong(key.getName())),
                ReportTextFormatter.name(key.getName()) + kmipNames(key, inventory),
                ReportTextFormatter.constant(key.getAlgorithm(), "KEY_ALGORITHM_"),
                AlgorithmFacts.strength(key.getAlgorithm()),
                ReportTextFormatter.constants(key.getUsagesList(), "KEY_USAGE_"),
                key.getOwner(),
                ReportTextFormatter.constant(key.getState(), "KEY_STATE_")
                    + (key.hasScheduledDestructionTime() ? ", to be destroyed" : ""),
                ReportTextFormatter.time(key.getCreateTime(), ""),
                date(inventory.version(key), KeyVersion::getProtectStopTime),
                key.getExportable() ? "yes" : "no"));
    section.incompleteIf(inventory.lacksKeys());
  }

  static void cryptoperiods(SectionBuilder section, ClusterInventory inventory) {
    TruncatedList<Key> keys = inventory.keys();
    ToLongFunction<String> made =
        section.last(names(keys), fact -> fact.did("CREATE_KEY", "ROTATE_KEY"));
    ToLongFunction<String> dated =
        section.last(names(keys), fact -> fact.did("ACTIVATE_KEY", "UPDATE_KEY"));
    section.table(
        "Current versions when the report was made",
        "Version, Active since, Protects until, Processes until, Next rotation, Standing",
        keys,
        key ->
            Report.Line.of(
                List.of(made.applyAsLong(key.getName()), dated.applyAsLong(key.getName())),
                ReportTextFormatter.name(key.getName()) + "/" + key.getCurrentVersion(),
                date(inventory.version(key), KeyVersion::getActivationTime),
                date(inventory.version(key), KeyVersion::getProtectStopTime),
                date(inventory.version(key), KeyVersion::getDeactivationTime),
                ReportTextFormatter.time(key.getNextRotationTime(), "not planned"),
                inventory.version(key).map(v -> standing(key, v, inventory.now())).orElse(HIDDEN)));
    section.incompleteIf(inventory.lacksKeys());
    TruncatedList<Key> withOlder = section.sample();
    keys.kept().stream()
        .filter(key -> inventory.dates(key).getOlderVersionsInServiceCount() > 0)
        .forEach(key -> withOlder.add(() -> key));
    section.table(
        "Older versions that may still protect data, or that have a KMIP Name",
        "Key, Versions",
        withOlder,
        key ->
            Report.Line.of(
                List.of(made.applyAsLong(key.getName())),
                ReportTextFormatter.name(key.getName()) + kmipNames(key, inventory),
                inventory.dates(key).getOlderVersionsInServiceList().stream()
                    .map(String::valueOf)
                    .collect(Collectors.joining(", "))));
    section.incompleteIf(inventory.lacksKeys() || keys.leftOut() > 0);
    section.tally(
        "Versions with which KMIP clients protected data",
        fact -> fact.did("ENCRYPT", "SIGN", "GENERATE_MAC") && fact.principal().contains("/kmip/"));
    section.events(
        "Activations, rotations, warnings and ends",
        fact ->
            fact.did("ACTIVATE_KEY", "ROTATE_KEY", "WARN_OF_EXPIRY")
                || (fact.did("REVOKE_KEY") && !fact.detail("scheduled").isEmpty())
                || (fact.did("UPDATE_KEY") && changesPeriods(fact)));
    section.tally(
        "Uses that were refused outside the cryptoperiod",
        fact -> fact.record().getReason().equals("OUTSIDE_CRYPTOPERIOD"));
  }

  private static String kmipNames(Key key, ClusterInventory inventory) {
    List<String> names = inventory.dates(key).getNamesList();
    return names.isEmpty() ? "" : " (" + String.join(", ", names) + ")";
  }

  private static boolean changesPeriods(AuditRecordView update) {
    return update.record().getDetailsList().stream()
        .map(AuditDetail::getName)
        .anyMatch(name -> name.endsWith("_period") || name.startsWith("rotation_policy"));
  }

  private static String standing(Key key, KeyVersion version, Instant now) {
    if (key.getState() != KeyState.KEY_STATE_ACTIVE) {
      return "the key is " + ReportTextFormatter.constant(key.getState(), "KEY_STATE_");
    }
    if (key.hasScheduledDestructionTime()) {
      return "to be destroyed at "
          + ReportTextFormatter.time(key.getScheduledDestructionTime(), "");
    }
    if (version.hasKmipState()) {
      return "the version is "
          + ReportTextFormatter.constant(version.getKmipState(), "KEY_STATE_")
          + " by its KMIP dates";
    }
    if (version.hasProtectStopTime() && !Times.instant(version.getProtectStopTime()).isAfter(now)) {
      return "OVERDUE: its period is over, and no version follows";
    }
    if (version.getState() != KeyState.KEY_STATE_ACTIVE) {
      return "the version is " + ReportTextFormatter.constant(version.getState(), "KEY_STATE_");
    }
    if (key.hasNextRotationTime() && Times.instant(key.getNextRotationTime()).isBefore(now)) {
      return "OVERDUE: the planned rotation has not happened";
    }
    return version.hasProtectStopTime() ? "within its period" : "its period has no end";
  }

  static void generation(SectionBuilder section, AuditTrailScanner trail) {
    section.note("This report does not show the results of self-tests.");
    Map<String, AuditRecordView> policies = new HashMap<>();
    section.watch(
        fact -> fact.did("SET_NAMESPACE_POLICY"),
        fact -> {
          if (policies.size() < MOST_NAMESPACES || policies.containsKey(fact.resource())) {
            policies.put(fact.resource(), fact);
          }
        });
    section.each(
        "New keys",
        "Time, Key, Algorithm, By, Policy of the namespace then",
        fact -> fact.did("CREATE_KEY") && !fact.bringsMaterial(),
        fact -> {
          AuditRecordView policy = policies.get(fact.resource().replaceFirst("/keys/[^/]+$", ""));
          boolean allKnown = trail.isWhole() && policies.size() < MOST_NAMESPACES;
          return Report.Line.of(
              List.of(fact.sequence(), policy == null ? 0 : policy.sequence()),
              fact.when(),
              ReportTextFormatter.name(fact.resource()),
              fact.detail("algorithm"),
              fact.actor(),
              policy != null ? policy(policy) : allKnown ? "the default" : "not in the records");
        });
    section.events(
        "New versions and imports",
        fact ->
            fact.did("ROTATE_KEY", "IMPORT_MATERIAL")
                || (fact.did("CREATE_KEY") && fact.bringsMaterial()));
    section.events("Changes of policies", fact -> fact.did("SET_NAMESPACE_POLICY"));
    Set<String> byPolicy = Set.of("ALGORITHM_FORBIDDEN", "STRENGTH_TOO_LOW");
    section.events(
        "Keys that a policy refused", fact -> byPolicy.contains(fact.record().getReason()));
  }

  private static String policy(AuditRecordView set) {
    return "algorithms: "
        + set.detail("algorithms").replace(",", ", ")
        + "; at least "
        + set.detail("minimum_strength_bits")
        + " bits";
  }

  static void quantum(SectionBuilder section, ClusterInventory inventory) {
    Map<KeyAlgorithm, Long> counts = inventory.livingKeys();
    Map<String, RecordCount> created = new HashMap<>();
    section.watch(
        fact -> fact.did("CREATE_KEY"),
        fact ->
            created
                .computeIfAbsent(fact.detail("algorithm"), unused -> new RecordCount())
                .add(fact));
    section.note("Each row cites the first and the last creation of such a key.");
    section.summary(
        "Keys that were not destroyed when the report was made, by algorithm",
        "Algorithm, Keys, Strength, Against a large quantum computer",
        () ->
            counts.entrySet().stream()
                .map(count -> {
                  String name = ReportTextFormatter.constant(count.getKey(), "KEY_ALGORITHM_");
                  return Report.Line.of(
                      created.getOrDefault(name, new RecordCount()).records(),
                      name,
                      count.getValue().toString(),
                      AlgorithmFacts.strength(count.getKey()),
                      AlgorithmFacts.againstQuantumComputers(count.getKey()));
                })
                .toList());
    section.incompleteIf(inventory.lacksKeys());
    section.tally(
        "Key exchanges of connections",
        "Key exchange",
        fact -> !fact.record().getSource().isEmpty(),
        fact ->
            List.of(
                fact.detail("key_exchange").isEmpty()
                    ? "not in the record"
                    : fact.detail("key_exchange")));
  }

  private static String date(Optional<KeyVersion> version, Function<KeyVersion, Timestamp> field) {
    return version
        .map(known ->
            ReportTextFormatter.time(field.apply(known), known.hasActivationTime() ? "no end" : ""))
        .orElse(HIDDEN);
  }

  private static List<String> names(TruncatedList<Key> keys) {
    return keys.kept().stream().map(Key::getName).toList();
  }
}
