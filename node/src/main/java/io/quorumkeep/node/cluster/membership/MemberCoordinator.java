// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.member.LeaderView;
import io.quorumkeep.node.domain.member.Member;
import io.quorumkeep.node.domain.member.MemberState;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.domain.member.NextStep;
import io.quorumkeep.node.domain.member.Scale;
import io.quorumkeep.node.domain.member.Seat;
import io.quorumkeep.node.runtime.time.Loop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.Time;
import io.quorumkeep.node.state.commit.Admission;
import io.quorumkeep.node.state.commit.NodeCommands;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, makes the configuration of the log follow what administrators decided about
 * members. It remembers nothing that matters, so another leader goes on where this one stopped.
 */
public final class MemberCoordinator implements MemberChanges {
  /** Asks the leader to hand over. */
  public static final String TRANSFER_METHOD = "TransferLeadership";

  private static final Logger LOG = LoggerFactory.getLogger(MemberCoordinator.class);
  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TRANSFER_PATIENCE = Duration.ofSeconds(5);

  /** A node that comes in gets a copy of all there is. */
  private static final Duration LONGEST_CHANGE = Duration.ofMinutes(30);

  private final Parts parts;
  private final MemberProgress progress;
  private final Loop loop;
  private volatile @Nullable RaftNode raft;
  private volatile String waiting = "";

  /**
   * What it works with.
   *
   * @param membership as of the last entry applied here
   * @param mayAdd whether nodes may come in now
   * @param sealed whether this node lacks secrets
   * @param scales how many members there are to be, of each series for which somebody else decides
   *     that
   * @param admission no member changes while it refuses: a removal retires a disk for good
   */
  public record Parts(
      Scheduler scheduler,
      Time time,
      NodeCommands commands,
      Supplier<Membership> membership,
      BooleanSupplier mayAdd,
      BooleanSupplier sealed,
      Supplier<List<Scale>> scales,
      Admission admission) {}

  /** Makes it; it does nothing until it is started. */
  public MemberCoordinator(Parts parts) {
    this.parts = parts;
    this.progress = new MemberProgress(parts.scheduler(), parts.time());
    this.loop = new Loop(parts.scheduler(), TICK);
  }

  /** Begins to look whether this node leads, and whether there is something to do. */
  public void start(RaftNode node) {
    raft = node;
    loop.startLater(() -> look(node));
  }

  public void stop() {
    loop.stop();
  }

  @Override
  public String waiting() {
    return waiting;
  }

  /** Answers how far this node is. */
  public ByteString onProgress() {
    RaftNode known = raft;
    return known == null
        ? ByteString.EMPTY
        : io.quorumkeep.peer.v1.MemberProgress.newBuilder()
            .setAppliedIndex(known.log().status().appliedIndex())
            .setSealed(parts.sealed().getAsBoolean())
            .build()
            .toByteString();
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String to) {
    RaftNode known = raft;
    PeerId leader = known == null ? null : known.log().status().leader();
    if (known == null || leader == null) {
      return CompletableFuture.failedFuture(new IllegalStateException("there is no leader"));
    }
    if (known.log().status().isLeader()) {
      return known.transferLeadership(to.isEmpty() ? null : new PeerId(to), TRANSFER_PATIENCE);
    }
    return known
        .channel()
        .call(
            leader, TRANSFER_METHOD, ByteString.copyFromUtf8(to), TRANSFER_PATIENCE.plusSeconds(1))
        .thenApply(done -> null);
  }

  private void look(RaftNode known) {
    RaftStatus status = known.log().status();
    if (!status.isLeader()) {
      progress.forget();
      waiting = "";
    } else if (parts.admission().check() != null) {
      waiting = "the leader is waiting for its witnesses, or the cluster was rolled back";
    } else {
      lead(known, status);
    }
  }

  private void lead(RaftNode known, RaftStatus status) {
    Membership membership = parts.membership().get();
    introduce(known, status, membership);
    List<Seat> seats = status.members().stream().map(MemberCoordinator::seat).toList();
    NextStep step =
        NextStep.of(
            membership,
            new LeaderView(
                status.self().value(), seats, progress.present(known), progress.ready()));
    waiting = step instanceof NextStep.Wait wait ? wait.why() : "";
    if (step instanceof NextStep.Nothing || step instanceof NextStep.Wait) {
      step = scale(membership, seats.stream().map(Seat::name).toList());
    }
    if (step instanceof NextStep.Settle settle) {
      settle(new CommandBody.SettleMember(settle.member(), settle.reached(), false));
    } else if (step instanceof NextStep.Invite invite) {
      settle(new CommandBody.SettleMember(invite.name(), MemberState.INVITED, invite.listener()));
    } else if (step instanceof NextStep.HandOver) {
      await("transfer leadership", known.transferLeadership(null, TRANSFER_PATIENCE));
    } else if (step instanceof NextStep.Reconfigure change) {
      reconfigure(known, status.members(), change);
    }
  }

  private NextStep scale(Membership membership, List<String> current) {
    return parts.scales().get().stream()
        .map(scale -> scale.next(membership, current))
        .filter(next -> !(next instanceof NextStep.Nothing))
        .findFirst()
        .orElseGet(NextStep.Nothing::new);
  }

  /** Speaks with those who are to come in, and asks all who do not vote how far they are. */
  private void introduce(RaftNode known, RaftStatus status, Membership membership) {
    known.introduce(
        membership.members().entrySet().stream()
            .filter(each -> each.getValue().state() == MemberState.JOINING)
            .map(each -> peer(each.getKey(), each.getValue()))
            .toList());
    for (Map.Entry<String, Member> each : membership.members().entrySet()) {
      boolean votes =
          status.members().stream()
              .anyMatch(peer -> peer.voter() && peer.id().value().equals(each.getKey()));
      if (!votes && !each.getValue().contact().equals(Contact.NONE)) {
        progress.ask(known, each.getKey(), parts.sealed().getAsBoolean());
      }
    }
  }

  private void reconfigure(RaftNode known, List<Peer> before, NextStep.Reconfigure change) {
    List<Peer> after = change.seats().stream().map(MemberCoordinator::peer).toList();
    if (after.size() > before.size() && !parts.mayAdd().getAsBoolean()) {
      waiting = "an erasure is in progress, and nodes can join only after it completes";
      return;
    }
    LOG.info("changing cluster membership from {} to {}", names(before), names(after));
    await("change the members", known.changeMembers(before, after, LONGEST_CHANGE));
  }

  private void settle(CommandBody.SettleMember settle) {
    LOG.info("{} is {} now", settle.node(), settle.reached());
    await("record the state of a member", parts.commands().submit(settle, PROPOSAL_TIMEOUT));
  }

  /** Looks at nothing else until it is done. A failure is no harm: the next look tries again. */
  private void await(String what, CompletableFuture<?> future) {
    loop.await(future, failure -> LOG.warn("cannot {} yet; will retry", what, failure));
  }

  private static List<String> names(List<Peer> peers) {
    return peers.stream()
        .map(peer -> peer.id() + (peer.voter() ? "" : " (listener)"))
        .sorted()
        .toList();
  }

  private static Seat seat(Peer peer) {
    return new Seat(peer.id().value(), peer.peerAddress(), peer.clientAddress(), peer.voter());
  }

  private static Peer peer(Seat seat) {
    return new Peer(
        new PeerId(seat.name()), seat.peerAddress(), seat.clientAddress(), seat.votes());
  }

  private static Peer peer(String name, Member member) {
    Contact contact = member.contact();
    return new Peer(
        new PeerId(name), contact.peerAddress(), contact.clientAddress(), /* voter= */ false);
  }
}
