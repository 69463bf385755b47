// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.RetainedHistory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node: a disk and a clock that last, and a process that does not. */
final class SimNode {
  private static final long MILLISECOND = 1_000_000;
  private static final int CHECKPOINTS_KEPT = 3;

  private final SimEnvironment world;
  private final SeededRandom random;
  private final PeerId id;
  private final Scope outside = new Scope();
  private final SimCpuQuota cpuQuota = new SimCpuQuota();
  private final SimHealer healer;
  private final SimEpochStore epochStore;
  private final long entropySeed;
  private final Deque<Checkpoint> kept = new ArrayDeque<>();
  private InMemoryKeyValueStore store;
  private long clockOffsetSeconds;
  private long lagNanos;
  private int checkpoints;
  private int supportedLevel;
  private SimProcess process;

  /** A checkpoint on the disk. */
  private record Checkpoint(Path directory, long index) {}

  SimNode(int number, SimEnvironment world, SeededRandom random, byte[] firstSecret) {
    this.world = world;
    this.random = random;
    this.id = new PeerId("n" + number);
    this.healer = new SimHealer(this, world);
    this.store = new InMemoryKeyValueStore(world.disk());
    this.epochStore =
        new SimEpochStore(this, world.journal(), random.split(), world.bug(), firstSecret);
    if (number == 1) {
      epochStore.mayLackFirstSecret();
    }
    this.supportedLevel = world.plan().firstLevel();
    this.entropySeed = random.any();
    this.process = new SimProcess(this, world, random.split());
    world.log().greet(this);
  }

  PeerId id() {
    return id;
  }

  InMemoryKeyValueStore store() {
    return store;
  }

  SimCpuQuota cpuQuota() {
    return cpuQuota;
  }

  SimHealer healer() {
    return healer;
  }

  SimEpochStore epochStore() {
    return epochStore;
  }

  /** Whether its process lacks a secret. */
  boolean isSealed() {
    return process.isSealed();
  }

  /** The epochs whose secrets its process has, or none while it is down. */
  Set<Integer> epochsInMemory() {
    return isUp() ? Set.copyOf(process.epochs()) : Set.of();
  }

  /** The scope of what happens outside of any process. */
  Scope world() {
    return outside;
  }

  Scope life() {
    return process.life();
  }

  boolean isUp() {
    return process.life().isAlive();
  }

  boolean canVote() {
    return isUp() && !healer.isRejoining();
  }

  boolean believesToLead() {
    return process.believesToLead();
  }

  long believedTerm() {
    return process.believedTerm();
  }

  void learn(PeerId leader, long term) {
    process.learn(leader, term);
  }

  void misjudgeUses() {
    process.misjudgeUses();
  }

  void pump() {
    if (isUp()) {
      process.pump();
    }
  }

  void whenApplied(LogPosition position, Runnable then) {
    process.whenApplied(position, then);
  }

  void applyUncommitted(LogPosition position, ByteString bytes) {
    process.applyUncommitted(position, bytes);
  }

  /** Answers another node. */
  CompletableFuture<ByteString> answer(PeerId caller, String method, ByteString request) {
    return process.answer(caller, method, request);
  }

  SimApiEndpoint edge() {
    return process.edge();
  }

  void send(SimRequest.Attempt attempt, Consumer<SimResponse> answered) {
    process.edge().send(attempt, answered);
  }

  /** A fingerprint of the material of a version as this node opens it; null if it does not. */
  @Nullable String open(Key key, KeyVersion version, WrappedMaterial material) {
    return process.edge().open(key, version, material);
  }

  /** What this node has applied, as it says itself. */
  ClusterFacts facts() {
    return process.facts();
  }

  Instant now() {
    return world.calendar().now().plusSeconds(clockOffsetSeconds);
  }

  /** Sets the clock off by so much from the true time. */
  void setClock(long offsetSeconds) {
    clockOffsetSeconds = offsetSeconds;
  }

  /** From now on, the node waits so long before it applies committed entries. */
  void setLag(Duration lag) {
    lagNanos = lag.toNanos();
  }

  long lagNanos() {
    return lagNanos;
  }

  SeededRandom newEntropy() {
    return world.bug() == SeededBug.ENTROPY_REPEATS
        ? new SeededRandom(entropySeed)
        : random.split();
  }

  /** Fails if the state is not confirmed. */
  CompletableFuture<Void> checkpoint() {
    Path directory = Path.of("/" + id + "/" + checkpoints++);
    Checkpoint taken = new Checkpoint(directory, facts().appliedIndex());
    return process.checkpoint(directory).thenRun(() -> publish(taken));
  }

  private void publish(Checkpoint taken) {
    if (healer.isCorrupt()) {
      try (KeyValueStore.View rows =
          new InMemoryKeyValueStore(world.disk()).view(taken.directory())) {
        world.truth().compare(this, new StateReader(rows).cluster(), rows);
        RowDigest.verify(rows, "a snapshot that " + id + " keeps");
      } catch (ReplicaFaultException e) {
        world.journal().violated("R8", e.toString());
      }
    }
    if (kept.isEmpty() || kept.getLast().index() <= taken.index()) {
      kept.add(taken);
      keep(CHECKPOINTS_KEPT);
    }
  }

  private void keep(int newest) {
    while (kept.size() > newest) {
      world.disk().remove(kept.remove().directory());
    }
  }

  /** Takes a checkpoint, and gives up all others. */
  CompletableFuture<RetainedHistory> dropHistory() {
    long index = facts().appliedIndex();
    RetainedHistory retained = new RetainedHistory(index, index + 1);
    return world.bug() == SeededBug.ATTESTED_WITH_OLD_SNAPSHOTS
        ? CompletableFuture.completedFuture(retained)
        : checkpoint().thenRun(() -> keep(1)).thenApply(done -> retained);
  }

  /** The index of the oldest checkpoint; the greatest index if there is none. */
  long oldestCheckpoint() {
    Checkpoint oldest = kept.peekFirst();
    return oldest == null ? Long.MAX_VALUE : oldest.index();
  }

  /** Takes the checkpoint of another node if that is ahead. Whether it was. */
  boolean install(SimNode other) {
    Checkpoint theirs = other.kept.peekLast();
    if (theirs == null || theirs.index() <= facts().appliedIndex()) {
      return false;
    }
    world.journal().note(() -> id + " installs a snapshot of " + other + " at " + theirs.index());
    process.restore(theirs.directory());
    return true;
  }

  /** The process ends now. The store keeps all, or loses what was not forced to disk. */
  void crash(boolean losesUnforced) {
    int unforced = store.unflushedCommits();
    crashKeeping(losesUnforced ? random.below(unforced + 1) : unforced);
  }

  /** The process ends now, and the store keeps so many of the commits that were not forced. */
  void crashKeeping(int commits) {
    long believed = facts().appliedIndex();
    process.end();
    store.crash(commits);
    world.journal().note(() -> id + " crashed");
    startLater(believed, random.between(5 * MILLISECOND, 1_500 * MILLISECOND));
  }

  /** The process ends, and stays down until the node is healed. */
  void fence() {
    process.end();
  }

  /** Discards the store and the checkpoints, keeps the epoch file, and rejoins. */
  void startEmpty(List<SimNode> others) {
    store = new InMemoryKeyValueStore(world.disk());
    keep(0);
    start(-1);
    // The log is complete only until an erasure purges it.
    if (world.truth().state().erasure().epoch() > EpochSecrets.FIRST || random.chance(700)) {
      others.forEach(this::install);
    }
  }

  /** The process stops taking requests, and ends a little later. */
  void restart() {
    SimProcess stopping = process;
    stopping.stop();
    world
        .loop()
        .after(random.between(MILLISECOND, 20 * MILLISECOND), stopping.life(), () -> crash(false));
  }

  /** The epoch file is not encrypted here, so this is a write that may fail, and a restart. */
  void restartWithNewSeal() {
    try (EpochSecrets secrets = epochStore.load()) {
      if (isUp()) {
        epochStore.rotateRootKey(secrets);
      }
    } catch (EpochFileException e) {
      world.journal().note(() -> id + " keeps its old seal: " + e.getMessage());
    }
    if (isUp()) {
      restart();
    }
  }

  /** The highest feature level of the build that is installed. */
  int supportedLevel() {
    return supportedLevel;
  }

  void upgrade() {
    world.journal().note(() -> id + " is upgraded");
    supportedLevel = OperationRegistry.all().highestLevel();
    if (isUp()) {
      restart();
    }
  }

  private void startLater(long believedIndex, long delayNanos) {
    world.loop().after(delayNanos, outside, () -> start(believedIndex));
  }

  private void start(long believedIndex) {
    BugInjector.beforeStart(world.bug(), store);
    try {
      process = new SimProcess(this, world, random.split());
    } catch (RuntimeException e) {
      healer.halt("starting", e);
      return;
    }
    BugInjector.afterRestart(world.bug(), process);
    process.startFrom(
        BugInjector.firstEntry(world.bug(), world.log(), facts().appliedIndex(), believedIndex));
    world.log().greet(this);
    pump();
  }

  /** The run is over. */
  void close() {
    process.close();
  }

  @Override
  public String toString() {
    return id.toString();
  }
}
