// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static io.quorumkeep.it.simulation.ScriptRequests.KEY;
import static io.quorumkeep.it.simulation.ScriptRequests.OTHER;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.v1.GrantConditions;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Scripts in which processes, the log, clocks, the network and the topic fail. */
final class FaultScripts {
  private FaultScripts() {}

  /** Deposes a leader that has an entry in its log that no quorum has. */
  static void lostEntry(AimedRun run) {
    run.begin(run.cluster().leader(), run.requests().retrieve(KEY), AimedRun.TIMEOUT);
    run.clock().await("an uncommitted entry", run.world().log()::hasUncommittedEntries);
    run.world().log().depose(0);
    run.useKey(3);
  }

  /** Callers give up before the leader has applied their entries, so it must say what it knows. */
  static void shortTimeouts(AimedRun run) {
    ScriptRequests requests = run.requests();
    for (int i = 0; i < 50; i++) {
      SimNode leader = run.cluster().leader();
      // A request starts the timer that looks for late ones. The next comes just before it fires.
      run.allowed(requests.retrieve(KEY));
      run.clock().pass(run.random().between(20, 45));
      run.cluster()
          .whileLagging(
              List.of(leader),
              60,
              () -> {
                run.begin(leader, requests.retrieve(KEY), Duration.ofMillis(1));
                run.clock().pass(200);
              });
    }
  }

  /** After a node has restarted, the log repeats batches that it sent before. */
  static void repeatedBatches(AimedRun run) {
    SimNode node = run.cluster().follower();
    for (int i = 0; i < 25; i++) {
      run.allowed(node, run.requests().retrieve(KEY));
    }
    run.cluster().restart(node);
    for (int i = 0; i < 15; i++) {
      run.world().journal().arm(Fault.BATCHES_AGAIN);
      run.useKey(1);
    }
  }

  /** Restarts a node that has counted uses, both in rows and only in memory, and goes on using. */
  static void restart(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    SimNode node = cluster.follower();
    SimRequest grant =
        requests.grantEncryption("daily", GrantConditions.newBuilder().setUsesPerDay(1));
    run.allowed(grant);
    run.allowed(requests.encrypt(""));
    run.useKey(50);
    cluster.restart(node);
    run.resend(node, grant);
    run.refused(requests.encrypt(""), RejectionReason.PERMISSION_DENIED);
    run.useKey(50);
  }

  /** A node loses all writes that it has not forced to disk. */
  static void powerCut(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    SimNode node = cluster.follower();
    cluster.checkpoint(node);
    run.useKey(3);
    cluster.catchUp();
    node.crashKeeping(0);
    run.allowed(node, run.requests().retrieve(KEY));
  }

  /** Two processes of one node each make a key first thing. */
  static void keysAfterRestarts(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    SimNode node = cluster.follower();
    for (KeyName key : List.of(OTHER, ScriptRequests.named("third"))) {
      cluster.restart(node);
      run.allowed(node, requests.create(key));
      run.allowed(requests.retrieve(key));
    }
  }

  /** A node that lags installs a snapshot, and then needs the entries after it. */
  static void snapshot(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    ScriptRequests requests = run.requests();
    SimNode slow = cluster.follower();
    cluster.whileLagging(
        List.of(slow),
        4_000,
        () -> {
          run.allowed(requests.create(OTHER));
          cluster.checkpoint(cluster.leader());
          run.allowed(requests.rotate(OTHER));
          inject(run, Fault.SNAPSHOT_INSTALLED, slow);
        });
    run.allowed(requests.retrieve(OTHER));
  }

  /** The clock of the leader is an hour ahead. */
  static void wrongClock(AimedRun run) {
    SimNode leader = run.cluster().leader();
    leader.setClock(3_600);
    run.useKey(1);
    leader.setClock(0);
  }

  /** The leader's entries get nowhere, and only the leader can end that. */
  static void stalledLeader(AimedRun run) {
    inject(run, Fault.LEADER_STALLS, run.cluster().leader());
    run.useKey(1);
  }

  /** One node began with the secret of another cluster. Every node must release the same key. */
  static void leftOverSecret(AimedRun run) {
    for (SimNode node : run.cluster().nodes()) {
      run.allowed(node, run.requests().retrieve(KEY));
    }
  }

  /** The topic loses acknowledgments, and writes records after it has reported a failure. */
  static void uncertainTopic(AimedRun run) {
    for (int i = 0; i < 4; i++) {
      for (Fault fault : List.of(Fault.TOPIC_ACK_LOST, Fault.TOPIC_LATE_WRITE)) {
        run.cluster().awaitPublished();
        run.world().journal().arm(fault);
        run.useKey(1);
        run.clock().pass(300);
        run.useKey(1);
      }
    }
  }

  /** Nodes delete old records while the topic is down, and a new leader must publish the rest. */
  static void topicOutage(AimedRun run) {
    StateReader state = run.world().truth().state();
    run.clock().awaitProgress("the cursor", () -> state.cluster().publishedSequence() > 0);
    run.clock().require(run.world().topic().refuse(Duration.ofSeconds(5).toNanos()), "an outage");
    run.world().journal().injected(Fault.TOPIC_REFUSES);
    SimNode next = run.cluster().follower();
    run.clock()
        .repeatUntil(
            "deleted records",
            () -> AuditRows.firstSequence(next.store()) != 1,
            () -> run.useKey(1));
    run.world().log().elect(next);
  }

  /** Sends bursts to throttled nodes, until one of them paces its batches. */
  static void cpuShortage(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    inject(run, Fault.CPU_THROTTLED, cluster.leader());
    SimNode leader = cluster.leader();
    leader.cpuQuota().throttle(run.world().loop().nowNanos(), 600);
    run.clock()
        .repeatUntilEvents(
            () -> {
              for (int i = 0; i < 3; i++) {
                run.begin(leader, run.requests().retrieve(KEY), AimedRun.TIMEOUT);
              }
              run.clock().pass(run.random().between(10, 90));
            },
            SimProcess.BATCH_IN_SHORTAGE);
  }

  /** Lets each fault of a message or a write strike once, and then those of a whole node. */
  static void remainingFaults(AimedRun run) {
    ScriptCluster cluster = run.cluster();
    Set<Fault> armed = EnumSet.complementOf(EnumSet.of(Fault.EPOCH_FILE_LEFT_OVER));
    FaultInjector.KINDS.forEach(armed::remove);
    CorruptionInjector.KINDS.forEach(armed::remove);
    armed.forEach(run.world().journal()::arm);
    SimClient client =
        new SimClient("c1", run.world(), run.workload(), cluster.nodes(), run.random().split());
    client.goOn();
    run.clock().awaitProgress("the client", client::isFinished);
    run.allowed(run.requests().erase());
    for (Fault fault : armed) {
      run.clock()
          .repeatUntil(
              fault.name(),
              () -> !run.world().journal().isArmed(fault),
              () -> {
                run.world().log().elect();
                run.useKey(1);
                run.clock().pass(1_000);
              });
    }
    for (Fault fault :
        List.of(
            Fault.LEADER_CHANGE, Fault.CRASH, Fault.RESTART, Fault.DISK_FULL, Fault.CLOCK_JUMP)) {
      cluster.catchUp();
      inject(run, fault, cluster.follower());
      run.useKey(2);
    }
    cluster.nodes().forEach(node -> node.setClock(0));
  }

  private static void inject(AimedRun run, Fault fault, SimNode node) {
    run.clock()
        .repeatUntil(
            fault.name(),
            () -> run.world().journal().injected().containsKey(fault),
            () -> run.cluster().faults().inject(fault, node));
  }
}
