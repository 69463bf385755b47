// SPDX-License-Identifier: Apache-2.0
/**
 * Serves a few small pages over plain HTTP to whoever asks, however badly they behave: clients that
 * hang, send slowly or read slowly cost no thread and delay nobody else.
 *
 * <p>Read {@link io.quorumkeep.node.server.observability.http.PageServer} first. This package knows
 * nothing of what the pages say, and depends on no other of the node.
 */
@NullMarked
package io.quorumkeep.node.server.observability.http;

import org.jspecify.annotations.NullMarked;
