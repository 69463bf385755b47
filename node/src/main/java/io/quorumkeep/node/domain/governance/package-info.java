// SPDX-License-Identifier: Apache-2.0
/**
 * Rules for whole namespaces, and dual control: what needs the approval of others, and proposals
 * that gather it.
 *
 * <p>{@link io.quorumkeep.node.domain.governance.GovernanceRules} decides about policies and
 * proposals, and folds what happened. {@link io.quorumkeep.node.domain.governance.ApprovalRules}
 * says whether an operation may use a proposal. Who may ask at all is not evaluated here, but by
 * the grants.
 *
 * <p><b>An approval is used up where the operation happens.</b> The proposal is consumed under the
 * same audit record and in the same write as the operation, so no failure can leave one without the
 * other.
 */
@NullMarked
package io.quorumkeep.node.domain.governance;

import org.jspecify.annotations.NullMarked;
