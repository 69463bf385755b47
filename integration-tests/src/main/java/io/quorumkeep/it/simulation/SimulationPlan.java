// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.state.commit.BatchSettings;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a seed draws: how large the cluster is, how fast, what its clients do, and which faults
 * there are. Seeds that leave something out reach states that one with everything never does.
 *
 * @param networkNanos usual time of a message
 * @param nemesisNanos usual time between faults that are not chances of a message
 * @param leapNanos usual time between two leaps of the calendar
 * @param outboxMaxRecords audit records that may wait for the topic before callers are refused
 * @param retainedRecords published audit records that a node keeps
 * @param erasesDaily whether nodes begin erasures by themselves
 * @param broad whether the run has all operations and all kinds of keys. The others spend their
 *     requests on the life of a few AES keys
 * @param firstLevel the feature level of the build that the nodes begin with
 * @param slowAlgorithm of one key, in the few runs that have such a key
 * @param weights how often clients do what
 */
record SimulationPlan(
    int nodes,
    int clients,
    int operations,
    int keys,
    long networkNanos,
    long nemesisNanos,
    long leapNanos,
    int cacheCapacity,
    BatchSettings batches,
    long outboxMaxRecords,
    long retainedRecords,
    Set<Fault> faults,
    boolean erasesDaily,
    boolean broad,
    int firstLevel,
    @Nullable KeyAlgorithm slowAlgorithm,
    Map<SimOperation, Integer> weights) {
  private static final int MIN_OPERATIONS = 300;
  private static final int MIN_FAULT_KINDS = 6;

  /** Has room for every step of an erasure, and not for every edit of labels. */
  private static final int SMALL_ENTRY_BYTES = 14 << 10;

  /** That of the second release. */
  private static final int OLDEST_LEVEL = 10;

  static SimulationPlan draw(SeededRandom random) {
    boolean broad = random.chance(500);
    int highest = OperationRegistry.all().highestLevel();
    int firstLevel =
        broad && random.chance(300) ? random.between(OLDEST_LEVEL, highest - 1) : highest;
    return new SimulationPlan(
        random.chance(200) ? 5 : 3,
        random.between(4, 8),
        MIN_OPERATIONS + random.below(60),
        random.between(3, 8),
        random.between(50_000L, 2_000_000L),
        random.between(50_000_000L, 400_000_000L),
        random.between(100_000_000L, 900_000_000L),
        random.chance(500) ? random.between(1, 4) : 1_000,
        batches(random),
        random.chance(300) ? random.between(5, 40) : Long.MAX_VALUE,
        random.chance(500) ? random.between(1, 100) : Long.MAX_VALUE,
        faults(random),
        random.chance(200),
        broad,
        firstLevel,
        broad && random.chance(10) ? random.pick(KeyKindGenerator.SLOW) : null,
        weights(random, broad, firstLevel < highest));
  }

  /** For a {@link DisasterSimulation}, which has its own workload and moves the calendar itself. */
  static SimulationPlan drawShort(SeededRandom random) {
    Set<Fault> faults = faults(random);
    // These take longer to detect than the run lasts.
    faults.remove(Fault.LEADER_STALLS);
    faults.remove(Fault.CPU_THROTTLED);
    return new SimulationPlan(
        3,
        1,
        random.between(20, 50),
        0,
        random.between(50_000L, 2_000_000L),
        random.between(200_000_000L, 900_000_000L),
        Duration.ofDays(1).toNanos(),
        random.chance(500) ? 2 : 1_000,
        batches(random),
        Long.MAX_VALUE,
        random.chance(300) ? random.between(1, 20) : Long.MAX_VALUE,
        faults,
        /* erasesDaily= */ false,
        /* broad= */ false,
        OperationRegistry.all().highestLevel(),
        null,
        Map.of());
  }

  /** For an aimed run. Its script sends the requests, and no fault strikes by chance. */
  static SimulationPlan drawAimed(SeededRandom random, int levelsBehind, boolean erasesDaily) {
    long never = Duration.ofDays(1).toNanos();
    return new SimulationPlan(
        /* nodes= */ 3,
        /* clients= */ 0,
        /* operations= */ 40,
        /* keys= */ 1,
        random.between(50_000L, 2_000_000L),
        never,
        never,
        random.chance(500) ? 2 : 1_000,
        new BatchSettings(64, 1 << 20, random.between(1, 4), 1_000, Duration.ofSeconds(5)),
        /* outboxMaxRecords= */ Long.MAX_VALUE,
        /* retainedRecords= */ 20,
        Set.of(),
        erasesDaily,
        /* broad= */ true,
        OperationRegistry.all().highestLevel() - levelsBehind,
        null,
        Map.of(SimOperation.RETRIEVE, 1));
  }

  /** The names of all nodes. */
  List<PeerId> members() {
    return IntStream.rangeClosed(1, nodes).mapToObj(number -> new PeerId("n" + number)).toList();
  }

  private static BatchSettings batches(SeededRandom random) {
    return new BatchSettings(
        random.chance(300) ? random.between(1, 3) : 64,
        random.chance(300) ? SMALL_ENTRY_BYTES : 1 << 20,
        random.between(1, 4),
        random.chance(200) ? 3 : 1_000,
        Duration.ofSeconds(5));
  }

  private static Set<Fault> faults(SeededRandom random) {
    Set<Fault> faults = EnumSet.noneOf(Fault.class);
    int permille = random.between(250, 900);
    while (faults.size() < MIN_FAULT_KINDS) {
      for (Fault fault : Fault.values()) {
        if (random.chance(permille)) {
          faults.add(fault);
        }
      }
    }
    // One that is sure to happen, so that no run is without any.
    faults.add(random.chance(500) ? Fault.LEADER_CHANGE : Fault.CRASH);
    return faults;
  }

  private static Map<SimOperation, Integer> weights(
      SeededRandom random, boolean broad, boolean upgrades) {
    Map<SimOperation, Integer> weights = new EnumMap<>(SimOperation.class);
    for (SimOperation operation : SimOperation.values()) {
      if (operation.weight() > 0 && (broad || !operation.isOnlyInBroadRuns())) {
        // A restore that lost a change of attributes holds the cluster, so less can be checked.
        int leftOut = operation == SimOperation.SET_ATTRIBUTES ? 600 : 150;
        weights.put(
            operation, random.chance(leftOut) ? 0 : 1 + random.below(2 * operation.weight()));
      }
    }
    if (upgrades) {
      weights.merge(SimOperation.RAISE_LEVEL, 8, Integer::sum);
    }
    weights.merge(SimOperation.CREATE, 3, Integer::sum);
    weights.merge(SimOperation.RETRIEVE, 20, Integer::sum);
    return weights;
  }
}
