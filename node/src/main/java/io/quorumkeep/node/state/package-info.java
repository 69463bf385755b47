// SPDX-License-Identifier: Apache-2.0
/**
 * The replicated state. {@code commit} batches commands into Raft log entries, {@code machine}
 * applies them, {@code codec} and {@code store} persist the result, and {@code query} reads it.
 */
@NullMarked
package io.quorumkeep.node.state;

import org.jspecify.annotations.NullMarked;
