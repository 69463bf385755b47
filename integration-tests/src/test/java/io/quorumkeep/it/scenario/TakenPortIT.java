// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.node.InProcessNode;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.raft.local.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that cannot have one of its ports stops, and says which. */
class TakenPortIT {
  private static final ClusterOptions ONE = new ClusterOptions(1, null, List.of(), Map.of());

  @TempDir Path directory;

  @Test
  void givenPortsThatCannotBeBound_whenTheServerStarts_thenItNamesEachRepairAndWritesNothing()
      throws IOException {
    try (LocalCluster cluster = LocalCluster.create(directory, ONE);
        ServerSocket peer = take(cluster.node("node-1").peerPort())) {
      NodeProcess node = cluster.node("node-1");
      // The port of peer.listen is not used.
      node.setVariable("QUORUMKEEP_PEER_LISTEN", "127.0.0.1:" + Ports.free(1).get(0));
      node.setVariable("QUORUMKEEP_HTTP_LISTEN", node.clientAddress());
      // An address that is reserved for documentation.
      node.setVariable("QUORUMKEEP_KMIP_LISTEN", "203.0.113.9:5696");

      node.start();

      assertThat(node.awaitExit(ChaosInvariants.TIMEOUT)).isEqualTo(1);
      assertThat(node.lastOutput().lines().filter(line -> line.startsWith("cannot start: ")))
          .satisfiesExactly(
              line -> assertThat(line).contains(":" + peer.getLocalPort(), "change peer.address"),
              line -> assertThat(line).contains("also the client port", "change http.listen"),
              line -> assertThat(line).contains("set kmip.listen to an address of this machine"));
      assertThat(node.data()).doesNotExist();
    }
  }

  /** A node in this JVM skips the check of {@code server}, as if the port was taken after it. */
  @Test
  void givenPortIsTakenWhileTheNodeCatchesUp_whenItOpensThePort_thenItHalts() throws IOException {
    try (LocalCluster cluster = LocalCluster.create(directory, ONE).openHttp().openKmip(0)) {
      NodeConfig config = ConfigReader.read(cluster.node("node-1").config(), Map.of());

      assertHalts(config, config.client().listen());
      assertHalts(config, Objects.requireNonNull(config.http().listen()));
      assertHalts(config, Objects.requireNonNull(config.kmip().listen()));

      runUntilReady(config);
    }
  }

  private static void assertHalts(NodeConfig config, HostAndPort address) throws IOException {
    try (ServerSocket taken = take(address.port())) {
      assertThatThrownBy(() -> runUntilReady(config))
          .hasMessageContaining("opening the ports for clients")
          .hasStackTraceContaining("cannot listen on /127.0.0.1:" + taken.getLocalPort());
    }
  }

  private static void runUntilReady(NodeConfig config) {
    try (InProcessNode node = new InProcessNode(config, Duration.ZERO)) {
      node.awaitReady();
    }
  }

  private static ServerSocket take(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }
}
