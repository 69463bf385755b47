// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.upkeep;

/** Uses a layer that upkeep may not use. */
public record Part(io.quorumkeep.node.architecture.violators.grpc.Part other) {}
