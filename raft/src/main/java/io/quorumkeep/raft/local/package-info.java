// SPDX-License-Identifier: Apache-2.0
/** Port allocation for clusters on one machine. Production nodes do not use it. */
@NullMarked
package io.quorumkeep.raft.local;

import org.jspecify.annotations.NullMarked;
