// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.commit;

/** Uses a layer that commit may not use. */
public record Part(io.quorumkeep.node.architecture.violators.grpc.Part other) {}
