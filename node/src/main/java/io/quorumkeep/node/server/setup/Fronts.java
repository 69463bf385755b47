// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.api.DataLimits;
import io.quorumkeep.node.api.auth.Authentication;
import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.runtime.time.SystemTime;
import io.quorumkeep.node.transport.grpc.ApiLimits;
import io.quorumkeep.node.transport.http.Front;
import io.quorumkeep.node.transport.http.HttpSettings;
import io.quorumkeep.node.transport.http.JsonFront;
import io.quorumkeep.node.transport.http.aws.AwsFront;
import io.quorumkeep.node.transport.http.vault.VaultFront;
import io.quorumkeep.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Makes the HTTP plane with its protocols. */
public final class Fronts {
  private Fronts() {}

  /** The protocols, in the order in which they are asked. JSON takes all that is left. */
  public static List<Front> all(Authentication authentication, BooleanSupplier isReady) {
    List<Front> fronts = new ArrayList<>();
    fronts.add(new AwsFront(authentication, new SystemTime()));

    fronts.add(new VaultFront(authentication, isReady));

    // json
    fronts.add(new JsonFront(authentication));
    return List.copyOf(fronts);
  }

  /** The plane has the certificates and the limits of the client plane. */
  public static HttpSettings settings(NodeConfig config, HostAndPort listen) {
    NodeConfig.ClientPlane client = config.client();
    NodeConfig.Limits limits = config.limits();
    return new HttpSettings(
        new InetSocketAddress(listen.host(), listen.port()),
        config.cluster().trustDomain(),
        new TlsFiles(client.certificate(), client.privateKey(), client.clientCa()),
        new DataLimits(limits.maxMessageBytes()).maxBodyBytes(),
        ApiLimits.DEFAULTS.maxConnections(),
        limits.handshakeTimeout(),
        limits.requestTimeout(),
        limits.maxConnectionAge());
  }
}
