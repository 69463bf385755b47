// SPDX-License-Identifier: Apache-2.0
/**
 * The HTTP plane: HTTP/1.1 over TLS, for clients that speak no gRPC.
 *
 * <p>{@link io.quorumkeep.node.transport.http.HttpApiServer} listens, and bounds connections,
 * headers, bodies and time. A {@link io.quorumkeep.node.transport.http.ProtocolAdapter} knows what
 * is special about one protocol. It learns who asks from {@code auth}, and hands requests of the
 * public API to the gateway. No rule is decided here, and nothing here blocks.
 *
 * <p>Bodies are bytes that are overwritten, never strings. Headers are strings, so a token stays in
 * the heap until that is used again.
 */
@NullMarked
package io.quorumkeep.node.transport.http;

import org.jspecify.annotations.NullMarked;
