// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.domain.KmipClients;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.netty.CallObserver;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;

/**
 * What all requests of one connection share.
 *
 * @param namespace where the caller's objects are
 * @param timeout of one batch item, with its retries
 * @param opaqueEncryption whether any cipher mode is answered with the cluster's own ciphertext
 * @param thread of the plane
 */
public record KmipSession(
    Origin origin,
    String namespace,
    ApiGateway gateway,
    Duration timeout,
    boolean opaqueEncryption,
    TimeSource time,
    ScheduledExecutorService thread,
    CallObserver observer) {
  /** Names the protocol in audit records and metrics. */
  public static final String FRONT = "kmip";

  /**
   * The namespace that a SPIFFE ID names. Replicas of one database thus share their keys.
   *
   * @throws KmipException if it names none
   */
  public static String namespaceOf(Principal principal) {
    String namespace = KmipClients.namespaceOf(principal);
    if (namespace == null) {
      throw ResultReason.AUTHENTICATION_NOT_SUCCESSFUL.because(
          principal.uri()
              + " names no namespace: a KMIP client's SPIFFE ID has the path /kmip/NAMESPACE/NAME."
              + " Run \"quorumkeep kmip enroll\"");
    }
    return namespace;
  }
}
