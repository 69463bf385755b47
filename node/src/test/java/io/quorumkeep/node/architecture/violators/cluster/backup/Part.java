// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.cluster.backup;

/** Uses a layer that backup may not use. */
public record Part(io.quorumkeep.node.architecture.violators.transport.grpc.Part other) {}
