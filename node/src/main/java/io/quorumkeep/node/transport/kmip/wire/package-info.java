// SPDX-License-Identifier: Apache-2.0
/**
 * The encoding of KMIP messages (TTLV), and the constants that every message uses.
 *
 * <p>Values are bytes that can be overwritten. Nothing here knows keys, connections or the gateway.
 */
@NullMarked
package io.quorumkeep.node.transport.kmip.wire;

import org.jspecify.annotations.NullMarked;
