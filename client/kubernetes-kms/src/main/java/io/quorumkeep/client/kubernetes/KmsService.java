// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.server.WorkerPool;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.kubernetes.v2.DecryptSeedRequest;
import io.quorumkeep.kubernetes.v2.DecryptedSeed;
import io.quorumkeep.kubernetes.v2.EncryptSeedRequest;
import io.quorumkeep.kubernetes.v2.EncryptedSeed;
import io.quorumkeep.kubernetes.v2.KeyManagementServiceGrpc;
import io.quorumkeep.kubernetes.v2.ProviderStatus;
import io.quorumkeep.kubernetes.v2.ProviderStatusRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers the API server. Each call waits for the cluster on one of a few threads. */
final class KmsService extends KeyManagementServiceGrpc.KeyManagementServiceImplBase
    implements AutoCloseable {
  static final int THREADS = 8;
  static final int MAX_WAITING = 128;

  /** For a caller that would wait longer, or forever. */
  private static final Duration LONGEST = Duration.ofSeconds(30);

  private final DekSeedCipher cipher;
  private final KeyHealthCheck check;
  private final KmsMetrics metrics;
  private final Consumer<String> log;
  private final ExecutorService workers = new WorkerPool("kms-worker", THREADS, MAX_WAITING);

  KmsService(DekSeedCipher cipher, KeyHealthCheck check, KmsMetrics metrics, Consumer<String> log) {
    this.cipher = cipher;
    this.check = check;
    this.metrics = metrics;
    this.log = log;
  }

  @Override
  public void status(ProviderStatusRequest request, StreamObserver<ProviderStatus> caller) {
    answer("Status", "", caller, check::run);
  }

  @Override
  public void encrypt(EncryptSeedRequest request, StreamObserver<EncryptedSeed> caller) {
    answer("Encrypt", request.getUid(), caller, end -> cipher.encrypt(request.getPlaintext(), end));
  }

  @Override
  public void decrypt(DecryptSeedRequest request, StreamObserver<DecryptedSeed> caller) {
    answer(
        "Decrypt",
        request.getUid(),
        caller,
        end -> cipher.decrypt(request.getKeyId(), request.getCiphertext(), end));
  }

  private <A> void answer(
      String method, String uid, StreamObserver<A> caller, Function<Deadline, A> work) {
    long began = System.nanoTime();
    Deadline end = ownDeadline(Context.current().getDeadline());
    // With this handler, it is no error to answer a caller who has left.
    ((ServerCallStreamObserver<A>) caller).setOnCancelHandler(() -> {});
    CompletableFuture<A> result;
    try {
      result = CompletableFuture.supplyAsync(() -> work.apply(end), workers);
    } catch (RejectedExecutionException e) {
      result = CompletableFuture.failedFuture(e);
    }
    var unused =
        result.whenComplete((answer, failure) -> {
          Status status = failure == null ? Status.OK : statusOf(failure);
          metrics.answered(method, status.getCode(), System.nanoTime() - began);
          if (status.isOk()) {
            caller.onNext(answer);
            caller.onCompleted();
          } else {
            log.accept("warning: " + method + " " + uid + " failed: " + status.getDescription());
            caller.onError(status.asRuntimeException());
          }
        });
  }

  /** Ends a tenth earlier than the caller's, so that it still learns what was wrong. */
  private static Deadline ownDeadline(@Nullable Deadline ofCaller) {
    long nanos = LONGEST.toNanos();
    if (ofCaller != null) {
      nanos = Math.min(nanos, ofCaller.timeRemaining(TimeUnit.NANOSECONDS) / 10 * 9);
    }
    return Deadline.after(nanos, TimeUnit.NANOSECONDS);
  }

  private static Status statusOf(Throwable thrown) {
    Throwable failure = CompletionExceptions.unwrap(thrown);
    if (failure instanceof QuorumkeepException refusal) {
      return Status.Code.valueOf(refusal.code().name())
          .toStatus()
          .withDescription(refusal.getMessage());
    }
    return failure instanceof RejectedExecutionException
        ? Status.RESOURCE_EXHAUSTED.withDescription("too many calls are queued; try again")
        : Status.INTERNAL.withDescription(String.valueOf(failure));
  }

  @Override
  public void close() {
    workers.shutdownNow();
  }
}
