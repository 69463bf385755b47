// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.fault.RaftFiles;
import io.quorumkeep.it.fault.Tripwire;
import io.quorumkeep.it.storm.AimSchedule.Aim;
import io.quorumkeep.it.storm.AimSchedule.Procedure;
import io.quorumkeep.it.storm.AimSchedule.Round;
import io.quorumkeep.v1.ErasurePhase;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Has the cluster go through a procedure, and injects a fault at each moment that is aimed at. */
final class AimedRounds {
  /** The proxies hold the moment, so this only decides how long it takes to notice. */
  private static final Duration POLL = Duration.ofMillis(40);

  private final Queue<Aim> hits = new ConcurrentLinkedQueue<>();
  private final StormCluster cluster;
  private final ReplicaDamage damage;
  private final Nemesis nemesis;
  private final Consumer<String> log;
  private boolean hasWaited;
  private volatile boolean hasSeen;

  AimedRounds(StormCluster cluster, ReplicaDamage damage, Nemesis nemesis, Consumer<String> log) {
    this.cluster = cluster;
    this.damage = damage;
    this.nemesis = nemesis;
    this.log = log;
  }

  /** The faults that began while their moment was held, and took effect. */
  List<Aim> hits() {
    return List.copyOf(hits);
  }

  /** Whether moments were waited for and none came, as when the nodes' files have changed. */
  boolean isBlind() {
    return hasWaited && !hasSeen;
  }

  /** Returns when the procedure has ended, and all faults have been lifted. */
  void run(Round round) {
    Random random = new Random(round.seed());
    NodeProcess drawn = Nemesis.pick(nemesis.candidates(), random);
    Procedure procedure = round.procedure();
    boolean keepsReplica = procedure == Procedure.RAISE || procedure == Procedure.ERASURE;
    NodeProcess member = keepsReplica ? drawn : damage.target(drawn);
    NodeProcess arriving = procedure == Procedure.HEAL ? member : new MemberChange(cluster).spare();
    AtomicBoolean isOver = new AtomicBoolean();
    List<Runnable> tasks = new ArrayList<>();
    for (Aim aim : round.aims()) {
      NodeProcess subject = keepsReplica || aim.moment() == Moment.REMOVAL ? member : arriving;
      tasks.add(arm(aim, subject, isOver));
      hasWaited = true;
    }
    tasks.add(() -> {
      try {
        perform(procedure, member, random);
      } finally {
        isOver.set(true);
      }
    });
    nemesis.runAll(tasks);
  }

  private Runnable arm(Aim aim, NodeProcess subject, AtomicBoolean isOver) {
    Random random = new Random(aim.seed());
    List<NodeProcess> nodes = cluster.local().nodes();
    Sign sign = Sign.of(aim.moment(), subject, nodes, random);
    String moment = aim.moment() + " (" + sign.step() + ")";
    Tripwire tripwire = new Tripwire(cluster.network(), nodes, sign.isShownBy());
    return () -> {
      try (tripwire) {
        Optional<NodeProcess> seen = tripwire.poll();
        while (seen.isEmpty() && !isOver.get()) {
          Await.pause(POLL);
          seen = tripwire.poll();
        }
        if (seen.isEmpty()) {
          log.accept(moment + " did not occur");
          return;
        }
        hasSeen = true;
        log.accept(moment + " seen on " + seen.get());
        Nemesis.Span span = new Nemesis.Span(aim.duration(), tripwire::close);
        if (nemesis.run(aim.fault(), target(subject, random), span, random)) {
          hits.add(aim);
        }
      }
    };
  }

  /** The leader and the subject of the moment are twice as likely as the other members. */
  private NodeProcess target(NodeProcess subject, Random random) {
    List<NodeProcess> candidates = new ArrayList<>(cluster.members());
    RaftFiles.lastElected(cluster.members()).ifPresent(candidates::add);
    candidates.add(subject);
    return Nemesis.pick(candidates, random);
  }

  private void perform(Procedure procedure, NodeProcess member, Random random) {
    switch (procedure) {
      case RAISE -> raise();
      case ERASURE -> erase();
      case EXCHANGE, EXCHANGE_WITH_SNAPSHOT ->
          nemesis.run(Fault.MEMBER_CHANGE, member, Nemesis.Span.NONE, random);
      case HEAL -> {
        if (nemesis.run(Fault.CHANGED_ROWS, member, Nemesis.Span.NONE, random)) {
          damage.awaitHeal(member);
        }
      }
    }
  }

  private void raise() {
    int level = cluster.status().getFeatureLevel() + 1;
    log.accept("raising the feature level to " + level);
    RaiseFeatureLevelRequest raise = RaiseFeatureLevelRequest.newBuilder().setLevel(level).build();
    cluster.change(admin -> admin.raiseFeatureLevel(raise));
    if (cluster.status().getFeatureLevel() != level) {
      throw new IllegalStateException("the acknowledged raise to level " + level + " was lost");
    }
  }

  private void erase() {
    log.accept("starting an erasure");
    FinalizeDestructionRequest start =
        FinalizeDestructionRequest.newBuilder().setReason("storm").build();
    cluster.change(admin -> admin.finalizeDestruction(start));
    cluster.await("the erasure is complete", () -> phase() == ErasurePhase.ERASURE_PHASE_IDLE);
  }

  private ErasurePhase phase() {
    return cluster
        .retry(client -> client.admin().getErasure(GetErasureRequest.getDefaultInstance()))
        .getErasure()
        .getPhase();
  }
}
