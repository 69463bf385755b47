// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.v1.AcceptLossRequest;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.GetAliasRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.SetAliasRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.NavigableMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All nodes are gone: once with their disks, and once with the disk of one of them left. */
class BackupIT {
  private static final String CARD = "namespaces/pay/keys/card";
  private static final String LATER = "namespaces/pay/keys/later";

  private static final byte[] PLAINTEXT = "4111".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NOTHING = new byte[0];
  private static final String NAMESPACE = CARD.substring(0, CARD.indexOf("/keys/"));
  private static final String CARD_ID = CARD.substring(CARD.lastIndexOf('/') + 1);
  private static final CreateCredentialRequest CREDENTIAL =
      CreateCredentialRequest.newBuilder()
          .setCredentialId("billing")
          .setPrincipal("spiffe://quorumkeep.local/billing")
          .setRequestId("0b6e61ae-0f5c-4bd4-9d08-5a2f9a4cbb01")
          .build();

  @Test
  void givenClusterThatIsLost_whenRestoredOrRecovered_thenKeysAndAuditTrailGoOn(
      @TempDir Path directory) throws IOException {
    Path backup = directory.resolve("backup");
    Path unlocked = directory.resolve("unlocked");
    ClusterOptions options = ClusterOptions.threeNodes();
    try (LocalCluster cluster = ReusedJvms.cluster(directory.resolve("it"), options).start()) {
      String recoveryKey = cluster.recoveryKey().toString();
      String card;
      String later;
      byte[] ciphertext;
      ByteString secret;
      NavigableMap<Long, AuditRecord> trail;
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
        client.admin().createKey(CommonRequests.createKey(CARD));
        card = materialOf(client, CARD);
        ciphertext = client.encrypt(CARD, PLAINTEXT, NOTHING);
        secret = client.admin().createCredential(CREDENTIAL).getSecret();
        client
            .admin()
            .call(
                KeyServiceGrpc.getSetAliasMethod(),
                SetAliasRequest.newBuilder()
                    .setParent(NAMESPACE)
                    .setAliasId("cards")
                    .setKeyId(CARD_ID)
                    .build());

        CommandRun created =
            CommandRun.ofClient(cluster, "backup", "create", "--to", backup.toString());
        assertThat(created.exitCode()).as(created.output()).isZero();

        client.admin().createKey(CommonRequests.createKey(LATER));
        later = materialOf(client, LATER);
        trail = ChaosInvariants.verifiedTrail(client);
      }
      Crash.ofAll(cluster);
      CommandRun verified =
          CommandRun.ofClient(
              cluster, "backup", "verify", backup.toString(), "--recovery-key", recoveryKey);
      assertThat(verified.exitCode()).as(verified.output()).isZero();
      CommandRun opened =
          CommandRun.ofClient(
              cluster,
              "backup",
              "unlock",
              backup.toString(),
              "--recovery-key",
              recoveryKey,
              "--out",
              unlocked.toString());
      assertThat(opened.exitCode()).as(opened.output()).isZero();

      CommandRun sameName =
          CommandRun.ofServer(
              "restore",
              "--config",
              cluster.successor("local").config().toString(),
              "--from",
              backup.toString(),
              "--key",
              unlocked.toString());
      assertThat(sameName.exitCode()).isEqualTo(1);
      assertThat(sameName.output()).contains("needs a cluster.name other than local");
      NodeProcess restored = cluster.successor("restored");
      CommandRun restore =
          CommandRun.ofServer(
              "restore",
              "--config",
              restored.config().toString(),
              "--from",
              backup.toString(),
              "--key",
              unlocked.toString());
      assertThat(restore.exitCode()).as(restore.output()).isZero();
      assertThat(restore.output())
          .as("nobody can tell what was lost")
          .contains("warning", "--hold");
      restored.start();
      LocalCluster.awaitReady(restored);
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, restored.clientAddress())) {
        assertThat(materialOf(client, CARD)).isEqualTo(card);
        assertThat(client.withDeadline(ChaosInvariants.TIMEOUT).decrypt(ciphertext, NOTHING))
            .isEqualTo(PLAINTEXT);
        assertThatThrownBy(() -> materialOf(client, LATER))
            .isInstanceOf(QuorumkeepException.class)
            .hasMessageContaining("KEY_NOT_FOUND");
        assertTrailGoesOn(trail, ChaosInvariants.verifiedTrail(client), "RESTORE_BACKUP");
        assertThat(
                client
                    .admin()
                    .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
                    .getRestoresList())
            .singleElement()
            .matches(loss -> !loss.getLossKnown() && !loss.getHeld());
        awaitSecretOfItsOwn(client);
        assertThat(client.admin().createCredential(CREDENTIAL).getSecret().equals(secret))
            .as("the repeated request derives the same secret")
            .isTrue();
        GetAliasRequest alias =
            GetAliasRequest.newBuilder().setParent(NAMESPACE).setAliasId("cards").build();
        assertThat(
                client
                    .admin()
                    .call(KeyServiceGrpc.getGetAliasMethod(), alias)
                    .getAlias()
                    .getKeyId())
            .isEqualTo(CARD_ID);
        assertThat(materialOf(client, CARD)).isEqualTo(card);
      }
      restored.stop();
      CommandRun audit =
          CommandRun.ofClient(
              cluster,
              "audit",
              "verify",
              "--file",
              restored.data().resolve("audit.ndjson").toString());
      assertThat(audit.exitCode()).as(audit.output()).isZero();

      NodeProcess recovered = cluster.successor("recovered");
      String left = cluster.node("node-2").data().toString();
      String config = recovered.config().toString();
      CommandRun asked = CommandRun.ofServer("recover", "--config", config, "--from", left);
      assertThat(asked.output()).containsPattern("last log entry is number \\d+ of term [1-9]");
      assertThat(recovered.data()).isEmptyDirectory();
      CommandRun recover =
          CommandRun.ofServer("recover", "--config", config, "--from", left, "--yes", "--hold");
      assertThat(recover.exitCode()).as(recover.output()).isZero();
      recovered.start();
      LocalCluster.awaitReady(recovered);
      try (QuorumkeepClient client =
          cluster.client(LocalCluster.ADMIN, recovered.clientAddress())) {
        assertThatThrownBy(() -> materialOf(client, LATER))
            .hasMessageContaining("LOSS_NOT_ACCEPTED");
        client
            .withDeadline(ChaosInvariants.TIMEOUT)
            .admin()
            .acceptLoss(AcceptLossRequest.newBuilder().setReason("reviewed").build());
        assertThat(materialOf(client, LATER)).isEqualTo(later);
        assertTrailGoesOn(trail, ChaosInvariants.verifiedTrail(client), "RECOVER_CLUSTER");
      }
    }
  }

  /** All records up to the one that says what happened are those of the lost cluster. */
  private static void assertTrailGoesOn(
      NavigableMap<Long, AuditRecord> before,
      NavigableMap<Long, AuditRecord> after,
      String operation) {
    long joint =
        after.values().stream()
            .filter(record -> record.getOperation().equals(operation))
            .mapToLong(AuditRecord::getSequence)
            .findFirst()
            .orElseThrow();
    assertThat(joint).isGreaterThan(1);
    after
        .headMap(joint)
        .forEach((sequence, record) -> {
          AuditRecord known = before.get(sequence);
          if (known != null) {
            assertThat(record).isEqualTo(known);
          }
        });
  }

  /** Nothing that the lost cluster left can open what the new one creates. */
  private static void awaitSecretOfItsOwn(QuorumkeepClient client) {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .until(() ->
            client
                    .admin()
                    .listErasures(ListErasuresRequest.getDefaultInstance())
                    .getCertificatesCount()
                == 1);
  }

  private static String materialOf(QuorumkeepClient client, String name) {
    try (RetrievedKey key = client.withDeadline(ChaosInvariants.TIMEOUT).retrieve(name)) {
      return key.mapMaterial(bytes -> HexFormat.of().formatHex(bytes));
    }
  }
}
