// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What happened in a run: the faults, the violations, and every step if somebody listens.
 *
 * <p>A violation is noted, not thrown, for production code may catch what is thrown; the run ends
 * after the event in which there was one.
 */
final class SimulationTrace {
  static final String SERVED = "served ";

  /** Stands in place of the ID of an invariant when a script did not reach what it aims at. */
  static final String MISSED = "MISSED";

  private final EventLoop loop;
  private final Set<Fault> enabled;
  private final SeededRandom random;
  private final @Nullable Consumer<String> trace;
  private final Map<Fault, Integer> injected = new EnumMap<>(Fault.class);
  private final List<String> violations = new ArrayList<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Set<Fault> armed = EnumSet.noneOf(Fault.class);
  private boolean healed;
  private int faults;

  SimulationTrace(
      EventLoop loop, Set<Fault> enabled, SeededRandom random, @Nullable Consumer<String> trace) {
    this.loop = loop;
    this.enabled = enabled;
    this.random = random;
    this.trace = trace;
  }

  /** Whether a fault happens now, with that chance if it is on. Counted if it does. */
  boolean strikes(Fault fault, int permille) {
    if (healed || !(armed.remove(fault) || (enabled.contains(fault) && random.chance(permille)))) {
      return false;
    }
    injected(fault);
    return true;
  }

  /** The fault strikes once, at its next opportunity. */
  void arm(Fault fault) {
    armed.add(fault);
  }

  boolean isArmed(Fault fault) {
    return armed.contains(fault);
  }

  void injected(Fault fault) {
    injected.merge(fault, 1, Integer::sum);
    faults++;
    note(() -> "fault " + fault);
  }

  boolean isEnabled(Fault fault) {
    return !healed && enabled.contains(fault);
  }

  /** No fault strikes any more. */
  void heal() {
    healed = true;
    note(() -> "healed");
  }

  boolean isHealed() {
    return healed;
  }

  void note(Supplier<String> what) {
    if (trace != null) {
      trace.accept(String.format(Locale.ROOT, "%14.6f ms  %s", loop.nowNanos() / 1e6, what.get()));
    }
  }

  /**
   * Something that must hold did not.
   *
   * @param promise its id in the list of promises
   */
  void violated(String promise, String what) {
    violations.add(promise + ": " + what);
    note(() -> "VIOLATION " + promise + ": " + what);
  }

  /** Counts something that a run is meant to reach. */
  void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  /** Counts a request that succeeded, by its type. */
  void served(Message request) {
    count(SERVED + request.getDescriptorForType().getName());
  }

  int countOf(String what) {
    return counts.getOrDefault(what, 0);
  }

  /** How many faults have struck. */
  int faults() {
    return faults;
  }

  Map<String, Integer> counts() {
    return counts;
  }

  boolean isClean() {
    return violations.isEmpty();
  }

  List<String> violations() {
    return List.copyOf(violations);
  }

  Map<Fault, Integer> injected() {
    return injected;
  }
}
