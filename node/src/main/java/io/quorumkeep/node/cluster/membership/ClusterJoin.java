// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.peer.v1.EnterClusterRequest;
import io.quorumkeep.peer.v1.EnterClusterResponse;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins this node to its cluster, and handles the join requests of other nodes.
 *
 * <p>A member tells the log how it is reached, whenever the log has it otherwise. A node that is no
 * member yet, or that knows no leader, asks the members that it knows: one of them tells the log,
 * and this node learns who belongs to the cluster by now. Whoever is asked learns where this node
 * is, so members that have all moved can elect a leader.
 */
public final class ClusterJoin {
  /** The name under which a node asks to come in. Open to all nodes of the cluster's CA. */
  public static final String METHOD = "EnterCluster";

  private static final Rejection TOO_EARLY =
      new Rejection(
          RejectionReason.FEATURE_NOT_ENABLED,
          "the cluster must be at feature level "
              + Feature.MEMBER_CHANGES.level()
              + " first: quorumkeep cluster upgrade finalize");

  private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);

  /** So many calls without a response are not just a start of all nodes. */
  private static final int SILENCE = 10;

  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration CALL = Duration.ofSeconds(5);
  private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(4);

  private final Dependencies deps;
  private final PollingLoop loop;
  private final AddressBook addresses;
  private volatile @Nullable RaftNode raft;
  private int unanswered;
  private boolean asksOthers;
  private volatile Optional<String> problem = Optional.empty();

  /**
   * What it works with.
   *
   * @param self this node
   * @param contact how it is reached
   * @param known members that the configuration names
   * @param membership as of the last entry applied here
   * @param features as of the last entry applied here
   * @param removed is told once that this node has left the cluster, and why it must stop
   */
  public record Dependencies(
      PeerId self,
      Contact contact,
      List<Peer> known,
      Scheduler scheduler,
      InternalCommands commands,
      Supplier<Membership> membership,
      Supplier<Features> features,
      Runnable removed) {}

  /** Makes it; it does nothing until it is started. */
  public ClusterJoin(Dependencies deps) {
    this.deps = deps;
    this.loop = new PollingLoop(deps.scheduler(), TICK);
    this.addresses = new AddressBook(deps.self(), deps.known());
  }

  public void start(RaftNode node) {
    raft = node;
    loop.start(() -> poll(node));
  }

  public void stop() {
    loop.stop();
  }

  /** Why this node is not in the cluster yet; empty if it is. */
  public Optional<String> problem() {
    return problem;
  }

  private void poll(RaftNode known) {
    RaftStatus status = known.log().status();
    if (status.leader() == null || !has(status, deps.self()) || !hasCluster()) {
      askOthers(known, status);
    } else {
      if (asksOthers) {
        // From here on the log knows the addresses, better than who was asked.
        known.introduce(List.of());
        asksOthers = false;
      }
      addresses.reset();
      unanswered = 0;
      problem = Optional.empty();
      await(enter(known, deps.self(), deps.contact()));
    }
  }

  /**
   * Whether anything of a cluster was applied here. Before that, only settings name the members.
   */
  private boolean hasCluster() {
    return deps.features().get().level() > 0;
  }

  /**
   * Whether this node has had a part in the cluster. After a crash it may have applied nothing, and
   * then applies nothing until there is a leader.
   */
  private boolean isMemberByLog(RaftStatus status) {
    return has(status, deps.self()) && (hasCluster() || status.term() > 0);
  }

  private static boolean has(RaftStatus status, PeerId name) {
    return status.members().stream().anyMatch(peer -> peer.id().equals(name));
  }

  /**
   * Tells the log what a node says of itself, unless it is there already. It catches up first: a
   * state that is being replayed may still have a member that has left, and would let it back in.
   */
  private CompletableFuture<@Nullable Rejection> enter(
      RaftNode known, PeerId name, Contact reported) {
    Verdict first = judge(known, name, reported);
    if (first.command() == null || known.log().status().leader() == null) {
      return CompletableFuture.completedFuture(first.refusal());
    }
    return deps.commands()
        .submit(InternalCommands.BARRIER, PROPOSAL_TIMEOUT)
        .thenComposeAsync(current -> submit(judge(known, name, reported)), deps.scheduler());
  }

  private CompletableFuture<@Nullable Rejection> submit(Verdict verdict) {
    CommandBody command = verdict.command();
    return command == null
        ? CompletableFuture.completedFuture(verdict.refusal())
        : deps.commands().submit(command, PROPOSAL_TIMEOUT).thenApply(CommandOutcome::rejection);
  }

  /** Why a node may not come in, or else what the log lacks about it, if anything. */
  private record Verdict(@Nullable Rejection refusal, @Nullable CommandBody command) {}

  private Verdict judge(RaftNode known, PeerId name, Contact reported) {
    int level = deps.features().get().featureLevel();
    Contact contact = Feature.SITES.isEnabledAt(level) ? reported : reported.withoutSite();
    boolean isMember = has(known.log().status(), name);
    if (!Feature.MEMBER_CHANGES.isEnabledAt(level)) {
      if (isMember) {
        follow(known, name, contact);
      }
      return new Verdict(isMember || !hasCluster() ? null : TOO_EARLY, null);
    }
    Membership before = deps.membership().get();
    Membership.Change change = before.enter(name.value(), contact, isMember, Long.MAX_VALUE);
    if (change.rejection() != null) {
      return new Verdict(change.rejection(), null);
    }
    follow(known, name, contact);
    return new Verdict(
        null,
        change.after().equals(before)
            ? null
            : new CommandBody.EnterCluster(name.value(), contact, isMember));
  }

  private void follow(RaftNode known, PeerId name, Contact contact) {
    known.moved(name, contact.peerAddress());
    addresses.announce(name, contact.peerAddress());
  }

  /** Answers {@link #METHOD}. */
  public CompletableFuture<ByteString> onEnter(PeerId caller, ByteString request) {
    return CompletableFuture.completedFuture(0)
        .thenComposeAsync(now -> answer(caller, request), deps.scheduler());
  }

  private CompletableFuture<ByteString> answer(PeerId caller, ByteString request) {
    RaftNode known = raft;
    if (known == null) {
      return CompletableFuture.failedFuture(
          new IllegalStateException("this node is still starting"));
    }
    EnterClusterRequest asked;
    try {
      asked = EnterClusterRequest.parseFrom(request);
    } catch (InvalidProtocolBufferException e) {
      return CompletableFuture.failedFuture(e);
    }
    RaftStatus status = known.log().status();
    if (!isMemberByLog(status)) {
      return CompletableFuture.completedFuture(ByteString.EMPTY);
    }
    EnterClusterResponse.Builder answer = EnterClusterResponse.newBuilder();
    for (Peer member : status.members()) {
      answer.addMembers(PeerMessages.toMessage(addresses.present(member)));
    }
    Contact contact =
        new Contact(
            asked.getDisk(),
            asked.getPeerAddress(),
            asked.getClientAddress(),
            asked.getSite(),
            asked.getPreferred());
    return enter(known, caller, contact)
        .handle((refusal, failure) -> {
          if (refusal != null) {
            answer
                .setRefusal(refusal.detail())
                .setRemoved(refusal.reason() == RejectionReason.MEMBER_REMOVED);
          }
          return answer.build().toByteString();
        });
  }

  private void askOthers(RaftNode known, RaftStatus status) {
    List<Peer> others = addresses.others(status.members());
    if (others.isEmpty()) {
      return;
    }
    asksOthers = true;
    Peer asked = addresses.next(status.members());
    ByteString request =
        EnterClusterRequest.newBuilder()
            .setDisk(deps.contact().disk())
            .setPeerAddress(deps.contact().peerAddress())
            .setClientAddress(deps.contact().clientAddress())
            .setSite(deps.contact().site())
            .setPreferred(deps.contact().preferred())
            .build()
            .toByteString();
    // Only this call tries that address. All others keep the most likely one.
    known.introduce(
        others.stream().map(peer -> peer.id().equals(asked.id()) ? asked : peer).toList());
    CompletableFuture<ByteString> call = known.channel().call(asked.id(), METHOD, request, CALL);
    known.introduce(others);
    await(
        call.thenAcceptAsync(answer -> learn(known, answer), deps.scheduler())
            .whenCompleteAsync((done, failure) -> count(failure, status), deps.scheduler()));
  }

  /** Says so if none of the others answers. */
  private void count(@Nullable Throwable failure, RaftStatus status) {
    List<Peer> members = status.members();
    unanswered = failure == null ? 0 : unanswered + 1;
    if (unanswered >= Math.max(SILENCE, addresses.turnsForAll(members))) {
      say(
          Optional.of(
              "none of the known nodes is responding: "
                  + addresses.describe(members)
                  + ". "
                  + advice(status)));
    }
  }

  private String advice(RaftStatus status) {
    String advice = "Start them, or check the network and their addresses";
    if (!isMemberByLog(status)) {
      return advice + ". If they have left the cluster, list current members under 'members'";
    }
    List<PeerId> unlisted = addresses.unlisted(status.members());
    return unlisted.isEmpty()
        ? advice
        : advice + ". If any of " + unlisted + " has moved, list it under 'members'";
  }

  private void say(Optional<String> now) {
    if (!now.equals(problem)) {
      problem = now;
      if (now.isPresent()) {
        LOG.warn("this node is not in the cluster: {}", now.get());
      }
    }
  }

  private void learn(RaftNode known, ByteString bytes) {
    EnterClusterResponse answer;
    try {
      answer = EnterClusterResponse.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("another node sent a malformed response", e);
    }
    if (unanswered >= SILENCE) {
      say(Optional.empty());
    }
    if (answer.getMembersCount() == 0) {
      return;
    }
    addresses.learn(answer.getMembersList().stream().map(PeerMessages::fromMessage).toList());
    known.introduce(addresses.others(known.log().status().members()));
    say(Optional.of(answer.getRefusal()).filter(refusal -> !refusal.isEmpty()));
    if (answer.getRemoved()) {
      loop.stop();
      deps.removed().run();
    }
  }

  private void await(CompletableFuture<?> future) {
    loop.await(
        future, failure -> LOG.debug("a member did not respond; trying the next one", failure));
  }
}
