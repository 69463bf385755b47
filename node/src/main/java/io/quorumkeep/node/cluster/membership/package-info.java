// SPDX-License-Identifier: Apache-2.0
/**
 * Adds, promotes and removes members, and lets a new node join. The rules are in {@code
 * domain.member}.
 */
@NullMarked
package io.quorumkeep.node.cluster.membership;

import org.jspecify.annotations.NullMarked;
