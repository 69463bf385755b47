// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.fault.FakeWallClocks;
import io.quorumkeep.it.fault.FaultyDisk;
import io.quorumkeep.it.fault.FrozenNode;
import io.quorumkeep.it.fault.PeerNetwork;
import io.quorumkeep.it.fault.PeerNetwork.Flow;
import io.quorumkeep.it.storm.FaultSchedule.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Injects the faults of a round concurrently, and counts those that took effect. Faults in the
 * process or disk of the same node take turns.
 */
final class Nemesis implements AutoCloseable {
  private static final List<Duration> CLOCK_JUMPS =
      List.of(
          Duration.ofSeconds(5), Duration.ofMinutes(1), Duration.ofDays(40), Duration.ofDays(3650));

  /** A member change waits for the cluster several times, and each wait has its own limit. */
  private static final Duration LONGEST_ROUND = StormCluster.RECOVERY_TIMEOUT.multipliedBy(4);

  /**
   * How long a fault lasts.
   *
   * @param onBegin runs as soon as the fault is in place
   */
  record Span(Duration duration, Runnable onBegin) {
    static final Span NONE = new Span(Duration.ZERO, () -> {});

    Span instant() {
      return new Span(Duration.ZERO, onBegin);
    }

    void pass() {
      onBegin.run();
      Await.pause(duration);
    }
  }

  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.factory("nemesis"));
  private final Map<Fault, Integer> injected = new ConcurrentHashMap<>();
  private final StormCluster cluster;
  private final ReplicaDamage damage;
  private final Consumer<String> log;

  Nemesis(StormCluster cluster, ReplicaDamage damage, Consumer<String> log) {
    this.cluster = cluster;
    this.damage = damage;
    this.log = log;
  }

  Map<Fault, Integer> injected() {
    return new TreeMap<>(injected);
  }

  /** Returns when all faults of the round have been lifted. */
  void run(List<Step> round) {
    List<NodeProcess> candidates = candidates();
    List<Runnable> tasks = new ArrayList<>();
    for (Step step : round) {
      Random random = new Random(step.seed());
      NodeProcess drawn = pick(candidates, random);
      // A member with latent damage is also the next to leave, so two sound replicas remain.
      NodeProcess node = step.fault().destroysReplica() ? damage.target(drawn) : drawn;
      tasks.add(() -> {
        Await.pause(step.delay());
        run(step.fault(), node, new Span(step.duration(), () -> {}), random);
      });
    }
    runAll(tasks);
  }

  /** The members at the start of a round. Listed twice, the leader is drawn half of the time. */
  List<NodeProcess> candidates() {
    List<NodeProcess> members = cluster.members();
    String leader = cluster.status().getLeader();
    log.accept("members " + members + ", leader " + leader);
    List<NodeProcess> candidates = new ArrayList<>(members);
    members.stream().filter(node -> node.name().equals(leader)).forEach(candidates::add);
    return candidates;
  }

  /** Runs the tasks of a round concurrently, and supervises the nodes until they have ended. */
  void runAll(List<Runnable> tasks) {
    List<CompletableFuture<Void>> running =
        tasks.stream().map(task -> CompletableFuture.runAsync(task, threads)).toList();
    for (CompletableFuture<Void> task : running) {
      if (!cluster.eventually(LONGEST_ROUND, task::isDone)) {
        throw new IllegalStateException("the faults of the round have not ended");
      }
      task.join();
    }
  }

  /** Injects one fault and lifts it. Returns whether it took effect. */
  boolean run(Fault fault, NodeProcess node, Span span, Random random) {
    String what =
        switch (fault) {
          case POWER_CUT_ALL, LYING_FSYNC, BROKER_KILL -> fault.toString();
          default -> fault + " on " + node;
        };
    log.accept(what);
    boolean tookEffect = inject(fault, node, span, random);
    cluster.noteLiftedFault();
    if (!tookEffect) {
      log.accept(what + " had no effect, and is not counted");
      return false;
    }
    injected.merge(fault, 1, Integer::sum);
    log.accept(what + " ended");
    return true;
  }

  private boolean inject(Fault fault, NodeProcess node, Span span, Random random) {
    return switch (fault) {
      case KILL -> on(node, () -> kill(node, span));
      case PAUSE -> on(node, () -> pause(node, span));
      case FREEZE -> on(node, () -> freeze(node, span));
      case PARTITION -> block(twoWay(node, random), span);
      case ONE_WAY_PARTITION -> block(oneWay(node, random), span);
      case CLOCK_JUMP -> jumpClock(node, span, random);
      case POWER_CUT -> on(node, () -> cutPower(List.of(node), span));
      case POWER_CUT_ALL ->
          onAll(cluster.local().nodes(), () -> cutPower(cluster.members(), span.instant()));
      case FAILING_FSYNC -> on(node, () -> failFsync(node, span, random));
      case HANGING_FSYNC -> on(node, () -> breakDisk(node, FaultyDisk.Mode.FSYNC_HANGS, span));
      case FULL_DISK -> on(node, () -> breakDisk(node, FaultyDisk.Mode.FULL, span));
      case FLIPPED_BIT -> on(node, () -> damage.flipBit(node, random));
      case CHANGED_ROWS -> on(node, () -> damage.changeRows(node));
      case LYING_FSYNC -> onAll(cluster.local().nodes(), () -> loseSyncedWrites(span));
      case MEMBER_CHANGE -> {
        new MemberChange(cluster).exchange(node, random.nextBoolean());
        yield true;
      }
      case BROKER_KILL -> {
        cluster.broker().kill();
        span.pass();
        cluster.broker().start();
        yield true;
      }
    };
  }

  private boolean on(NodeProcess node, BooleanSupplier fault) {
    Supervisor supervisor = cluster.supervisor(node);
    return supervisor.exclusively(() -> supervisor.isEnabled() && fault.getAsBoolean());
  }

  private boolean onAll(List<NodeProcess> nodes, BooleanSupplier fault) {
    if (nodes.isEmpty()) {
      return fault.getAsBoolean();
    }
    return cluster
        .supervisor(nodes.get(0))
        .exclusively(() -> onAll(nodes.subList(1, nodes.size()), fault));
  }

  private boolean kill(NodeProcess node, Span span) {
    boolean wasRunning = cluster.supervisor(node).kill();
    span.pass();
    cluster.supervisor(node).start();
    return wasRunning;
  }

  private static boolean pause(NodeProcess node, Span span) {
    return unlessExited(
        node,
        () -> {
          node.pause();
          span.pass();
          node.resume();
        });
  }

  private static boolean freeze(NodeProcess node, Span span) {
    return unlessExited(
        node,
        () -> {
          FrozenNode frozen = FrozenNode.freeze(node);
          try (frozen) {
            span.pass();
          }
        });
  }

  private static boolean unlessExited(NodeProcess node, Runnable fault) {
    try {
      fault.run();
      return true;
    } catch (IllegalStateException e) {
      if (node.isAlive()) {
        throw e;
      }
      return false;
    }
  }

  /** Isolates the node, or cuts only its link to one peer. */
  private Predicate<Flow> twoWay(NodeProcess node, Random random) {
    List<NodeProcess> peers =
        cluster.members().stream().filter(peer -> !peer.equals(node)).toList();
    List<NodeProcess> lost =
        random.nextBoolean() || peers.isEmpty()
            ? cluster.local().nodes()
            : List.of(pick(peers, random));
    return flow ->
        (flow.from().equals(node) && lost.contains(flow.to()))
            || (flow.to().equals(node) && lost.contains(flow.from()));
  }

  /** Blocks one direction: all bytes, or only requests, as a stateful firewall would. */
  private static Predicate<Flow> oneWay(NodeProcess node, Random random) {
    boolean outbound = random.nextBoolean();
    boolean responsesToo = random.nextBoolean();
    return flow ->
        node.equals(outbound ? flow.from() : flow.to()) && (responsesToo || flow.isRequest());
  }

  private boolean block(Predicate<Flow> flows, Span span) {
    try (PeerNetwork.Partition partition = cluster.network().block(flows)) {
      span.pass();
      return partition.wasHit();
    }
  }

  private boolean jumpClock(NodeProcess node, Span span, Random random) {
    Duration jump = pick(CLOCK_JUMPS, random).multipliedBy(random.nextBoolean() ? 1 : -1);
    log.accept(node + ": clock is off by " + jump.toSeconds() + " s");
    // A node refuses to start while its clock says that its certificates are invalid.
    cluster.supervisor(node).mayFail(true);
    boolean wasRunning = node.isAlive();
    FakeWallClocks.set(node, jump);
    span.pass();
    FakeWallClocks.set(node, Duration.ZERO);
    return wasRunning || node.isAlive();
  }

  private boolean cutPower(List<NodeProcess> nodes, Span span) {
    killAtOnce(nodes);
    nodes.forEach(node -> cluster.disk(node).cutPower());
    span.pass();
    nodes.forEach(node -> cluster.supervisor(node).start());
    return true;
  }

  private void killAtOnce(List<NodeProcess> nodes) {
    nodes.stream()
        .filter(NodeProcess::isAlive)
        .flatMap(node -> ProcessHandle.of(node.pid()).stream())
        .forEach(ProcessHandle::destroyForcibly);
    nodes.forEach(node -> cluster.supervisor(node).kill());
  }

  /** If the node halts, the data that it failed to sync is dropped in half of the cases. */
  private boolean failFsync(NodeProcess node, Span span, Random random) {
    boolean hit = breakDisk(node, FaultyDisk.Mode.FSYNC_FAILS, span);
    if (random.nextBoolean()
        && !node.isAlive()
        && !cluster.unavailable().containsKey(Fault.POWER_CUT)) {
      cluster.disk(node).cutPower();
    }
    return hit;
  }

  private boolean breakDisk(NodeProcess node, FaultyDisk.Mode mode, Span span) {
    if (mode != FaultyDisk.Mode.FSYNC_HANGS) {
      cluster.supervisor(node).mayFail(true);
    }
    try (FaultyDisk fault = FaultyDisk.inject(node, mode)) {
      span.pass();
      return fault.hits() > 0;
    }
  }

  private boolean loseSyncedWrites(Span span) {
    List<NodeProcess> nodes = cluster.members();
    List<FaultyDisk> lying =
        nodes.stream().map(node -> FaultyDisk.inject(node, FaultyDisk.Mode.FSYNC_LIES)).toList();
    span.pass();
    killAtOnce(nodes);
    lying.forEach(FaultyDisk::close);
    return cutPower(nodes, Span.NONE);
  }

  static <T> T pick(List<T> items, Random random) {
    return items.get(random.nextInt(items.size()));
  }

  /** Aborts running faults, so that none starts a process after the cluster is closed. */
  @Override
  public void close() {
    threads.shutdownNow();
    Await.until("all faults have ended", StormCluster.RECOVERY_TIMEOUT, threads::isTerminated);
  }
}
