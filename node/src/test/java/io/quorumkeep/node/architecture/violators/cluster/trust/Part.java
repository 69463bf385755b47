// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.cluster.trust;

/** Uses a layer that trust may not use. */
public record Part(io.quorumkeep.node.architecture.violators.transport.grpc.Part other) {}
