// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.PayloadLimits;
import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.grpc.ApiLimits;
import io.quorumkeep.node.transport.kmip.KmipServer;
import io.quorumkeep.node.transport.kmip.KmipSettings;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Makes the KMIP plane. It has the certificates and the limits of the client plane. */
public final class KmipServerFactory {
  private KmipServerFactory() {}

  /** Empty unless it is configured. */
  public static Optional<KmipServer> of(
      NodeConfig config, ApiGateway gateway, CallObserver observer, TimeSource time) {
    return Optional.ofNullable(config.kmip().listen())
        .map(listen -> new KmipServer(settings(config, listen), gateway, observer, time));
  }

  private static KmipSettings settings(NodeConfig config, HostAndPort listen) {
    NodeConfig.ClientPlane client = config.client();
    NodeConfig.Limits limits = config.limits();
    return new KmipSettings(
        new InetSocketAddress(listen.host(), listen.port()),
        config.cluster().trustDomain(),
        new TlsFiles(client.certificate(), client.privateKey(), client.clientCa()),
        config.kmip().allowTls12(),
        config.kmip().opaqueEncryption(),
        new PayloadLimits(limits.maxMessageBytes()).maxCryptoRequestBytes(),
        ApiLimits.DEFAULTS.maxConnections(),
        limits.handshakeTimeout(),
        limits.requestTimeout(),
        NodeSettings.proxyProtocol(config.proxies()));
  }
}
