// SPDX-License-Identifier: Apache-2.0
/**
 * Detects clock skew and a leader that makes no progress.
 *
 * <p><b>A leader must be useful, not only alive.</b> Heartbeats also keep a leader that applies
 * nothing. {@code LeaderMonitor} checks for reasons not to lead, on its own thread. While there is
 * one, the node reports it in its readiness and transfers leadership.
 */
@NullMarked
package io.quorumkeep.node.cluster.health;

import org.jspecify.annotations.NullMarked;
