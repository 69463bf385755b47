// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import io.quorumkeep.backup.ArchivedCluster;
import io.quorumkeep.backup.Archiver;
import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.ConfirmOffsiteResponse;
import io.quorumkeep.v1.CreateBackupRequest;
import io.quorumkeep.v1.CreateBackupResponse;
import io.quorumkeep.v1.ReadBackupRequest;
import io.quorumkeep.v1.ReadBackupResponse;
import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.ReadLogResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** One process of the real {@link Archiver}, until its client's life ends. */
final class SimArchiver implements ArchivedCluster {
  private static final long MAX_LATENCY_NANOS = 20_000_000;

  private final SimAdminClient client;
  private final SimEnvironment world;
  private final DisasterBug bug;
  private final Archiver archiver;
  private long steps;

  SimArchiver(SimAdminClient client, ObjectStore store, DisasterBug bug, boolean isAimed) {
    this.client = client;
    this.world = client.world();
    this.bug = bug;
    SeededRandom random = client.random();
    this.archiver =
        new Archiver(
            new Archiver.Ports(
                store,
                this,
                () -> Instant.EPOCH.plusNanos(world.loop().nowNanos()),
                this::later,
                () -> stepAfter(Duration.ZERO),
                line -> world.journal().note(() -> "follower: " + line)),
            new Archiver.Settings(
                "main",
                new UUID(random.any(), random.any()).toString(),
                // Frequent bases would repair what a script has just damaged.
                Duration.ofSeconds(!isAimed && random.chance(300) ? 1 : 3_600),
                random.between(1, 3),
                Duration.ofSeconds(bug == DisasterBug.BASE_NOT_REREAD ? 3_600 : 1),
                /* writeGrace= */ Duration.ZERO));
  }

  /** A step cancels the others that were scheduled before it. */
  void stepAfter(Duration delay) {
    long expected = steps;
    world
        .loop()
        .after(
            delay.toNanos() + latency(),
            client.life(),
            () -> {
              if (steps == expected) {
                steps++;
                stepAfter(archiver.step());
              }
            });
  }

  private void later(Runnable task) {
    world.loop().after(latency(), client.life(), task);
  }

  private long latency() {
    return client.random().between(0, MAX_LATENCY_NANOS);
  }

  @Override
  public CompletableFuture<ReadLogResponse> readLog(ReadLogRequest request) {
    return client.call(request, ReadLogResponse.class);
  }

  @Override
  public CompletableFuture<CreateBackupResponse> createBackup() {
    return client.call(CreateBackupRequest.getDefaultInstance(), CreateBackupResponse.class);
  }

  @Override
  public CompletableFuture<ConfirmOffsiteResponse> confirm(ConfirmOffsiteRequest request) {
    ConfirmOffsiteRequest.Builder sent = request.toBuilder();
    if (bug == DisasterBug.CONFIRMED_BEFORE_STORED && request.getAuditSequence() > 0) {
      ChainHead head = world.truth().head(world.truth().lastSequence());
      sent.setAuditSequence(head.sequence()).setChainHead(ByteString.copyFrom(head.digest()));
    }

    if (bug == DisasterBug.RECOVERY_KEYS_ASSUMED) {
      sent.clearRecoveryKeys().addAllRecoveryKeys(new TreeSet<>(world.safe().configuredAnywhere()));
      return client
          .call(sent.build(), ConfirmOffsiteResponse.class)
          .thenApply(response -> response.toBuilder().clearRecoveryKeys().build());
    }
    return client.call(sent.build(), ConfirmOffsiteResponse.class);
  }

  @Override
  public Set<String> recipientsOf(byte[] sealedKeys) {
    return Set.copyOf(world.safe().recipientsOf(sealedKeys));
  }

  @Override
  public CompletableFuture<?> copyBackup(CreateBackupResponse backup, Folder target) {
    byte[] keys = backup.getSealedKeys().toByteArray();
    return parts(backup.getBackup(), 0)
        .thenAcceptAsync(
            parts -> {
              byte[] state = parts.toByteArray();
              write(target, BackupFiles.STATE, state);
              String manifest =
                  BackupFiles.manifestOf(
                      BackupDescription.parse(backup.getDescription()),
                      Hashing.sha256(keys),
                      Hashing.sha256(state));
              write(target, BackupFiles.MANIFEST, manifest.getBytes(StandardCharsets.UTF_8));
            },
            this::later);
  }

  private CompletableFuture<ByteString> parts(String backup, long first) {
    return client
        .call(
            ReadBackupRequest.newBuilder().setBackup(backup).setPart(first).build(),
            ReadBackupResponse.class)
        .thenCompose(part -> {
          byte[] length =
              ByteBuffer.allocate(Integer.BYTES).putInt(part.getContent().size()).array();
          ByteString framed = ByteString.copyFrom(length).concat(part.getContent());
          return part.getLast()
              ? CompletableFuture.completedFuture(framed)
              : parts(backup, first + 1).thenApply(framed::concat);
        });
  }

  private static void write(Folder folder, String file, byte[] content) {
    try {
      folder.write(file, out -> out.write(content));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
