// SPDX-License-Identifier: Apache-2.0
/**
 * The feature level: by which rules the log entries are evaluated, so that an older and a newer
 * build can work side by side.
 */
@NullMarked
package io.quorumkeep.node.domain.feature;

import org.jspecify.annotations.NullMarked;
