// SPDX-License-Identifier: Apache-2.0
/**
 * What an operator sees of a node: metrics, health, and the server that shows both.
 *
 * <p>Read {@link io.quorumkeep.node.server.observability.Metrics} first. It hands out the small
 * classes that count requests, batches and audit records as they happen. Values that live
 * elsewhere, such as a log index, are read at each scrape. {@link
 * io.quorumkeep.node.server.observability.OperationsServer} answers {@code /livez}, {@code /readyz}
 * and {@code /metrics}. {@link io.quorumkeep.node.server.observability.LogGuard} stands before all
 * that is logged.
 *
 * <p>Nothing secret is reachable here. Names of keys, principals and namespaces never become
 * labels: their number has no bound, and they say who does what.
 *
 * <p>docs/reference/metrics.md lists every metric, and a test compares it with a scrape. This
 * package looks at most others, and only the composition root knows it.
 */
@NullMarked
package io.quorumkeep.node.server.observability;

import org.jspecify.annotations.NullMarked;
