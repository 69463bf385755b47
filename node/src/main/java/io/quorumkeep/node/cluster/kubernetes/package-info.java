// SPDX-License-Identifier: Apache-2.0
/** What a node asks of the Kubernetes that runs it. It knows nothing of keys or of the log. */
@NullMarked
package io.quorumkeep.node.cluster.kubernetes;

import org.jspecify.annotations.NullMarked;
