// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Collects an HTTP response of limited size. It may hold secrets, so no other copy is left. */
public final class BoundedBody implements HttpResponse.BodySubscriber<byte[]> {
  private final CompletableFuture<byte[]> body = new CompletableFuture<>();
  private final int maxBytes;
  private ByteBuffer bytes = ByteBuffer.allocate(0);
  private Flow.@Nullable Subscription subscription;

  public BoundedBody(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  @Override
  public CompletionStage<byte[]> getBody() {
    return body;
  }

  @Override
  public void onSubscribe(Flow.Subscription newSubscription) {
    subscription = newSubscription;
    newSubscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    if (body.isDone()) {
      return; // Buffers that were in flight can still arrive after the cancellation.
    }
    long length = bytes.position() + buffers.stream().mapToLong(ByteBuffer::remaining).sum();
    if (length > maxBytes) {
      Objects.requireNonNull(subscription).cancel();
      onError(new IOException("its response is longer than " + maxBytes + " bytes"));
      return;
    }
    if (length > bytes.capacity()) {
      ByteBuffer larger =
          ByteBuffer.allocate((int) Math.min(maxBytes, 2 * length)).put(bytes.flip());
      zeroize();
      bytes = larger;
    }
    buffers.forEach(bytes::put);
  }

  @Override
  public void onError(Throwable failure) {
    zeroize();
    body.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    byte[] received = new byte[bytes.position()];
    bytes.get(0, received);
    zeroize();
    body.complete(received);
  }

  private void zeroize() {
    bytes.put(0, new byte[bytes.limit()]);
  }
}
