// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.api.PayloadLimits;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.runtime.time.SystemTime;
import io.quorumkeep.node.transport.grpc.ApiLimits;
import io.quorumkeep.node.transport.http.HttpSettings;
import io.quorumkeep.node.transport.http.JsonApiAdapter;
import io.quorumkeep.node.transport.http.ProtobufApiAdapter;
import io.quorumkeep.node.transport.http.ProtocolAdapter;
import io.quorumkeep.node.transport.http.aws.AwsKmsAdapter;
import io.quorumkeep.node.transport.http.aws.AwsStsAdapter;
import io.quorumkeep.node.transport.http.vault.VaultAdapter;
import io.quorumkeep.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Makes the HTTP plane with its protocols. */
public final class HttpApiFactory {
  private HttpApiFactory() {}

  /** The protocols, in the order in which they are asked. JSON takes all that is left. */
  public static List<ProtocolAdapter> all(
      Authenticator authentication,
      BooleanSupplier isReady,
      Supplier<Ancestors> ancestors,
      String awsAccountId) {
    List<ProtocolAdapter> adapters = new ArrayList<>();
    adapters.add(new AwsKmsAdapter(authentication, new SystemTime(), awsAccountId));
    adapters.add(new AwsStsAdapter(authentication, new SystemTime(), awsAccountId));

    adapters.add(new VaultAdapter(authentication, isReady, ancestors));

    adapters.add(new ProtobufApiAdapter(authentication));
    adapters.add(new JsonApiAdapter(authentication));
    return List.copyOf(adapters);
  }

  /** The plane has the certificates and the limits of the client plane. */
  public static HttpSettings settings(NodeConfig config, HostAndPort listen) {
    NodeConfig.ClientPlane client = config.client();
    NodeConfig.Limits limits = config.limits();
    return new HttpSettings(
        new InetSocketAddress(listen.host(), listen.port()),
        config.cluster().trustDomain(),
        new TlsFiles(client.certificate(), client.privateKey(), client.clientCa()),
        config.http().allowTls12(),
        new PayloadLimits(limits.maxMessageBytes()).maxBodyBytes(),
        ApiLimits.DEFAULTS.maxConnections(),
        limits.handshakeTimeout(),
        limits.requestTimeout(),
        limits.maxConnectionAge(),
        NodeSettings.proxyProtocol(config.proxies()));
  }
}
