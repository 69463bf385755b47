// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import io.quorumkeep.node.audit.export.SinkException.Kind;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RecentAuditRecords;
import io.quorumkeep.node.state.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes audit records from the store to one sink: exactly once, in order, without gaps.
 *
 * <p>It remembers nothing across a failure. Whenever anything went wrong it opens the sink again,
 * which shuts out every other writer, and goes on after what the sink then holds; so neither a lost
 * acknowledgement nor two nodes that both believe to lead can double or lose a record. Before it
 * goes on it compares the sink's end with the store's chain, and adds nothing while they differ.
 *
 * <p>It never gives up. What only a person can put right is looked at again from time to time, so
 * that nobody has to start a node again afterwards.
 *
 * <p>All work happens in steps on {@code executor}, which must run one task at a time and in order;
 * a step blocks as long as the sink does. The public methods may be called from any thread and
 * never block.
 */
public final class AuditPublisher {
  private static final Logger LOG = LoggerFactory.getLogger(AuditPublisher.class);

  /** A topic may vanish or get other settings while nothing is written and nothing fails. */
  private static final Duration REOPEN = Duration.ofHours(1);

  private static final int SMALL_BATCH = 256;

  private final AuditOutbox outbox;
  private final BackfillPacer pacer;
  private final Supplier<ChainHead> confirmed;
  private final AuditSink sink;
  private final PublisherSettings settings;
  private final Executor executor;
  private final Timer timer;
  private final RandomGenerator random;
  private final PublisherListener listener;
  private final CursorReportThrottle cursor;
  private final AtomicBoolean wakeQueued = new AtomicBoolean();

  private volatile boolean started;
  private volatile @Nullable ChainHead position;
  // The rest belongs to the executor's thread.
  private @Nullable ChainHead sinkTail;
  private boolean mayBeWoken;
  private long ticket;
  private int failures;
  private boolean halted;
  private long waitsForStore;
  private long openings;
  private int batchLimit = Integer.MAX_VALUE;

  /** Creates a publisher that does nothing until it is started. */
  public AuditPublisher(
      Source source,
      AuditSink sink,
      Drive drive,
      ExportCursorListener cursor,
      PublisherListener listener) {
    this.settings = drive.settings();
    this.outbox = new AuditOutbox(source, settings.batchRecords(), settings.batchBytes());
    this.pacer = new BackfillPacer(settings);
    this.confirmed = source.confirmed();
    this.sink = sink;
    this.executor = drive.executor();
    this.timer = drive.timer();
    this.random = drive.random();
    this.listener = listener;
    this.cursor = new CursorReportThrottle(cursor, drive, outbox::reported);
  }

  /** Begins to publish, from whatever the sink holds by then. The term is only for the log. */
  public void start(long term) {
    started = true;
    executor.execute(() -> {
      LOG.info("starting to publish audit records, term {}", term);
      worked();
      reopenLater();
      step();
    });
  }

  /** Ends publishing after the append that is running. The sink is closed when this completes. */
  public CompletableFuture<Void> stop() {
    started = false;
    CompletableFuture<Void> done = new CompletableFuture<>();
    executor.execute(() -> {
      halt();
      done.complete(null);
    });
    return done;
  }

  /** It will not read this record again, nor any before it. */
  public long readUpTo() {
    ChainHead reached = position;
    if (!started) {
      return Long.MAX_VALUE;
    }
    return reached == null ? 0 : reached.sequence();
  }

  /** There may be something new in the store. Cheap; to be called when an entry is confirmed. */
  public void wake() {
    if (started && wakeQueued.compareAndSet(false, true)) {
      executor.execute(() -> {
        wakeQueued.set(false);
        if (mayBeWoken) {
          step();
        }
      });
    }
  }

  private void step() {
    ticket++;
    mayBeWoken = false;
    if (!started) {
      return;
    }
    try {
      ChainHead from = position;
      if (from == null) {
        from = open();
        position = from;
      }
      if (from == null) {
        waitForStore();
      } else {
        waitsForStore = 0;
        publish(from);
      }
    } catch (SinkException e) {
      if (e.kind() == Kind.FATAL) {
        halted(e);
      } else {
        failed(e);
      }
    } catch (RuntimeException e) {
      // The edge of this thread: whatever it is, going on blindly could lose a record.
      halted(e);
    }
  }

  private @Nullable ChainHead open() {
    ChainHead tail = sinkTail;
    if (tail == null) {
      tail = sink.openAndFindTail();
      ChainHead beginning = outbox.beginning(sink.capacity());
      if (tail.sequence() > 0 && tail.sequence() < beginning.sequence()) {
        sink.skip(tail, beginning);
        tail = beginning;
      }
      sinkTail = tail;
      reopenInTime();
    }
    ChainHead start = outbox.continueFrom(tail, sink.forgotten(), sink.capacity());
    if (start != null) {
      pacer.opened(start.sequence(), outbox.reported(), outbox.lastSequence());
      LOG.info("audit sink holds records up to {}", start.sequence());
      if (start.sequence() != tail.sequence()) {
        LOG.warn(
            "audit sink is empty, and earlier records are gone: starting after {}",
            start.sequence());
      }
    }
    return start;
  }

  private void publish(ChainHead from) {
    ChainHead upTo = confirmed.get();
    int quota = Math.min(batchLimit, pacer.quota(from.sequence(), upTo.sequence()));
    List<ExportedRecord> batch = outbox.after(from, upTo, quota);
    if (batch.isEmpty()) {
      cursor.reached(from.sequence());
      mayBeWoken = true;
      worked();
      listener.settled();
      stepAfter(settings.poll());
      return;
    }
    int limit = Math.min(batchLimit, settings.batchRecords());
    // A slow sink would fail on the same large batch forever.
    batchLimit = batch.size() > SMALL_BATCH ? batch.size() / 2 : limit;
    sink.append(batch);
    batchLimit = limit + limit / 8;
    ChainHead reached = batch.get(batch.size() - 1).head();
    position = reached;
    worked();
    listener.published(batch.size(), reached.sequence());
    cursor.reached(reached.sequence());
    long waiting = confirmed.get().sequence() - reached.sequence();
    boolean hurry = Math.min(quota, waiting) >= settings.batchRecords();
    stepAfter(hurry ? Duration.ZERO : settings.pause());
  }

  private void waitForStore() {
    long most = settings.aheadTimeout().toMillis() / settings.poll().toMillis();
    long sequence = sinkTail == null ? 0 : sinkTail.sequence();
    if (waitsForStore++ >= most) {
      throw new SinkException(
          Kind.FATAL,
          "the sink holds records up to " + sequence + ", which this cluster never wrote",
          null);
    }
    if (Long.bitCount(waitsForStore) == 1) {
      LOG.warn("audit sink is at record {}, ahead of this node's store; waiting", sequence);
    }
    stepAfter(settings.poll());
  }

  private void failed(SinkException failure) {
    reopenLater();
    failures = Math.min(failures + 1, Integer.MAX_VALUE - 1);
    listener.failed(failure, failures);
    if (Integer.bitCount(failures) == 1) {
      LOG.warn("audit records cannot be published, attempt {}; retrying", failures, failure);
    }
    stepAfter(backOff());
  }

  /** Somebody has to act. Looking again rarely costs little, and notices when it was done. */
  private void halted(RuntimeException cause) {
    reopenLater();
    sink.close();
    failures = Math.min(failures + 1, Integer.MAX_VALUE - 1);
    listener.halted(cause);
    if (!halted || Integer.bitCount(failures) == 1) {
      LOG.error(
          "audit publishing is blocked until an operator intervenes: see \"When publishing"
              + " stops\" in docs/operations/audit.md. Attempt {}; retrying in {} s",
          failures,
          settings.backOffMax().toSeconds(),
          cause);
    }
    halted = true;
    stepAfter(settings.backOffMax());
  }

  private Duration backOff() {
    long least = settings.backOffMin().toMillis();
    long most = settings.backOffMax().toMillis();
    long wait = Math.min(most, least << Math.min(failures - 1, 20));
    return Duration.ofMillis(wait / 2 + random.nextLong(wait / 2 + 1));
  }

  private void halt() {
    ticket++;
    mayBeWoken = false;
    try {
      cursor.flush();
    } catch (StoreException e) {
      // The sink must be released all the same, because a healed node opens it again.
      LOG.warn("cannot report the audit cursor", e);
    }
    reopenLater();
    sink.close();
    listener.settled();
  }

  private void worked() {
    failures = 0;
    halted = false;
  }

  private void reopenInTime() {
    long opening = ++openings;
    timer.after(
        REOPEN,
        () ->
            executor.execute(() -> {
              if (opening == openings) {
                reopenLater();
              }
            }));
  }

  private void reopenLater() {
    sinkTail = null;
    position = null;
    waitsForStore = 0;
  }

  private void stepAfter(Duration delay) {
    long mine = ++ticket;
    Runnable task =
        () -> {
          if (mine == ticket) {
            step();
          }
        };
    if (delay.isZero()) {
      executor.execute(task);
    } else {
      timer.after(delay, () -> executor.execute(task));
    }
  }

  /**
   * Where records come from. {@code json} and {@code sha256} are used by one thread.
   *
   * @param confirmed the last record that another voter has computed too; none after it is
   *     published
   */
  public record Source(
      KeyValueStore store,
      RecentAuditRecords recent,
      Sha256 sha256,
      AuditJsonEncoder json,
      Supplier<ChainHead> confirmed) {}

  /** What moves a publisher. */
  public record Drive(
      Executor executor, Timer timer, RandomGenerator random, PublisherSettings settings) {}
}
