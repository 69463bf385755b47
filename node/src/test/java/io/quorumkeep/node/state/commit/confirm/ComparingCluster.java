// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit.confirm;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.batch.AppliedState;
import io.quorumkeep.node.domain.batch.BatchListener;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Fingerprint;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedLog;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Comparators on one manual clock, with a network that takes no time. The first member leads. */
final class ComparingCluster {
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final String ECHO = "Echo";
  private static final Map<String, PeerChannel.Handler> PLAIN =
      Map.of(ECHO, (caller, request) -> CompletableFuture.completedFuture(request));

  /** The calls that did nothing but compare. */
  int extraCalls;

  Duration messageDelay = Duration.ZERO;

  private final ManualScheduler scheduler = new ManualScheduler();
  private final List<Peer> peers = new ArrayList<>();
  private final Map<PeerId, Member> members = new LinkedHashMap<>();

  Member addVoter() {
    return add(/* voter= */ true);
  }

  Member addListener() {
    return add(/* voter= */ false);
  }

  private Member add(boolean voter) {
    PeerId id = new PeerId("n" + (peers.size() + 1));
    peers.add(new Peer(id, "peer:1", "client:1", voter));
    return members.computeIfAbsent(id, Member::new);
  }

  /** All members apply the next entry, which has a batch of {@code owner}. No time passes. */
  void commit(Member owner) {
    members.values().forEach(Member::apply);
    owner.machine.applied(owner.index, List.of());
    runFor(Duration.ZERO);
  }

  void runFor(Duration time) {
    scheduler.runFor(time);
  }

  final class Member implements ReplicatedLog, PeerChannel, BatchListener {
    final List<Long> released = new ArrayList<>();
    final List<Long> failed = new ArrayList<>();
    final List<ReplicaFaultException.Kind> faults = new ArrayList<>();
    final ReplicaComparator comparator;
    final BatchListener machine;

    /** Members with the same value compute the same state. */
    int state;

    long logTime;
    int level = Feature.CONFIRMED_OUTCOMES.level();
    boolean paused;
    boolean olderBuild;
    long index;

    private final PeerId id;

    private Member(PeerId id) {
      this.id = id;
      this.comparator =
          new ReplicaComparator(
              new ReplicaComparator.Dependencies(
                  scheduler,
                  scheduler,
                  scheduler,
                  TIMEOUT,
                  () -> messageDelay,
                  Set.of(ECHO),
                  (reason, cause) -> faults.add(((ReplicaFaultException) cause).kind()),
                  () -> {}));
      this.machine = comparator.guard(this);
      comparator.start(this, this);
    }

    void apply() {
      index++;
      machine.entryApplied(current());
    }

    AppliedState current() {
      byte[] digest = ByteBuffer.allocate(Digest.LENGTH).putLong(index).putInt(state).array();
      return new AppliedState(
          new Fingerprint(index, 1, logTime, new Digest(digest)), ChainHead.start(), level);
    }

    /** Makes a call that nodes make anyway, and returns its response. */
    String echo(Member peer, String text) {
      CompletableFuture<ByteString> response =
          comparator
              .exchange()
              .piggybackOn(this)
              .call(peer.id, ECHO, ByteString.copyFromUtf8(text), TIMEOUT);
      runFor(Duration.ZERO);
      return response.getNow(ByteString.EMPTY).toStringUtf8();
    }

    @Override
    public CompletableFuture<ByteString> call(
        PeerId peer, String method, ByteString request, Duration timeout) {
      Member target = Objects.requireNonNull(members.get(peer));
      extraCalls += method.equals(FingerprintExchange.METHOD) ? 1 : 0;
      Handler handler =
          (target.olderBuild ? PLAIN : target.comparator.exchange().extend(PLAIN)).get(method);
      CompletableFuture<ByteString> response;
      if (paused || olderBuild || target.paused) {
        response = new CompletableFuture<>();
      } else if (handler == null) {
        response = CompletableFuture.failedFuture(PeerCallException.unknownMethod(method));
      } else {
        response = handler.handle(id, request);
      }
      scheduler.after(
          timeout,
          () ->
              response.completeExceptionally(
                  new PeerCallException(PeerCallException.Outcome.UNKNOWN, "timed out")));
      return response;
    }

    @Override
    public void applied(long number, List<CommandOutcome> outcomes) {
      released.add(number);
    }

    @Override
    public void skipped(long number) {
      if (!released.contains(number)) {
        failed.add(number);
      }
    }

    @Override
    public CompletableFuture<LogPosition> propose(ByteString entry) {
      throw new UnsupportedOperationException("comparing writes nothing to the log");
    }

    @Override
    public void announceCommit() {
      // The test decides when members apply.
    }

    @Override
    public RaftStatus status() {
      return new RaftStatus(id, peers.get(0).id(), 1, index, index, peers);
    }
  }
}
