// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import com.google.protobuf.ByteString;
import io.quorumkeep.backup.ArchivePosition;
import io.quorumkeep.backup.LogChunk;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.commit.PayloadBudget;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.raft.CommittedLog;
import io.quorumkeep.raft.LogPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Serves the log to archivers. It keeps no cursor, so an archiver can ask any node, and one that is
 * slow or gone costs nothing.
 */
public final class BackupLogFeed {
  /** Short, because a node that is cut off from the leader sees no change. */
  private static final Duration MAX_WAIT = Duration.ofMillis(400);

  private static final Duration SESSION_TIMEOUT = Duration.ofMinutes(10);
  private static final int MAX_SESSIONS = 64;
  private static final int MAX_CALLS = 32;

  /** A chunk ends with the entry that reaches either limit. */
  private static final int CHUNK_BYTES = 1 << 20;

  private static final int CHUNK_ENTRIES = 10_000;

  /** A change should not queue behind more audit records than this. */
  private static final int BACKLOG_RECORDS = 10_000;

  private final BackupSessions.Dependencies deps;
  private final Source source;
  private final ClusterStateMachine state;
  private final TimeSource time;
  private final LogChunkEncryptor encryptor;
  private final PayloadBudget calls = new PayloadBudget(MAX_CALLS, Long.MAX_VALUE);
  private final List<Waiter> waiters = new CopyOnWriteArrayList<>();
  private final Map<Principal, Long> lastPollNanos = new LinkedHashMap<>();

  /**
   * Where the entries come from.
   *
   * @param confirmation completes when another voter has confirmed the state at an index
   */
  public record Source(
      ClusterStateMachine state,
      Supplier<CommittedLog> log,
      LongFunction<CompletableFuture<Void>> confirmation) {}

  /** The end of an archiver's archive. */
  public record Cursor(String clusterId, long index, ChainHead auditHead, int epoch) {}

  /** Whether the log continues at a cursor. */
  public enum Status {
    OK,
    /** The chunk is full. */
    MORE,
    PURGED,
    DIVERGED
  }

  /** The result of a read. The chunk and the key object may be empty. */
  public record Result(String clusterId, Status status, ByteString chunk, ByteString sealedKeys) {}

  private record Waiter(Cursor cursor, CompletableFuture<Boolean> due) {}

  public BackupLogFeed(BackupSessions.Dependencies deps, Source source, TimeSource time) {
    this.deps = deps;
    this.source = source;
    this.state = source.state();
    this.time = time;
    this.encryptor = new LogChunkEncryptor(deps);
  }

  /** Called by the apply thread after each entry, before a seal takes the secrets away. */
  public void onApplied() {
    encryptor.prepare(state.facts().clusterId(), state.erasure());
    waiters.forEach(this::wakeIfDue);
  }

  private void wakeIfDue(Waiter waiter) {
    Cursor cursor = waiter.cursor();
    if (state.offsite().changedIndex() > cursor.index()
        || state.facts().auditHead().sequence() - cursor.auditHead().sequence() > BACKLOG_RECORDS) {
      waiter.due().complete(true);
    }
  }

  public int featureLevel() {
    return state.features().level();
  }

  /** Whether the caller has been polling this node since its last audited read. */
  public synchronized boolean hasSession(Principal caller) {
    Long last = lastPollNanos.get(caller);
    return last != null && time.nanos() - last < SESSION_TIMEOUT.toNanos();
  }

  private synchronized void renewSession(Principal caller) {
    lastPollNanos.remove(caller);
    lastPollNanos.put(caller, time.nanos());
    if (lastPollNanos.size() > MAX_SESSIONS) {
      lastPollNanos.remove(lastPollNanos.keySet().iterator().next());
    }
  }

  /** Reads for an authorized caller. The future fails with {@link RequestFailedException}. */
  public CompletableFuture<Result> read(Principal caller, Cursor cursor, boolean awaitChange) {
    renewSession(caller);
    if (!cursor.clusterId().equals(state.facts().clusterId())) {
      return CompletableFuture.completedFuture(empty(Status.OK));
    }
    return calls.during(caller, () -> awaitChange ? readWhenDue(cursor) : readConfirmed(cursor));
  }

  private CompletableFuture<Result> readWhenDue(Cursor cursor) {
    Waiter waiter = new Waiter(cursor, new CompletableFuture<>());
    waiters.add(waiter);
    wakeIfDue(waiter);
    deps.scheduler().after(MAX_WAIT, () -> waiter.due().complete(false));
    return waiter
        .due()
        .thenComposeAsync(
            due -> {
              waiters.remove(waiter);
              return due
                  ? readConfirmed(cursor)
                  : CompletableFuture.completedFuture(empty(Status.OK));
            },
            deps.scheduler());
  }

  private CompletableFuture<Result> readConfirmed(Cursor cursor) {
    ClusterFacts facts = state.facts();
    if (facts.appliedIndex() <= cursor.index()) {
      return CompletableFuture.completedFuture(empty(Status.OK));
    }
    return source
        .confirmation()
        .apply(facts.appliedIndex())
        .thenApplyAsync(confirmed -> readUpTo(facts, cursor), deps.scheduler());
  }

  private Result readUpTo(ClusterFacts facts, Cursor cursor) {
    if (hasDiverged(facts, cursor.auditHead())) {
      return empty(Status.DIVERGED);
    }
    // Read after the facts, so no entry in the chunk belongs to a later epoch.
    ErasureState erasure = state.erasure();
    String clusterId = facts.clusterId();
    ByteString keys = encryptor.keyObject(cursor.epoch(), clusterId, erasure);
    List<LogChunk.Entry> entries = keys == null ? List.of() : entries(cursor, facts);
    if (keys == null || entries.isEmpty()) {
      return empty(Status.PURGED);
    }
    LogChunk.Entry last = entries.get(entries.size() - 1);
    boolean more = last.index() < facts.appliedIndex();
    // The audit chain is known only at the applied index.
    ChainHead head = more ? cursor.auditHead() : facts.auditHead();
    Instant at = more ? LogCodec.decodeEntry(last.data()).proposedAt() : facts.logTime();
    ArchivePosition end =
        new ArchivePosition(
            last.index(), at, head.sequence(), HexFormat.of().formatHex(head.digest()));
    encryptor.prepare(clusterId, erasure);
    LogChunk chunk =
        encryptor.encrypt(
            new LogChunk.Header(clusterId, erasure.epoch(), cursor.index(), end),
            LogChunk.encodeEntries(entries));
    return new Result(clusterId, more ? Status.MORE : Status.OK, chunk.encode(), keys);
  }

  private boolean hasDiverged(ClusterFacts facts, ChainHead theirs) {
    if (theirs.sequence() >= facts.auditHead().sequence()) {
      return !theirs.equals(facts.auditHead());
    }
    ChainHead ours = AuditRows.headAt(deps.store(), new JcaSha256(), theirs.sequence());
    return ours != null && !ours.equals(theirs);
  }

  /** Empty if they were purged. */
  private List<LogChunk.Entry> entries(Cursor cursor, ClusterFacts facts) {
    List<LogChunk.Entry> entries = new ArrayList<>();
    AtomicInteger bytes = new AtomicInteger();
    BiPredicate<LogPosition, ByteString> collect =
        (position, data) -> {
          entries.add(new LogChunk.Entry(position.term(), position.index(), data));
          return bytes.addAndGet(data.size()) < CHUNK_BYTES && entries.size() < CHUNK_ENTRIES;
        };
    return source.log().get().scan(cursor.index(), facts.appliedIndex(), collect)
        ? entries
        : List.of();
  }

  private Result empty(Status status) {
    return new Result(state.facts().clusterId(), status, ByteString.EMPTY, ByteString.EMPTY);
  }

  /** Ends all waits, and zeroizes the log key. */
  public void stop() {
    waiters.forEach(waiter ->
        waiter
            .due()
            .completeExceptionally(new RequestFailedException(RequestFailure.SHUTTING_DOWN)));
    encryptor.close();
  }
}
