// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.cluster.membership;

/** Uses a layer that upkeep may not use. */
public record Part(io.quorumkeep.node.architecture.violators.transport.grpc.Part other) {}
