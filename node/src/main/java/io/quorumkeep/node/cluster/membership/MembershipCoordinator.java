// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.member.LeaderView;
import io.quorumkeep.node.domain.member.Member;
import io.quorumkeep.node.domain.member.MemberState;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.domain.member.RaftPeerSlot;
import io.quorumkeep.node.domain.member.ReconfigurationStep;
import io.quorumkeep.node.domain.member.ScaleTarget;
import io.quorumkeep.node.domain.member.SitePlacement;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.commit.AdmissionControl;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.peer.v1.MemberProgress;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, makes the Raft configuration follow what administrators decided about members. It
 * remembers nothing that matters, so another leader goes on where this one stopped.
 */
public final class MembershipCoordinator implements MembershipAdmin {
  /** Asks the leader to hand over. */
  public static final String TRANSFER_METHOD = "TransferLeadership";

  private static final Logger LOG = LoggerFactory.getLogger(MembershipCoordinator.class);
  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration FIRST_CHOICE_TIMEOUT = Duration.ofSeconds(1);

  /** A node that comes in gets a copy of all there is. */
  private static final Duration LONGEST_CHANGE = Duration.ofMinutes(30);

  /**
   * Each transfer stalls requests briefly, so one that fails or is undone is not retried at once.
   */
  private static final int FAILBACK_PAUSE_TICKS = 120;

  private final Dependencies deps;
  private final ErasureParticipants participants = new ErasureParticipants();
  private final ReplicationProgress progress;
  private final PollingLoop loop;
  private final long startedNanos;
  private volatile @Nullable RaftNode raft;
  private volatile String waiting = "";
  private int failbackPause;
  private @Nullable PeerId previousLeader;
  private long consideredTerm;

  /**
   * What it works with.
   *
   * @param membership as of the last entry applied here
   * @param serving whether this node passes its readiness checks
   * @param sealed whether this node lacks secrets
   * @param scales how many members there are to be, of each series for which somebody else decides
   *     that
   * @param admission no member changes while it refuses: a removal retires a disk permanently
   */
  public record Dependencies(
      Scheduler scheduler,
      TimeSource time,
      InternalCommands commands,
      Supplier<Membership> membership,
      Supplier<ErasureState> erasure,
      IntSupplier featureLevel,
      BooleanSupplier serving,
      BooleanSupplier sealed,
      Supplier<List<ScaleTarget>> scales,
      AdmissionControl admission) {}

  /** Makes it; it does nothing until it is started. */
  public MembershipCoordinator(Dependencies deps) {
    this.deps = deps;
    this.startedNanos = deps.time().nanos();
    this.progress = new ReplicationProgress(deps.scheduler(), deps.time());
    this.loop = new PollingLoop(deps.scheduler(), TICK);
  }

  /** Begins to look whether this node leads, and whether there is something to do. */
  public void start(RaftNode node) {
    raft = node;
    loop.startLater(() -> poll(node));
  }

  public void stop() {
    loop.stop();
  }

  @Override
  public String waiting() {
    return waiting;
  }

  @Override
  public String site(String member) {
    return deps.membership().get().contact(member).site();
  }

  @Override
  public Duration uptime() {
    return Duration.ofNanos(deps.time().nanos() - startedNanos);
  }

  /** Answers how far this node is. */
  public ByteString onProgress() {
    RaftNode known = raft;
    return known == null
        ? ByteString.EMPTY
        : MemberProgress.newBuilder()
            .setAppliedIndex(known.log().status().appliedIndex())
            .setSealed(deps.sealed().getAsBoolean())
            .setUptimeMs(uptime().toMillis())
            .setServing(deps.serving().getAsBoolean())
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
      return to.isEmpty()
          ? handOver(known)
          : known.transferLeadership(new PeerId(to), TRANSFER_TIMEOUT);
    }
    return known
        .channel()
        .call(leader, TRANSFER_METHOD, ByteString.copyFromUtf8(to), TRANSFER_TIMEOUT.plusSeconds(3))
        .thenApply(done -> null);
  }

  /**
   * Transfers leadership to the warmest voter, in the preferred site if possible, or else to any.
   */
  CompletableFuture<Void> handOver(RaftNode known) {
    RaftStatus status = known.log().status();
    SitePlacement sites = sites(status);
    return LeaderSuccession.ask(known.channel(), status)
        .thenApply(voters ->
            voters
                .warmest(voter -> canLead(voter) && sites.preferredOver(voter).isEmpty())
                .or(() -> voters.warmest(this::canLead)))
        .thenCompose(warmest ->
            warmest
                .map(voter -> handOver(known, new PeerId(voter)))
                .orElseGet(() -> known.transferLeadership(null, TRANSFER_TIMEOUT)));
  }

  private static CompletableFuture<Void> handOver(RaftNode known, PeerId first) {
    return known
        .transferLeadership(first, FIRST_CHOICE_TIMEOUT)
        .exceptionallyCompose(failure ->
            known.log().status().isLeader()
                ? known.transferLeadership(null, TRANSFER_TIMEOUT.minus(FIRST_CHOICE_TIMEOUT))
                : CompletableFuture.failedFuture(failure));
  }

  /** A cold node may win an election, so that failover is fast, but gives way to a warm one. */
  private CompletableFuture<Void> giveWay(RaftNode known, RaftStatus status) {
    PeerId previous = previousLeader;
    SitePlacement sites = sites(status);
    Predicate<String> eligible =
        voter -> canLead(voter) && !sites.preferredOver(voter).contains(status.self().value());
    return LeaderSuccession.ask(known.channel(), status)
        .thenApply(voters -> voters.afterFailover(previous, eligible))
        .thenCompose(warm -> {
          if (warm.isEmpty()) {
            return CompletableFuture.completedFuture(null);
          }
          LOG.info("transferring leadership to {}, because this node has just started", warm.get());
          return known.transferLeadership(new PeerId(warm.get()), FIRST_CHOICE_TIMEOUT);
        });
  }

  private boolean canLead(String voter) {
    return deps.membership().get().canVote(voter);
  }

  private SitePlacement sites(RaftStatus status) {
    return new SitePlacement(
        deps.membership().get(),
        status.members().stream().filter(Peer::voter).map(peer -> peer.id().value()).toList());
  }

  private void poll(RaftNode known) {
    RaftStatus status = known.log().status();
    failbackPause = Math.max(0, failbackPause - 1);
    if (!status.isLeader()) {
      participants.reset();
      progress.forget();
      waiting = "";
      previousLeader = status.leader() == null ? previousLeader : status.leader();
    } else if (deps.admission().check() != null) {
      waiting = "the leader is waiting for its witnesses, or the cluster was rolled back";
    } else if (status.term() != consideredTerm && uptime().compareTo(LeaderSuccession.COLD) < 0) {
      consideredTerm = status.term();
      await("transfer leadership", giveWay(known, status));
    } else {
      lead(known, status);
    }
  }

  private void lead(RaftNode known, RaftStatus status) {
    Membership membership = deps.membership().get();
    introduce(known, status, membership);
    List<RaftPeerSlot> seats = status.members().stream().map(MembershipCoordinator::seat).toList();
    LeaderView view =
        new LeaderView(status.self().value(), seats, progress.present(known), progress.ready());
    // First, because a node receives the old epoch secret as soon as it is added.
    ErasureCommand erasure =
        participants.next(deps.erasure().get().run(), membership, view, deps.time().nanos());
    if (erasure != null && canChangeParticipants()) {
      await(
          "update the erasure's participants",
          deps.commands().submit(new CommandBody.Erase(erasure), PROPOSAL_TIMEOUT));
      return;
    }
    ReconfigurationStep step = ReconfigurationStep.of(membership, view);
    waiting = step instanceof ReconfigurationStep.Wait wait ? wait.why() : "";
    if (step instanceof ReconfigurationStep.Nothing || step instanceof ReconfigurationStep.Wait) {
      step = scale(membership, seats.stream().map(RaftPeerSlot::name).toList());
    }
    if (step instanceof ReconfigurationStep.Settle settle) {
      settle(new CommandBody.SettleMember(settle.member(), settle.reached(), false));
    } else if (step instanceof ReconfigurationStep.Invite invite) {
      settle(new CommandBody.SettleMember(invite.name(), MemberState.INVITED, invite.listener()));
    } else if (step instanceof ReconfigurationStep.HandOver) {
      await("transfer leadership", handOver(known));
    } else if (step instanceof ReconfigurationStep.Reconfigure change) {
      reconfigure(known, status.members(), change);
    } else {
      failBack(known, membership, view);
    }
  }

  private boolean canChangeParticipants() {
    return Feature.CHANGING_ERASURE_PARTICIPANTS.isEnabledAt(deps.featureLevel().getAsInt());
  }

  /** Returns leadership to the preferred site, once a voter there has been healthy for a while. */
  private void failBack(RaftNode known, Membership membership, LeaderView view) {
    for (String voter : new SitePlacement(membership, view.voters()).preferredOver(view.self())) {
      if (failbackPause == 0 && view.ready().contains(voter)) {
        failbackPause = FAILBACK_PAUSE_TICKS;
        LOG.info("transferring leadership to {} in the preferred site", voter);
        await("transfer leadership", known.transferLeadership(new PeerId(voter), TRANSFER_TIMEOUT));
        return;
      }
      progress.ask(known, voter, MemberProgress::getServing);
    }
  }

  private ReconfigurationStep scale(Membership membership, List<String> current) {
    return deps.scales().get().stream()
        .map(scale -> scale.next(membership, current))
        .filter(next -> !(next instanceof ReconfigurationStep.Nothing))
        .findFirst()
        .orElseGet(ReconfigurationStep.Nothing::new);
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
        // A sealed cluster has no secrets to hand out.
        boolean sealed = deps.sealed().getAsBoolean();
        progress.ask(known, each.getKey(), report -> sealed || !report.getSealed());
      }
    }
  }

  private void reconfigure(
      RaftNode known, List<Peer> before, ReconfigurationStep.Reconfigure change) {
    List<Peer> after = change.seats().stream().map(MembershipCoordinator::peer).toList();
    if (after.size() > before.size()
        && deps.erasure().get().run() != null
        && !canChangeParticipants()) {
      waiting = "an erasure is in progress, and nodes can join only after it completes";
      return;
    }
    LOG.info("changing cluster membership from {} to {}", names(before), names(after));
    await("change the members", known.changeMembers(before, after, LONGEST_CHANGE));
  }

  private void settle(CommandBody.SettleMember settle) {
    LOG.info("{} is {} now", settle.node(), settle.reached());
    await("record the state of a member", deps.commands().submit(settle, PROPOSAL_TIMEOUT));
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

  private static RaftPeerSlot seat(Peer peer) {
    return new RaftPeerSlot(
        peer.id().value(), peer.peerAddress(), peer.clientAddress(), peer.voter());
  }

  private static Peer peer(RaftPeerSlot slot) {
    return new Peer(
        new PeerId(slot.name()), slot.peerAddress(), slot.clientAddress(), slot.votes());
  }

  private static Peer peer(String name, Member member) {
    Contact contact = member.contact();
    return new Peer(
        new PeerId(name), contact.peerAddress(), contact.clientAddress(), /* voter= */ false);
  }
}
