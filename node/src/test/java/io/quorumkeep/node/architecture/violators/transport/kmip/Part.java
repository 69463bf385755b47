// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.transport.kmip;

/** Uses a layer that kmip may not use. */
public record Part(io.quorumkeep.node.architecture.violators.state.store.Part other) {}
