// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.Metadata;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Over gRPC, only the certificate identifies a caller. A token that came through a proxy would
 * otherwise act with the rights of that proxy, whatever it says.
 */
final class BearerTokenCheck {
  private static final Logger LOG = LoggerFactory.getLogger(BearerTokenCheck.class);
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
  private static final int MAX_WARNINGS = 1_000;

  private final boolean refuses;
  private final Set<Principal> warned = ConcurrentHashMap.newKeySet();

  BearerTokenCheck(boolean refuses) {
    this.refuses = refuses;
  }

  /** Throws {@link RequestRejectedException}, or warns once for each principal. */
  void check(Metadata headers, Origin origin) {
    if (!headers.containsKey(AUTHORIZATION)) {
      return;
    }
    if (refuses) {
      throw RequestRejectedException.of(
          ErrorCatalog.INVALID_IDENTITY,
          "over gRPC, only the certificate identifies a caller: remove the authorization"
              + " header, or send the token to the HTTP port");
    }
    if (warned.size() < MAX_WARNINGS && warned.add(origin.principal())) {
      LOG.warn(
          "{} at {} sends an authorization header over gRPC, but its calls have the rights of"
              + " its certificate. Remove the header, then set grpc.refuseBearerTokens to true",
          origin.principal(),
          origin.source());
    }
  }
}
