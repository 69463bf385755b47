// SPDX-License-Identifier: Apache-2.0
/**
 * Compares the keys in the files of this node with what the log trusts, and reports them to it. The
 * rules are in {@code domain.trust}.
 */
@NullMarked
package io.quorumkeep.node.cluster.trust;

import org.jspecify.annotations.NullMarked;
