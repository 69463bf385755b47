// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.state.machine;

/** Uses a layer that replication may not use. */
public record Part(io.quorumkeep.node.architecture.violators.state.commit.Part other) {}
