// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.erasure;

import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.commit.AdmissionControl;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.store.KeyValueStore;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * What an {@link ErasureCoordinator} works with.
 *
 * @param scheduler one thread, for all that is decided there
 * @param facts as of the last entry applied
 * @param epochs as of the last entry applied
 * @param load how many requests of callers this node has in progress
 * @param admission whether this node may erase now
 * @param isTrusted false while this node would store a secret for a retired key
 */
public record ErasureDependencies(
    Scheduler scheduler,
    TimeSource time,
    KeyValueStore store,
    EpochKeyring vault,
    KeyMaterialService materials,
    InternalCommands commands,
    LogCompactor history,
    Supplier<ClusterFacts> facts,
    Supplier<ErasureState> epochs,
    IntSupplier load,
    AdmissionControl admission,
    BooleanSupplier isTrusted) {}
