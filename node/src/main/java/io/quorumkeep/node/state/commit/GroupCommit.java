// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.batch.AppliedState;
import io.quorumkeep.node.domain.batch.BatchListener;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches requests of all kinds, and reports each outcome to its caller.
 *
 * <p>Each log entry costs a round of replication and an fsync, so requests share entries. A batch
 * stays open while the maximum number of batches is in flight. It therefore grows with the load,
 * and is sent at once when there is none. The {@link BatchSubmitter} gets it into the log. Each
 * node responds from its own copy of the state, after it has applied the entry.
 *
 * <p>If the leader fails, a node may not know whether its batch was committed. The state machine
 * recognizes repeated batches and changes, so the node can safely propose it again.
 *
 * <p>All state is confined to one scheduler; other threads only add to queues and wake it.
 */
public final class GroupCommit implements BatchListener {
  private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);
  private static final Duration SWEEP_PAUSE = Duration.ofMillis(50);

  /** Far more than a node asks for at once. */
  private static final int MAX_OF_SELF = 1_024;

  /**
   * A node is behind when it answers one batch and a second waits for its responses. A third would
   * only wait too, so it stays open and grows.
   */
  private static final int MOST_ANSWERING = 2;

  private static final int BACKLOG_BATCHES = 4;

  private final BatchSettings settings;
  private final Scheduler scheduler;
  private final Executor responder;
  private final TimeSource time;
  private final LeaderWait leaderWait;
  private final AdmissionControl admission;

  private final Queue<List<PendingRequest>> inbox = new ConcurrentLinkedQueue<>();
  private final Queue<Applied> appliedInbox = new ConcurrentLinkedQueue<>();
  private final FairQuota callers;
  private final FairQuota self;
  private final AtomicBoolean woken = new AtomicBoolean();
  private final AtomicInteger answering = new AtomicInteger();

  private final ApplyBackpressure backpressure;
  private final CpuWait cpuWait;
  private final BatchController controller;
  private final LocalBatchQueue own;
  private final ForwardedBatchQueue others;
  private final BatchSubmitter submitter;

  /**
   * While this node holds fewer requests, a new one could only wait, so it need not wake the
   * scheduler. That runs anyway when what is in progress or being answered ends, when the interval
   * ends, and at each sweep.
   */
  private volatile int requestsToWake;

  private volatile LongConsumer onEntryApplied = index -> {};

  private boolean sweeping;
  private boolean stopped;

  private record Applied(long number, List<CommandOutcome> outcomes) {}

  /**
   * Makes a group commit that waits for {@link #start}.
   *
   * @param incarnation drawn again for each process
   * @param scheduler one thread, for all that is decided here
   * @param responder where requests are told how they ended: making a response takes time
   * @param throttledPeriods how often a CPU limit has stopped this node so far
   * @param admission asked before a request of a caller is taken
   */
  public GroupCommit(
      String node,
      long incarnation,
      BatchSettings settings,
      Scheduler scheduler,
      Executor responder,
      TimeSource time,
      LongSupplier throttledPeriods,
      AdmissionControl admission,
      BatchObserver observer) {
    this.settings = settings;
    this.scheduler = scheduler;
    this.responder = responder;
    this.time = time;
    this.leaderWait = new LeaderWait(settings.maxLeaderWait(), time);
    this.admission = admission.and(leaderWait);
    this.callers = new FairQuota(settings.maxPending(), settings.maxPendingBytes());
    this.self = new FairQuota(MAX_OF_SELF, settings.maxPendingBytes());
    this.backpressure = new ApplyBackpressure(time);
    this.cpuWait = new CpuWait(time);
    this.controller =
        new BatchController(
            settings, scheduler, time, throttledPeriods, backpressure::isActive, this::run);
    this.own = new LocalBatchQueue(node, incarnation, controller, observer, this::fail);
    this.others = new ForwardedBatchQueue(settings);
    this.submitter =
        new BatchSubmitter(settings, scheduler, time, own, others, controller, this::run);
  }

  /**
   * Begins to propose.
   *
   * @param clock asked for the time of each entry
   */
  public void start(ReplicatedLog log, PeerChannel channel, LogClock clock) {
    leaderWait.start(log);
    onEntryApplied =
        index -> {
          if (backpressure.isDue(index, log.status())) {
            scheduler.execute(() -> ApplyBackpressure.request(channel, log.status()));
          }
        };
    scheduler.execute(() -> {
      submitter.start(log, channel, clock);
      run();
    });
  }

  /** Refuses everything from now on, and fails what waits. */
  public void stop() {
    scheduler.execute(() -> {
      stopped = true;
      run();
      own.stop();
    });
  }

  public LeaderWait leaderWait() {
    return leaderWait;
  }

  public CpuWait cpuWait() {
    return cpuWait;
  }

  public BatchController controller() {
    return controller;
  }

  /** Requests of callers that wait for their outcome. */
  public int held() {
    return callers.requests();
  }

  /** Whether anybody waits, here or on a node that sent a batch. May be asked by any thread. */
  public boolean hasWaiting() {
    return callers.requests() > 0 || self.requests() > 0 || others.held() > 0;
  }

  /** Takes the requests of one call. Each is told how it ended, perhaps before this returns. */
  void submit(List<PendingRequest> call) {
    submitUnless(admission.check(), call);
  }

  void submitWithReserve(List<PendingRequest> call, ReserveAccount account) {
    submitUnless(admission.checkWithReserve(account), call);
  }

  private void submitUnless(@Nullable RequestFailure refusal, List<PendingRequest> call) {
    if (refusal == null) {
      submit(call, callers);
    } else {
      call.forEach(pending -> pending.failed(refusal));
    }
  }

  /**
   * Takes a request of this node. No bound on what callers do holds it up: it may be what makes
   * room for them, such as the news that audit records are published.
   */
  void submitOfSelf(List<PendingRequest> call) {
    submit(call, self);
  }

  /**
   * Whether a caller has used so much of its quota that so many more requests would not all fit.
   */
  boolean isOverQuota(Object caller, int requests) {
    return callers.lacksRoom(caller, requests);
  }

  /** Whether a caller has enough requests here to fill the next few batches. */
  boolean hasBacklog(Object caller) {
    return callers.requestsOf(caller) >= BACKLOG_BATCHES * controller.targetSize();
  }

  /** The largest request that is taken. */
  int maxCommandBytes() {
    return settings.maxCommandBytes();
  }

  /** They arrive together, so that they need only one entry. */
  private void submit(List<PendingRequest> call, FairQuota quota) {
    List<PendingRequest> admitted = new ArrayList<>(call.size());
    for (PendingRequest pending : call) {
      if (pending.command().size() > maxCommandBytes()) {
        pending.failed(RequestFailure.MESSAGE_TOO_LARGE);
      } else if (pending.enter(quota)) {
        admitted.add(pending);
      } else {
        pending.failed(RequestFailure.OVERLOADED);
      }
    }
    if (!admitted.isEmpty()) {
      inbox.add(admitted);
      if (callers.requests() >= requestsToWake) {
        wake();
      }
    }
  }

  /**
   * Takes a batch of another node, as leader. Completes with what {@link LeaderForwarding} reads.
   */
  public CompletableFuture<ByteString> accept(ByteString batch) {
    CompletableFuture<ByteString> answer = others.accept(batch);
    wake();
    return answer;
  }

  /** The name under which {@link #accept} is offered to other nodes. */
  public static String forwardingMethod() {
    return LeaderForwarding.METHOD;
  }

  /** The peer methods of group commit, by name. */
  public Map<String, PeerChannel.Handler> peerHandlers() {
    Map<String, PeerChannel.Handler> handlers = new LinkedHashMap<>();
    handlers.put(LeaderForwarding.METHOD, (caller, batch) -> accept(batch));
    handlers.put(ApplyBackpressure.METHOD, (caller, nothing) -> backpressure.onRequest());
    return handlers;
  }

  @Override
  public void entryApplied(AppliedState state) {
    onEntryApplied.accept(state.index());
  }

  @Override
  public void applied(long number, List<CommandOutcome> outcomes) {
    appliedInbox.add(new Applied(number, outcomes));
    wake();
  }

  @Override
  public void skipped(long number) {
    scheduler.execute(() -> own.forget(number));
  }

  private void wake() {
    if (woken.compareAndSet(false, true)) {
      scheduler.execute(this::run);
    }
  }

  private void run() {
    woken.set(false);
    boolean wakesForEachCall = requestsToWake == 0;
    requestsToWake = 0;
    // Requests that came without waking were held together with those that are answered now.
    int heldBefore = inbox.isEmpty() ? 0 : callers.requests();
    try {
      answer();
      takeIn(wakesForEachCall);
      if (!stopped) {
        boolean isBehind = answering.get() >= MOST_ANSWERING;
        submitter.propose(Math.max(heldBefore, callers.requests()), isBehind);
        if (isBehind || submitter.isFull()) {
          requestsToWake = Integer.MAX_VALUE;
        } else if (own.hasWork() && submitter.awaitsInterval()) {
          requestsToWake = controller.targetSize();
        }
      }
    } finally {
      // Also after an exception: then this is what goes on.
      sweepLater();
    }
  }

  /** Calls that did not wake the scheduler may have arrived in an earlier interval. */
  private void takeIn(boolean haveJustArrived) {
    for (List<PendingRequest> call = inbox.poll(); call != null; call = inbox.poll()) {
      if (stopped) {
        call.forEach(pending -> fail(pending, RequestFailure.SHUTTING_DOWN));
      } else {
        controller.callArrived(call.size(), haveJustArrived && !own.hasWork());
        call.forEach(own::add);
      }
    }
    if (stopped) {
      others.sendBack();
    }
  }

  private void answer() {
    for (Applied next = appliedInbox.poll(); next != null; next = appliedInbox.poll()) {
      LocalBatch batch = own.applied(next.number());
      if (batch == null) {
        continue;
      }
      List<PendingRequest> waiting = new ArrayList<>(batch.commands().size());
      List<CommandOutcome> outcomes = new ArrayList<>(batch.commands().size());
      for (int i = 0; i < batch.commands().size(); i++) {
        PendingRequest pending = batch.commands().get(i);
        if (pending.end()) {
          waiting.add(pending);
          outcomes.add(next.outcomes().get(i));
        }
      }
      answering.incrementAndGet();

      responder.execute(() -> complete(waiting, outcomes));
    }
  }

  private void complete(List<PendingRequest> waiting, List<CommandOutcome> outcomes) {
    long start = time.nanos();
    for (int i = 0; i < waiting.size(); i++) {
      PendingRequest pending = waiting.get(i);
      CommandOutcome outcome = outcomes.get(i);
      tell(pending, () -> pending.completed(outcome));
    }
    controller.answered(waiting.size(), time.nanos() - start);
    if (answering.getAndDecrement() == MOST_ANSWERING) {
      wake();
    }
  }

  /** A response that fails must not keep the others of the batch from theirs. */
  private static void tell(PendingRequest pending, Runnable how) {
    try {
      how.run();
    } catch (RuntimeException | Error e) {
      LOG.error("cannot notify a caller of its request's outcome", e);
    } finally {
      // Not before: until then it takes memory.
      pending.leave();
    }
  }

  private void sweepLater() {
    if (!sweeping && !stopped && !(own.isEmpty() && submitter.isIdle())) {
      sweeping = true;
      long dueNanos = time.nanos() + SWEEP_PAUSE.toNanos();
      scheduler.after(
          SWEEP_PAUSE,
          () -> {
            sweeping = false;
            cpuWait.timerFired(dueNanos);
            try {
              takeIn(requestsToWake == 0);
              long now = time.nanos();
              boolean isCutOff = leaderWait.isOverdue();
              own.sweep(each -> each.isLate(now) || (isCutOff && each.isIn(callers)));
              submitter.forgetDeposedLeaders();
            } finally {
              run();
            }
          });
    }
  }

  private void fail(PendingRequest pending, RequestFailure failure) {
    if (pending.end()) {
      responder.execute(() -> tell(pending, () -> pending.failed(failure)));
    }
  }
}
