// SPDX-License-Identifier: Apache-2.0
/**
 * Submits scheduled activations, rotations, expirations and destructions on the leader. The state
 * machine decides whether they are due.
 */
@NullMarked
package io.quorumkeep.node.keys.lifecycle;

import org.jspecify.annotations.NullMarked;
