// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.Channel;

/** How calls reach the nodes: gRPC for a certificate, and the HTTP plane for a token. */
public abstract sealed class Transport implements AutoCloseable
    permits GrpcTransport, HttpTransport {
  static final int MAX_RESPONSE_BYTES = 32 << 20;

  /** Each call on it must have a {@link Route#LEG}, which decides where it goes. */
  abstract Channel channel();

  abstract NodeConnectivity nodes();

  /** Tries again now to reach the nodes that were lost. */
  abstract void reconnect();

  /** Whether one more call may be canceled now. Otherwise it must be left to end by itself. */
  abstract boolean mayCancel();

  /** A response is overdue, so this starts the probes that are due. */
  abstract void probe();

  /** Fails all calls, and closes the connections. */
  @Override
  public abstract void close();
}
