// SPDX-License-Identifier: Apache-2.0
/**
 * The node as a process: its commands, wiring, metrics, health checks and diagnostics. No other
 * area depends on it.
 */
@NullMarked
package io.quorumkeep.node.server;

import org.jspecify.annotations.NullMarked;
