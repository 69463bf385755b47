// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.peer.v1.MemberProgress;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.RaftStatus;
import java.time.Duration;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The replication progress of the other members, as the leader sees it. Those that do not vote are
 * asked; of those that do, the log itself tells whether they answer. Confined to one scheduler.
 */
public final class ReplicationProgress {
  /** The name under which a node tells how far it is. */
  public static final String METHOD = "MemberProgress";

  private static final Duration CALL = Duration.ofSeconds(1);
  private static final Duration PRESENT = Duration.ofSeconds(3);

  /** How long a node must have had everything before it counts. */
  private static final Duration READY = Duration.ofSeconds(10);

  /** With fewer entries to go, a node is as good as up to date. */
  private static final long FEW_ENTRIES = 1_000;

  private final Scheduler scheduler;
  private final TimeSource time;
  private final Map<String, Long> heard = new TreeMap<>();
  private final Map<String, Long> completeSince = new TreeMap<>();

  ReplicationProgress(Scheduler scheduler, TimeSource time) {
    this.scheduler = scheduler;
    this.time = time;
  }

  /** Asks a node. It becomes ready once it has been caught up and {@code fit} for a while. */
  void ask(RaftNode raft, String name, Predicate<MemberProgress> fit) {
    RaftStatus status = raft.log().status();
    long commitIndex = status.commitIndex();
    PeerId peer = new PeerId(name);
    PeerChannel channel = raft.channel();
    // Each listener is asked for as long as it is a member, and the stream costs less.
    CompletableFuture<ByteString> response =
        status.members().stream().anyMatch(member -> member.id().equals(peer))
            ? channel.callOverStream(peer, METHOD, ByteString.EMPTY, CALL)
            : channel.call(peer, METHOD, ByteString.EMPTY, CALL);
    var unused =
        response.whenComplete((answer, failure) ->
            scheduler.execute(() ->
                note(
                    name,
                    failure == null && isComplete(answer, commitIndex, fit),
                    failure == null)));
  }

  private void note(String name, boolean isComplete, boolean answers) {
    long now = time.nanos();
    if (answers) {
      heard.put(name, now);
    }
    if (isComplete) {
      completeSince.putIfAbsent(name, now);
    } else {
      completeSince.remove(name);
    }
  }

  private static boolean isComplete(
      ByteString answer, long commitIndex, Predicate<MemberProgress> fit) {
    try {
      MemberProgress progress = MemberProgress.parseFrom(answer);
      return progress.getAppliedIndex() + FEW_ENTRIES > commitIndex && fit.test(progress);
    } catch (InvalidProtocolBufferException e) {
      return false;
    }
  }

  /** Who answers. */
  SortedSet<String> present(RaftNode raft) {
    SortedSet<String> present = new TreeSet<>();
    present.add(raft.log().status().self().value());
    raft.silence()
        .forEach((member, silence) -> {
          if (silence.compareTo(PRESENT) < 0) {
            present.add(member.value());
          }
        });
    long now = time.nanos();
    heard.forEach((name, at) -> {
      if (now - at < PRESENT.toNanos()) {
        present.add(name);
      }
    });
    return present;
  }

  /** Who has had everything for a while. */
  SortedSet<String> ready() {
    SortedSet<String> ready = new TreeSet<>();
    long now = time.nanos();
    completeSince.forEach((name, since) -> {
      if (now - since >= READY.toNanos()) {
        ready.add(name);
      }
    });
    return ready;
  }

  /** Another one leads, and will ask by itself. */
  void forget() {
    heard.clear();
    completeSince.clear();
  }
}
