// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.machine.EventReplay;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.MemoryDisk;
import io.quorumkeep.node.state.store.RowKind;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run: a cluster that does what its clients ask while everything goes wrong, is healed, and
 * must then come to rest with every node, the topic and the record of events in agreement.
 */
public final class Simulation {
  static final String CLUSTER = "6f9619ff-8b86-4d01-b42d-00cf4fc964ff";
  static final String NODES = "spiffe://example.org/nodes/";
  static final Principal ADMIN = new Principal("spiffe://example.org/admin");

  private static final long SECOND = 1_000_000_000;
  private static final long LONGEST_RUN_NANOS = 900 * SECOND;
  private static final long TIME_TO_REST_NANOS = 120 * SECOND;
  private static final int MAX_EVENTS = 5_000_000;

  /** So few that use counts get rows, and that crashes come before and after that. */
  private static final long RECENT_USES = 40;

  private final @Nullable Aim aim;
  private final SeededRandom random;
  private final SimulationPlan plan;
  private final EventLoop loop;
  private final FaultInjector faultInjector;
  private final SimulationTrace journal;
  private final ReferenceReplica referenceReplica;
  private final SimEnvironment world;
  private final SimWorkload workload;
  private final SimCredentialClient holder;
  private final RestoreDrill drill;
  private final SimUpgrade upgrade;
  private final CorruptionInjector corruption;
  private final List<SimNode> nodes;
  private final List<SimClient> clients = new ArrayList<>();
  private int events;
  private long nextComparisonNanos;

  /** What the state machines of the current build evaluate by. */
  static ClusterStateMachine.Rules rules(OperationRegistry operations) {
    return rules(operations.highestLevel());
  }

  /** The same for a build that supports only this feature level. */
  static ClusterStateMachine.Rules rules(int featureLevel) {
    return new ClusterStateMachine.Rules(
        new JcaSha256(), OperationRegistry.all(), featureLevel, RECENT_USES);
  }

  /**
   * How a run ended.
   *
   * @param recorded how many audit records there are of each operation, by how it ended, and how
   *     often each method succeeded
   * @param violations of promises; empty if all held
   */
  public record Result(
      long seed,
      long virtualNanos,
      int operations,
      int answers,
      int releases,
      Map<Fault, Integer> faults,
      Map<String, Integer> recorded,
      List<String> violations) {
    public Result {
      faults = Map.copyOf(faults);
      recorded = Map.copyOf(recorded);
      violations = List.copyOf(violations);
    }
  }

  /** Runs one seed; {@code trace} gets every step, the same for the same seed. */
  public static Result run(long seed, @Nullable Consumer<String> trace) {
    return run(seed, null, SeededBug.NONE, trace);
  }

  /** Without an aim, the seed draws the requests and the faults. */
  static Result run(long seed, @Nullable Aim aim, SeededBug bug, @Nullable Consumer<String> trace) {
    Simulation simulation = new Simulation(new SeededRandom(seed), aim, bug, trace);
    try {
      return simulation.run(seed);
    } finally {
      simulation.nodes.forEach(SimNode::close);
    }
  }

  private Simulation(
      SeededRandom random, @Nullable Aim aim, SeededBug bug, @Nullable Consumer<String> trace) {
    this.aim = aim;
    this.random = random;
    byte[] firstSecret = new byte[EpochSecrets.SECRET_BYTES];
    random.fill(firstSecret);
    this.plan = aim == null ? SimulationPlan.draw(random.split()) : aim.plan(random.split());
    this.world = newEnvironment(plan, random, bug, trace);
    this.loop = world.loop();
    this.journal = world.journal();
    this.referenceReplica = world.truth();
    if (aim != null) {
      aim.faultsAtStart().forEach(journal::arm);
    }
    this.nodes = newNodes(world, random, firstSecret);
    this.workload = new SimWorkload(world, random.split());
    for (int i = 1; i <= plan.clients(); i++) {
      clients.add(new SimClient("c" + i, world, workload, nodes, random.split()));
    }
    if (aim == null) {
      clients.add(new SimClient("officer", world, workload, nodes, random.split()).onWatch());
    }
    this.faultInjector = new FaultInjector(world, nodes, random.split());
    this.holder = new SimCredentialClient(world, nodes, random.split());
    this.drill = new RestoreDrill(world, nodes, random.split());
    this.corruption = new CorruptionInjector(world, nodes, random.split());
    this.upgrade = new SimUpgrade(plan, nodes, random.split());
  }

  static SimEnvironment newEnvironment(
      SimulationPlan plan, SeededRandom random, SeededBug bug, @Nullable Consumer<String> trace) {
    EventLoop loop = new EventLoop(random.split());
    SimulationTrace journal = new SimulationTrace(loop, plan.faults(), random.split(), trace);
    SimWallClock calendar = new SimWallClock(loop);
    ReferenceReplica referenceReplica = new ReferenceReplica(journal, calendar, bug);
    InvariantChecker checker = new InvariantChecker(journal, referenceReplica);
    SimRecoveryKeyHolder safe = new SimRecoveryKeyHolder();
    SimLog log = new SimLog(loop, journal, random.split(), referenceReplica, plan, bug);
    SimNetwork peers = new SimNetwork(loop, journal, random.split(), plan.networkNanos());
    SimTopic topic =
        new SimTopic(
            loop, journal, random.split(), referenceReplica, bug != SeededBug.TOPIC_WITHOUT_FENCE);
    journal.note(plan::toString);
    return new SimEnvironment(
        loop,
        calendar,
        journal,
        plan,
        referenceReplica,
        log,
        peers,
        topic,
        checker,
        new MemoryDisk(),
        safe,
        bug);
  }

  static List<SimNode> newNodes(SimEnvironment world, SeededRandom random, byte[] firstSecret) {
    world.log().begin(bootstrap(firstSecret));
    List<SimNode> nodes = new ArrayList<>();
    for (int i = 1; i <= world.plan().nodes(); i++) {
      nodes.add(new SimNode(i, world, random.split(), firstSecret));
    }
    world.log().join(nodes);
    world.peers().join(nodes);
    world.checker().join(nodes);
    return nodes;
  }

  private static ByteString bootstrap(byte[] firstSecret) {
    String fingerprint;
    try (EpochSecrets secrets = new EpochSecrets()) {
      secrets.add(EpochSecrets.FIRST, SecretBytes.takeOwnership(firstSecret.clone()));
      fingerprint = secrets.fingerprint(EpochSecrets.FIRST, CLUSTER);
    }
    Command command =
        new Command(
            new Origin(ADMIN, "bootstrap"),
            new RequestId(0, 0),
            0,
            new CommandBody.Bootstrap(CLUSTER, ADMIN, fingerprint, SimLog.FIRST_TERM));
    return LogCodec.encodeEntry(
        Instant.parse("2026-03-01T12:00:00Z"),
        List.of(LogCodec.encodeBatch(new Batch("n1", 0, 1, List.of(command)))));
  }

  private Result run(long seed) {
    if (aim == null) {
      workAtRandom(seed);
    } else {
      follow(aim);
    }
    if (journal.isClean()) {
      checkTheEnd();
    }
    return new Result(
        seed,
        loop.nowNanos(),
        workload.made(),
        world.checker().answers(),
        world.checker().releases(),
        journal.injected(),
        journal.counts(),
        journal.violations());
  }

  private void workAtRandom(long seed) {
    faultInjector.start();
    corruption.start();
    nodes.forEach(SimNode::pump);
    world.log().watch();
    clients.forEach(SimClient::goOn);
    if (seed % 2 == 0) {
      holder.goOn();
    }
    runUntil(LONGEST_RUN_NANOS, "the work was not done", workload::isExhausted);
    faultInjector.end();
    runUntil(loop.nowNanos() + TIME_TO_REST_NANOS, "the cluster did not come to rest", this::rests);
    corruption.strikeAtRest();
    runUntil(loop.nowNanos() + TIME_TO_REST_NANOS, "an idle node did not heal", this::rests);
  }

  private void follow(Aim aimed) {
    nodes.forEach(SimNode::pump);
    world.log().watch();
    ScriptClock clock = new ScriptClock(world);
    ScriptCluster cluster = new ScriptCluster(world, clock, faultInjector, corruption, drill);
    AimedRun run = new AimedRun(cluster, workload, holder, random.split());
    clock.play(() -> {
      run.setUp();
      aimed.play(run);
    });
    journal.heal();
    runUntil(loop.nowNanos() + TIME_TO_REST_NANOS, "the cluster did not come to rest", this::rests);
  }

  private void runUntil(long deadlineNanos, String otherwise, Condition condition) {
    while (journal.isClean() && !condition.isMet()) {
      if (loop.nowNanos() > deadlineNanos || ++events > MAX_EVENTS || !step()) {
        journal.violated(
            "R6", otherwise + " after " + loop.nowNanos() / SECOND + " s: " + unrest());
      }
      drill.backUpIfDue(workload.made());
      upgrade.upgradeIfDue(workload.made());
    }
  }

  /** What reaches this was meant to stop a process, and nothing here is meant to be stopped so. */
  private boolean step() {
    try {
      return loop.step();
    } catch (RuntimeException e) {
      journal.violated("R8", "thrown: " + e);
      return true;
    }
  }

  @FunctionalInterface
  private interface Condition {
    boolean isMet();
  }

  private boolean rests() {
    return unrest().isEmpty();
  }

  /** What the cluster has not come to the end of; or "". */
  private String unrest() {
    if (!clients.stream().allMatch(SimClient::isFinished)) {
      return "clients wait for answers";
    }
    if (world.topic().size() != referenceReplica.lastSequence()) {
      return "records wait for the topic";
    }
    for (SimNode node : nodes) {
      if (!node.isUp() || node.facts().appliedIndex() != lastCommittedIndex()) {
        return node + " is down or behind";
      }
      if (node.isSealed()) {
        return node + " lacks an epoch secret";
      }
    }
    for (SimNode node : nodes) {
      if (node.healer().isCorrupt() && stillHasChangedRows(node)) {
        return node + " has changed rows";
      }
    }
    ErasureRun erasure = referenceReplica.state().erasure().run();
    if (erasure != null) {
      return "an erasure is " + erasure;
    }
    return referenceReplica.state().dueAt(latest(), null, 1).isEmpty() ? "" : "something is due";
  }

  /** Comparing all rows takes long, so a difference is believed for a simulated second. */
  private boolean stillHasChangedRows(SimNode node) {
    if (loop.nowNanos() >= nextComparisonNanos && !referenceReplica.hasSameRows(node.store())) {
      nextComparisonNanos = loop.nowNanos() + SECOND;
    }
    return loop.nowNanos() < nextComparisonNanos;
  }

  /** By this time everything that is due must have been done. */
  private Instant latest() {
    Instant logTime = referenceReplica.state().cluster().logTime();
    Instant now = world.calendar().now();
    return now.isAfter(logTime) ? now : logTime;
  }

  private long lastCommittedIndex() {
    return world.log().at(world.log().size() - 1).position().index();
  }

  private void checkTheEnd() {
    world.checker().compareState();
    world.checker().checkMaterials(nodes);
    for (SimNode node : nodes) {
      if (!referenceReplica.hasSameRows(node.store())) {
        journal.violated("R8", node + " ends with another state");
      }
    }
    checkEvents(referenceReplica.store());
    checkRowKinds();
    drill.restore(latest());
  }

  /** Each kind of row must say how it grows, so none may be written without a declaration. */
  private void checkRowKinds() {
    referenceReplica
        .store()
        .scan(
            Table.CLUSTER,
            new byte[0],
            (key, value) -> {
              if (RowKind.of(Table.CLUSTER, key) == null) {
                journal.violated(
                    "R8", "RowKind does not declare the rows that begin with " + key[0]);
              }
              return true;
            });
  }

  private void checkEvents(InMemoryKeyValueStore one) {
    try {
      var unused = EventReplay.check(one);
    } catch (CorruptLogException e) {
      journal.violated("R8", "the events do not give the state: " + e.getMessage());
    }
  }
}
