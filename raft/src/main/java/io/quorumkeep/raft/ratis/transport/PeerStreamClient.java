// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to one peer over a long-lived stream, which costs less than a gRPC call each. It
 * takes a call only after the peer's greeting and while there is room; the caller then uses a plain
 * call.
 */
final class PeerStreamClient extends ClientCall.Listener<ByteString> {
  /** How long to go without a stream after one has ended, as with a peer of an older build. */
  private static final Duration REOPEN_DELAY = Duration.ofSeconds(1);

  private final ClientCall<ByteString, ByteString> stream;
  private final CommitPiggyback piggyback;
  private final long openedNanos = System.nanoTime();

  // Guarded by this.
  private final Map<Long, Pending> pending = new LinkedHashMap<>();
  private long lastId = PeerFrame.NO_CALL;
  private boolean greeted;
  private boolean retired;
  private boolean ended;
  private @Nullable Long timerNanos;

  private record Pending(long deadlineNanos, StreamObserver<ByteString> observer) {}

  private PeerStreamClient(Channel channel, CommitPiggyback piggyback) {
    this.stream = channel.newCall(PeerStreamServer.METHOD, CallOptions.DEFAULT);
    this.piggyback = piggyback;
  }

  static PeerStreamClient open(Channel channel, CommitPiggyback piggyback) {
    PeerStreamClient client = new PeerStreamClient(channel, piggyback);
    client.stream.start(client, new Metadata());
    client.stream.request(Integer.MAX_VALUE);
    return client;
  }

  synchronized boolean needsReplacement() {
    return retired && System.nanoTime() - openedNanos > REOPEN_DELAY.toNanos();
  }

  /** Returns false if nothing was sent. Otherwise the observer is told as by a unary call. */
  synchronized boolean trySend(
      String method, ByteString request, Duration timeout, StreamObserver<ByteString> observer) {
    if (!greeted || retired || pending.size() == PeerStreamServer.MAX_CALLS || !stream.isReady()) {
      return false;
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    pending.put(++lastId, new Pending(deadline, observer));
    expireAt(deadline);
    stream.sendMessage(new PeerFrame(lastId, method, piggyback.write(), request).encode());
    return true;
  }

  /** Takes no more calls, and ends when those in flight have. */
  synchronized void retire() {
    retired = true;
    endIfIdle();
  }

  private void endIfIdle() {
    if (retired && !ended && pending.isEmpty()) {
      ended = true;
      stream.cancel("the stream is replaced", null);
    }
  }

  /** One timer serves all calls, because nearly all end long before their deadlines. */
  private void expireAt(long deadlineNanos) {
    if (timerNanos == null || deadlineNanos - timerNanos < 0) {
      timerNanos = deadlineNanos;
      CompletableFuture.delayedExecutor(
              deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS, Runnable::run)
          .execute(() -> expire(deadlineNanos));
    }
  }

  private void expire(long dueNanos) {
    List<Pending> late;
    synchronized (this) {
      if (timerNanos == null || timerNanos != dueNanos) {
        return;
      }
      timerNanos = null;
      long now = System.nanoTime();
      late = remove(call -> now - call.deadlineNanos() >= 0);
      // The peer may still count these calls, so this stream's bound no longer holds.
      retired |= !late.isEmpty();
      pending.values().forEach(call -> expireAt(call.deadlineNanos()));
      endIfIdle();
    }
    late.forEach(call -> call.observer().onError(Status.DEADLINE_EXCEEDED.asRuntimeException()));
  }

  private List<Pending> remove(Predicate<Pending> which) {
    List<Pending> removed = new ArrayList<>();
    pending.values().removeIf(call -> which.test(call) && removed.add(call));
    return removed;
  }

  @Override
  public void onMessage(ByteString bytes) {
    PeerFrame response = PeerFrame.decode(bytes);
    Status.Code code = Status.Code.valueOf(response.label());
    piggyback.read(response.commit());
    Pending call;
    synchronized (this) {
      greeted = true;
      call = pending.remove(response.id());
      endIfIdle();
    }
    if (call != null && code == Status.Code.OK) {
      call.observer().onNext(response.payload());
      call.observer().onCompleted();
    } else if (call != null) {
      call.observer().onError(code.toStatus().asRuntimeException());
    }
  }

  /** Whatever the status says of the stream, the peer may have handled the calls in flight. */
  @Override
  public void onClose(Status status, Metadata trailers) {
    List<Pending> lost;
    synchronized (this) {
      retired = true;
      ended = true;
      lost = remove(call -> true);
    }
    Status failure = Status.UNAVAILABLE.withCause(status.asRuntimeException());
    lost.forEach(call -> call.observer().onError(failure.asRuntimeException()));
  }
}
