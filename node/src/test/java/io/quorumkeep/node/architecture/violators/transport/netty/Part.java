// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.transport.netty;

/** Uses a layer that transport may not use. */
public record Part(io.quorumkeep.node.architecture.violators.state.commit.Part other) {}
