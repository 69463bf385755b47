// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.state.store.MemoryDisk;

/** What all nodes of a run share. */
record SimEnvironment(
    EventLoop loop,
    SimWallClock calendar,
    SimulationTrace journal,
    SimulationPlan plan,
    ReferenceReplica truth,
    SimLog log,
    SimNetwork peers,
    SimTopic topic,
    InvariantChecker checker,
    MemoryDisk disk,
    SimRecoveryKeyHolder safe,
    SeededBug bug) {}
