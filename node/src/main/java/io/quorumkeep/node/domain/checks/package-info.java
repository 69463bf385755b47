// SPDX-License-Identifier: Apache-2.0
/**
 * The order in which the rules of the domain are applied to a change of a key, and to a use of one.
 *
 * <p>The state machine, dry runs and lease checks all call these, each with its own view of the
 * state, so they cannot disagree. Nothing here changes the state.
 */
@NullMarked
package io.quorumkeep.node.domain.checks;

import org.jspecify.annotations.NullMarked;
