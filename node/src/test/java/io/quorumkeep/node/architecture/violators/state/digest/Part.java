// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.state.digest;

/** Uses a layer that digest may not use. */
public record Part(io.quorumkeep.node.architecture.violators.transport.grpc.Part other) {}
