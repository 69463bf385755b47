// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.api.auth.ClientCaBinding;
import io.quorumkeep.node.api.auth.SpiffeIdExtractor;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The other end of a connection, found once after its handshake.
 *
 * @param source its address and port
 * @param caller whose share of the bounds it uses before it is authenticated
 * @param keyExchange what TLS negotiated
 * @param certified who its certificate names; null if it has none, or one that names nobody
 * @param complaint why that is null
 */
record HttpPeer(
    String source,
    String caller,
    String keyExchange,
    @Nullable CallerIdentity certified,
    @Nullable AuthenticationException complaint,
    ClientCaBinding cas) {
  static HttpPeer of(
      String source,
      String caller,
      String keyExchange,
      SSLSession session,
      SpiffeIdExtractor identity,
      ClientCaBinding cas) {
    try {
      return new HttpPeer(source, caller, keyExchange, identity.of(session, cas), null, cas);
    } catch (AuthenticationException e) {
      return new HttpPeer(source, caller, keyExchange, null, e, cas);
    }
  }
}
