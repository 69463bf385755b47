// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.state.codec.LogCodec;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches that other nodes sent to this one as the leader. Any thread adds; one takes them out.
 *
 * <p>Each is read when it comes, and refused if that fails: an entry that cannot be read stops
 * every node. A refused batch is for its sender to take apart.
 */
final class ForwardedBatchQueue {
  private static final Logger LOG = LoggerFactory.getLogger(ForwardedBatchQueue.class);
  private static final int MAX_BATCHES = 256;

  private final BatchSettings settings;
  private final Queue<PeerBatch> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger held = new AtomicInteger();
  private final AtomicLong heldBytes = new AtomicLong();

  /** A batch, and where its sender waits for its outcome. */
  record PeerBatch(ByteString bytes, int requests, CompletableFuture<ByteString> answer) {
    /** Only the first response counts. */
    void answer(AppendOutcome appendOutcome) {
      answer.complete(LeaderForwarding.answer(appendOutcome));
    }
  }

  ForwardedBatchQueue(BatchSettings settings) {
    this.settings = settings;
  }

  /** Takes a batch, or refuses it. The response is for {@link LeaderForwarding} to read. */
  CompletableFuture<ByteString> accept(ByteString bytes) {
    OptionalInt requests =
        bytes.size() > LogCodec.maxBatchBytes(settings.maxEntryBytes())
            ? OptionalInt.empty()
            : requestsIn(bytes);
    if (requests.isEmpty()) {
      return CompletableFuture.completedFuture(LeaderForwarding.answer(AppendOutcome.REFUSED));
    }
    PeerBatch batch = new PeerBatch(bytes, requests.getAsInt(), new CompletableFuture<>());
    int batches = held.incrementAndGet();
    long allBytes = heldBytes.addAndGet(bytes.size());
    CompletableFuture<ByteString> answer =
        batch
            .answer()
            .whenComplete((appendOutcome, failure) -> {
              held.decrementAndGet();
              heldBytes.addAndGet(-bytes.size());
            });
    if (batches <= MAX_BATCHES && allBytes <= settings.maxPendingBytes()) {
      waiting.add(batch);
    } else {
      batch.answer(AppendOutcome.NOT_PROPOSED);
    }
    return answer;
  }

  /** Empty if the batch cannot be read. */
  private static OptionalInt requestsIn(ByteString bytes) {
    try {
      return OptionalInt.of(LogCodec.decodeBatch(bytes).commands().size());
    } catch (RuntimeException e) {
      LOG.error("refused a batch from another node: is it running a newer version?", e);
      return OptionalInt.empty();
    }
  }

  /** Those that wait, or are on their way through the log. */
  int held() {
    return held.get();
  }

  /** How many requests wait for an entry. */
  int waitingRequests() {
    return waiting.stream().mapToInt(PeerBatch::requests).sum();
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Takes out the next one if it has at most so many bytes. */
  @Nullable PeerBatch next(int maxBytes) {
    PeerBatch next = waiting.peek();
    return next == null || next.bytes().size() > maxBytes ? null : waiting.poll();
  }

  /** This node does not lead, or stops. */
  void sendBack() {
    for (PeerBatch next = waiting.poll(); next != null; next = waiting.poll()) {
      next.answer(AppendOutcome.NOT_PROPOSED);
    }
  }
}
