// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.query;

/** Uses a layer that query may not use. */
public record Part(io.quorumkeep.node.architecture.violators.grpc.Part other) {}
