// SPDX-License-Identifier: Apache-2.0
/**
 * Work with key material outside the state machine: unwrapping it for a use, scheduled rotation and
 * destruction, erasure, and the root of trust.
 */
@NullMarked
package io.quorumkeep.node.keys;

import org.jspecify.annotations.NullMarked;
