// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Collects a response of limited size, and leaves no other copy of it. */
final class BoundedBody implements HttpResponse.BodySubscriber<byte[]> {
  private final CompletableFuture<byte[]> body = new CompletableFuture<>();
  private final int maxBytes;
  private byte[] bytes = new byte[0];
  private Flow.@Nullable Subscription subscription;

  BoundedBody(int maxBytes) {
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
    long length = bytes.length + buffers.stream().mapToLong(ByteBuffer::remaining).sum();
    if (length > maxBytes) {
      Objects.requireNonNull(subscription).cancel();
      onError(new IOException("the response has more than " + maxBytes + " bytes"));
      return;
    }
    ByteBuffer longer = ByteBuffer.allocate((int) length).put(bytes);
    buffers.forEach(longer::put);
    Arrays.fill(bytes, (byte) 0);
    bytes = longer.array();
  }

  @Override
  public void onError(Throwable failure) {
    Arrays.fill(bytes, (byte) 0);
    body.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    body.complete(bytes);
  }
}
