// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.runtime.time;

/** Uses a layer that time may not use. */
public record Part(io.quorumkeep.node.architecture.violators.transport.grpc.Part other) {}
