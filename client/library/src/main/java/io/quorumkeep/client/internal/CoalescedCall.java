// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.Message;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.common.TraceHeaders;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of several callers in one batch call. Each has its own timeout and outcome, and its
 * {@link RetryingCall} repeats it as if it had been sent alone.
 */
final class CoalescedCall {
  private static final int MAX_ITEMS = 256;
  private static final int MAX_BYTES = 56 << 10;

  private final ClusterConnection connection;
  private final BatchFormat<?, ?> format;

  private final BiConsumer<CoalescedCall, Runnable> onEnd;

  // Not changed once it is sent.
  private final List<Item<?>> items = new ArrayList<>();
  private int traced;
  private int bytes;

  private volatile @Nullable Future<?> timer;
  private volatile @Nullable Attempt call;

  /** {@code onEnd} runs once, and must answer the callers with the task that it gets. */
  CoalescedCall(
      ClusterConnection connection,
      BatchFormat<?, ?> format,
      BiConsumer<CoalescedCall, Runnable> onEnd) {
    this.connection = connection;
    this.format = format;

    this.onEnd = onEnd;
  }

  void add(Item<?> item) {
    items.add(item);
    bytes += item.bytes.length;
    if (!item.traceparent.isEmpty()) {
      traced++;
    }
  }

  int size() {
    return items.size();
  }

  boolean isFull() {
    return items.size() >= MAX_ITEMS || bytes >= MAX_BYTES || traced == TraceHeaders.MAX_PARENTS;
  }

  void send() {
    List<Item<?>> wanted = items.stream().filter(item -> !item.isDone()).toList();
    if (wanted.size() > 1) {
      sendTogether(format, wanted);
    } else if (wanted.isEmpty()) {
      end(() -> {});
    } else {
      wanted.get(0).sendAlone(this::end);
    }
  }

  private <Q, A> void sendTogether(BatchFormat<Q, A> batch, List<Item<?>> sent) {
    Metadata headers = new Metadata();
    List<String> traces =
        traced == 0
            ? List.of()
            : sent.stream().map(item -> item.traceparent).filter(each -> !each.isEmpty()).toList();
    if (!traces.isEmpty()) {
      headers.put(InterceptedCall.key(TraceHeaders.PARENTS), String.join(",", traces));
    }
    Channel channel = InterceptedCall.attach(headers, connection.channel());
    Q request = batch.pack().apply(sent.stream().map(Item::copy).toList());
    long now = System.nanoTime();
    long longest = sent.stream().mapToLong(item -> item.deadlineNanos - now).max().orElseThrow();
    expireEarly(sent, now + longest);
    Route.Leg leg = sent.get(0).leg;
    leg.sendWith(sent.stream().map(item -> item.leg).toList());
    call =
        new UnarySender<>(channel, batch.method(), request)
            .send(
                leg,
                longest,
                new Attempt.Observer<>() {
                  @Override
                  public void answered(A response, String node) {
                    end(() -> settle(sent, batch.unpack().apply(response), node));
                  }

                  @Override
                  public void failed(Throwable thrown, String node) {
                    end(() -> fail(sent, thrown, node));
                  }
                });
  }

  /** The call lasts as long as its most patient item. A timer ends the others. */
  private void expireEarly(List<Item<?>> sent, long callDeadlineNanos) {
    long now = System.nanoTime();
    long next = callDeadlineNanos - now;
    Attempt sending = call;
    // The batch goes on without its caller, also if it still waits for a connection.
    String node = sending == null || sending.node().isEmpty() ? Attempt.ANY_NODE : sending.node();
    for (Item<?> item : sent) {
      long left = item.deadlineNanos - now;
      if (left <= 0 && item.deadlineNanos != callDeadlineNanos) {
        item.fail(Status.DEADLINE_EXCEEDED.asRuntimeException(), node);
      } else if (!item.isDone()) {
        next = Math.min(next, left);
      }
    }
    if (next < callDeadlineNanos - now) {
      timer = connection.schedule(() -> expireEarly(sent, callDeadlineNanos), next);
    }
  }

  private void end(Runnable answerCallers) {
    Future<?> running = timer;
    if (running != null) {
      running.cancel(false);
    }
    items.forEach(item -> Arrays.fill(item.bytes, (byte) 0));
    onEnd.accept(this, answerCallers);
  }

  private static void settle(List<Item<?>> sent, List<Message> outcomes, String node) {
    for (int i = 0; i < sent.size(); i++) {
      sent.get(i).settle(outcomes.size() == sent.size() ? outcomes.get(i) : null, node);
    }
  }

  /** A node may refuse a batch whose items it would take, as one with a low size limit does. */
  private void fail(List<Item<?>> sent, Throwable thrown, String node) {
    QuorumkeepException failure = ExceptionTranslator.ofCall(thrown, "");
    boolean refused =
        !node.isEmpty()
            && !failure.outcomeUnknown()
            && !failure.retryable()
            && failure.code() != ErrorCode.DEADLINE_EXCEEDED;
    for (Item<?> item : sent) {
      if (refused) {
        item.sendAlone(Runnable::run);
      } else {
        item.fail(thrown, node);
      }
    }
  }

  /** One caller's attempt. */
  static final class Item<A> implements Attempt {
    private final UnarySender<? extends Message, A> alone;
    private final Route.Leg leg;
    private final String traceparent;
    private final long deadlineNanos;
    private final Observer<A> observer;
    private final AtomicBoolean done = new AtomicBoolean();
    private volatile @Nullable Attempt running;

    /** A copy of the request, because a caller that gives up may reuse its arrays. */
    private final byte[] bytes;

    Item(
        UnarySender<? extends Message, A> alone,
        Route.Leg leg,
        String traceparent,
        long timeoutNanos,
        Observer<A> observer) {
      this.alone = alone;
      this.leg = leg;
      this.traceparent = traceparent;
      this.deadlineNanos = System.nanoTime() + timeoutNanos;
      this.observer = observer;
      this.bytes = alone.request().toByteArray();
    }

    @Override
    public void cancel() {
      done.set(true);
      Attempt own = running;
      if (own != null) {
        own.cancel();
      }
    }

    @Override
    public boolean resetsStream() {
      return running != null;
    }

    @Override
    public String node() {
      Attempt own = running;
      return own == null ? "" : own.node();
    }

    private boolean isDone() {
      return done.get();
    }

    private Message copy() {
      return CryptoForms.viewOf(bytes, alone.request());
    }

    private void sendAlone(Consumer<Runnable> onEnd) {
      if (isDone()) {
        onEnd.accept(() -> {});
        return;
      }
      leg.sendWith(List.of(leg));
      running =
          alone.send(
              leg,
              deadlineNanos - System.nanoTime(),
              new Observer<>() {
                @Override
                public void answered(A response, String node) {
                  onEnd.accept(() -> answer(response, node));
                }

                @Override
                public void failed(Throwable thrown, String node) {
                  onEnd.accept(() -> fail(thrown, node));
                }
              });
      if (isDone()) {
        cancel();
      }
    }

    private void settle(@Nullable Message outcome, String node) {
      Class<A> type =
          ((PrototypeMarshaller<A>) alone.method().getResponseMarshaller()).getMessageClass();
      if (type.isInstance(outcome)) {
        answer(type.cast(outcome), node);
      } else if (outcome instanceof com.google.rpc.Status error
          && error.getCode() > 0
          && error.getCode() <= Status.Code.UNAUTHENTICATED.value()) {
        fail(StatusProto.toStatusRuntimeException(error), node);
      } else {
        fail(
            Status.INTERNAL
                .withDescription("the batch response does not match its request")
                .asRuntimeException(),
            node);
      }
    }

    private void answer(A response, String node) {
      if (done.compareAndSet(false, true)) {
        observer.answered(response, node);
      }
    }

    private void fail(Throwable thrown, String node) {
      if (done.compareAndSet(false, true)) {
        observer.failed(thrown, node);
      }
    }
  }
}
