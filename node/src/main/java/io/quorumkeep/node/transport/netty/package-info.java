// SPDX-License-Identifier: Apache-2.0
/**
 * What the two planes for clients share: TLS, the threads of connections, and buffers that are
 * overwritten. Knows no request.
 */
@NullMarked
package io.quorumkeep.node.transport.netty;

import org.jspecify.annotations.NullMarked;
