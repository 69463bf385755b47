// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * How the HTTP plane is served.
 *
 * @param address where to listen; port 0 for any that is free
 * @param trustDomain of the SPIFFE ids in the certificates of clients
 * @param tls this node's certificate, and the CAs that certify clients
 * @param allowTls12 whether TLS 1.2 is accepted beside TLS 1.3
 * @param maxBodyBytes of one request
 * @param maxConnections of all callers
 * @param handshakeTimeout from the connection to the end of its TLS handshake
 * @param requestTimeout for each of three steps: the body arrives, the cluster answers, and the
 *     caller takes the response
 * @param maxConnectionAge after which the next response ends a connection, so that new nodes get
 *     their share and expired certificates go
 */
public record HttpSettings(
    InetSocketAddress address,
    String trustDomain,
    TlsFiles tls,
    boolean allowTls12,
    int maxBodyBytes,
    int maxConnections,
    Duration handshakeTimeout,
    Duration requestTimeout,
    Duration maxConnectionAge,
    ProxyProtocol proxies) {}
