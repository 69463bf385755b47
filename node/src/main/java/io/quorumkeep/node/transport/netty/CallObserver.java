// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.Status;

/**
 * Is notified of each completed call and each rejected connection. Called on busy threads: must be
 * cheap and must not throw.
 */
@FunctionalInterface
public interface CallObserver {
  CallObserver NONE = (service, method, code, nanos) -> {};

  /**
   * A call ended.
   *
   * @param service its full name, as {@code quorumkeep.v1.KeyService}
   * @param method its bare name
   * @param nanos from its first byte to its last response
   */
  void finished(String service, String method, Status.Code code, long nanos);

  /** A connection was closed because its principal, or the node, had all that it may. */
  default void connectionRefused() {}

  /**
   * A connection ended before its TLS and HTTP/2 handshakes did, such as that of a client without a
   * certificate of the CA.
   */
  default void handshakeFailed() {}

  /** The node has warned that the certificate of a KMIP client is about to expire. */
  default void kmipCertificateExpiring() {}
}
