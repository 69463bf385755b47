// SPDX-License-Identifier: Apache-2.0
/**
 * The commands that run on the machine of a node, such as {@code server}, {@code init} and {@code
 * restore}. Only {@link io.quorumkeep.node.Main} knows this package.
 */
@NullMarked
package io.quorumkeep.node.server.command;

import org.jspecify.annotations.NullMarked;
