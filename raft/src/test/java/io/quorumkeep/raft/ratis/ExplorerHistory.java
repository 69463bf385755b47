// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static io.quorumkeep.raft.ratis.ExplorerStep.NODES;
import static java.util.Objects.requireNonNull;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.config.ElectionTimeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * Runs a script on a new cluster of three voters and two spare nodes, and checks the invariants
 * after each step.
 */
final class ExplorerHistory implements AutoCloseable {
  /** Half the default, because a history mostly waits for elections. */
  private static final ElectionTimeouts TIMEOUTS =
      new ElectionTimeouts(Duration.ofMillis(250), Duration.ofMillis(400));

  private static final Duration STEP_LIMIT = Duration.ofMillis(1200);
  private static final int FILE_BYTES = 40 << 10;

  private final ScriptedCluster cluster;
  private final MessageFaults faults;
  private final Set<String> wiped = new HashSet<>();
  private final Set<String> removed = new HashSet<>();
  private final Map<String, CompletableFuture<Void>> stalls = new HashMap<>();
  private String leader = "n1";
  private String same = "n1";
  private int steps;

  /**
   * A history that failed.
   *
   * @param script the steps until then
   */
  record Failure(String message, List<ExplorerStep> script) {
    /** The name of the invariant. */
    String kind() {
      return message.split(":", 2)[0];
    }
  }

  private ExplorerHistory(Path directory) {
    cluster = new ScriptedCluster(directory, 3, NODES.size(), TIMEOUTS);
    faults = new MessageFaults(cluster.files());
  }

  static Optional<Failure> run(Path directory, List<ExplorerStep> script) {
    try (ExplorerHistory history = new ExplorerHistory(directory)) {
      return history.run(script);
    } finally {
      ScriptedCluster.delete(directory);
    }
  }

  private Optional<Failure> run(List<ExplorerStep> script) {
    try {
      cluster.settle(NODES.subList(0, 3));
      cluster.lead(leader);
      cluster.network().apply(faults);
      for (ExplorerStep step : script) {
        steps++;
        take(step);
        check();
      }
      recover();
      return Optional.empty();
    } catch (AssertionError | RuntimeException e) {
      LoggerFactory.getLogger(ExplorerHistory.class)
          .warn("the history of cluster {} failed", cluster.files().clusterId(), e);
      return Optional.of(
          new Failure(
              e instanceof AssertionError ? String.valueOf(e.getMessage()) : e.toString(),
              script.subList(0, steps)));
    }
  }

  private void check() {
    cluster.invariants().assertHold();
    if (!cluster.files().halts().isEmpty()) {
      throw new AssertionError("no node halts: " + cluster.files().halts());
    }
  }

  private void take(ExplorerStep step) {
    leader().ifPresent(node -> leader = node.log().status().self().value());
    String node = Map.of("leader", leader, "same", same).getOrDefault(step.node(), step.node());
    if (ExplorerStep.FAULTS.contains(step.action())) {
      same = node;
    }
    switch (step.action()) {
      case WRITE -> write(step.amount(), 0);
      case FILL -> write(step.amount(), FILE_BYTES);
      case COMMIT -> commit();
      case WAIT -> pass(Duration.ofMillis(100L * step.amount()), () -> false);
      case GROW, DEMOTE, REMOVE -> leader().ifPresent(now -> change(now, step.action(), node));
      case TRANSFER ->
          leader().ifPresent(now -> pass(now.transferLeadership(new PeerId(node), STEP_LIMIT)));
      case SNAPSHOT -> compact(List.of(node), each -> each.snapshot(STEP_LIMIT));
      case PURGE -> compact(NODES, each -> each.dropHistory(STEP_LIMIT));
      case CRASH -> crash(node);
      case KILL -> {
        crash(node);
        cluster.files().forgetState(node);
      }
      case WIPE -> wipe(node);
      case RETURN -> bringBack(node);
      case HEAL ->
          NODES.stream()
              .filter(each -> Files.exists(cluster.files().directory(each)))
              .forEach(this::bringBack);
      case ISOLATE -> cluster.network().isolate(node);
      case DEAFEN -> cluster.network().deafen(node);
      case MUTE -> cluster.network().mute(node);
      case SPLIT -> faults.split(List.of(node, "n" + step.amount()));
      case DROP -> faults.dropAfter(node, step.amount());
      case DELAY -> faults.delay(node);
      case REPEAT -> faults.repeat(node, step.amount());
      case REPLAY -> faults.replay(node, step.amount());
      case STALL ->
          cluster.holdLogUntil(
              node, stalls.computeIfAbsent(node, name -> new CompletableFuture<>()));
      case RESUME -> NODES.forEach(this::resume);
    }
  }

  private Optional<RatisNode> leader() {
    return cluster.leaderAmong(NODES);
  }

  private List<CompletableFuture<LogPosition>> propose(int bytes) {
    return NODES.stream()
        .filter(cluster::leads)
        .map(node -> cluster.propose(cluster.node(node), bytes))
        .toList();
  }

  private void write(int entries, int bytes) {
    for (int i = 0; i < entries; i++) {
      List<CompletableFuture<LogPosition>> writes = propose(bytes);
      pass(Duration.ofMillis(20), () -> writes.stream().allMatch(CompletableFuture::isDone));
    }
  }

  /** Proposes once in each term. */
  private void commit() {
    Map<Long, CompletableFuture<LogPosition>> writes = new HashMap<>();
    pass(
        STEP_LIMIT,
        () -> {
          leader()
              .ifPresent(now ->
                  writes.computeIfAbsent(
                      now.log().status().term(), term -> cluster.propose(now, 0)));
          return writes.values().stream()
              .anyMatch(each -> each.isDone() && !each.isCompletedExceptionally());
        });
  }

  /**
   * As a node's coordinator does, this promotes only a node that has caught up. Two voters remain,
   * so one may lose its disk.
   */
  private void change(RatisNode by, ExplorerStep.Action action, String node) {
    Members before = Members.of(by.log().status().members());
    Set<String> voters = new TreeSet<>(before.voters());
    Set<String> all = new TreeSet<>(before.all());
    if (action != ExplorerStep.Action.GROW) {
      voters.remove(node);
    } else if (all.add(node)) {
      bringBack(node);
    } else if (!cluster.hasNewDisk(node)) {
      voters.add(node);
    }
    if (action == ExplorerStep.Action.REMOVE && all.remove(node)) {
      removed.add(node);
    }
    if (voters.size() >= 2) {
      pass(cluster.requestChange(by, members(voters, all)));
    }
  }

  private static Members members(Collection<String> voters, Collection<String> all) {
    return new Members(
        List.copyOf(voters), all.stream().filter(each -> !voters.contains(each)).toList());
  }

  private void compact(List<String> nodes, Function<RatisNode, CompletableFuture<?>> request) {
    CompletableFuture<?> all =
        CompletableFuture.allOf(
            nodes.stream()
                .filter(cluster.running()::contains)
                .filter(node -> cluster.files().stateMachine(node).applied().index() >= 0)
                .map(cluster::node)
                .map(request)
                .toArray(CompletableFuture<?>[]::new));
    pass(TIMEOUTS.max(), all::isDone);
  }

  private void crash(String node) {
    if (cluster.running().contains(node)) {
      cluster.network().isolate(node);
      resume(node);
      faults.mend(node);
      cluster.crash(node);
    }
  }

  private void wipe(String node) {
    if (cluster.running().contains(node)
        && wiped.stream()
            .filter(other -> !other.equals(node))
            .noneMatch(
                other -> cluster.hasNewDisk(other) && cluster.invariants().mayBeVoter(other))) {
      crash(node);
      ScriptedCluster.delete(cluster.files().directory(node));
      cluster.files().forgetState(node);
      wiped.add(node);
      bringBack(node);
    }
  }

  private void resume(String node) {
    CompletableFuture<Void> stall = stalls.remove(node);
    if (stall != null) {
      cluster.slowDownLog(node);
      stall.complete(null);
    }
  }

  private void bringBack(String node) {
    faults.mend(node);
    cluster.network().mend(node);
    if (!cluster.running().contains(node)) {
      cluster.start(node, /* listsAll= */ wiped.contains(node));
    }
  }

  /**
   * Once the faults end, the cluster must commit, add every node, and have all that it
   * acknowledged.
   */
  private void recover() {
    endFaults();
    NODES.forEach(this::bringBack);
    cluster.network().apply(ScriptedNetwork.Rule.NONE);
    try {
      introduce();
      cluster.write(NODES);
      AtomicReference<CompletableFuture<?>> change =
          new AtomicReference<>(CompletableFuture.completedFuture(null));
      cluster.await(
          "all nodes to be members that may vote",
          () -> {
            check();
            introduce();
            commit();
            if (requireNonNull(change.get()).isDone()) {
              // Each request writes a configuration, and followers learn its commit only later.
              leader()
                  .filter(now -> now.log().status().members().size() < NODES.size())
                  .ifPresent(now ->
                      change.set(
                          cluster.requestChange(
                              now,
                              members(Members.of(now.log().status().members()).voters(), NODES))));
            }
            pass(TIMEOUTS.min(), () -> false);
            return NODES.stream().allMatch(this::isFullMember);
          });
      introduce();
      cluster.assertSafe(NODES);
    } catch (AssertionError e) {
      check();
      throw new AssertionError("recovery after the faults: " + e.getMessage(), e);
    }
  }

  private boolean isFullMember(String node) {
    RaftStatus status = cluster.node(node).log().status();
    return !cluster.hasNewDisk(node)
        && status.leader() != null
        && status.members().size() == NODES.size()
        && cluster.node(node).division().getRaftConf().getPreviousPeers().isEmpty()
        && cluster.node(node).division().getRaftConf().getLogEntryIndex() <= status.commitIndex();
  }

  /**
   * Does an operator's part: a name that was removed is admitted again, and a new disk gets current
   * addresses.
   */
  private void introduce() {
    for (String node : NODES) {
      Collection<String> names = cluster.hasNewDisk(node) || cluster.leads(node) ? NODES : removed;
      cluster.node(node).introduce(names.stream().map(cluster.files()::peer).toList());
    }
  }

  private void pass(CompletableFuture<?> request) {
    pass(STEP_LIMIT, request::isDone);
  }

  /** Lets the cluster run. With faults in place, nothing has to succeed. */
  private void pass(Duration limit, BooleanSupplier done) {
    long deadline = System.nanoTime() + limit.toNanos();
    cluster.await("a step", () -> done.getAsBoolean() || deadline - System.nanoTime() < 0);
  }

  private void endFaults() {
    NODES.forEach(this::resume);
    faults.close();
  }

  @Override
  public void close() {
    endFaults();
    cluster.close();
  }
}
