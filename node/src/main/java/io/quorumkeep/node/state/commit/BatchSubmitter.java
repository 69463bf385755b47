// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.commit.ForwardedBatchQueue.PeerBatch;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets batches into the log. Only the leader can append, so other nodes forward their batches to
 * it, and it combines them with its own into entries. Confined to one thread.
 *
 * <p>The end of a submission can be reported twice. For example, this node gives up on it when a
 * new leader is elected, and the old leader's response arrives later. A counter would be
 * decremented twice, so the submissions in flight are a set, and only the first report counts.
 */
final class BatchSubmitter {
  private static final Logger LOG = LoggerFactory.getLogger(BatchSubmitter.class);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

  private final BatchSettings settings;
  private final Scheduler scheduler;
  private final TimeSource time;
  private final LocalBatchQueue own;
  private final ForwardedBatchQueue others;
  private final Runnable goOn;
  private final BatchController controller;
  private final Set<InFlight> underWay = new LinkedHashSet<>();
  private @Nullable Dependencies deps;
  private boolean ownFirst;
  private boolean pausing;

  private record Dependencies(ReplicatedLog log, PeerChannel channel, LogClock clock) {}

  /** What went out at once, to the leader of a term. Each is equal to itself only. */
  private static final class InFlight {
    private final List<LocalBatch> own = new ArrayList<>(1);
    private final List<PeerBatch> others = new ArrayList<>();
    private final List<ByteString> bytes = new ArrayList<>();
    private final PeerId leader;
    private final long term;

    InFlight(PeerId leader, long term) {
      this.leader = leader;
      this.term = term;
    }

    void answerOthers(AppendOutcome appendOutcome) {
      others.forEach(batch -> batch.answer(appendOutcome));
    }
  }

  /**
   * Makes one that waits for {@link #start}.
   *
   * @param goOn takes in what came meanwhile, and calls {@link #propose}
   */
  BatchSubmitter(
      BatchSettings settings,
      Scheduler scheduler,
      TimeSource time,
      LocalBatchQueue own,
      ForwardedBatchQueue others,
      BatchController controller,
      Runnable goOn) {
    this.settings = settings;
    this.scheduler = scheduler;
    this.time = time;
    this.own = own;
    this.others = others;
    this.controller = controller;
    this.goOn = goOn;
  }

  void start(ReplicatedLog log, PeerChannel channel, LogClock clock) {
    deps = new Dependencies(log, channel, clock);
  }

  boolean isIdle() {
    return underWay.isEmpty();
  }

  /**
   * Sends off what waits, as much as may be in progress.
   *
   * @param held how many requests this node holds
   * @param isBehind whether it is behind with its responses. Then its requests wait, unless an
   *     entry leaves anyway for those of other nodes
   */
  void propose(int held, boolean isBehind) {
    controller.holdsRequestsOf(nodesWith(held));
    boolean more = true;
    while (more && !pausing && !isFull()) {
      more =
          ((!isBehind && own.hasWork()) || !others.isEmpty())
              && !awaitsInterval()
              && !awaitsNodes()
              && proposeOnce();
    }
  }

  /** A forwarded batch has waited for the interval of its own node already. */
  boolean awaitsInterval() {
    return others.isEmpty() && !own.fillsBatch() && controller.awaitsInterval();
  }

  private boolean awaitsNodes() {
    return !own.fillsBatch()
        && others.waitingRequests() < settings.maxCommands()
        && controller.awaitsNodes(nodesWith(own.open()));
  }

  /** How many nodes have requests here. Each other node sends one batch at a time. */
  private int nodesWith(int ownRequests) {
    return others.held() + Math.min(1, ownRequests);
  }

  /** Whether nothing more can be proposed until something that is in progress has ended. */
  boolean isFull() {
    return underWay.size() >= settings.maxInFlight();
  }

  private boolean proposeOnce() {
    Dependencies known = deps;
    if (known == null) {
      return false;
    }
    RaftStatus status = known.log().status();
    PeerId leader = status.leader();
    Instant now = status.isLeader() ? known.clock().stamp() : null;
    if (now != null) {
      return appendEntry(known.log(), status, now);
    }
    others.sendBack();
    if (leader == null || status.isLeader()) {
      pause();
      return false;
    }
    return forward(known.channel(), leader, status.term());
  }

  private boolean appendEntry(ReplicatedLog log, RaftStatus status, Instant now) {

    InFlight entry = new InFlight(status.self(), status.term());
    return depart(
        entry,
        () -> {
          fill(entry);
          return entry.bytes.isEmpty()
              ? null
              : log.propose(LogCodec.encodeEntry(now, entry.bytes))
                  .handle((position, failure) -> AppendOutcome.of(failure));
        });
  }

  /** In turns, since either this node's requests or those of others could fill every entry. */
  private void fill(InFlight entry) {
    ownFirst = !ownFirst;
    if (ownFirst) {
      addOthers(entry, addOwn(entry, settings.maxEntryBytes()));
    } else {
      addOwn(entry, addOthers(entry, settings.maxEntryBytes()));
    }
  }

  private int addOwn(InFlight entry, int room) {
    LocalBatch batch = own.next(LogCodec.maxBatchBytes(room), time.nanos());
    if (batch == null) {
      return room;
    }
    entry.own.add(batch);
    entry.bytes.add(batch.bytes());
    return room - LogCodec.bytesInEntry(batch.bytes().size());
  }

  private int addOthers(InFlight entry, int room) {
    int left = room;
    PeerBatch next = others.next(LogCodec.maxBatchBytes(left));
    while (next != null) {
      entry.others.add(next);
      entry.bytes.add(next.bytes());
      left -= LogCodec.bytesInEntry(next.bytes().size());
      next = others.next(LogCodec.maxBatchBytes(left));
    }
    return left;
  }

  private boolean forward(PeerChannel channel, PeerId leader, long term) {
    InFlight sent = new InFlight(leader, term);
    return depart(
        sent,
        () -> {
          addOwn(sent, settings.maxEntryBytes());
          return sent.bytes.isEmpty()
              ? null
              : LeaderForwarding.send(channel, leader, sent.bytes.get(0));
        });
  }

  /**
   * Sends it off. Whatever is thrown, it ends.
   *
   * @param send returns null if there was nothing to send
   * @return whether there was
   */
  private boolean depart(InFlight what, Supplier<@Nullable CompletableFuture<AppendOutcome>> send) {
    underWay.add(what);
    CompletableFuture<AppendOutcome> end;
    try {
      end = send.get();
    } catch (IllegalArgumentException e) {
      LOG.error(
          "the Raft log permanently rejected an entry; resubmitting its requests in smaller"
              + " entries",
          e);
      end = CompletableFuture.completedFuture(AppendOutcome.REFUSED);
    } catch (RuntimeException | Error e) {
      LOG.error("cannot append to the Raft log; retrying until the requests time out", e);
      end = CompletableFuture.completedFuture(AppendOutcome.UNKNOWN);
    }
    if (end == null) {
      underWay.remove(what);
      return false;
    }
    controller.left();
    var unused =
        end.thenAccept(appendOutcome -> {
          // At once, on the thread of the log: other nodes wait for it.
          what.answerOthers(appendOutcome);
          scheduler.execute(() -> ended(what, appendOutcome));
        });
    return true;
  }

  /**
   * Followers must apply an entry before they respond to their callers, or confirm the leader's
   * outcomes. The next entry tells them to, and if there is none, this does.
   */
  private void ended(InFlight what, AppendOutcome appendOutcome) {
    int before = underWay.size();
    if (!underWay.remove(what)) {
      return;
    }
    if (appendOutcome != AppendOutcome.APPLIED) {
      what.own.forEach(batch -> own.failed(batch, appendOutcome, time.nanos()));
      pause();
    }
    goOn.run();
    Dependencies known = deps;
    boolean anotherFollowed = underWay.size() >= before;
    if (known != null
        && appendOutcome == AppendOutcome.APPLIED
        && what.leader.equals(known.log().status().self())
        && !anotherFollowed) {
      known.log().announceCommit();
    }
  }

  /**
   * Waits no longer for a leader that is none any more: one that hangs, or that the others cannot
   * hear, would hold up this node's requests until the call times out. It may be this node.
   */
  void forgetDeposedLeaders() {
    Dependencies known = deps;
    if (known == null || underWay.isEmpty()) {
      return;
    }
    RaftStatus status = known.log().status();
    PeerId leader = status.leader();
    if (leader == null) {
      return;
    }
    for (InFlight sent : List.copyOf(underWay)) {
      if (sent.term < status.term() || !sent.leader.equals(leader)) {
        sent.answerOthers(AppendOutcome.UNKNOWN);
        ended(sent, AppendOutcome.UNKNOWN);
      }
    }
  }

  private void pause() {
    if (!pausing) {
      pausing = true;
      scheduler.after(
          RETRY_PAUSE,
          () -> {
            pausing = false;
            goOn.run();
          });
    }
  }
}
