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

/** The sections about which keys there are, how they were made, and how long they are used. */
final class KeyEvidence {
  private static final String HIDDEN = "may not be seen";
  private static final int MOST_NAMESPACES = 100_000;

  private KeyEvidence() {}

  static void inventory(Draft draft, Holdings holdings) {
    Sample<Key> keys = holdings.keys();
    ToLongFunction<String> created = draft.last(names(keys), fact -> fact.did("CREATE_KEY"));
    ToLongFunction<String> changed =
        draft.last(
            names(keys),
            fact ->
                fact.did("ACTIVATE_KEY", "ROTATE_KEY", "UPDATE_KEY")
                    || fact.did("SUSPEND_KEY", "REACTIVATE_KEY", "REVOKE_KEY"));
    draft.note(
        "Strength is in bits. A line names the records of the creation and of the last change.");
    draft.table(
        "Keys that were not destroyed when the report was made",
        "Key, Algorithm, Strength, Purpose, Owner, State, Created, Protects until, May leave",
        keys,
        key ->
            Report.Line.of(
                List.of(created.applyAsLong(key.getName()), changed.applyAsLong(key.getName())),
                Wording.name(key.getName()),
                Wording.constant(key.getAlgorithm(), "KEY_ALGORITHM_"),
                AlgorithmFacts.strength(key.getAlgorithm()),
                Wording.constants(key.getUsagesList(), "KEY_USAGE_"),
                key.getOwner(),
                Wording.constant(key.getState(), "KEY_STATE_")
                    + (key.hasScheduledDestructionTime() ? ", to be destroyed" : ""),
                Wording.time(key.getCreateTime(), ""),
                date(holdings.version(key), KeyVersion::getProtectStopTime),
                key.getExportable() ? "yes" : "no"));
    draft.incompleteIf(holdings.lacksKeys());
  }

  static void cryptoperiods(Draft draft, Holdings holdings) {
    Sample<Key> keys = holdings.keys();
    ToLongFunction<String> made =
        draft.last(names(keys), fact -> fact.did("CREATE_KEY", "ROTATE_KEY"));
    ToLongFunction<String> dated =
        draft.last(names(keys), fact -> fact.did("ACTIVATE_KEY", "UPDATE_KEY"));
    draft.table(
        "Current versions when the report was made",
        "Version, Active since, Protects until, Processes until, Next rotation, Standing",
        keys,
        key ->
            Report.Line.of(
                List.of(made.applyAsLong(key.getName()), dated.applyAsLong(key.getName())),
                Wording.name(key.getName()) + "/" + key.getCurrentVersion(),
                date(holdings.version(key), KeyVersion::getActivationTime),
                date(holdings.version(key), KeyVersion::getProtectStopTime),
                date(holdings.version(key), KeyVersion::getDeactivationTime),
                Wording.time(key.getNextRotationTime(), "not planned"),
                holdings.version(key).map(v -> standing(key, v, holdings.now())).orElse(HIDDEN)));
    draft.incompleteIf(holdings.lacksKeys());
    draft.events(
        "Activations, rotations, warnings and ends",
        fact ->
            fact.did("ACTIVATE_KEY", "ROTATE_KEY", "WARN_OF_EXPIRY")
                || (fact.did("REVOKE_KEY") && !fact.detail("scheduled").isEmpty())
                || (fact.did("UPDATE_KEY") && changesPeriods(fact)));
    draft.tally(
        "Uses that were refused outside the cryptoperiod",
        fact -> fact.record().getReason().equals("OUTSIDE_CRYPTOPERIOD"));
  }

  private static boolean changesPeriods(Fact update) {
    return update.record().getDetailsList().stream()
        .map(AuditDetail::getName)
        .anyMatch(name -> name.endsWith("_period") || name.startsWith("rotation_policy"));
  }

  private static String standing(Key key, KeyVersion version, Instant now) {
    if (key.getState() != KeyState.KEY_STATE_ACTIVE) {
      return "the key is " + Wording.constant(key.getState(), "KEY_STATE_");
    }
    if (key.hasScheduledDestructionTime()) {
      return "to be destroyed at " + Wording.time(key.getScheduledDestructionTime(), "");
    }
    if (version.hasProtectStopTime() && !Times.instant(version.getProtectStopTime()).isAfter(now)) {
      return "OVERDUE: its period is over, and no version follows";
    }
    if (version.getState() != KeyState.KEY_STATE_ACTIVE) {
      return "the version is " + Wording.constant(version.getState(), "KEY_STATE_");
    }
    if (key.hasNextRotationTime() && Times.instant(key.getNextRotationTime()).isBefore(now)) {
      return "OVERDUE: the planned rotation has not happened";
    }
    return version.hasProtectStopTime() ? "within its period" : "its period has no end";
  }

  static void generation(Draft draft, TrailWalk trail) {
    draft.note("This report does not show the results of self-tests.");
    Map<String, Fact> policies = new HashMap<>();
    draft.watch(
        fact -> fact.did("SET_NAMESPACE_POLICY"),
        fact -> {
          if (policies.size() < MOST_NAMESPACES || policies.containsKey(fact.resource())) {
            policies.put(fact.resource(), fact);
          }
        });
    draft.each(
        "New keys",
        "Time, Key, Algorithm, By, Policy of the namespace then",
        fact -> fact.did("CREATE_KEY"),
        fact -> {
          Fact policy = policies.get(fact.resource().replaceFirst("/keys/[^/]+$", ""));
          boolean allKnown = trail.isWhole() && policies.size() < MOST_NAMESPACES;
          return Report.Line.of(
              List.of(fact.sequence(), policy == null ? 0 : policy.sequence()),
              fact.when(),
              Wording.name(fact.resource()),
              fact.detail("algorithm"),
              fact.actor(),
              policy != null ? policy(policy) : allKnown ? "the default" : "not in the records");
        });
    draft.events("New versions and imports", fact -> fact.did("ROTATE_KEY", "IMPORT_MATERIAL"));
    draft.events("Changes of policies", fact -> fact.did("SET_NAMESPACE_POLICY"));
    Set<String> byPolicy = Set.of("ALGORITHM_FORBIDDEN", "STRENGTH_TOO_LOW");
    draft.events(
        "Keys that a policy refused", fact -> byPolicy.contains(fact.record().getReason()));
  }

  private static String policy(Fact set) {
    return "algorithms: "
        + set.detail("algorithms").replace(",", ", ")
        + "; at least "
        + set.detail("minimum_strength_bits")
        + " bits";
  }

  static void quantum(Draft draft, Holdings holdings) {
    Map<KeyAlgorithm, Long> counts = holdings.livingKeys();
    Map<String, Count> created = new HashMap<>();
    draft.watch(
        fact -> fact.did("CREATE_KEY"),
        fact -> created.computeIfAbsent(fact.detail("algorithm"), unused -> new Count()).add(fact));
    draft.note("A line names the first and the last creation of such a key.");
    draft.summary(
        "Keys that were not destroyed when the report was made, by algorithm",
        "Algorithm, Keys, Strength, Against a large quantum computer",
        () ->
            counts.entrySet().stream()
                .map(
                    count -> {
                      String name = Wording.constant(count.getKey(), "KEY_ALGORITHM_");
                      return Report.Line.of(
                          created.getOrDefault(name, new Count()).records(),
                          name,
                          count.getValue().toString(),
                          AlgorithmFacts.strength(count.getKey()),
                          AlgorithmFacts.againstQuantumComputers(count.getKey()));
                    })
                .toList());
    draft.incompleteIf(holdings.lacksKeys());
    draft.tally(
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
        .map(known -> Wording.time(field.apply(known), known.hasActivationTime() ? "no end" : ""))
        .orElse(HIDDEN);
  }

  private static List<String> names(Sample<Key> keys) {
    return keys.kept().stream().map(Key::getName).toList();
  }
}
