// SPDX-License-Identifier: Apache-2.0
/**
 * Past state, rebuilt from events: a key, the grants, and what the rules would have said.
 *
 * <p>The folds and rules are those that evaluated at the time; nothing is decided again here.
 */
@NullMarked
package io.quorumkeep.node.domain.history;

import org.jspecify.annotations.NullMarked;
