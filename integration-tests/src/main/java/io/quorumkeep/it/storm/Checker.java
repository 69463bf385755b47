// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.it.storm.Call.Outcome;
import io.quorumkeep.it.storm.Evidence.Entry;
import io.quorumkeep.it.storm.Violation.Check;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks a history against the evidence.
 *
 * <p>Linearizability needs no search, because the audit trail claims to be the order. The checker
 * verifies that claim: the order must be legal for {@link KeyModel}, explain every response, and
 * put each call after all that ended before it started, on any key.
 */
final class Checker {
  private final List<Call> history;
  private final List<Violation> violations = new ArrayList<>();

  private Checker(List<Call> history) {
    this.history = history;
  }

  /** The checks that need only the history, so they also work if the cluster never recovered. */
  static List<Violation> check(List<Call> history) {
    Checker checker = new Checker(history);
    groupBy(history, Call::key).values().forEach(checker::checkRevocations);
    checker.checkCoverage();
    return checker.violations;
  }

  /** All checks. */
  static List<Violation> check(List<Call> history, Evidence evidence) {
    Checker checker = new Checker(history);
    checker.violations.addAll(check(history));
    Map<String, List<Entry>> records = groupBy(evidence.trail(), Entry::requestId);
    history.forEach(
        call -> checker.checkEffects(call, records.getOrDefault(call.requestId(), List.of())));
    checker.checkFinalState(checker.replay(evidence.trail()), evidence);
    checker.checkRealTimeOrder(records);
    checker.checkMaterial(evidence.material());
    checker.checkTopic(evidence.trail(), evidence.topic());
    if (evidence.digests().size() < 2 || Set.copyOf(evidence.digests().values()).size() != 1) {
      checker.report(Check.REPLICAS, "the digests are " + evidence.digests());
    }
    return checker.violations;
  }

  private void checkCoverage() {
    Set<Operation> missing = EnumSet.allOf(Operation.class);
    history.stream()
        .filter(call -> call.is(Outcome.ACKNOWLEDGED))
        .map(Call::operation)
        .forEach(missing::remove);
    if (!missing.isEmpty()) {
      report(Check.PROGRESS, "never acknowledged: " + missing);
    }
  }

  private void checkRevocations(List<Call> callsOfKey) {
    for (Call revocation : callsOfKey) {
      if (revocation.operation().isRevocation() && revocation.is(Outcome.ACKNOWLEDGED)) {
        long liftedFrom =
            callsOfKey.stream()
                .filter(call -> mayLift(call, revocation))
                .mapToLong(Call::start)
                .min()
                .orElse(Long.MAX_VALUE);
        callsOfKey.stream()
            .filter(call ->
                call.isRelease() && call.start() > revocation.end() && call.end() < liftedFrom)
            .forEach(call -> report(Check.REVOCATION, call + " came after " + revocation));
      }
    }
  }

  private static boolean mayLift(Call call, Call revocation) {
    return call.operation().undoes(revocation.operation())
        && (call.is(Outcome.UNKNOWN)
            || (call.is(Outcome.ACKNOWLEDGED) && call.end() >= revocation.start()));
  }

  private void checkEffects(Call call, List<Entry> records) {
    if (call.operation().isUse()) {
      return;
    }
    long effects = records.stream().filter(Entry::isAllowed).count();
    int most = call.is(Outcome.ACKNOWLEDGED) || call.is(Outcome.UNKNOWN) ? 1 : 0;
    if (effects > most) {
      report(Check.LINEARIZABILITY, call + " took effect too often: " + records);
    } else if (effects == 0 && call.is(Outcome.ACKNOWLEDGED)) {
      report(Check.DURABILITY, call + " is not in the trail");
    }
  }

  private Map<String, KeyModel> replay(List<Entry> trail) {
    Map<String, Call> calls =
        history.stream().collect(Collectors.toMap(Call::requestId, call -> call));
    Map<String, KeyModel> keys = new TreeMap<>();
    for (Entry entry : trail) {
      Call call = calls.get(entry.requestId());
      if (call != null) {
        keys.put(call.key(), step(keys.getOrDefault(call.key(), KeyModel.ABSENT), call, entry));
      }
    }
    return keys;
  }

  private KeyModel step(KeyModel before, Call call, Entry entry) {
    if (!entry.reason().equals(before.refusal(call.operation()))) {
      report(Check.LINEARIZABILITY, entry + " is the wrong decision for " + before);
    }
    KeyModel after = entry.isAllowed() ? before.after(call.operation()) : before;
    int version = call.result().version();
    boolean mustBeCurrent = version != 0 && call.operation() != Operation.DECRYPT;
    if (mustBeCurrent && entry.explains(call) && version != after.version()) {
      report(Check.LINEARIZABILITY, call + " has the wrong version for " + after);
    }
    return after;
  }

  private void checkFinalState(Map<String, KeyModel> replayed, Evidence evidence) {
    for (String key : groupBy(history, Call::key).keySet()) {
      KeyModel expected = replayed.getOrDefault(key, KeyModel.ABSENT);
      KeyModel actual = evidence.keys().getOrDefault(key, KeyModel.ABSENT);
      if (!actual.equals(expected)) {
        report(Check.DURABILITY, key + " is " + actual + ", but should be " + expected);
      }
      for (int version = 1; version <= expected.version(); version++) {
        if (!evidence.material().containsKey(key + "/versions/" + version)) {
          report(Check.DURABILITY, "version " + version + " of " + key + " cannot be retrieved");
        }
      }
    }
  }

  /**
   * A retried use may have several records. The earliest that fits constrains later calls least.
   */
  private void checkRealTimeOrder(Map<String, List<Entry>> records) {
    record Point(long end, long sequence) {}
    Queue<Point> running = new PriorityQueue<>(Comparator.comparingLong(Point::end));
    long completed = 0;
    for (Call call : history.stream().sorted(Comparator.comparingLong(Call::start)).toList()) {
      while (!running.isEmpty() && running.element().end() < call.start()) {
        completed = Math.max(completed, running.remove().sequence());
      }
      List<Entry> own = records.getOrDefault(call.requestId(), List.of());
      if (!own.isEmpty() && own.get(0).sequence() <= completed) {
        report(
            Check.LINEARIZABILITY,
            call + " started after record " + completed + ", but has " + own);
      }
      if (call.is(Outcome.ACKNOWLEDGED) || call.is(Outcome.REFUSED)) {
        own.stream()
            .filter(entry -> entry.explains(call))
            .findFirst()
            .ifPresentOrElse(
                entry -> running.add(new Point(call.end(), entry.sequence())),
                () ->
                    report(
                        Check.LINEARIZABILITY, call + " is not explained by its records " + own));
      }
    }
  }

  /** Callers encrypt the key's name, so that is what each decryption must return. */
  private void checkMaterial(Map<String, String> material) {
    for (Call call : history) {
      String expected =
          switch (call.operation()) {
            case RETRIEVE_KEY -> material.getOrDefault(call.keyVersion(), "no such version");
            case DECRYPT -> call.key();
            default -> "";
          };
      if (call.isRelease() && !call.result().value().equals(expected)) {
        report(Check.MATERIAL, call + " should have returned " + expected);
      }
    }
  }

  private void checkTopic(List<Entry> trail, List<Entry> topic) {
    IntStream.range(0, trail.size())
        .filter(i -> i >= topic.size() || !topic.get(i).equals(trail.get(i)))
        .findFirst()
        .ifPresent(i -> report(Check.TOPIC, "the topic differs from the trail at " + trail.get(i)));
    Map<String, List<Entry>> published = groupBy(topic, Entry::requestId);
    for (Call call : history) {
      long count =
          published.getOrDefault(call.requestId(), List.of()).stream()
              .filter(entry -> entry.explains(call))
              .count();
      if (call.isRelease() && count != 1) {
        report(Check.TOPIC, call + " is in the topic " + count + " times");
      }
    }
  }

  private void report(Check check, String detail) {
    violations.add(new Violation(check, detail));
  }

  private static <T> Map<String, List<T>> groupBy(List<T> items, Function<T, String> key) {
    return items.stream().collect(Collectors.groupingBy(key));
  }
}
