// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.quorumkeep.backup.ArchivedCluster;
import io.quorumkeep.backup.Archiver;
import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.backup.RecoveryKeyName;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.crypto.bc.CmsEscrowSealer;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.ConfirmOffsiteResponse;
import io.quorumkeep.v1.CreateBackupRequest;
import io.quorumkeep.v1.CreateBackupResponse;
import io.quorumkeep.v1.ReadBackupRequest;
import io.quorumkeep.v1.ReadBackupResponse;
import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.ReadLogResponse;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/** A real archiver of a {@link SingleNode}, which runs only while a test steps it. */
final class ArchiverFixture implements ArchivedCluster {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Longer than an archiver waits for a change before it writes a segment anyway. */
  private static final Duration PAST_FLUSH = Duration.ofSeconds(11);

  final List<String> log = new ArrayList<>();
  final AtomicLong confirmedSequence = new AtomicLong();

  ConfirmOffsiteRequest lastConfirmation = ConfirmOffsiteRequest.getDefaultInstance();

  int startedBases;

  /** A base is not complete before this is. */
  CompletableFuture<?> baseGate = CompletableFuture.completedFuture(null);

  /** The time that passes with each step. */
  Duration pace = PAST_FLUSH;

  private final SingleNode node;
  private final ApiGateway gateway;
  private final Archiver archiver;
  private Instant now = Instant.EPOCH;
  private CompletableFuture<?> confirming = CompletableFuture.completedFuture(null);

  ArchiverFixture(SingleNode node, ObjectStore store, int keepBases) {
    this.node = node;
    this.gateway = node.gateway();
    this.archiver =
        new Archiver(
            new Archiver.Ports(store, this, () -> now, Runnable::run, () -> {}, log::add),
            new Archiver.Settings(
                "main", UUID.randomUUID().toString(), Duration.ofDays(1), keepBases));
  }

  void runUntil(Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .atMost(TIMEOUT)
        .until(() -> {
          now = now.plus(pace);
          archiver.step();
          return condition.call();
        });
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  boolean hasFoundDamage() {
    return log.stream().anyMatch(line -> line.contains("is damaged"));
  }

  void catchUp() {
    catchUp(confirmedSequence::get);
  }

  /** A confirmation can itself add an audit record, so it must have ended before the comparison. */
  void catchUp(LongSupplier sequence) {
    runUntil(() -> {
      await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(confirming::isDone);
      return sequence.getAsLong() == node.auditSequence();
    });
  }

  <A extends Message> CompletableFuture<A> call(Principal caller, Message request) {
    return gateway.<A, A>answer(new Origin(caller, "test"), TIMEOUT, request, response -> response);
  }

  @Override
  public CompletableFuture<ReadLogResponse> readLog(ReadLogRequest request) {
    if (request.getAwaitChange() && pace.compareTo(PAST_FLUSH) >= 0) {
      // The node would wait in real time, although the next step reads whatever there is.
      return CompletableFuture.completedFuture(
          ReadLogResponse.newBuilder().setClusterId(request.getClusterId()).build());
    }
    return call(SingleNode.ADMIN, request);
  }

  @Override
  public CompletableFuture<CreateBackupResponse> createBackup() {
    startedBases++;
    return call(SingleNode.ADMIN, CreateBackupRequest.getDefaultInstance());
  }

  @Override
  public CompletableFuture<?> copyBackup(CreateBackupResponse backup, Folder target) {
    ReadBackupRequest first = ReadBackupRequest.newBuilder().setBackup(backup.getBackup()).build();
    byte[] part =
        this.<ReadBackupResponse>call(SingleNode.ADMIN, first).join().getContent().toByteArray();
    byte[] state =
        ByteBuffer.allocate(Integer.BYTES + part.length).putInt(part.length).put(part).array();
    byte[] keys = backup.getSealedKeys().toByteArray();
    String manifest =
        BackupFiles.manifestOf(
            BackupDescription.parse(backup.getDescription()),
            Hashing.sha256(keys),
            Hashing.sha256(state));
    try {
      target.write(BackupFiles.STATE, out -> out.write(state));
      target.write(
          BackupFiles.MANIFEST, out -> out.write(manifest.getBytes(StandardCharsets.UTF_8)));
      return baseGate;
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public Set<String> recipientsOf(byte[] sealedKeys) {
    return new CmsEscrowSealer(List.of())
        .recipients(sealedKeys).stream()
            .map(each ->
                RecoveryKeyName.of(
                    new X500Principal(each.issuer()), new BigInteger(each.serialNumber(), 16)))
            .collect(Collectors.toSet());
  }

  @Override
  public CompletableFuture<ConfirmOffsiteResponse> confirm(ConfirmOffsiteRequest request) {
    lastConfirmation = request;
    confirmedSequence.accumulateAndGet(request.getAuditSequence(), Math::max);
    CompletableFuture<ConfirmOffsiteResponse> response = call(SingleNode.ADMIN, request);
    confirming = response;
    return response;
  }
}
