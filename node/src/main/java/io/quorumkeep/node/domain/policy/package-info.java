// SPDX-License-Identifier: Apache-2.0
/**
 * Access control: grants, and how they are evaluated.
 *
 * <p>Without a grant nothing is allowed, and a deny wins over every allow. {@link
 * io.quorumkeep.node.domain.policy.GrantSet} is all of the policy at one log position.
 */
@NullMarked
package io.quorumkeep.node.domain.policy;

import org.jspecify.annotations.NullMarked;
