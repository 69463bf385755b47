// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.state.codec.BatchWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests of this node that wait: in the open batch, in batches in flight, and in batches to
 * be proposed again because their outcome is unknown or they were refused. Confined to one thread.
 */
final class LocalBatchQueue {
  private final String node;
  private final long incarnation;
  private final BatchObserver observer;
  private final BiConsumer<PendingRequest, RequestFailure> fail;

  private final BatchController controller;
  private final FairQueue open = new FairQueue();
  private final Deque<LocalBatch> again = new ArrayDeque<>();
  private final SortedMap<Long, LocalBatch> awaiting = new TreeMap<>();
  private long nextNumber = 1;

  /**
   * Begins with none.
   *
   * @param fail tells a request that it failed, unless it was told before how it ended
   */
  LocalBatchQueue(
      String node,
      long incarnation,
      BatchController controller,
      BatchObserver observer,
      BiConsumer<PendingRequest, RequestFailure> fail) {
    this.node = node;
    this.incarnation = incarnation;
    this.observer = observer;
    this.fail = fail;
    this.controller = controller;
  }

  /** Takes a request into the open batch. */
  void add(PendingRequest pending) {
    open.add(pending);
  }

  /** How many requests are in no batch yet. */
  int open() {
    return open.size();
  }

  /** Whether the next batch could take no more requests. */
  boolean fillsBatch() {
    return !again.isEmpty() || open.size() >= controller.size(open.size());
  }

  /** Whether there is something to propose. */
  boolean hasWork() {
    return !open.isEmpty() || !again.isEmpty();
  }

  /** Whether nobody waits for anything. */
  boolean isEmpty() {
    return open.isEmpty() && awaiting.isEmpty();
  }

  /** The next batch to propose, or null if there is none of at most so many bytes. */
  @Nullable LocalBatch next(int maxBytes, long nowNanos) {
    while (!again.isEmpty()) {
      LocalBatch batch = again.removeFirst();
      List<PendingRequest> waiting = batch.waiting();
      boolean whole = waiting.size() == batch.commands().size();
      if (whole || (batch.isProposed() && !waiting.isEmpty())) {
        if (batch.bytes().size() <= maxBytes) {
          return batch;
        }
        again.addFirst(batch);
        return null;
      }
      // Some callers were told that their commands have no effect: they must not be in it.
      awaiting.remove(batch.number());
      if (!waiting.isEmpty()) {
        again.addFirst(close(waiting, nowNanos));
      }
    }
    return closeOpen(maxBytes, nowNanos);
  }

  private @Nullable LocalBatch closeOpen(int maxBytes, long nowNanos) {
    BatchWriter writer = newBatch(maxBytes);
    List<PendingRequest> commands = new ArrayList<>();
    int limit = controller.size(open.size());
    while (!open.isEmpty() && commands.size() < limit) {
      PendingRequest next = open.next();
      boolean late = next.isLate(nowNanos);
      if (!late && !writer.add(next.origin(), next.command())) {
        break;
      }
      open.remove();
      if (late) {
        fail.accept(next, RequestFailure.NO_LEADER);
      } else {
        commands.add(next);
      }
    }
    return commands.isEmpty() ? null : close(commands, writer, nowNanos);
  }

  private BatchWriter newBatch(int maxBytes) {
    long settledBelow = awaiting.isEmpty() ? nextNumber : awaiting.firstKey();
    return new BatchWriter(node, incarnation, nextNumber, settledBelow, maxBytes);
  }

  /** Makes a batch of requests that were in one before. */
  private LocalBatch close(List<PendingRequest> commands, long nowNanos) {
    BatchWriter writer = newBatch(Integer.MAX_VALUE);
    commands.forEach(each -> writer.add(each.origin(), each.command()));
    return close(commands, writer, nowNanos);
  }

  private LocalBatch close(List<PendingRequest> commands, BatchWriter writer, long nowNanos) {
    LocalBatch batch = new LocalBatch(nextNumber++, writer.toBytes(), commands);
    awaiting.put(batch.number(), batch);
    observer.closed(commands.size(), nowNanos - commands.get(0).submittedNanos());
    return batch;
  }

  /** The batch is in no log, or its outcome is unknown: it goes again, unless it was applied. */
  void failed(LocalBatch batch, AppendOutcome appendOutcome, long nowNanos) {
    if (appendOutcome == AppendOutcome.UNKNOWN) {
      batch.markProposed();
    }
    if (!awaiting.containsKey(batch.number())) {
      return;
    }
    if (appendOutcome == AppendOutcome.REFUSED) {
      takeApart(batch, nowNanos);
    } else {
      again.add(batch);
    }
  }

  /**
   * Halves go again, until the one request that is refused is alone; the others get through. Not so
   * if the batch may be in a log already: under other numbers its requests could act twice.
   */
  private void takeApart(LocalBatch batch, long nowNanos) {
    awaiting.remove(batch.number());
    List<PendingRequest> waiting = batch.waiting();
    if (waiting.size() <= 1 || batch.isProposed()) {
      RequestFailure failure =
          batch.isProposed() ? RequestFailure.OUTCOME_UNKNOWN : RequestFailure.REFUSED_BY_LEADER;
      waiting.forEach(refused -> fail.accept(refused, failure));
      return;
    }
    int half = waiting.size() / 2;
    for (List<PendingRequest> part :
        List.of(waiting.subList(0, half), waiting.subList(half, waiting.size()))) {
      if (!part.isEmpty()) {
        again.add(close(part, nowNanos));
      }
    }
  }

  /** The batch was applied. Null if nobody waits for it any more. */
  @Nullable LocalBatch applied(long number) {
    return awaiting.remove(number);
  }

  /** The batch was applied, and nobody here knows how its requests ended: they can be repeated. */
  void forget(long number) {
    LocalBatch batch = awaiting.remove(number);
    if (batch != null) {
      batch.waiting().forEach(each -> fail.accept(each, RequestFailure.OUTCOME_UNKNOWN));
    }
  }

  /** Gives up on requests whose time is over. */
  void sweep(Predicate<PendingRequest> isLate) {
    open.removeIf(pending -> {
      boolean late = isLate.test(pending);
      if (late) {
        fail.accept(pending, RequestFailure.NO_LEADER);
      }
      return late;
    });
    Iterator<LocalBatch> batches = awaiting.values().iterator();
    while (batches.hasNext()) {
      LocalBatch batch = batches.next();
      boolean someWait = false;
      for (PendingRequest pending : batch.commands()) {
        if (isLate.test(pending)) {
          fail.accept(pending, lateFailure(batch, pending));
        }
        someWait |= !pending.hasEnded();
      }
      if (!someWait) {
        batches.remove();
      }
    }
  }

  /** A batch that waits for its next try, and was never in progress unnoticed, had no effect. */
  private RequestFailure lateFailure(LocalBatch batch, PendingRequest pending) {
    return again.contains(batch) && !pending.isProposed()
        ? RequestFailure.NO_LEADER
        : RequestFailure.OUTCOME_UNKNOWN;
  }

  /** Fails everything. */
  void stop() {
    open.removeIf(pending -> {
      fail.accept(pending, RequestFailure.SHUTTING_DOWN);
      return true;
    });
    awaiting
        .values()
        .forEach(batch ->
            batch.commands().forEach(each -> fail.accept(each, RequestFailure.OUTCOME_UNKNOWN)));
    awaiting.clear();
    again.clear();
  }
}
