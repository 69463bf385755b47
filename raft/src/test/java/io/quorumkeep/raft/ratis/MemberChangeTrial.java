// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static io.quorumkeep.raft.ratis.MemberChangeCase.LEADER;

import io.quorumkeep.raft.ratis.MemberChangeCase.Fault;
import io.quorumkeep.raft.ratis.MemberChangeCase.Kind;
import io.quorumkeep.raft.ratis.MemberChangeCase.Step;
import io.quorumkeep.raft.ratis.storage.Configurations;
import io.quorumkeep.raft.testing.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs one {@link MemberChangeCase}. */
final class MemberChangeTrial {
  private final MemberChangeCase plan;
  private final Kind kind;
  private final ScriptedCluster cluster;

  private MemberChangeTrial(MemberChangeCase plan, ScriptedCluster cluster) {
    this.plan = plan;
    this.kind = plan.kind();
    this.cluster = cluster;
  }

  /**
   * Runs cases of one change. Starting a cluster costs more than a case, so after a case that
   * passed, the change is undone, and the next case gets the same cluster with all its history.
   */
  static final class Series implements AutoCloseable {
    /** An election that nobody asked for can come before the step. Then the case starts over. */
    private static final int ATTEMPTS = 5;

    private final Path directory;
    private @Nullable ScriptedCluster shared;
    private int clusters;

    Series(Path directory) {
      this.directory = directory;
    }

    void run(MemberChangeCase plan) {
      boolean isReusable = false;
      try {
        MemberChangeTrial trial = atItsStep(plan);
        trial.survive();
        // A node that has come back has seen the change, and cannot miss it again.
        if (plan.kind().lost().equals(plan.kind().absent())) {
          trial.undo();
          isReusable = true;
        }
      } finally {
        if (!isReusable) {
          close();
        }
      }
    }

    private MemberChangeTrial atItsStep(MemberChangeCase plan) {
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        ScriptedCluster cluster = shared;
        if (cluster == null) {
          clusters++;
          cluster = new ScriptedCluster(files(), plan.kind().members(0).voters().size(), 5);
          shared = cluster;
          new MemberChangeTrial(plan, cluster).form();
        }
        MemberChangeTrial trial = new MemberChangeTrial(plan, cluster);
        if (trial.reachStep()) {
          return trial;
        }
        close();
      }
      throw new AssertionError("the leader changed before the step, " + ATTEMPTS + " times");
    }

    @Override
    public void close() {
      ScriptedCluster cluster = shared;
      shared = null;
      if (cluster != null) {
        cluster.close();
        ScriptedCluster.delete(files());
      }
    }

    /** Each cluster has its own, so that one that failed to start or close fails no other case. */
    private Path files() {
      return directory.resolve("cluster-" + clusters);
    }
  }

  private void form() {
    cluster.settle(kind.members(0).all());
    cluster.lead(LEADER);
    kind.absent().forEach(cluster::crash);
    for (int change = 1; change < plan.change(); change++) {
      complete(change);
    }
  }

  private void survive() {
    cluster.invariants().assertHold();
    hit();
    kind.absent().stream().filter(node -> !kind.lost().contains(node)).forEach(cluster::start);
    endure();
    cluster.invariants().assertHold();
    if (plan.fault() == Fault.CRASH) {
      cluster.start(plan.victim());
    }
    cluster.network().mend(plan.victim());
    cluster.network().apply(ScriptedNetwork.Rule.NONE);
    cluster.changeTo(plan.after());
    cluster.assertSafe(plan.after().all().stream().filter(cluster.running()::contains).toList());
  }

  private void undo() {
    boolean needsLost = !plan.after().all().containsAll(kind.lost());
    if (needsLost) {
      kind.lost().forEach(cluster::start);
    }
    cluster.changeTo(plan.before());
    cluster.settle(plan.before().all().stream().filter(cluster.running()::contains).toList());
    if (needsLost) {
      kind.lost().forEach(cluster::crash);
    }
    if (!plan.before().all().contains(plan.subject())) {
      cluster.wipe(plan.subject());
    }
  }

  private void complete(int change) {
    startNewcomers(change);
    cluster.changeTo(kind.members(change));
    cluster.settle(
        kind.members(change).all().stream().filter(cluster.running()::contains).toList());
  }

  private void startNewcomers(int change) {
    kind.members(change).all().stream()
        .filter(node -> !cluster.running().contains(node) && !kind.absent().contains(node))
        .forEach(cluster::start);
  }

  private boolean reachStep() {
    cluster.lead(LEADER);
    RatisNode leader = cluster.node(LEADER);
    if (plan.step() == Step.SNAPSHOT) {
      compactLog(leader);
    }
    MemberChangeHold hold = new MemberChangeHold(plan, leader.division());
    cluster.network().apply(hold);
    if (kind == Kind.HEAL) {
      cluster.restartEmpty(plan.subject());
    }
    if (plan.step() == Step.DONE) {
      complete(plan.change());
      return hold.isInEffect() || !plan.after().voters().contains(LEADER);
    }
    startNewcomers(plan.change());
    CompletableFuture<?>[] request = {cluster.requestChange(leader, plan.after())};
    cluster.await(
        "the step",
        () -> {
          if (request[0].isCompletedExceptionally()) {
            request[0] = cluster.requestChange(leader, plan.after());
          }
          return hold.isReached() || !hold.isInEffect();
        });
    // An entry behind the held one, which may or may not be acknowledged.
    var unused = cluster.propose(leader, 0);
    return hold.isInEffect();
  }

  /** Afterward a node with an empty log needs a snapshot of several chunks. */
  private void compactLog(RatisNode leader) {
    cluster.files().stateMachine(LEADER).ballast(2L * RatisProperties.CHUNK_BYTES);
    for (int i = 0; i < 3; i++) {
      var unused = cluster.propose(leader, 40 << 10);
    }
    cluster.settle(plan.before().all());
    leader.dropHistory(TestCluster.TIMEOUT).join();
  }

  private void hit() {
    switch (plan.fault()) {
      case CRASH -> cluster.crash(plan.victim());
      case ISOLATION -> cluster.network().isolate(plan.victim());
      case DEAF -> cluster.network().deafen(plan.victim());
      case MUTE -> cluster.network().mute(plan.victim());
      case EMPTY_DISK -> cluster.restartEmpty(plan.victim());
    }
  }

  /**
   * While the fault lasts, a majority of the others must commit. Without one, the fault lasts until
   * the leader has stepped down with its change unfinished, so that an election must follow.
   */
  private void endure() {
    List<String> healthy = new ArrayList<>(cluster.running());
    healthy.remove(plan.victim());
    if (kind == Kind.HEAL && plan.step() != Step.DONE) {
      healthy.remove(plan.subject());
    }
    if (plan.inForce().stream().allMatch(members -> members.hasMajorityIn(healthy))) {
      if (!plan.victim().equals(LEADER)) {
        cluster.network().apply(ScriptedNetwork.Rule.NONE);
      }
      cluster.write(healthy);
    } else if (plan.fault() != Fault.EMPTY_DISK) {
      cluster.await("the leader to step down", () -> !leaderNeedsMore(healthy));
    }
  }

  /** Whether n1 leads, although these nodes are no quorum of its latest configuration. */
  private boolean leaderNeedsMore(List<String> healthy) {
    if (!cluster.leads(LEADER)) {
      return false;
    }
    List<String> heard = plan.victim().equals(LEADER) ? List.of(LEADER) : healthy;
    return kind != Kind.HEAL
        && !Configurations.voters(cluster.node(LEADER).division().getRaftConf())
            .isQuorum(id -> heard.contains(id.value()));
  }
}
