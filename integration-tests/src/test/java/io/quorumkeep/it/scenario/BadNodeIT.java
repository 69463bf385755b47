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
import io.quorumkeep.client.QuorumkeepClientBuilder;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each node in turn has each fault, as the leader or as a follower, while a client with a
 * certificate and one with a token make calls. Nodes and clients have their default timeouts, so
 * this needs an idle machine.
 */
@Tag("long")
@Alone
class BadNodeIT {
  private static final Duration SILENCE = Duration.ofSeconds(15);
  private static final int CALLS = 150;

  private enum Fault {
    FROZEN,
    CUT_OFF,
    SILENT,
    KILLED,
    SEALED
  }

  private final PeerNetwork network = new PeerNetwork();

  /** In front of each node's gRPC port, and of its HTTP port. */
  private final Map<NodeProcess, List<DelayProxy>> proxies = new LinkedHashMap<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private LocalCluster cluster;
  private QuorumkeepClient admin;

  @BeforeEach
  void start() throws IOException {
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

  @AfterEach
  void stop() throws IOException {
    admin.close();
    cluster.close();
    network.close();
    for (DelayProxy proxy : proxies.values().stream().flatMap(List::stream).toList()) {
      proxy.close();
    }
  }

  @Test
  void givenOverlappingCalls_whenOneNodeIsBad_thenNoneFails() throws Exception {
    String token =
        admin
            .admin()
            .call(
                CredentialServiceGrpc.getCreateTokenMethod(),
                CreateTokenRequest.getDefaultInstance())
            .getSecret()
            .toStringUtf8();
    Map<String, List<String>> failures = new LinkedHashMap<>();
    try (MixedCalls calls =
        new MixedCalls(List.of(client(0).build(), client(1).token(() -> token).build()))) {
      await("the JVMs are warm")
          .atMost(ProxiedCluster.TIMEOUT)
          .until(() -> calls.failuresAfter(CALLS).isEmpty());
      for (Fault fault : Fault.values()) {
        for (NodeProcess node : cluster.nodes()) {
          // The first and the last node have the fault as the leader.
          lead(node.name().equals("node-2") ? cluster.nodes().get(0) : node);
          AutoCloseable injected = inject(fault, node);
          try (injected) {
            failures.put(node.name() + " " + fault, calls.failuresAfter(CALLS));
          }
          cluster.awaitReady();
          failures.put(
              node.name() + " after " + fault,
              calls.failuresAfter(fault == Fault.SILENT ? 3 * CALLS : CALLS / 2));
        }
      }
    }
    failures.values().removeIf(List::isEmpty);
    assertThat(failures).isEmpty();
  }

  private QuorumkeepClientBuilder client(int plane) {
    return cluster.defaultClient(
        LocalCluster.ADMIN,
        proxies.values().stream()
            .map(each -> "127.0.0.1:" + each.get(plane).port())
            .collect(Collectors.joining(",")));
  }

  private void lead(NodeProcess node) {
    await()
        .ignoreExceptionsInstanceOf(QuorumkeepException.class)
        .until(
            () -> {
              admin
                  .admin()
                  .transferLeadership(
                      TransferLeadershipRequest.newBuilder().setNode(node.name()).build());
              return cluster.leader().equals(node);
            });
  }

  /** Closing the result ends the fault. */
  private AutoCloseable inject(Fault fault, NodeProcess node) throws IOException {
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
        .until(
            () ->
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
