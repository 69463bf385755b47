// SPDX-License-Identifier: Apache-2.0
/**
 * The gRPC and HTTP servers for clients. They decode requests, authenticate callers and pass both
 * to {@code api}. They make no access decisions.
 */
@NullMarked
package io.quorumkeep.node.transport;

import org.jspecify.annotations.NullMarked;
