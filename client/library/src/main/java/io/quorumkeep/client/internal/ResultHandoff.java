// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.client.DataKey;
import io.quorumkeep.client.DataKeyPair;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievalResult;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.VersionedSecret;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Hands results over from the threads of the network to those of the caller. */
public final class ResultHandoff {
  private ResultHandoff() {}

  /** Waits for a call. If the thread is interrupted, the call is cancelled. */
  public static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (InterruptedException e) {
      future.cancel(true);
      Thread.currentThread().interrupt();
      Failure failure =
          Failure.of(ErrorCode.CANCELLED, "interrupted while waiting for a response", "")
              .of("", 1, true);
      throw QuorumkeepException.of(failure, e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof QuorumkeepException failure) {
        failure.fillInStackTrace();
        throw failure;
      }
      throw new IllegalStateException("a call ended unexpectedly", e.getCause());
    }
  }

  /** The same result, but completed on {@code executor}. Cancelling it cancels the call. */
  public static <T> CompletableFuture<T> to(Executor executor, CompletableFuture<T> call) {
    return to(executor, call, Function.identity());
  }

  static <A, T> CompletableFuture<T> to(
      Executor executor, CompletableFuture<A> call, Function<A, T> translation) {
    CompletableFuture<T> handed = new CompletableFuture<>();
    var unused =
        call.whenComplete((answer, failure) -> {
          try {
            executor.execute(() -> complete(handed, failure, () -> translation.apply(answer)));
          } catch (RejectedExecutionException e) {
            handed.completeExceptionally(e);
            discard(answer);
          }
        });
    var unusedToo =
        handed.whenComplete((value, failure) -> {
          if (handed.isCancelled()) {
            call.cancel(true);
          }
        });
    return handed;
  }

  private static <T> void complete(
      CompletableFuture<T> handed, @Nullable Throwable failure, Supplier<T> result) {
    if (failure != null) {
      handed.completeExceptionally(failure);
      return;
    }
    try {
      T value = result.get();
      if (!handed.complete(value)) {
        discard(value);
      }
    } catch (RuntimeException e) {
      handed.completeExceptionally(e);
    }
  }

  /** Zeroizes secrets that arrived after the caller had cancelled the call. */
  static void discard(@Nullable Object value) {
    if (value instanceof RetrievedKey key) {
      key.close();
    } else if (value instanceof List<?> list) {
      list.forEach(ResultHandoff::discard);
    } else if (value instanceof RetrievalResult.Released released) {
      released.key().close();
    } else if (value instanceof DataKey key) {
      key.close();
    } else if (value instanceof DataKeyPair pair) {
      pair.close();
    } else if (value instanceof VersionedSecret secret) {
      secret.close();
    } else if (value instanceof byte[] bytes) {
      Arrays.fill(bytes, (byte) 0);
    }
  }
}
