// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.time;

/** Uses a layer that time may not use. */
public record Part(io.quorumkeep.node.architecture.violators.grpc.Part other) {}
