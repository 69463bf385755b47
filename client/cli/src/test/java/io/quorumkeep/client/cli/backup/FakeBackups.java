// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupParts;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.recovery.EscrowCopyFixture;
import io.quorumkeep.v1.CreateBackupResponse;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.ListErasuresResponse;
import io.quorumkeep.v1.ReadBackupRequest;
import io.quorumkeep.v1.ReadBackupResponse;
import io.quorumkeep.v1.Restore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Has a fake cluster give backups as a node does, written once more from docs/internals/formats.md.
 */
final class FakeBackups {
  static final String CLUSTER_ID = "6f1f6a3e-9f5e-4f0e-8d6b-0a3c1c5a7e11";

  private static final byte[] KEY = new byte[32];

  private final FakeCluster cluster;
  private final Path recovery;
  private String clusterId = CLUSTER_ID;
  private final AtomicLong latest = new AtomicLong(-1);
  private final CountDownLatch repeated = new CountDownLatch(1);

  FakeBackups(FakeCluster cluster, CliRun cli, Path home) {
    this.cluster = cluster;
    this.recovery = home.resolve("recovery");
    assertThat(
            cli.run(
                "recovery-key",
                "init",
                "--shares",
                "3",
                "--threshold",
                "2",
                "--out",
                "" + recovery))
        .isZero();
    answer(
        "GetClusterStatus",
        request -> GetClusterStatusResponse.newBuilder().setClusterId(CLUSTER_ID).build());
  }

  String share(int number) {
    return recovery.resolve("share-" + number + "-of-3.pem").toString();
  }

  void answer(String method, Function<Message, Message> handler) {
    cluster.onAll(method, request -> Optional.of(handler.apply(request)));
  }

  /** From now on it is a successor, whose first audit record has this sequence. */
  void isRestoredAt(long sequence) {
    clusterId = new UUID(1, 1).toString();
    answer(
        "GetClusterStatus",
        request ->
            GetClusterStatusResponse.newBuilder()
                .setClusterId(clusterId)
                .addRestores(
                    Restore.newBuilder().setFormerClusterId(CLUSTER_ID).setAuditSequence(sequence))
                .build());
  }

  void hasErased(int epoch) {
    answer(
        "ListErasures",
        request ->
            ListErasuresResponse.newBuilder()
                .addCertificates(ErasureCertificate.newBuilder().setEpoch(epoch))
                .build());
  }

  /** Waits until a part was asked for once more. */
  void awaitRepetition() {
    try {
      assertThat(repeated.await(1, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  void gives(int epoch, Instant takenAt, int parts, int partBytes) {
    BackupDescription description =
        new BackupDescription(
            clusterId, "example.org/test", takenAt, 1, 7, 5, "0".repeat(64), 6, List.of(epoch));
    byte[] keys =
        ByteBuffer.allocate(74)
            .putInt(0x514b424b)
            .put((byte) 1)
            .put((byte) 1)
            .put(KEY)
            .putInt(epoch)
            .array();
    answer(
        "CreateBackup",
        request ->
            CreateBackupResponse.newBuilder()
                .setBackup("node-1/x")
                .setDescription(description.text())
                .setSealedKeys(ByteString.copyFrom(EscrowCopyFixture.seal(keys, certificate())))
                .build());
    answer(
        "ReadBackup",
        request -> {
          long part = ((ReadBackupRequest) request).getPart();
          if (latest.getAndSet(part) == part) {
            repeated.countDown();
          }
          boolean last = part == parts - 1;
          return ReadBackupResponse.newBuilder()
              .setContent(ByteString.copyFrom(sealed(part, last, description, partBytes)))
              .setLast(last)
              .build();
        });
  }

  private String certificate() {
    try {
      return Files.readString(recovery.resolve("recovery.pem"));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] sealed(long part, boolean last, BackupDescription of, int bytes) {
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          Cipher.ENCRYPT_MODE,
          new SecretKeySpec(KEY, "AES"),
          new GCMParameterSpec(128, BackupParts.nonce(part, last)));
      cipher.updateAAD(of.digest());
      return cipher.doFinal(new byte[bytes]);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
