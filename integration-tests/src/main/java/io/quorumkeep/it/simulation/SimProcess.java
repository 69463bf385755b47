// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.IdleScheduler;
import io.quorumkeep.node.Replica;
import io.quorumkeep.node.ReplicaListeners;
import io.quorumkeep.node.StaticRaftNode;
import io.quorumkeep.node.cluster.formation.PreviousClusterSources;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.KeyMaterialWrapper;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.keys.unseal.SealCoordinator;
import io.quorumkeep.node.runtime.time.ReplicaThreads;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.ThreadRole;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.server.setup.ReplicaPorts;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.commit.AuditBacklogLimit;
import io.quorumkeep.node.state.machine.AuditRetention;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.query.history.ScanLimits;
import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.raft.CommittedLog;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicatedLog;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.ReplicatedStateMachine.Role;
import io.quorumkeep.raft.RetainedHistory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** One process of a node: a {@link Replica} on simulated ports, until it crashes. */
final class SimProcess {
  /** How far the clocks of two nodes may be apart and still agree. */
  static final Duration MAX_CLOCK_OFFSET = Duration.ofSeconds(10);

  static final String BATCH_IN_SHORTAGE = "batch while short of CPU";

  private static final long MOST_NANOS_FOR_A_TASK = 50_000;
  private static final int MOST_ENTRIES_AT_ONCE = 8;
  private static final long MILLISECOND = 1_000_000;

  /** So small that rows leave it again. */
  private static final long ROW_CACHE_BYTES = 64 << 10;

  private final SimNode node;
  private final SimEnvironment world;
  private final SeededRandom random;
  private final Scope life = new Scope(this::survives);
  private final Map<ThreadRole, Scheduler> threads = new EnumMap<>(ThreadRole.class);
  private final Scope dueLife = new Scope(this::survives);
  private final EpochKeyring keyring;
  private final Replica replica;
  private final NodeMember member;
  private final SimApiEndpoint edge;
  private final SimPublisher publisher;
  private final SimSerialExecutor roleThread;
  private final NavigableMap<Long, Runnable> whenApplied = new TreeMap<>();
  private @Nullable PeerId leader;
  private long term;
  private Role role = Role.FOLLOWER;
  private int nextEntry;
  private boolean pumping;
  private boolean misjudgesUses;

  SimProcess(SimNode node, SimEnvironment world, SeededRandom random) {
    this.node = node;
    this.world = world;
    this.random = random;
    this.roleThread = newThread(life);
    this.keyring = new EpochKeyring(node.epochStore(), random.split()::fill);
    try {
      this.replica =
          Replica.start(
              ports(),
              settings(),
              new ReplicaListeners(
                  this::batchClosed, this::roleChanged, this::wakePublisher, () -> {}));
    } catch (RuntimeException e) {
      end();
      throw e;
    }
    this.member = (NodeMember) replica.raft();
    this.publisher = new SimPublisher(node, world, random.split(), life, replica);
    this.edge =
        new SimApiEndpoint(
            node, world, replica, new KeyMaterialWrapper(keyring.secrets(), random.split()::fill));
    this.nextEntry = world.log().countUpTo(facts().appliedIndex());
  }

  private ReplicaPorts ports() {
    SeededRandom secrets = node.newEntropy();
    SeededRandom ids = random.split();
    // Ids have dice of their own, so that only material repeats when a seeded bug repeats the
    // others.
    EntropySource entropy =
        bytes -> (bytes.length < EpochSecrets.SECRET_BYTES ? ids : secrets).fill(bytes);
    return new ReplicaPorts(
        NodeMember::new,
        BugInjector.store(world.bug(), node.id().value(), node.store()),
        keyring,
        null,
        label -> true,
        world.safe().sealerOf(node.id().value()),
        List.of(),
        PreviousClusterSources.NONE,
        new NodeThreads(),
        new NodeTime(),
        entropy,
        node.healer());
  }

  private ReplicaSettings settings() {
    SimulationPlan plan = world.plan();
    AuditRetention retention =
        new AuditRetention(AuditRetention.FOREVER.age(), plan.retainedRecords(), this::readUpTo);
    return new ReplicaSettings(
        StaticRaftNode.place(node.id(), new Principal(Simulation.NODES + node.id())),
        Simulation.rules(node.supportedLevel()),
        new ClusterStateMachine.Capacity(plan.cacheCapacity(), ROW_CACHE_BYTES, retention),
        plan.batches(),
        facts -> new AuditBacklogLimit(facts, plan.outboxMaxRecords()),
        ScanLimits.DEFAULT,
        plan.erasesDaily(),
        /* signsRegularly= */ false,
        /* witnessesAtStart= */ 0,
        world.bug() == SeededBug.TIME_NOT_AGREED ? Duration.ofDays(36_500) : MAX_CLOCK_OFFSET);
  }

  private SimSerialExecutor newThread(Scope scope) {
    return new SimSerialExecutor(
        world.loop(), scope, random.split(), MOST_NANOS_FOR_A_TASK, node.cpuQuota());
  }

  private void batchClosed(int commands, long waitNanos) {
    if (commands > 1 && !replica.batching().interval().isZero()) {
      world.journal().count(BATCH_IN_SHORTAGE);
    }
  }

  private void wakePublisher() {
    publisher.wake();
  }

  /** A real thread logs a failed task and goes on. Here, only changed rows excuse the failure. */
  private boolean survives(RuntimeException failure) {
    world.journal().note(() -> "a task of " + node + " fails: " + failure);
    return node.healer().isCorrupt();
  }

  private long readUpTo() {
    return publisher.readUpTo();
  }

  Scope life() {
    return life;
  }

  List<Integer> epochs() {
    return keyring.secrets().epochs();
  }

  /** Answers another node. */
  CompletableFuture<ByteString> answer(PeerId caller, String method, ByteString request) {
    if (world.bug() == SeededBug.SEAL_CONFIRMED_EARLY
        && method.equals(SealCoordinator.CONFIRM_METHOD)) {
      return CompletableFuture.completedFuture(ByteString.EMPTY);
    }
    if (world.bug() == SeededBug.FINGERPRINT_ECHOED && method.equals("CompareFingerprint")) {
      return CompletableFuture.completedFuture(request);
    }
    return Objects.requireNonNull(member.handlers.get(method)).handle(caller, request);
  }

  private CompletableFuture<RetainedHistory> dropHistoryLater() {
    CompletableFuture<Void> due = new CompletableFuture<>();
    boolean fails = world.journal().strikes(Fault.HISTORY_STAYS, 100);
    long delay = random.between(MILLISECOND, 200 * MILLISECOND);
    world.loop().after(delay, life, () -> due.complete(null));
    return due.thenCompose(now ->
        fails
            ? CompletableFuture.failedFuture(new StoreException("history stays"))
            : node.dropHistory());
  }

  /** Takes no more requests, and looks for nothing that is due. */
  void stop() {
    replica.stop();
  }

  /** The process ends, in the middle of whatever it does. */
  void end() {
    life.end();
    dueLife.end();
    // What is on the stack now may still have its hands on them.
    world.loop().after(0, node.world(), this::close);
  }

  void close() {
    keyring.close();
  }

  void misjudgeUses() {
    misjudgesUses = true;
  }

  void stopDueWork() {
    dueLife.end();
  }

  boolean isSealed() {
    return replica.materials().isSealed();
  }

  SimApiEndpoint edge() {
    return edge;
  }

  ClusterFacts facts() {
    return replica.stateMachine().facts();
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
              ? random.between(MILLISECOND, 800 * MILLISECOND)
              : 0;
      roleThread.after(delay, () -> member.machine.role(next, inTerm));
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
    long delay = node.lagNanos() + random.between(20_000L, world.plan().networkNanos());
    if (world.journal().strikes(Fault.APPLY_LAG, 10)) {
      delay += random.between(50 * MILLISECOND, 1_500 * MILLISECOND);
    }
    world.loop().after(delay, life, this::applySome);
  }

  private void applySome() {
    pumping = false;
    int last = Math.min(world.log().size(), nextEntry + random.between(1, MOST_ENTRIES_AT_ONCE));
    while (life.isAlive() && nextEntry < last) {
      SimLog.Committed entry = world.log().at(nextEntry++);
      apply(
          entry.position(),
          misjudgesUses ? BugInjector.withUsesByAdmin(entry.bytes()) : entry.bytes());
    }
    if (life.isAlive()) {
      pump();
    }
  }

  private void apply(LogPosition position, ByteString bytes) {
    try {
      member.machine.apply(
          position, BugInjector.entryAsApplied(world.bug(), bytes, node, keyring.secrets()));
    } catch (StoreException e) {
      node.crash(false);
      return;
    } catch (RuntimeException e) {
      node.healer().halt("applying " + position, e);
      return;
    }
    applied();
  }

  private void applied() {
    node.healer().applied(facts().appliedIndex());
    if (!node.healer().isCorrupt()) {
      world.truth().compare(node, facts(), node.store());
    }
    var done = whenApplied.headMap(facts().appliedIndex(), true);
    List<Runnable> told = List.copyOf(done.values());
    done.clear();
    told.forEach(Runnable::run);
  }

  void applyUncommitted(LogPosition position, ByteString bytes) {
    if (position.index() > facts().appliedIndex()) {
      member.machine.apply(position, bytes);
      nextEntry = Math.max(nextEntry, world.log().countUpTo(position.index()));
    }
  }

  /** Completes if the checkpoint may be kept. */
  CompletableFuture<Void> checkpoint(Path directory) {
    if (world.bug() == SeededBug.SNAPSHOT_NOT_CHECKED) {
      node.store().checkpoint(directory);
      return CompletableFuture.completedFuture(null);
    }
    try {
      return member.machine.mayCheckpoint()
          ? member.machine.confirmCheckpoint(member.machine.checkpoint(directory))
          : CompletableFuture.failedFuture(new IllegalStateException("unconfirmed"));
    } catch (RuntimeException e) {
      node.healer().halt("taking a snapshot", e);
      return CompletableFuture.failedFuture(e);
    }
  }

  void restore(Path directory) {
    member.machine.restore(directory);
    nextEntry = BugInjector.entryAfterSnapshot(world.bug(), world.log(), facts().appliedIndex());
    applied();
  }

  private final class NodeThreads implements ReplicaThreads {
    @Override
    public Scheduler of(ThreadRole job) {
      return threads.computeIfAbsent(
          job,
          first ->
              switch (job) {
                case MEMBERS -> new IdleScheduler();
                case ROW_SCRUB ->
                    world.bug() == SeededBug.ROWS_NOT_SCRUBBED
                        ? new IdleScheduler()
                        : newThread(life);
                case FORMATION -> new AfterBootstrap();
                case DUE_WORK -> newThread(dueLife);
                default -> newThread(life);
              });
    }

    @Override
    public long throttledPeriods() {
      return node.cpuQuota().throttledPeriods(world.loop().nowNanos());
    }

    @Override
    public void end(ThreadRole job) {
      throw new UnsupportedOperationException("a simulated process ends with a crash");
    }
  }

  /**
   * Forming a cluster blocks its thread. So the log begins with a bootstrap, and this waits for it.
   */
  private final class AfterBootstrap implements Scheduler {
    private final SimSerialExecutor thread = newThread(life);

    @Override
    public void execute(Runnable task) {
      after(Duration.ZERO, task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
      thread.after(delay, () -> whenApplied(world.log().at(0).position(), task));
    }
  }

  private final class NodeMember extends StaticRaftNode {
    private final ReplicatedStateMachine machine;
    private final Map<String, PeerChannel.Handler> handlers;

    NodeMember(ReplicatedStateMachine machine, Map<String, PeerChannel.Handler> handlers) {
      super(new NodeLog(), world.peers().of(node.id(), life));
      this.machine = machine;
      this.handlers = handlers;
    }

    @Override
    public CompletableFuture<Void> transferLeadership(@Nullable PeerId to, Duration timeout) {
      if (world.bug() != SeededBug.USELESS_LEADER_STAYS) {
        world.log().handOver(node);
      }
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<RetainedHistory> dropHistory(Duration timeout) {
      return dropHistoryLater();
    }
  }

  private final class NodeLog implements ReplicatedLog, CommittedLog {
    private final List<Peer> members =
        world.plan().members().stream()
            .map(id -> new Peer(id, "peer:1", "client:1", true))
            .toList();

    @Override
    public CompletableFuture<LogPosition> propose(ByteString entry) {
      return world.log().propose(node, entry);
    }

    @Override
    public boolean scan(long after, long last, BiPredicate<LogPosition, ByteString> visitor) {
      if (after < node.oldestCheckpoint()) {
        return false;
      }
      world.log().scan(after, last, visitor);
      return true;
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

  private final class NodeTime implements TimeSource {
    @Override
    public Instant now() {
      return node.now();
    }

    @Override
    public long nanos() {
      return world.loop().nowNanos();
    }

    @Override
    public Duration skipped() {
      return world.calendar().leapt();
    }
  }
}
