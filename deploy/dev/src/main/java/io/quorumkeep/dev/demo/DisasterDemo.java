// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.ContinuousBackup;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.VerifiedAuditTrail;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.OffsiteConfirmation;
import io.quorumkeep.v1.SuspendKeyRequest;
import io.quorumkeep.v1.SuspendKeyResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;

/** A cluster under load loses all its nodes and disks, and is restored from its backup archive. */
public final class DisasterDemo {
  /** Suspended just before the disaster. */
  public static final String SUSPENDED_KEY = "namespaces/pay/keys/leaked";

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final DemoSteps steps;
  private final LocalCluster cluster;
  private final ContinuousBackup backup;

  public DisasterDemo(PrintWriter out, LocalCluster cluster, ContinuousBackup backup) {
    this(new DemoSteps(out), cluster, backup);
  }

  DisasterDemo(DemoSteps steps, LocalCluster cluster, ContinuousBackup backup) {
    this.steps = steps;
    this.cluster = cluster;
    this.backup = backup;
  }

  /** Returns an audit record between the creation of {@link #SUSPENDED_KEY} and the load. */
  public long run() throws IOException {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, TIMEOUT)) {
      long beforeLoad = prepare(client);
      steps.step("create and rotate keys, and encrypt under each new version at once");
      EncryptionLoad load = new EncryptionLoad(client);
      try (load) {
        load.awaitMore(300);
        SuspendKeyResponse suspended =
            client
                .admin()
                .suspendKey(
                    SuspendKeyRequest.newBuilder()
                        .setName(SUSPENDED_KEY)
                        .setReason("leaked")
                        .build());
        steps.expect(
            suspended.getOffsite() == OffsiteConfirmation.OFFSITE_CONFIRMATION_CONFIRMED,
            "a key is suspended, and the response says that this is off-site");
        load.awaitMore(20);
        steps.step("under load: kill -9 the backup follower and all nodes, and delete their disks");
        backup.kill();
        cluster.nodes().forEach(NodeProcess::kill);
      }
      cluster.nodes().forEach(NodeProcess::loseDisk);
      steps.show(
          "left: the archive, the recovery key, and "
              + load.ciphertexts()
              + " ciphertexts under "
              + load.versions()
              + " key versions");
      restore(load);
      return beforeLoad;
    }
  }

  private long prepare(QuorumkeepClient client) throws IOException {
    steps.step("back up continuously, and require every version to be off-site before its use");
    backup.require(client.admin());
    client.admin().createKey(CommonRequests.createKey(SUSPENDED_KEY));
    steps.show("a create now returns when the archive has the key");
    steps.step("run a drill: restore into a temporary directory, and open every version");
    backup.drill().lines().forEach(steps::show);
    try (RetrievedKey key = client.retrieve(SUSPENDED_KEY)) {
      return key.auditSequence();
    }
  }

  private void restore(EncryptionLoad load) throws IOException {
    steps.step("restore the archive into a new cluster");
    NodeProcess restored = cluster.successor("restored");
    backup
        .restore(restored, "--complete")
        .lines()
        .filter(line -> !line.startsWith("replayed "))
        .forEach(steps::show);

    restored.start();
    LocalCluster.awaitReady(restored);
    steps.step("check that no key was lost");
    try (QuorumkeepClient connection =
        cluster.client(LocalCluster.ADMIN, restored.clientAddress())) {
      QuorumkeepClient client = connection.withDeadline(TIMEOUT);
      steps.expect(
          load.allDecryptWith(client), "all " + load.ciphertexts() + " ciphertexts decrypt");
      steps.expect(
          DemoSteps.reasonOf(() -> client.retrieve(SUSPENDED_KEY).close())
              .equals("KEY_STATE_FORBIDS"),
          "the suspended key is still suspended");
      steps.expect(
          client
              .admin()
              .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
              .getOffsite()
              .hasLastDrillTime(),
          "the drill is on record");
      steps.show(
          "the audit trail continues: "
              + VerifiedAuditTrail.read(client.admin(), unused -> {}).records()
              + " records verified");
    }
  }
}
