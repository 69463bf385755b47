// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.api.Operations;
import io.quorumkeep.node.backup.Backups;
import io.quorumkeep.node.codec.ClusterFacts;
import io.quorumkeep.node.codec.JcaSha256;
import io.quorumkeep.node.commit.BatchObserver;
import io.quorumkeep.node.commit.BatchSettings;
import io.quorumkeep.node.commit.GroupCommit;
import io.quorumkeep.node.commit.NodeCommands;
import io.quorumkeep.node.commit.OutboxBound;
import io.quorumkeep.node.commit.Submissions;
import io.quorumkeep.node.crypto.ArchiveSealer;
import io.quorumkeep.node.crypto.Entropy;
import io.quorumkeep.node.crypto.MaterialWrapper;
import io.quorumkeep.node.crypto.algorithm.AlgorithmSelfTest;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.member.Scale;
import io.quorumkeep.node.replication.BatchOwner;
import io.quorumkeep.node.replication.ClusterStateMachine;
import io.quorumkeep.node.replication.NotifyingStateMachine;
import io.quorumkeep.node.seal.EpochVault;
import io.quorumkeep.node.seal.SharesSeal;
import io.quorumkeep.node.store.KeyValueStore;
import io.quorumkeep.node.store.StateReader;
import io.quorumkeep.node.time.ThreadScheduler;
import io.quorumkeep.node.time.Time;
import io.quorumkeep.node.upkeep.Arrival;
import io.quorumkeep.node.upkeep.BackgroundSelfTest;
import io.quorumkeep.node.upkeep.ClusterFormation;
import io.quorumkeep.node.upkeep.DueWork;
import io.quorumkeep.node.upkeep.ErasureCoordinator;
import io.quorumkeep.node.upkeep.ErasureParts;
import io.quorumkeep.node.upkeep.FeatureAnnouncement;
import io.quorumkeep.node.upkeep.LeaderFitness;
import io.quorumkeep.node.upkeep.MemberClocks;
import io.quorumkeep.node.upkeep.MemberCoordinator;
import io.quorumkeep.node.upkeep.PacedImages;
import io.quorumkeep.node.upkeep.Roster;
import io.quorumkeep.node.upkeep.SealOrders;
import io.quorumkeep.node.upkeep.ShareEntry;
import io.quorumkeep.node.upkeep.StalledProgress;
import io.quorumkeep.node.use.Images;
import io.quorumkeep.node.use.Materials;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.RatisNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node without its outer planes: its copy of the state, its part in the log, and the road that
 * requests take through both.
 */
final class Replica implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);
  private static final Duration SNAPSHOT_PATIENCE = Duration.ofMinutes(5);
  private static final Duration TRANSFER_PATIENCE = Duration.ofSeconds(5);

  private final Operations operations = Operations.all();
  private final KeyValueStore store;
  private final EpochVault vault;
  private final ClusterStateMachine stateMachine;
  private final GroupCommit commit;
  private final Submissions submissions;
  private final NodeCommands commands;
  private final Materials materials;
  private final ThreadScheduler commitThread;
  private final ThreadScheduler responder;
  private final ThreadScheduler formationThread;
  private final ThreadScheduler erasureThread;
  private final ThreadScheduler unsealingThread;
  private final ShareEntry shares;
  private final SealOrders seals;
  private final ClusterFormation formation;
  private final ErasureCoordinator erasure;
  private final RaftNode raft;
  private final ThreadScheduler dueThread;
  private final ThreadScheduler imageThread;
  private final DueWork dueWork;
  private final FeatureAnnouncement announcement;
  private final ThreadScheduler fitnessThread;
  private final LeaderFitness fitness;
  private final MemberClocks clocks;
  private final BackgroundSelfTest selfTest;
  private final Roster roster;
  private final Backups backups;
  private final ThreadScheduler memberThread = new ThreadScheduler("members");

  /**
   * What a replica is made of; all of it belongs to the replica and is closed with it.
   *
   * @param shares takes the shares of people who open the vault; null if there is no unseal key
   * @param algorithms locks the vault if one of them is broken
   */
  record Parts(
      KeyValueStore store,
      EpochVault vault,
      @Nullable SharesSeal shares,
      AlgorithmSelfTest algorithms,
      Entropy entropy,
      Time time,
      ArchiveSealer sealer,
      Backups backups) {}

  /**
   * What a replica is told.
   *
   * @param contact how this node is reached
   * @param scales how many members there are to be, where somebody else than administrators says so
   * @param outboxMaxRecords audit records that may wait for the sink
   * @param erasesDaily whether to begin an erasure each day that versions were destroyed
   * @param maxClockOffset how far the clocks of two members may be apart and still agree
   */
  record Settings(
      RaftSettings raft,
      ClusterFormation.Identity identity,
      Contact contact,
      Supplier<List<Scale>> scales,
      BatchSettings batches,
      long outboxMaxRecords,
      boolean erasesDaily,
      Duration maxClockOffset,
      ClusterStateMachine.Capacity capacity) {}

  /**
   * Who is told what a replica does.
   *
   * @param applied after each entry, by the thread that applies
   * @param removed when this node has left the cluster for good
   */
  record Listeners(
      BatchObserver batches,
      ClusterStateMachine.RoleListener roles,
      Runnable applied,
      Runnable removed,
      HaltPolicy halt) {}

  private Replica(Parts parts, Settings settings, Listeners listeners) {
    this.store = parts.store();
    this.vault = parts.vault();
    this.backups = parts.backups();
    this.commitThread = new ThreadScheduler("group-commit");
    this.responder = new ThreadScheduler("responder");
    this.formationThread = new ThreadScheduler("formation");
    this.erasureThread = new ThreadScheduler("erasure");
    this.unsealingThread = new ThreadScheduler("unsealing");
    this.shares = ShareEntry.of(vault, parts.shares(), unsealingThread);
    this.fitnessThread = new ThreadScheduler("leader-fitness");
    this.clocks =
        new MemberClocks(
            () -> roster().others(), settings.maxClockOffset(), fitnessThread, parts.time());
    String node = settings.raft().self().id().value();
    long incarnation = ByteBuffer.wrap(parts.entropy().bytes(Long.BYTES)).getLong();
    this.commit =
        new GroupCommit(
            node,
            incarnation,
            settings.batches(),
            commitThread,
            responder::execute,
            parts.time(),
            new OutboxBound(this::facts, settings.outboxMaxRecords()),
            listeners.batches());
    this.stateMachine =
        new ClusterStateMachine(
            store,
            new BatchOwner(node, incarnation, commit),
            new ClusterStateMachine.Rules(new JcaSha256(), operations, operations.highestLevel()),
            listeners.roles(),
            settings.capacity());
    Duration longest = settings.batches().requestTimeout();
    this.submissions = Submissions.ofCallers(commit, parts.time(), longest);
    this.commands =
        new NodeCommands(
            Submissions.ofSelf(commit, parts.time(), longest),
            settings.identity().node(),
            parts.entropy());
    this.materials =
        new Materials(
            new MaterialWrapper(vault.secrets(), parts.entropy()),
            vault.secrets(),
            () -> stateMachine.facts().clusterId(),
            stateMachine::origin,
            stateMachine::erasure,
            parts.algorithms()::passes);
    this.seals =
        new SealOrders(
            new SealOrders.Parts(
                node, vault, unsealingThread, materials, stateMachine::seal, shares::opened));
    this.formation =
        new ClusterFormation(
            settings.identity(), vault, parts.entropy(), stateMachine::facts, commands);
    this.dueThread = new ThreadScheduler("due-work");
    this.imageThread = new ThreadScheduler("due-images");
    this.dueWork =
        new DueWork(
            new DueWork.Ports(dueThread, parts.time(), images(parts)),
            commands,
            materials,
            new StateReader(store));
    this.announcement =
        new FeatureAnnouncement(
            () ->
                new CommandBody.SupportFeatureLevel(
                    node, operations.highestLevel(), roster().names()),
            formationThread,
            commands,
            stateMachine::features);
    this.roster =
        new Roster(
            new MemberCoordinator.Parts(
                memberThread,
                parts.time(),
                commands,
                stateMachine::membership,
                () -> stateMachine.erasure().run() == null,
                materials::isSealed,
                settings.scales()),
            new Arrival.Parts(
                settings.raft().self().id(),
                settings.contact(),
                settings.raft().initialPeers(),
                memberThread,
                commands,
                stateMachine::membership,
                stateMachine::features,
                listeners.removed()));
    this.raft =
        RatisNode.start(
            settings.raft(),
            new NotifyingStateMachine(
                stateMachine,
                () -> {
                  seals.look();
                  listeners.applied().run();
                }),
            handlers(),
            listeners.halt());
    roster.follow(raft);
    this.erasure =
        new ErasureCoordinator(
            erasureIdentity(settings),
            new ErasureParts(
                erasureThread,
                parts.time(),
                store,
                vault,
                materials,
                commands,
                () -> raft.dropHistory(SNAPSHOT_PATIENCE),
                stateMachine::facts,
                stateMachine::erasure,
                commit::held));
    this.fitness =
        new LeaderFitness(
            fitnessThread,
            List.of(
                new LeaderFitness.Concern("clock", clocks::reasonNotToLead),
                new LeaderFitness.Concern(
                    "self-test", () -> vault.lock().isUntilRestart() ? vault.whySealed() : null),
                new LeaderFitness.Concern(
                    "progress", new StalledProgress(raft.log(), commit::hasWaiting))));
    this.selfTest = BackgroundSelfTest.start(parts.algorithms());
  }

  private ClusterFacts facts() {
    return stateMachine.facts();
  }

  private PacedImages images(Parts parts) {
    return new PacedImages(
        materials,
        new StateReader(store),
        new Images.Ports(parts.sealer(), parts.entropy()),
        parts.time(),
        imageThread::execute);
  }

  private ErasureCoordinator.Identity erasureIdentity(Settings settings) {
    return new ErasureCoordinator.Identity(
        settings.raft().self().id(), roster::members, settings.erasesDaily());
  }

  /** Starts a replica. It serves when it has found, or become, a leader. */
  static Replica start(Parts parts, Settings settings, Listeners listeners) {
    Replica replica = new Replica(parts, settings, listeners);
    replica.clocks.start(replica.raft.channel());
    replica.commit.start(replica.raft.log(), replica.raft.channel(), replica.clocks);
    replica.seals.start(replica.raft.channel(), replica.roster::others);
    replica.shares.start(replica.raft.channel(), replica.roster::others);
    replica.roster.start(replica.raft);
    replica.formation.start(replica.raft, replica.formationThread, replica.announcement::start);
    replica.dueWork.start(replica.raft.log());
    replica.erasure.start(replica.raft.log(), replica.raft.channel());
    replica.backups.start(replica.raft.channel());
    replica.fitness.start(replica.raft.log(), replica::handOver);
    return replica;
  }

  private void handOver() {
    var unused =
        raft.transferLeadership(null, TRANSFER_PATIENCE)
            .exceptionally(
                failure -> {
                  LOG.warn("leadership was not given up; it will be tried again", failure);
                  return null;
                });
  }

  /** How a version was used, as of the last entry applied here. */
  Usage usage(KeyName name, int version) {
    return stateMachine.usage(name, version);
  }

  /** The operations of the public API that this build knows. */
  Operations operations() {
    return operations;
  }

  KeyValueStore store() {
    return store;
  }

  ClusterStateMachine stateMachine() {
    return stateMachine;
  }

  /** For what callers ask for. */
  Submissions submissions() {
    return submissions;
  }

  /** For what this node asks for by itself. */
  NodeCommands commands() {
    return commands;
  }

  Materials materials() {
    return materials;
  }

  ShareEntry shares() {
    return shares;
  }

  SealOrders seals() {
    return seals;
  }

  Roster roster() {
    return roster;
  }

  LeaderFitness fitness() {
    return fitness;
  }

  MemberClocks clocks() {
    return clocks;
  }

  /** Why this node is no working member of a cluster yet; empty if it is one. */
  String whyNotFormed() {
    if (!roster.problem().isEmpty()) {
      return roster.problem();
    }
    if (stateMachine.facts().clusterId().isEmpty()) {
      return "the cluster is not bootstrapped yet";
    }
    return announcement.isKnown()
        ? ""
        : "the cluster does not know yet which feature level this node supports";
  }

  /** Why this node is sealed, if it is. */
  String whySealed() {
    String clusterId = stateMachine.facts().clusterId();
    if (vault.isSealed()) {
      return vault.whySealed();
    }
    if (clusterId.isEmpty()) {
      return "there is no cluster yet, so there is no epoch secret";
    }
    String conflict = vault.conflictWith(clusterId);
    return conflict.isEmpty()
        ? "this node asks the other members for epoch secrets that it lacks"
        : conflict;
  }

  /** The epochs whose secrets this node has. */
  List<Integer> secretEpochs() {
    return vault.secrets().epochs();
  }

  GroupCommit commit() {
    return commit;
  }

  RaftNode raft() {
    return raft;
  }

  private Map<String, PeerChannel.Handler> handlers() {
    Map<String, PeerChannel.Handler> handlers = new LinkedHashMap<>();
    handlers.put(GroupCommit.forwardingMethod(), (caller, batch) -> commit.accept(batch));
    handlers.put(
        MemberClocks.METHOD, (caller, request) -> CompletableFuture.completedFuture(clocks.read()));
    handlers.put(
        ErasureCoordinator.REQUEST_METHOD,
        (caller, request) ->
            CompletableFuture.supplyAsync(
                () -> erasure.onRequest(request), erasureThread::execute));
    handlers.putAll(roster.handlers());
    handlers.put(Backups.METHOD, (caller, request) -> backups.onRead(request));
    handlers.put(ShareEntry.METHOD, (caller, share) -> shares.onShare(share));
    handlers.put(SealOrders.CONFIRM_METHOD, (caller, order) -> seals.onConfirm(order));
    handlers.put(SealOrders.ROTATE_METHOD, (caller, nothing) -> seals.onRotate());
    handlers.put(
        ClusterFormation.KEY_METHOD,
        (caller, nothing) ->
            CompletableFuture.supplyAsync(formation::onKey, formationThread::execute));
    handlers.put(
        ClusterFormation.OFFER_METHOD,
        (caller, offer) ->
            CompletableFuture.supplyAsync(
                () -> formation.onOffer(offer, raft.log()), formationThread::execute));
    return handlers;
  }

  @Override
  public void close() {
    selfTest.close();
    fitness.stop();
    clocks.stop();
    fitnessThread.close();
    dueWork.stop();
    announcement.stop();
    erasure.stop();
    commit.stop();
    dueThread.close();
    imageThread.close();
    formationThread.close();
    erasureThread.close();
    unsealingThread.close();
    roster.stop();
    memberThread.close();
    raft.close();
    commitThread.close();
    responder.close();
    store.close();
    vault.close();
  }
}
