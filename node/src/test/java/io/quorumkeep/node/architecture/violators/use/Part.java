// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.use;

/** Uses a layer that use may not use. */
public record Part(io.quorumkeep.node.architecture.violators.grpc.Part other) {}
