// SPDX-License-Identifier: Apache-2.0
/**
 * The safeguards that a cluster needs before it holds real keys, and the check for them. The log
 * decides nothing by this package, so it may change without a new feature level.
 */
@NullMarked
package io.quorumkeep.node.domain.production;

import org.jspecify.annotations.NullMarked;
