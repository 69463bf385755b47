// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.transport.http;

/** Uses a layer that http may not use. */
public record Part(io.quorumkeep.node.architecture.violators.state.store.Part other) {}
