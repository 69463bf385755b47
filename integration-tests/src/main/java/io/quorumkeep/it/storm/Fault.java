// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The kinds of fault. integration-tests/README.md describes them. */
enum Fault {
  KILL,
  PAUSE,
  FREEZE,
  PARTITION,
  ONE_WAY_PARTITION,
  CLOCK_JUMP,
  POWER_CUT,
  POWER_CUT_ALL,
  FAILING_FSYNC,
  HANGING_FSYNC,
  FULL_DISK,
  FLIPPED_BIT,
  CHANGED_ROWS,
  MEMBER_CHANGE,
  BROKER_KILL,
  /** All disks ignore fsync and then lose power. No cluster survives this: it tests the checker. */
  LYING_FSYNC;

  /** The faults that the cluster promises to survive. */
  static Set<Fault> tolerated() {
    return EnumSet.complementOf(EnumSet.of(LYING_FSYNC));
  }

  /** Whether it costs a replica. Three voters tolerate only one such fault at a time. */
  boolean destroysReplica() {
    return this == FLIPPED_BIT || this == CHANGED_ROWS || this == MEMBER_CHANGE;
  }

  /** Whether it begins at once and hits a node, so that it can be aimed at a {@link Moment}. */
  boolean canBeAimed() {
    return !destroysReplica() && this != CLOCK_JUMP && this != BROKER_KILL && this != LYING_FSYNC;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
