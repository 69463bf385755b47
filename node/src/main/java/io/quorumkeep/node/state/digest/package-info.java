// SPDX-License-Identifier: Apache-2.0
/**
 * The row digest, which detects rows that were changed by anything other than the log. Block
 * checksums cannot: a bug, bad memory or an offline writer leaves valid blocks behind.
 *
 * <p>This package maintains the digest and checks stores against it. It neither compares the digest
 * with peers nor decides what happens after a mismatch.
 */
@NullMarked
package io.quorumkeep.node.state.digest;

import org.jspecify.annotations.NullMarked;
