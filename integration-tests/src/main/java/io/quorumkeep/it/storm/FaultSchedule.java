// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Draws rounds of faults from a seed. Kinds are drawn without replacement, so none is rare. */
final class FaultSchedule {
  private static final int FAULTS_PER_ROUND = 3;
  private static final int MAX_DELAY_MS = 6_000;
  private static final int MIN_DURATION_MS = 1_000;
  private static final int MAX_DURATION_MS = 12_000;

  /**
   * One fault of a round.
   *
   * @param delay from the start of the round
   * @param seed for its target and details
   */
  record Step(Fault fault, Duration delay, Duration duration, long seed) {}

  private final List<Fault> kinds;
  private final List<Fault> remaining = new ArrayList<>();
  private final Random random;

  FaultSchedule(Set<Fault> kinds, long seed) {
    this.kinds = kinds.stream().sorted().toList();
    this.random = new Random(seed);
  }

  List<Step> nextRound() {
    if (remaining.isEmpty()) {
      remaining.addAll(kinds);
      Collections.shuffle(remaining, random);
    }
    List<Step> round = new ArrayList<>();
    boolean destroysReplica = false;
    for (Fault fault : List.copyOf(remaining)) {
      if (round.size() < FAULTS_PER_ROUND && !(destroysReplica && fault.destroysReplica())) {
        destroysReplica |= fault.destroysReplica();
        remaining.remove(fault);
        Duration delay = Duration.ofMillis(random.nextInt(MAX_DELAY_MS));
        round.add(new Step(fault, delay, duration(random), random.nextLong()));
      }
    }
    return round;
  }

  static Duration duration(Random random) {
    return Duration.ofMillis(random.nextInt(MIN_DURATION_MS, MAX_DURATION_MS));
  }
}
