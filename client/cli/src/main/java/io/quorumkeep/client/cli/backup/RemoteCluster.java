// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.backup.ArchivedCluster;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.recovery.RecoveryKey;
import io.quorumkeep.v1.BackupServiceGrpc;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.ConfirmOffsiteResponse;
import io.quorumkeep.v1.CreateBackupRequest;
import io.quorumkeep.v1.CreateBackupResponse;
import io.quorumkeep.v1.OffsiteServiceGrpc;
import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.ReadLogResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects an archiver to a real cluster. */
final class RemoteCluster implements ArchivedCluster {
  /** Longer than a node holds a poll. */
  private static final long HEDGE_MILLIS = 700;

  private static final int MAX_HEDGES = 2;

  /** In a row. A single one may come from a node that is still catching up. */
  private static final int MAX_REFUSALS = 5;

  private static final Set<ErrorCode> PERMANENT =
      Set.of(
          ErrorCode.PERMISSION_DENIED,
          ErrorCode.UNAUTHENTICATED,
          ErrorCode.INVALID_ARGUMENT,
          ErrorCode.FAILED_PRECONDITION,
          ErrorCode.ALREADY_EXISTS,
          ErrorCode.UNIMPLEMENTED);

  private final QuorumkeepAdmin admin;
  private final BackupDownload download;
  private final ObjectStore store;
  private final Executor background;
  private final Map<MethodDescriptor<?, ?>, Integer> refusals = new ConcurrentHashMap<>();
  private volatile @Nullable RuntimeException refusal;

  RemoteCluster(
      QuorumkeepAdmin admin, long bytesPerSecond, Executor background, ObjectStore store) {
    this.store = store;
    this.admin = admin;
    this.download = new BackupDownload(admin, bytesPerSecond, (bytes, fraction) -> {});
    this.background = background;
  }

  /** Throws if the cluster has refused a request that retrying would not help. */
  void throwIfRefused() {
    RuntimeException found = refusal;
    if (found != null) {
      throw found;
    }
  }

  @Override
  public CompletableFuture<ReadLogResponse> readLog(ReadLogRequest request) {
    return call(BackupServiceGrpc.getReadLogMethod(), request, MAX_HEDGES);
  }

  @Override
  public CompletableFuture<ConfirmOffsiteResponse> confirm(ConfirmOffsiteRequest request) {
    return call(OffsiteServiceGrpc.getConfirmOffsiteMethod(), request, MAX_HEDGES);
  }

  @Override
  public CompletableFuture<CreateBackupResponse> createBackup() {
    CreateBackupRequest request =
        CreateBackupRequest.newBuilder().setReason("base of a continuous backup").build();
    return call(BackupServiceGrpc.getCreateBackupMethod(), request, 0)
        .thenApply(this::requireOwnStore);
  }

  private CreateBackupResponse requireOwnStore(CreateBackupResponse begun) {
    try {
      BackupLocations.requireOutside(begun.getCloneSourcesList(), store);
      return begun;
    } catch (UsageException e) {
      refusal = e;
      throw e;
    }
  }

  @Override
  public CompletableFuture<?> copyBackup(CreateBackupResponse backup, Folder target) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            download.complete(target, backup);
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        },
        background);
  }

  @Override
  public Set<String> recipientsOf(byte[] sealedKeys) {
    return RecoveryKey.recipientsOf(sealedKeys);
  }

  private <Q extends Message, A extends Message> CompletableFuture<A> call(
      MethodDescriptor<Q, A> method, Q request, int hedges) {
    CompletableFuture<A> result = new CompletableFuture<>();
    send(() -> admin.callAsync(method, request), result, hedges);
    return result.whenComplete((response, failure) -> countRefusals(method, failure));
  }

  private void countRefusals(MethodDescriptor<?, ?> method, @Nullable Throwable failure) {
    if (failure == null) {
      refusals.remove(method);
    } else if (failure instanceof QuorumkeepException refused
        && !refused.retryable()
        && PERMANENT.contains(refused.code())
        && refusals.merge(method, 1, Integer::sum) >= MAX_REFUSALS) {
      refusal = refused;
    }
  }

  /** Repeats a slow request at the next node, so that new keys do not wait for one that hangs. */
  private <A> void send(
      Supplier<CompletableFuture<A>> call, CompletableFuture<A> result, int hedges) {
    if (result.isDone()) {
      return;
    }
    CompletableFuture<A> attempt = call.get();
    var unused =
        attempt.whenComplete((response, failure) -> {
          if (failure == null) {
            result.complete(response);
          } else {
            result.completeExceptionally(failure);
          }
        });
    var unusedCancel = result.whenComplete((response, failure) -> attempt.cancel(false));
    if (hedges > 0) {
      CompletableFuture.delayedExecutor(HEDGE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(() -> send(call, result, hedges - 1));
    }
  }
}
