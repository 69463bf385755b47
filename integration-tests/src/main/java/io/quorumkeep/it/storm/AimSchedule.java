// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Draws aimed rounds from a seed. The raises come first, so that most of a storm runs at the newest
 * feature level. The other procedures then take turns.
 */
final class AimSchedule {
  /** What an aimed round has the cluster do, and the moments that it passes through. */
  enum Procedure {
    RAISE(Moment.LEVEL_RAISE),
    EXCHANGE_WITH_SNAPSHOT(Moment.SNAPSHOT_INSTALL, Moment.PROMOTION, Moment.REMOVAL),
    ERASURE(Moment.ERASURE, Moment.ERASURE),
    EXCHANGE(Moment.JOIN, Moment.PROMOTION, Moment.REMOVAL),
    HEAL(Moment.HEAL, Moment.SNAPSHOT_INSTALL);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Moment> moments;

    Procedure(Moment... moments) {
      this.moments = List.of(moments);
    }
  }

  /**
   * One fault that waits for a moment.
   *
   * @param seed for the exact step, the target and other details
   */
  record Aim(Moment moment, Fault fault, Duration duration, long seed) {}

  record Round(Procedure procedure, List<Aim> aims, long seed) {}

  private final Set<Moment> moments;
  private final List<Fault> kinds;
  private final List<Procedure> cycle;
  private final List<Fault> remaining = new ArrayList<>();
  private final Random random;
  private int raises;
  private int turn;

  /** The feature level can be raised {@code raises} times. */
  AimSchedule(Set<Moment> moments, Set<Fault> faults, int raises, long seed) {
    this.moments = moments;
    this.kinds = faults.stream().filter(Fault::canBeAimed).sorted().toList();
    this.cycle =
        Stream.of(Procedure.values())
            .filter(each -> each != Procedure.RAISE && !Collections.disjoint(each.moments, moments))
            .toList();
    this.raises = moments.contains(Moment.LEVEL_RAISE) ? raises : 0;
    this.random = new Random(seed);
  }

  /** Empty if there is nothing left to aim at, or no fault to aim. */
  Optional<Round> nextRound() {
    if (kinds.isEmpty() || (raises == 0 && cycle.isEmpty())) {
      return Optional.empty();
    }
    Procedure procedure = raises > 0 ? Procedure.RAISE : cycle.get(turn++ % cycle.size());
    raises = Math.max(0, raises - 1);
    List<Aim> aims = procedure.moments.stream().filter(moments::contains).map(this::aim).toList();
    return Optional.of(new Round(procedure, aims, random.nextLong()));
  }

  private Aim aim(Moment moment) {
    if (remaining.isEmpty()) {
      remaining.addAll(kinds);
      Collections.shuffle(remaining, random);
    }
    return new Aim(moment, remaining.remove(0), FaultSchedule.duration(random), random.nextLong());
  }
}
