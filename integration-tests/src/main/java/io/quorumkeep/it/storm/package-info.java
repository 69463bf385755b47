// SPDX-License-Identifier: Apache-2.0
/**
 * {@code chaos storm}: real nodes and Kafka under random, overlapping faults.
 *
 * <p>{@code Workload} records a history of calls while {@code Nemesis} injects the faults of a
 * {@code FaultSchedule}, and those that {@code AimedRounds} aims by an {@code AimSchedule}. {@code
 * EvidenceCollector} then reads the cluster and the topic, and {@code Checker} compares them with
 * the history. The checker does no I/O and uses no code of the node.
 */
@NullMarked
package io.quorumkeep.it.storm;

import org.jspecify.annotations.NullMarked;
