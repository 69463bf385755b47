// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.VerifiedAuditTrail;
import io.quorumkeep.v1.AddMemberRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** A cluster grows, loses a disk, and is lost and restored. */
final class OperationsDemo {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int NODES = 3;

  private final DemoSteps steps;
  private final LocalCluster cluster;
  private final Path directory;

  /** Makes the demonstration for a cluster of one node. */
  OperationsDemo(DemoSteps steps, LocalCluster cluster, Path directory) {
    this.steps = steps;
    this.cluster = cluster;
    this.directory = directory;
  }

  void run(ClusterOptions options) throws IOException {
    List<NodeProcess> newcomers = List.of(cluster.addNode(options), cluster.addNode(options));
    int material;
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN)) {
      QuorumkeepClient patient = client.withDeadline(TIMEOUT);
      patient.admin().createKey(CommonRequests.createKey(KEY));
      material = materialOf(patient);
      grow(patient, newcomers);
      loseDisk(patient, newcomers.get(0));
    }
    restore(backup(), material);
  }

  private void grow(QuorumkeepClient client, List<NodeProcess> newcomers) {
    steps.step("scale out from one node to three while the cluster runs");
    for (NodeProcess node : newcomers) {
      client.admin().addMember(AddMemberRequest.newBuilder().setName(node.name()).build());
      node.start();
      steps.show(node.name() + " is added, and starts");
    }
    Await.until("three nodes vote", TIMEOUT, () -> voters(client) == NODES);
    steps.show("all three nodes are voters");
  }

  private void loseDisk(QuorumkeepClient client, NodeProcess node) {
    steps.step(node.name() + " dies, and its disk is lost");
    node.kill();
    node.loseDisk();
    materialOf(client);
    steps.show("the other two keep serving");
    node.start();
    LocalCluster.awaitReady(node);
    steps.show(node.name() + " started with an empty disk, and caught up");
  }

  private Path backup() throws IOException {
    steps.step("take a backup, then lose all nodes and disks");
    Path backup = directory.resolve("backup");
    succeed(CommandRun.ofClient(cluster, "backup", "create", "--to", backup.toString()));
    for (NodeProcess node : cluster.nodes()) {
      node.kill();
      node.loseDisk();
    }
    steps.show("nothing is left but the backup and the recovery key, which no node had");
    return backup;
  }

  private void restore(Path backup, int material) throws IOException {
    steps.step("disaster recovery: unlock the backup, and restore it into a new cluster");
    String from = backup.toString();
    String unlocked = directory.resolve("unlocked").toString();
    String recoveryKey = cluster.recoveryKey().toString();
    succeed(
        CommandRun.ofClient(
            cluster, "backup", "unlock", from, "--recovery-key", recoveryKey, "--out", unlocked));
    NodeProcess restored = cluster.successor("restored");
    String config = restored.config().toString();
    // In this process, the log of the restore would appear between the lines of the demo.
    CommandRun.Room apart = new CommandRun.Room(List.of(), Duration.ofMinutes(1));
    succeed(
        CommandRun.ofServer(
            apart, "restore", "--config", config, "--from", from, "--key", unlocked));
    restored.start();
    LocalCluster.awaitReady(restored);
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, restored.clientAddress())) {
      steps.expect(
          materialOf(client.withDeadline(TIMEOUT)) == material, "the key is the same as before");
      steps.show(
          "the audit trail continues: "
              + VerifiedAuditTrail.read(client.admin(), unused -> {}).records()
              + " records verified");
    }
  }

  private void succeed(CommandRun run) {
    DemoSteps.expectQuietly(run.exitCode() == 0, run.output());
  }

  private static long voters(QuorumkeepClient client) {
    return client
        .admin()
        .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
        .getMembersList()
        .stream()
        .filter(Member::getVoter)
        .count();
  }

  private static int materialOf(QuorumkeepClient client) {
    try (RetrievedKey key = client.retrieve(KEY)) {
      return key.mapMaterial(Arrays::hashCode);
    }
  }
}
