// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture.violators.state.commit;

import io.quorumkeep.node.architecture.violators.Root;

/** Breaks a rule on purpose. */
record UsesRoot(Root root) {}
