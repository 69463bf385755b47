// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.api;

/** Uses a layer that api may not use. */
public record Part(io.quorumkeep.node.architecture.violators.state.store.Part other) {}
