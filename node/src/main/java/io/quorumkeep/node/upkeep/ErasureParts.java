// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.upkeep;

import io.quorumkeep.node.codec.ClusterFacts;
import io.quorumkeep.node.commit.Admission;
import io.quorumkeep.node.commit.NodeCommands;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.seal.EpochVault;
import io.quorumkeep.node.store.KeyValueStore;
import io.quorumkeep.node.time.Scheduler;
import io.quorumkeep.node.time.Time;
import io.quorumkeep.node.use.Materials;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * What an {@link ErasureCoordinator} works with.
 *
 * @param scheduler one thread, for all that is decided there
 * @param facts as of the last entry applied
 * @param epochs as of the last entry applied
 * @param load how many requests of callers this node has under way
 * @param admission whether this node may erase now
 */
public record ErasureParts(
    Scheduler scheduler,
    Time time,
    KeyValueStore store,
    EpochVault vault,
    Materials materials,
    NodeCommands commands,
    LocalHistory history,
    Supplier<ClusterFacts> facts,
    Supplier<ErasureState> epochs,
    IntSupplier load,
    Admission admission) {}
