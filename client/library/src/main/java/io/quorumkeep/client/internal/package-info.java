// SPDX-License-Identifier: Apache-2.0
/**
 * How the client reaches the cluster: connections, TLS, retries. Applications must not use this
 * package, because it may change at any time.
 *
 * <p>Read {@link io.quorumkeep.client.internal.ClusterConnection} first, then {@link
 * io.quorumkeep.client.internal.RetryingCall}. Callbacks here run on the threads that read from the
 * network, so nothing here may block.
 */
@NullMarked
package io.quorumkeep.client.internal;

import org.jspecify.annotations.NullMarked;
