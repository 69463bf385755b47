// SPDX-License-Identifier: Apache-2.0
/** How a node asks servers outside the cluster. Nothing of the state may enter here. */
@NullMarked
package io.quorumkeep.node.runtime.http;

import org.jspecify.annotations.NullMarked;
