// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.api.Operations;
import io.quorumkeep.node.codec.ClusterFacts;
import io.quorumkeep.node.commit.BatchObserver;
import io.quorumkeep.node.commit.GroupCommit;
import io.quorumkeep.node.commit.NodeCommands;
import io.quorumkeep.node.commit.OutboxBound;
import io.quorumkeep.node.commit.Submissions;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.query.ClusterView;
import io.quorumkeep.node.replication.AuditRetention;
import io.quorumkeep.node.replication.BatchOwner;
import io.quorumkeep.node.replication.ClusterStateMachine;
import io.quorumkeep.node.replication.StateDigest;
import io.quorumkeep.node.seal.EpochVault;
import io.quorumkeep.node.seal.HandoverException;
import io.quorumkeep.node.store.StateReader;
import io.quorumkeep.node.store.StoreException;
import io.quorumkeep.node.time.Time;
import io.quorumkeep.node.upkeep.DueWork;
import io.quorumkeep.node.upkeep.ErasureCoordinator;
import io.quorumkeep.node.upkeep.ErasureParts;
import io.quorumkeep.node.upkeep.FeatureAnnouncement;
import io.quorumkeep.node.upkeep.LeaderFitness;
import io.quorumkeep.node.upkeep.MemberClocks;
import io.quorumkeep.node.upkeep.PacedImages;
import io.quorumkeep.node.upkeep.SealOrders;
import io.quorumkeep.node.upkeep.StalledProgress;
import io.quorumkeep.node.use.Images;
import io.quorumkeep.raft.LogHistory;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicatedLog;
import io.quorumkeep.raft.ReplicatedStateMachine.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One process of a node: production code, put together as a node does it, until it crashes. */
final class SimProcess {
  private static final int MOST_ENTRIES_AT_ONCE = 8;
  private static final long MILLISECOND = 1_000_000;

  /** So small that rows leave it again. */
  private static final long ROW_CACHE_BYTES = 64 << 10;

  private final SimNode node;
  private final World world;
  private final Dice dice;
  private final Scope life = new Scope();
  private final ClusterStateMachine machine;
  private final SimClocks clocks;
  private final GroupCommit commit;
  private final SimEdge edge;
  private final SimPublisher publisher;
  private final DueWork dueWork;
  private final EpochVault vault;
  private final ErasureCoordinator erasure;
  private final SealOrders seals;
  private final InOrder roleThread;
  private final NavigableMap<Long, Runnable> whenApplied = new TreeMap<>();
  private @Nullable PeerId leader;
  private long term;
  private Role role = Role.FOLLOWER;
  private int nextEntry;
  private boolean pumping;

  SimProcess(SimNode node, World world, Dice dice) {
    this.node = node;
    this.world = world;
    this.dice = dice;
    long quick = 50_000;
    Operations operations = Operations.all();
    this.roleThread = new InOrder(world.loop(), life, dice.split(), quick);
    Time time = new NodeTime();
    this.clocks = new SimClocks(node, world, new InOrder(world.loop(), life, dice.split(), quick));
    long incarnation = dice.any();
    this.commit =
        new GroupCommit(
            node.id().value(),
            incarnation,
            world.plan().batches(),
            new InOrder(world.loop(), life, dice.split(), quick),
            new InOrder(world.loop(), life, dice.split(), quick),
            time,
            new OutboxBound(this::facts, world.plan().outboxMaxRecords()),
            BatchObserver.NONE);
    this.machine =
        new ClusterStateMachine(
            Bugs.store(world.bug(), node.id().value(), node.store()),
            new BatchOwner(node.id().value(), incarnation, commit),
            Simulation.rules(operations),
            this::roleChanged,
            new ClusterStateMachine.Capacity(
                world.plan().cacheCapacity(),
                ROW_CACHE_BYTES,
                new AuditRetention(
                    AuditRetention.FOREVER.age(), world.plan().retainedRecords(), this::readUpTo)));
    Duration longest = world.plan().batches().requestTimeout();
    NodeCommands commands =
        new NodeCommands(
            Submissions.ofSelf(commit, time, longest),
            new Principal(Simulation.NODES + node.id()),
            dice.split()::fill);
    this.publisher = new SimPublisher(node, world, dice.split(), life, commands);
    this.vault = new EpochVault(node.epochStore(), dice.split()::fill);
    NodeLog log = new NodeLog();
    this.edge =
        new SimEdge(
            node,
            world,
            machine,
            new SimEdge.Ways(
                Submissions.ofCallers(commit, time, longest),
                new InOrder(world.loop(), life, dice, quick),
                new InOrder(world.loop(), life, dice.split(), quick),
                new ClusterView(log, node.store(), StateDigest::ofReplica, ClusterView.News.NONE)),
            vault);
    this.seals = edge.seals();
    this.nextEntry = world.log().countUpTo(machine.facts().appliedIndex());
    this.dueWork =
        new DueWork(
            new DueWork.Ports(
                new InOrder(world.loop(), life, dice.split(), quick),
                time,
                new PacedImages(
                    edge.materials(),
                    new StateReader(node.store()),
                    new Images.Ports(world.safe(), dice.split()::fill),
                    time,
                    new InOrder(world.loop(), life, dice.split(), quick))),
            commands,
            edge.materials(),
            new StateReader(node.store()));
    this.erasure =
        new ErasureCoordinator(
            new ErasureCoordinator.Identity(
                node.id(), world.plan()::members, world.plan().erasesDaily()),
            new ErasureParts(
                new InOrder(world.loop(), life, dice.split(), quick),
                time,
                node.store(),
                vault,
                edge.materials(),
                commands,
                this::dropHistory,
                machine::facts,
                machine::erasure,
                commit::held));
    new FeatureAnnouncement(
            () ->
                new CommandBody.SupportFeatureLevel(
                    node.id().value(),
                    operations.highestLevel(),
                    world.plan().members().stream().map(PeerId::value).toList()),
            new InOrder(world.loop(), life, dice.split(), quick),
            commands,
            machine::features)
        .start();
    clocks.start(world.peers().of(life));
    commit.start(log, world.peers().of(life), clocks);
    dueWork.start(log);
    LeaderFitness fitness =
        new LeaderFitness(
            new InOrder(world.loop(), life, dice.split(), quick),
            List.of(
                clocks.concern(),
                new LeaderFitness.Concern(
                    "progress", new StalledProgress(log, commit::hasWaiting))));
    if (world.bug() != SeededBug.USELESS_LEADER_STAYS) {
      fitness.start(log, () -> world.log().handOver(node));
    }
    erasure.start(log, world.peers().of(life));
    seals.start(
        world.peers().of(life),
        () -> world.plan().members().stream().filter(member -> !member.equals(node.id())).toList());
  }

  private long readUpTo() {
    return publisher.readUpTo();
  }

  Scope life() {
    return life;
  }

  List<Integer> epochs() {
    return vault.secrets().epochs();
  }

  /** Answers another node. */
  CompletableFuture<ByteString> answer(String method, ByteString request) {
    if (method.equals(GroupCommit.forwardingMethod())) {
      return commit.accept(request);
    }
    if (method.equals(MemberClocks.METHOD)) {
      return CompletableFuture.completedFuture(clocks.read());
    }
    if (method.equals(SealOrders.CONFIRM_METHOD)) {
      return world.bug() == SeededBug.SEAL_CONFIRMED_EARLY
          ? CompletableFuture.completedFuture(ByteString.EMPTY)
          : seals.onConfirm(request);
    }
    if (!method.equals(ErasureCoordinator.REQUEST_METHOD)) {
      throw new IllegalArgumentException("no node answers " + method + " here");
    }
    try {
      return CompletableFuture.completedFuture(erasure.onRequest(request));
    } catch (HandoverException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<LogHistory> dropHistory() {
    CompletableFuture<LogHistory> dropped = new CompletableFuture<>();
    boolean fails = world.journal().strikes(Fault.HISTORY_STAYS, 100);
    world
        .loop()
        .after(
            dice.between(MILLISECOND, 200 * MILLISECOND),
            life,
            () -> {
              if (fails) {
                dropped.completeExceptionally(new StoreException("history stays"));
              } else {
                dropped.complete(node.dropHistory());
              }
            });
    return dropped;
  }

  /** Takes no more requests, and looks for nothing that is due. */
  void stop() {
    clocks.stop();
    commit.stop();
    stopDueWork();
    erasure.stop();
  }

  /** The process ends, in the middle of whatever it does. */
  void end() {
    life.end();
    // What is on the stack now may still have its hands on them.
    world.loop().after(0, node.world(), this::close);
  }

  void close() {
    vault.close();
  }

  void stopDueWork() {
    dueWork.stop();
  }

  SimEdge edge() {
    return edge;
  }

  ClusterFacts facts() {
    return machine.facts();
  }

  boolean believesToLead() {
    return life.isAlive() && node.id().equals(leader);
  }

  long believedTerm() {
    return term;
  }

  void startFrom(int entry) {
    nextEntry = entry;
  }

  /** Word of the leader of a term. */
  void learn(PeerId elected, long inTerm) {
    if (inTerm <= term) {
      return;
    }
    term = inTerm;
    leader = elected;
    Role next = node.id().equals(elected) ? Role.LEADER : Role.FOLLOWER;
    if (next == Role.LEADER || role == Role.LEADER) {
      role = next;
      long delay =
          world.journal().strikes(Fault.ROLE_DELAYED, 400)
              ? dice.between(MILLISECOND, 800 * MILLISECOND)
              : 0;
      roleThread.after(delay, () -> machine.role(next, inTerm));
    }
  }

  private void roleChanged(Role now, long inTerm) {
    world.journal().note(() -> node + " is " + now + " in term " + inTerm);
    if (now == Role.LEADER) {
      publisher.start(inTerm);
    } else {
      publisher.stop();
    }
  }

  void whenApplied(LogPosition position, Runnable then) {
    if (position.index() <= facts().appliedIndex()) {
      then.run();
    } else {
      whenApplied.put(position.index(), then);
    }
  }

  /** Applies what is committed, a few entries at a time. */
  void pump() {
    if (pumping || nextEntry >= world.log().size()) {
      return;
    }
    pumping = true;
    long delay = dice.between(20_000L, world.plan().networkNanos());
    if (world.journal().strikes(Fault.APPLY_LAG, 10)) {
      delay += dice.between(50 * MILLISECOND, 1_500 * MILLISECOND);
    }
    world.loop().after(delay, life, this::applySome);
  }

  private void applySome() {
    pumping = false;
    int last = Math.min(world.log().size(), nextEntry + dice.between(1, MOST_ENTRIES_AT_ONCE));
    while (life.isAlive() && nextEntry < last) {
      SimLog.Committed entry = world.log().at(nextEntry++);
      apply(entry.position(), entry.bytes());
    }
    if (life.isAlive()) {
      pump();
    }
  }

  private void apply(LogPosition position, ByteString bytes) {
    try {
      machine.apply(position, Bugs.entryAsApplied(world.bug(), bytes, node));
    } catch (StoreException e) {
      node.crash(false);
      return;
    } catch (RuntimeException e) {
      world.journal().violated("R8", node + " cannot apply " + position + ": " + e);
      return;
    }
    applied();
  }

  private void applied() {
    seals.look();
    world.truth().compare(node, machine.facts(), node.store());
    publisher.wake();
    var done = whenApplied.headMap(facts().appliedIndex(), true);
    List<Runnable> told = List.copyOf(done.values());
    done.clear();
    told.forEach(Runnable::run);
  }

  void applyUncommitted(LogPosition position, ByteString bytes) {
    if (position.index() > facts().appliedIndex()) {
      machine.apply(position, bytes);
      nextEntry = Math.max(nextEntry, world.log().countUpTo(position.index()));
    }
  }

  void checkpoint(Path directory) {
    machine.checkpoint(directory);
  }

  void restore(Path directory) {
    machine.restore(directory);
    nextEntry = Bugs.entryAfterSnapshot(world.bug(), world.log(), facts().appliedIndex());
    applied();
  }

  private final class NodeLog implements ReplicatedLog {
    private final List<Peer> members =
        world.plan().members().stream()
            .map(member -> new Peer(member, "peer:1", "client:1", true))
            .toList();

    @Override
    public CompletableFuture<LogPosition> propose(ByteString entry) {
      return world.log().propose(node, entry);
    }

    @Override
    public void announceCommit() {
      // The simulated log tells everybody in its own time, which is any time.
    }

    @Override
    public RaftStatus status() {
      return new RaftStatus(
          node.id(), leader, term, world.log().lastIndex(), facts().appliedIndex(), members);
    }
  }

  private final class NodeTime implements Time {
    @Override
    public Instant now() {
      return node.now();
    }

    @Override
    public long nanos() {
      return world.loop().nowNanos();
    }
  }
}
