// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.envelope;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.envelope.DataKeySource.Leased;
import io.quorumkeep.common.CompletionExceptions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The data keys of one client, shared by all its envelopes. Not for applications. */
public final class DataKeyCache implements AutoCloseable {
  private final DataKeySource clock;
  private final int batchSize;
  private final KeyTable table;
  private final LeaseWatch watch;
  private final OutageDetector outage;

  // Guarded by the table.
  private final Map<Slot, Load> loading = new HashMap<>();
  private boolean closed;

  /** One call for a key, which all threads that need the key wait for. */
  private record Load(Slot slot, long sentNanos, Duration deadline, CompletableFuture<Void> done) {}

  /** Creates an empty cache. It makes no call and has no timer while it is empty. */
  public DataKeyCache(DataKeySource source, int maxEntries) {
    this.clock = source;
    this.batchSize = Math.min(maxEntries, DataKeySource.MAX_BATCH);
    this.table = new KeyTable(maxEntries);
    this.watch = new LeaseWatch(table, source);
    this.outage = new OutageDetector(source);
  }

  /** An envelope for the key of this full name, which loads data keys from {@code source}. */
  public Envelope envelope(String key, DataKeySource source) {
    return Envelope.of(this, source, key);
  }

  /** Wipes all keys. */
  @Override
  public void close() {
    synchronized (table) {
      closed = true;
      table.dropIf(key -> true);
      watch.wakeCallers();
    }
  }

  /** How many keys {@link #preload} takes. */
  int batchSize() {
    return batchSize;
  }

  int size(String key) {
    synchronized (table) {
      long now = clock.nanoTime();
      table.dropIf(each -> each.hasEnded(now));
      return (int) table.all().stream().filter(each -> each.slot().key().equals(key)).count();
    }
  }

  /** The key for one message of this length. Other threads may use up a key that was loaded. */
  CachedKey.Copy take(Slot slot, int length, DataKeySource source) {
    long start = clock.nanoTime();
    Duration left = source.deadline();
    while (true) {
      CompletableFuture<Void> confirmation = null;
      synchronized (table) {
        long now = clock.nanoTime();
        CachedKey key = table.get(slot, now);
        if (key != null) {
          if (!key.hasRoomFor(length)) {
            table.drop(key);
          } else if (watch.admits(key, start, now)) {
            return key.take(length);
          } else {
            confirmation = watch.nextChange();
          }
        }
      }
      if (left.toNanos() <= 0) {
        String why =
            confirmation == null
                ? "every data key was used up or had expired on arrival; raise the limits"
                : "no node confirmed the data key's lease in time; raise the deadline";
        throw QuorumkeepException.of(Failure.of(ErrorCode.DEADLINE_EXCEEDED, why, ""), null);
      }
      if (confirmation == null) {
        preload(List.of(slot), source, left);
      } else {
        watch.pollIfDue();
        var unused = await(confirmation, left.toNanos());
      }
      left = source.deadline().minusNanos(clock.nanoTime() - start);
    }
  }

  /**
   * Loads the missing keys in one call, and waits for them. A key may still be missing afterward.
   *
   * @param slots one that encrypts, or several of one envelope that decrypt
   * @param left how long this caller waits; the load has the full deadline, as others may join it
   */
  void preload(List<Slot> slots, DataKeySource source, Duration left) {
    List<Load> joined = new ArrayList<>();
    List<Load> started = new ArrayList<>();
    QuorumkeepException refusal = outage.refusal();
    long now = clock.nanoTime();
    synchronized (table) {
      requireOpen();
      if (refusal != null
          && !loading.isEmpty()
          && slots.stream().anyMatch(slot -> table.get(slot, now) == null)) {
        throw refusal;
      }
      for (Slot slot : slots) {
        if (table.get(slot, now) == null) {
          Load load = new Load(slot, now, source.deadline(), new CompletableFuture<>());
          Load running = loading.putIfAbsent(slot, load);
          (running == null ? started : joined).add(running == null ? load : running);
        }
      }
    }
    if (!started.isEmpty()) {
      send(started, source);
      if (refusal != null) {
        // The call goes on without this caller. If it gets a decision, the outage has ended.
        throw refusal;
      }
    }
    started.forEach(load -> join(load, source, left, now));
    joined.forEach(load -> join(load, source, left, now));
  }

  /** Another caller's deadline neither shortens this one's nor extends it. */
  private void join(Load load, DataKeySource source, Duration left, long asOfNanos) {
    int longer = left.compareTo(load.deadline());
    try {
      if (longer >= 0) {
        await(load.done());
      } else if (!await(load.done(), left.toNanos() - (clock.nanoTime() - asOfNanos))) {
        String why =
            ("this call got no data key within " + source.deadline().toMillis() + " ms;")
                + " check the cluster, or raise the deadline or the envelope's limits";
        throw QuorumkeepException.of(Failure.of(ErrorCode.DEADLINE_EXCEEDED, why, ""), null);
      }
    } catch (QuorumkeepException e) {
      if (longer <= 0 || e.code() != ErrorCode.DEADLINE_EXCEEDED) {
        throw e;
      }
    }
  }

  private void send(List<Load> loads, DataKeySource source) {
    List<CompletableFuture<Leased>> calls;
    try {
      calls = call(loads.stream().map(Load::slot).toList(), source);
    } catch (RuntimeException e) {
      loads.forEach(load -> finish(load, e));
      return;
    }
    for (int i = 0; i < loads.size(); i++) {
      Load load = loads.get(i);
      var unused =
          calls
              .get(i)
              .thenAccept(leased -> store(load, accept(load.slot(), leased, load.sentNanos())))
              .whenComplete((stored, failure) -> finish(load, failure));
    }
  }

  private static List<CompletableFuture<Leased>> call(List<Slot> slots, DataKeySource source) {
    Slot first = slots.get(0);
    byte[] context = first.context().array();
    return first.encrypts()
        ? List.of(source.generate(first.key(), context, first.maxAge()))
        : source.decrypt(
            first.key(),
            context,
            first.maxAge(),
            slots.stream()
                .map(slot -> Objects.requireNonNull(slot.encryptedKey()).array())
                .toList());
  }

  private void store(Load load, CachedKey key) {
    synchronized (table) {
      if (loading.remove(load.slot(), load)) {
        add(key);
      } else {
        key.wipe();
      }
    }
  }

  private void finish(Load load, @Nullable Throwable failure) {
    outage.observe(failure == null ? null : CompletionExceptions.unwrap(failure), load.deadline());
    if (failure == null) {
      load.done().complete(null);
      return;
    }
    synchronized (table) {
      loading.remove(load.slot(), load);
    }
    load.done().completeExceptionally(failure);
  }

  /** Asks which version is current, and forgets the keys that encrypt under earlier ones. */
  EnvelopeFormat.Version refresh(Slot slot, DataKeySource source) {
    synchronized (table) {
      requireOpen();
    }
    long sent = clock.nanoTime();
    return await(
        call(List.of(slot), source)
            .get(0)
            .thenApply(leased -> advanceTo(accept(slot, leased, sent))));
  }

  private EnvelopeFormat.Version advanceTo(CachedKey fresh) {
    EnvelopeFormat.Version current = fresh.use().version();
    synchronized (table) {
      // A call in flight may have been evaluated before the rotation.
      loading.keySet().removeIf(slot -> slot.encrypts() && slot.key().equals(current.key()));
      table.dropIf(key ->
          key.use().encrypts()
              && key.use().version().key().equals(current.key())
              && key.use().version().number() < current.number());
      // Each data key that was used costs every reader a call, so one that is current stays.
      if (table.get(fresh.slot(), clock.nanoTime()) == null) {
        add(fresh);
      } else {
        fresh.wipe();
      }
    }
    return current;
  }

  private void add(CachedKey key) {
    if (closed) {
      key.wipe();
    } else {
      table.put(key);
      watch.start();
    }
  }

  private static CachedKey accept(Slot slot, Leased leased, long sentNanos) {
    EnvelopeFormat.Version version = EnvelopeFormat.versionOf(ByteBuffer.wrap(leased.encrypted()));
    if (version == null || !version.name().equals(leased.keyVersion())) {
      Arrays.fill(leased.material(), (byte) 0);
      throw EnvelopeFormat.failure(
          ErrorCode.FAILED_PRECONDITION,
          "KEY_USAGE_FORBIDS",
          slot.key() + " is a key pair; envelope encryption needs a secret key, such as AES_256");
    }
    if (leased.material().length != EnvelopeFormat.KEY_BYTES) {
      Arrays.fill(leased.material(), (byte) 0);
      throw EnvelopeFormat.refused("the envelope does not contain a data key");
    }
    return new CachedKey(slot, leased, version, sentNanos);
  }

  private void requireOpen() {
    if (closed) {
      throw QuorumkeepException.of(
          Failure.of(ErrorCode.CANCELLED, "the client is closed", ""), null);
    }
  }

  /** Returns false if the time runs out. */
  private static boolean await(CompletableFuture<Void> shared, long nanos) {
    return await(
        shared.thenApply(done -> true).completeOnTimeout(false, nanos, TimeUnit.NANOSECONDS));
  }

  /** An interrupt does not cancel the call, and each thread gets its own exception. */
  private static <T> T await(CompletableFuture<T> shared) {
    try {
      return shared.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw QuorumkeepException.of(
          Failure.of(ErrorCode.CANCELLED, "interrupted while waiting for a data key", ""), e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof QuorumkeepException failed) {
        throw QuorumkeepException.of(failed.failure(), failed.getCause());
      }
      throw new IllegalStateException("a call for a data key ended unexpectedly", e.getCause());
    }
  }
}
