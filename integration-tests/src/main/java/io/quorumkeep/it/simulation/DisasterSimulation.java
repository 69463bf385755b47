// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Message;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.common.Feature;
import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.state.machine.EventReplay;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.v1.SetOffsitePolicyRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One short run under an off-site policy, in which the cluster, the archivers and the bucket fail.
 *
 * <p>What callers were told only grows, and a restore depends only on the archive. So the worst
 * moment to lose all nodes is just before a change to the archive, and a restore there stands for
 * every step since the previous change.
 */
final class DisasterSimulation {
  private static final long MILLISECOND = 1_000_000;
  private static final long TIMEOUT_NANOS = 180_000 * MILLISECOND;

  /** One seed in so many restores before every change; the others before one in so many. */
  private static final int SAMPLING = 16;

  private final long seed;
  private final @Nullable DisasterAim aim;
  private final DisasterBug bug;
  private final SeededRandom random;
  private final byte[] firstSecret = new byte[EpochSecrets.SECRET_BYTES];
  private final SimEnvironment world;
  private final List<SimNode> nodes;
  private final DisasterInvariants invariants;
  private final NavigableMap<String, byte[]> objects = new TreeMap<>();
  private final Scope outside = new Scope();
  private long bucketDownUntil;
  private boolean faulty;
  private boolean hadMishap;

  /** Without an aim, the seed draws the requests and the faults. */
  static Simulation.Result run(
      long seed, @Nullable DisasterAim aim, DisasterBug bug, @Nullable Consumer<String> trace) {
    DisasterSimulation simulation = new DisasterSimulation(seed, aim, bug, trace);
    try {
      return simulation.run();
    } finally {
      simulation.nodes.forEach(SimNode::close);
    }
  }

  private DisasterSimulation(
      long seed, @Nullable DisasterAim aim, DisasterBug bug, @Nullable Consumer<String> trace) {
    this.seed = seed;
    this.aim = aim;
    this.bug = bug;
    this.random = new SeededRandom(seed);
    random.fill(firstSecret);
    SimulationPlan plan =
        aim == null
            ? SimulationPlan.drawShort(random.split())
            : SimulationPlan.drawAimed(random.split(), 0, /* erasesDaily= */ false);
    this.world = Simulation.newEnvironment(plan, random, SeededBug.NONE, trace);
    this.invariants = new DisasterInvariants(world, random.split(), bug);
    // These replace the reference model, which knows no off-site policy.
    world
        .truth()
        .listen(record -> {
          if (record.reason().equals(RejectionReason.NOT_YET_OFF_SITE.name())) {
            invariants.count("refused as not off-site");
          }
          if (new AuditRecordDetails(record).text("damaged").equals("true")) {
            invariants.reportedDamage();
          }
        });
    world.truth().examine(() -> {});
    this.nodes = Simulation.newNodes(world, random, firstSecret);
    nodes.forEach(
        node -> world.safe().configure(node.id().value(), List.of(ArchiveMishaps.FIRST_KEY)));
  }

  private Simulation.Result run() {
    SimAdminClient admin = new SimAdminClient(world, nodes, random.split(), outside);
    DisasterWorkload workload = new DisasterWorkload(admin, invariants);
    try {
      setUp(admin);
      ArchiveMishaps mishaps = new ArchiveMishaps(admin, objects, invariants);
      if (aim == null) {
        work(workload, mishaps);
      } else {
        follow(aim, workload, mishaps);
      }
      check(true);
      EventReplay.checkIndex(world.truth().store());
      if (aim != null || seed % SAMPLING == 1 || (hadMishap && seed % 2 == 0)) {
        recover();
      }
    } catch (RuntimeException e) {
      world.journal().violated("R18", "thrown: " + e);
    }
    SimulationTrace journal = world.journal();
    return new Simulation.Result(
        seed,
        world.loop().nowNanos(),
        workload.requests(),
        workload.responses(),
        invariants.uses(),
        journal.injected(),
        journal.counts(),
        journal.violations());
  }

  private void setUp(SimAdminClient admin) {
    StateReader state = world.truth().state();
    nodes.forEach(SimNode::pump);
    world.log().watch();
    await(
        "the feature level",
        () ->
            nodes.stream()
                .allMatch(node ->
                    node.isUp()
                        && new StateReader(node.store()).features().level()
                            >= Feature.OFFSITE_POLICY.level()));
    await(
        "the recovery keys",
        () ->
            !Feature.RECOVERY_KEY_REPORTS.isEnabledAt(state.features().level())
                || state.offsite().recoveryKeys().members().size() == nodes.size());
    if (aim != null) {
      // A node serves only the log after its oldest checkpoint, and here no fault injector takes
      // one.
      nodes.forEach(node -> await("a checkpoint", () -> hasCheckpoint(node)));
    }
    startArchiver();
    if (aim == null && random.chance(250)) {
      startArchiver();
    }
    await("the first base", () -> state.offsite().confirmedSequence() > 0);
    await(
        "the policy",
        () -> {
          boolean done = bug == DisasterBug.RULE_NOT_ENFORCED || state.offsite().hasPolicy();
          if (!done) {
            var unused =
                admin.call(
                    SetOffsitePolicyRequest.newBuilder().addCopies("archives/main").build(),
                    Message.class);
          }
          return done;
        });
  }

  /** Asks for one if there is none yet. */
  private static boolean hasCheckpoint(SimNode node) {
    if (node.oldestCheckpoint() != Long.MAX_VALUE) {
      return true;
    }
    var unused = node.checkpoint();
    return false;
  }

  private void follow(DisasterAim aimed, DisasterWorkload workload, ArchiveMishaps mishaps) {
    ScriptClock clock = new ScriptClock(world);
    clock.play(() -> new DisasterScripts(this, clock, workload, mishaps).play(aimed));
  }

  void cutOffBucket(int milliseconds) {
    invariants.count("bucket outages");
    bucketDownUntil = world.loop().nowNanos() + milliseconds * MILLISECOND;
  }

  private void work(DisasterWorkload workload, ArchiveMishaps mishaps) {
    faulty = true;
    new FaultInjector(world, nodes, random.split()).start();
    int operations = world.plan().operations();
    int erasure = random.below(operations);
    // An erasure does not wait for an archive that was forgotten, so a run has one or the other.
    boolean forgets = random.chance(300);
    int waiver = random.below(3 * operations);
    int leap = random.below(3 * operations);
    int rootKeys = random.below(3 * operations);
    int provider = random.below(4 * operations);
    int seal = random.below(10 * operations);
    // Both need what a cluster of a lower level does not have.
    boolean hasLevel =
        Feature.RECOVERY_KEY_REPORTS.isEnabledAt(world.truth().state().features().level());
    int damage = hasLevel ? random.below(3 * operations) : -1;
    int replacement = hasLevel && !forgets ? random.below(3 * operations) : -1;
    for (int i = 0; i < operations; i++) {
      workload.next();
      if (i == erasure && forgets) {
        workload.forgetArchive();
      } else if (i == erasure) {
        workload.erase();
      }
      if (i == waiver) {
        workload.waive();
      }
      if (i == damage) {
        mishaps.damage();
      }
      if (i == replacement) {
        mishaps.replaceRecoveryKey();
      }
      if (i == rootKeys) {
        workload.rotateRootKeys();
      }
      if (i == provider) {
        mishaps.replaceSeal();
      }
      if (i == seal) {
        workload.seal();
      }
      hadMishap |= i == damage || i == replacement;
      if (i == leap) {
        world.calendar().leap(Duration.ofDays(31));
      }
      if (random.chance(10)) {
        cutOffBucket(random.between(50, 1_500));
      }
      pass(random.between(1, 100));
      // The status can become wrong without any change to the archive.
      check(hadMishap && i % 4 == 0);
    }
    if (seal >= operations && random.chance(100)) {
      workload.seal();
    }
    pass(random.between(0, 600));
  }

  /** Without faults, the archive must catch up and be repaired, and an erasure must complete. */
  private void recover() {
    StateReader state = world.truth().state();
    faulty = false;
    world.journal().heal();
    nodes.forEach(node -> node.setClock(0));
    // The last node gets its new recovery key within this time.
    pass(1_500);
    await(
        "the archive to catch up",
        () ->
            state.seal().inForce()
                || (!state.offsite().hasUnconfirmedChanges()
                    && state.erasure().run() == null
                    && invariants.isClosedToRemovedKeys(objects)
                    && invariants.isRepaired(archive())));
    check(true);
  }

  private void startArchiver() {
    Scope life = new Scope();
    ObjectStore store =
        new SimObjectStore(objects, "", (path, content) -> write(life, path, content));
    new SimArchiver(new SimAdminClient(world, nodes, random.split(), life), store, bug, aim != null)
        .stepAfter(Duration.ZERO);
  }

  private void write(Scope archiver, String path, byte @Nullable [] content) throws IOException {
    if (!archiver.isAlive() || world.loop().nowNanos() < bucketDownUntil) {
      throw new IOException("the bucket is unreachable");
    }
    boolean fails = faulty && random.chance(40);
    if (!fails || random.chance(500)) {
      check(aim != null || seed % SAMPLING == 0 || random.below(SAMPLING) == 0);
      change(path, content);
    }
    if (fails) {
      invariants.count("failed writes");
      if (random.chance(500)) {
        invariants.count("follower crashes");
        archiver.end();
        world.loop().after(random.between(1, 500) * MILLISECOND, outside, this::startArchiver);
      }
      throw new IOException("the outcome of the write is unknown");
    }
  }

  private void change(String path, byte @Nullable [] content) {
    world.journal().note(() -> (content == null ? "deleted " : "stored ") + path);
    if (content == null) {
      byte[] deleted = objects.remove(path);
      if (bug == DisasterBug.DESTROYED_KEYS_KEPT && deleted != null) {
        objects.put("noncurrent/" + path, deleted);
      }
    } else if (bug != DisasterBug.EPOCH_SECRET_NOT_STORED
        || !SimRecoveryKeyHolder.isSealed(content)
        || path.endsWith(BackupFiles.KEYS)) {
      objects.put(path, content);
    }
  }

  private void check(boolean withRestore) {
    invariants.checkErasure(objects, firstSecret);
    if (withRestore && world.journal().isClean()) {
      invariants.checkRestore(archive());
    }
  }

  private BackupArchive archive() {
    return new BackupArchive(new SimObjectStore(objects, "", this::change));
  }

  private void await(String what, BooleanSupplier done) {
    long deadline = world.loop().nowNanos() + TIMEOUT_NANOS;
    while (world.journal().isClean() && !done.getAsBoolean()) {
      if (world.loop().nowNanos() > deadline) {
        world.journal().violated("R6", "timed out waiting for " + what);
      }
      pass(50);
    }
  }

  private void pass(int milliseconds) {
    Scope pause = new Scope();
    world.loop().after(milliseconds * MILLISECOND, outside, pause::end);
    while (pause.isAlive() && world.journal().isClean()) {
      var unused = world.loop().step();
    }
  }
}
