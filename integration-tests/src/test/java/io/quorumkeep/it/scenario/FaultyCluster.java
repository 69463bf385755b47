// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.DelayProxy;
import io.quorumkeep.it.fault.PeerNetwork;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.TransferLeadershipRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Three nodes, each of which can be given a fault. */
public final class FaultyCluster implements AutoCloseable {
  private static final Duration SILENCE = Duration.ofSeconds(15);

  public enum Fault {
    FROZEN,
    CUT_OFF,
    SILENT,
    KILLED,
    SEALED
  }

  private final PeerNetwork network = new PeerNetwork();

  /** In front of each node's gRPC port, and of its HTTP port. */
  private final Map<NodeProcess, List<DelayProxy>> proxies = new LinkedHashMap<>();

  private final LocalCluster cluster;
  private final QuorumkeepClient admin;

  public FaultyCluster(Path directory) throws IOException {
    cluster = LocalCluster.create(directory, ClusterOptions.threeNodes()).openHttp();
    for (NodeProcess node : cluster.nodes()) {
      network.attach(node);
      DelayProxy grpc =
          new DelayProxy(URI.create("//" + node.clientAddress()).getPort(), Duration.ZERO);
      proxies.put(
          node, List.of(grpc, new DelayProxy(URI.create(node.url()).getPort(), Duration.ZERO)));
      node.setVariable("QUORUMKEEP_CLIENT_LISTEN", node.clientAddress());
      for (NodeProcess each : cluster.nodes()) {
        Files.writeString(
            each.config(),
            Files.readString(each.config())
                .replace(node.clientAddress(), "127.0.0.1:" + grpc.port()));
      }
    }
    admin = cluster.start().client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
  }

  @Override
  public void close() throws IOException {
    admin.close();
    cluster.close();
    network.close();
    for (DelayProxy proxy : proxies.values().stream().flatMap(List::stream).toList()) {
      proxy.close();
    }
  }

  public LocalCluster cluster() {
    return cluster;
  }

  public QuorumkeepClient admin() {
    return admin;
  }

  public String newToken() {
    return admin
        .admin()
        .call(CredentialServiceGrpc.getCreateTokenMethod(), CreateTokenRequest.getDefaultInstance())
        .getSecret()
        .toStringUtf8();
  }

  public String grpcAddresses() {
    return addresses(0);
  }

  public String httpAddresses() {
    return addresses(1);
  }

  private String addresses(int plane) {
    return proxies.values().stream()
        .map(each -> "127.0.0.1:" + each.get(plane).port())
        .collect(Collectors.joining(","));
  }

  public void lead(NodeProcess node) {
    await()
        .ignoreExceptionsInstanceOf(QuorumkeepException.class)
        .until(() -> {
          admin
              .admin()
              .transferLeadership(
                  TransferLeadershipRequest.newBuilder().setNode(node.name()).build());
          return cluster.leader().equals(node);
        });
  }

  /** Closing the result ends the fault. */
  public AutoCloseable inject(Fault fault, NodeProcess node) throws IOException {
    return switch (fault) {
      case FROZEN -> {
        node.pause();
        yield node::resume;
      }
      case CUT_OFF -> {
        PeerNetwork.Partition partition =
            network.block(flow -> flow.from().equals(node) || flow.to().equals(node));
        yield () -> {
          assertRefuses(node, "NO_LEADER");
          partition.close();
        };
      }
      case SILENT -> {
        List<DelayProxy> own = Objects.requireNonNull(proxies.get(node));
        own.forEach(proxy -> proxy.setRoundTrip(SILENCE.multipliedBy(2)));
        yield () -> own.forEach(proxy -> proxy.setRoundTrip(Duration.ZERO));
      }
      case KILLED -> {
        node.kill();
        yield node::start;
      }
      case SEALED -> seal(node);
    };
  }

  /** Its only provider is a KMS that is down. */
  private AutoCloseable seal(NodeProcess node) throws IOException {
    String config = Files.readString(node.config());
    String kms =
        "transit: [{address: \"http://127.0.0.1:"
            + Ports.free(1).get(0)
            + "\", key: unseal, tokenFile: token}]";
    Files.writeString(node.config().resolveSibling("token"), "token");
    restart(node, config.replace("passphraseFile: ../passphrase", kms));
    await()
        .until(() ->
            node.readiness().contains("[-]unsealed") && !node.readiness().contains("[-]open"));
    return () -> {
      assertRefuses(node, "SEALED");
      restart(node, config);
    };
  }

  private static void restart(NodeProcess node, String config) throws IOException {
    node.stop();
    Files.writeString(node.config(), config);
    node.start();
  }

  /** As a stock client sees it, whose deadline is shorter than the node's own. */
  private void assertRefuses(NodeProcess node, String reason) throws IOException {
    ManagedChannel channel =
        Grpc.newChannelBuilder(
                node.clientAddress(),
                TlsChannelCredentials.newBuilder()
                    .trustManager(cluster.clientCa().toFile())
                    .keyManager(
                        cluster.clientCertificate(LocalCluster.ADMIN).toFile(),
                        cluster.clientKey(LocalCluster.ADMIN).toFile())
                    .build())
            .build();
    try (QuorumkeepClient client =
        cluster.defaultClient(LocalCluster.ADMIN, node.clientAddress()).maxAttempts(1).build()) {
      assertThat(
              HealthGrpc.newBlockingStub(channel)
                  .check(HealthCheckRequest.getDefaultInstance())
                  .getStatus())
          .isEqualTo(HealthCheckResponse.ServingStatus.NOT_SERVING);
      assertThatThrownBy(() -> client.retrieve("pay/card")).hasMessageContaining(reason);
    } finally {
      channel.shutdownNow();
    }
  }
}
