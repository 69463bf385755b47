// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.quorumkeep.node.transport.kmip.operations.KmipSession;
import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * How the KMIP plane is served.
 *
 * @param address where to listen; port 0 for any that is free
 * @param trustDomain of the SPIFFE IDs in the certificates of clients
 * @param opaqueEncryption as in {@link KmipSession}
 * @param maxMessageBytes of one request, and of one response
 * @param requestTimeout for each of three steps: the message arrives, the cluster answers one of
 *     its items, and the caller takes the response
 */
public record KmipSettings(
    InetSocketAddress address,
    String trustDomain,
    TlsFiles tls,
    boolean allowTls12,
    boolean opaqueEncryption,
    int maxMessageBytes,
    int maxConnections,
    Duration handshakeTimeout,
    Duration requestTimeout,
    ProxyProtocol proxies) {}
