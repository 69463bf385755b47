// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.dev.cluster.VerifiedAuditTrail;
import io.quorumkeep.it.scenario.FastCrypto;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The three nodes, with their HTTP and KMIP planes, that all tests with real clients share. */
final class SharedCluster implements AutoCloseable {

  private final Path directory;
  private final LocalCluster local;
  private final QuorumkeepClient client;
  private NodeProcess reached;

  private SharedCluster(Path directory) {
    this.directory = directory;
    local =
        LocalCluster.create(
            directory.resolve("cluster"),
            ClusterOptions.threeNodes()
                // Clients create RSA keys within their own timeouts.
                .withJvmFlags(FastCrypto.FLAGS)
                .withEnvironment("QUORUMKEEP_KMIP_OPAQUE_ENCRYPTION", "true"));
    local.openHttp().openKmip(0).start();
    client = local.client(LocalCluster.ADMIN, Duration.ofSeconds(60));
    reached = follower();
  }

  static SharedCluster start() {
    try {
      // A short path, because that of a local socket may have only a hundred characters.
      return new SharedCluster(Files.createTempDirectory("clients"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The processes and their certificates. */
  LocalCluster local() {
    return local;
  }

  /** The Java client of the administrator. */
  QuorumkeepClient client() {
    return client;
  }

  QuorumkeepAdmin admin() {
    return client.admin();
  }

  /**
   * The HTTP plane that clients are to use, which the settings of a workstation name as {@code
   * QUORUMKEEP_URL}. Its node did not lead when the test began.
   */
  String url() {
    return reached.url();
  }

  /** The node of {@link #url}. */
  NodeProcess reached() {
    return reached;
  }

  /** The records whose resource begins so, from a trail whose chain is verified. */
  List<AuditRecord> records(String resource) {
    List<AuditRecord> found = new ArrayList<>();
    VerifiedAuditTrail.read(
        admin(),
        record -> {
          if (record.getResource().startsWith(resource)) {
            found.add(record);
          }
        });
    return found;
  }

  /** A detail of a record, such as "front"; "" if it has none of that name. */
  static String detail(AuditRecord record, String name) {
    return record.getDetailsList().stream()
        .filter(detail -> detail.getName().equals(name))
        .map(AuditDetail::getValue)
        .findFirst()
        .orElse("");
  }

  /**
   * Kills the leader, does something at once, and then brings that node back. The node of {@link
   * #url} stays: if it has become the leader, it is restarted first, so that another one leads.
   */
  void whileLeaderIsDead(Runnable meanwhile) {
    for (int i = 0; i < 3 && local.leader().equals(reached); i++) {
      without(reached, local::leader);
    }
    NodeProcess leader = local.leader();
    if (leader.equals(reached)) {
      throw new IllegalStateException(reached + " leads again and again");
    }
    without(leader, meanwhile);
  }

  private static void without(NodeProcess node, Runnable meanwhile) {
    node.kill();
    try {
      meanwhile.run();
    } finally {
      node.start();
      LocalCluster.awaitReady(node);
    }
  }

  /** Kills the leader under running programs. Each must print "round N" while it is dead. */
  void killLeaderUnder(List<ShellJob> programs) {
    awaitMoreLines(programs, 1);
    whileLeaderIsDead(() -> awaitMoreLines(programs, 2));
  }

  private static void awaitMoreLines(List<ShellJob> programs, int more) {
    List<Long> before = programs.stream().map(SharedCluster::rounds).toList();
    for (int i = 0; i < programs.size(); i++) {
      ShellJob program = programs.get(i);
      long wanted = before.get(i) + more;
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> rounds(program) >= wanted || !program.isAlive());
      if (!program.isAlive()) {
        throw new AssertionError("it ended: " + program.awaitEnd(Duration.ZERO).output());
      }
    }
  }

  private static long rounds(ShellJob program) {
    return program.output().lines().filter(line -> line.startsWith("round ")).count();
  }

  /** Another user. Whoever asks for one closes it. */
  ThirdPartyClients workstation() {
    if (local.leader().equals(reached)) {
      reached = follower();
    }
    try {
      return new ThirdPartyClients(Files.createTempDirectory(directory, "home"), local, reached);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private NodeProcess follower() {
    NodeProcess leader = local.leader();
    return local.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
  }

  @Override
  public void close() throws IOException {
    client.close();
    local.close();
    LocalCluster.delete(directory);
  }
}
