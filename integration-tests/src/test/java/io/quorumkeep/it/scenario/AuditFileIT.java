// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.audit.AuditChainVerifier;
import io.quorumkeep.client.audit.AuditFile;
import io.quorumkeep.client.audit.JsonAuditRecords;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFileIT {
  private static final String KEY = "namespaces/pay/keys/card";

  @Test
  void givenFileThatOthersEmptyAndReplace_whenPublishing_thenItRecoversAndSaysWhenItCannot(
      @TempDir Path directory) throws IOException {
    try (LocalCluster cluster = ReusedJvms.cluster(directory, ClusterOptions.oneNode()).start();
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN)) {
      NodeProcess node = cluster.leader();
      Path file = node.data().resolve("audit.ndjson");
      admin.withDeadline(ChaosInvariants.TIMEOUT).admin().createKey(CommonRequests.createKey(KEY));
      awaitLast(file, retrieve(admin));

      Files.newOutputStream(file, StandardOpenOption.TRUNCATE_EXISTING).close();
      awaitLast(file, retrieve(admin));

      Files.move(file, node.data().resolve("audit.ndjson.1"));
      Files.createDirectory(file);
      long waiting = retrieve(admin);
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .until(() -> health(node).contains("[!]audit warning: audit records are waiting"));
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .untilAsserted(() ->
              assertThat(node.get("/metrics"))
                  .isNotNull()
                  .doesNotContain("quorumkeep_audit_outbox_oldest_seconds 0.0"));

      Files.delete(file);
      awaitLast(file, waiting);
      await().atMost(ChaosInvariants.TIMEOUT).until(() -> health(node).contains("[+]audit ok"));
    }
  }

  /** Returns the sequence of its audit record. */
  private static long retrieve(QuorumkeepClient admin) {
    try (var key = admin.withDeadline(ChaosInvariants.TIMEOUT).retrieve(KEY)) {
      return key.auditSequence();
    }
  }

  private static String health(NodeProcess node) {
    return String.valueOf(node.get("/readyz?verbose"));
  }

  /** The file ends with that record, and verifies from its first line. */
  private static void awaitLast(Path file, long sequence) {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .ignoreExceptions()
        .until(() -> lastVerified(file) >= sequence);
  }

  private static long lastVerified(Path file) throws IOException {
    AuditChainVerifier verifier = new AuditChainVerifier();
    JsonAuditRecords records = new JsonAuditRecords();
    try (InputStream in = Files.newInputStream(file)) {
      new AuditFile(in).read(json -> verifier.accept(records.read(json)).isEmpty());
    }
    return verifier.summary().lastSequence();
  }
}
