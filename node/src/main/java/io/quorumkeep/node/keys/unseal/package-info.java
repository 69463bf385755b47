// SPDX-License-Identifier: Apache-2.0
/**
 * Seals and unseals a running node: by command, with Shamir shares, or with the help of its peers.
 * The seals themselves are in {@code keys.seal}.
 */
@NullMarked
package io.quorumkeep.node.keys.unseal;

import org.jspecify.annotations.NullMarked;
