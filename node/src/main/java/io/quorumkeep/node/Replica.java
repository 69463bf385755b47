// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.api.Api;
import io.quorumkeep.node.api.Computations;
import io.quorumkeep.node.api.DataLimits;
import io.quorumkeep.node.api.Door;
import io.quorumkeep.node.api.KeysInUse;
import io.quorumkeep.node.api.auth.Logins;
import io.quorumkeep.node.audit.checkpoint.Notary;
import io.quorumkeep.node.audit.checkpoint.WitnessWatch;
import io.quorumkeep.node.cluster.backup.Backups;
import io.quorumkeep.node.cluster.formation.ClusterFormation;
import io.quorumkeep.node.cluster.formation.FeatureAnnouncement;
import io.quorumkeep.node.cluster.health.LeaderFitness;
import io.quorumkeep.node.cluster.health.MemberClocks;
import io.quorumkeep.node.cluster.health.StalledProgress;
import io.quorumkeep.node.cluster.membership.Arrival;
import io.quorumkeep.node.cluster.membership.MemberCoordinator;
import io.quorumkeep.node.cluster.membership.Roster;
import io.quorumkeep.node.crypto.Entropy;
import io.quorumkeep.node.crypto.MaterialWrapper;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.keys.erasure.ErasureCoordinator;
import io.quorumkeep.node.keys.erasure.ErasureParts;
import io.quorumkeep.node.keys.lifecycle.DueWork;
import io.quorumkeep.node.keys.lifecycle.PacedImages;
import io.quorumkeep.node.keys.material.CredentialSecrets;
import io.quorumkeep.node.keys.material.Images;
import io.quorumkeep.node.keys.material.Materials;
import io.quorumkeep.node.keys.material.Retrieval;
import io.quorumkeep.node.keys.material.Uses;
import io.quorumkeep.node.keys.seal.EpochVault;
import io.quorumkeep.node.keys.unseal.SealOrders;
import io.quorumkeep.node.keys.unseal.ShareEntry;
import io.quorumkeep.node.runtime.time.Job;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.Time;
import io.quorumkeep.node.server.observability.Readiness;
import io.quorumkeep.node.server.setup.OperationBindings;
import io.quorumkeep.node.server.setup.PeerMethods;
import io.quorumkeep.node.server.setup.ReplicaPorts;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.commit.BatchObserver;
import io.quorumkeep.node.state.commit.CatchUp;
import io.quorumkeep.node.state.commit.GroupCommit;
import io.quorumkeep.node.state.commit.NodeCommands;
import io.quorumkeep.node.state.commit.Submissions;
import io.quorumkeep.node.state.machine.BatchOwner;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.machine.NotifyingStateMachine;
import io.quorumkeep.node.state.machine.StateDigest;
import io.quorumkeep.node.state.query.AuditQueries;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node without its outer planes: its copy of the state, its part in the log, and the way that
 * requests take through both. Real nodes, the tests of the API and the simulation all run this
 * class.
 */
public final class Replica implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);
  private static final Duration SNAPSHOT_PATIENCE = Duration.ofMinutes(5);
  private static final Duration TRANSFER_PATIENCE = Duration.ofSeconds(5);

  private final ReplicaPorts ports;
  private final ReplicaSettings settings;
  private final KeyValueStore store;
  private final EpochVault vault;

  // The way of a request.
  private final GroupCommit commit;
  private final ClusterStateMachine stateMachine;
  private final Submissions submissions;
  private final Materials materials;
  private final Backups backups;
  private final AuditQueries audit;
  private final RaftNode raft;
  private final CatchUp catchUp;

  // What a node does by itself.
  private final NodeCommands commands;
  private final Roster roster;
  private final MemberClocks clocks;
  private final ShareEntry shares;
  private final SealOrders seals;
  private final ClusterFormation formation;
  private final FeatureAnnouncement announcement;
  private final DueWork dueWork;
  private final ErasureCoordinator erasure;
  private final LeaderFitness fitness;
  private final WitnessWatch witnesses;
  private final Notary notary;

  /**
   * Who is told what a replica does.
   *
   * @param applied after each entry, by the thread that applies
   * @param removed when this node has left the cluster for good
   */
  public record Listeners(
      BatchObserver batches,
      ClusterStateMachine.RoleListener roles,
      Runnable applied,
      Runnable removed) {}

  private Replica(ReplicaPorts ports, ReplicaSettings settings, Listeners listeners) {
    this.ports = ports;
    this.settings = settings;
    this.store = ports.store();
    this.vault = ports.vault();
    String node = settings.node();
    Time time = ports.time();
    Entropy entropy = ports.entropy();
    ClusterFormation.Identity identity = settings.place().identity();
    Duration longest = settings.batches().requestTimeout();
    long incarnation = ByteBuffer.wrap(entropy.bytes(Long.BYTES)).getLong();

    Scheduler signing = thread(Job.CHECKPOINTS);
    this.witnesses =
        new WitnessWatch(ports.witnesses(), settings.witnessesAtStart(), store, signing);
    this.commit = newCommit(incarnation, listeners.batches());
    BatchOwner owner = new BatchOwner(node, incarnation, commit);
    this.stateMachine =
        new ClusterStateMachine(
            store, owner, settings.rules(), listeners.roles(), settings.capacity());
    this.submissions = Submissions.ofCallers(commit, time, longest);
    this.materials = newMaterials();
    this.backups = newBackups();
    this.audit =
        new AuditQueries(
            store, thread(Job.READER), thread(Job.HISTORIAN), time, settings.scans().records());

    this.commands =
        new NodeCommands(Submissions.ofSelf(commit, time, longest), identity.node(), entropy);
    this.roster = newRoster(listeners.removed());
    this.clocks =
        new MemberClocks(
            roster::others, settings.maxClockOffset(), thread(Job.LEADER_FITNESS), time);
    this.shares = new ShareEntry(vault, ports.shares(), thread(Job.UNSEALING));
    this.seals =
        new SealOrders(
            new SealOrders.Parts(
                node, vault, thread(Job.UNSEALING), materials, stateMachine::seal, shares::opened));
    this.formation =
        new ClusterFormation(
            identity, vault, entropy, stateMachine::facts, commands, ports.earlier());
    this.announcement =
        new FeatureAnnouncement(
            () ->
                new CommandBody.SupportFeatureLevel(
                    node, settings.rules().featureLevel(), roster.names()),
            thread(Job.FORMATION),
            commands,
            stateMachine::features);
    this.dueWork = newDueWork();
    this.erasure = newErasure();
    StateReader state = new StateReader(store);
    this.notary =
        new Notary(new Notary.Parts(signing, time, entropy, commands, materials, state, witnesses));

    Runnable applied =
        () -> {
          seals.look();
          listeners.applied().run();
        };
    this.catchUp = new CatchUp(this::raft, thread(Job.CATCH_UP));
    Map<String, PeerChannel.Handler> handlers =
        new PeerMethods(commit, clocks, erasure, roster, backups, shares, seals, formation, catchUp)
            .handlers(ports.threads(), this::raft);
    this.raft = ports.log().start(new NotifyingStateMachine(stateMachine, applied), handlers);
    this.fitness = newFitness();
  }

  /** Starts a replica. It serves when it has found, or become, a leader. */
  public static Replica start(ReplicaPorts ports, ReplicaSettings settings, Listeners listeners) {
    Replica replica = new Replica(ports, settings, listeners);
    replica.startParts();
    return replica;
  }

  private void startParts() {
    roster.start(raft);
    clocks.start(raft.channel());
    commit.start(raft.log(), raft.channel(), clocks);
    seals.start(raft.channel(), roster::others);
    shares.start(raft.channel(), roster::others);
    formation.start(raft, thread(Job.FORMATION), announcement::start);
    witnesses.start(commands, notary);
    dueWork.start(raft.log());
    if (settings.signsRegularly()) {
      notary.start(raft.log());
    }
    erasure.start(raft.log(), raft.channel());
    backups.start(raft.channel());
    fitness.start(
        raft.log(),
        () -> {
          var unused = handOver();
        });
  }

  /** The entry for all requests. Public-key cryptography runs on {@code calculators}. */
  public Door door(Executor calculators, DataLimits limits) {
    return new Door(api(), computations(calculators), retrieval(), ports.entropy(), limits);
  }

  /** What the secrets and tokens of callers are checked with. */
  public Logins.Parts logins() {
    return new Logins.Parts(
        stateMachine::logins,
        () -> stateMachine.facts().logTime(),
        new CredentialSecrets(materials, new StateReader(store)),
        catchUp::await);
  }

  public Retrieval retrieval() {
    return new Retrieval(submissions, materials);
  }

  /** Behind the door: computes with keys. */
  public Computations computations(Executor calculators) {
    return new Computations(
        new Uses(submissions, materials),
        submissions,
        new KeysInUse(materials, ports.entropy(), this::clusterId),
        calculators,
        () -> stateMachine.features().rules(),
        stateMachine::grants);
  }

  /** Behind the door: all other operations. */
  public Api api() {
    Images images = new Images(materials, new StateReader(store), imagePorts());
    return new Api(
        new OperationBindings(
                ports,
                settings,
                stateMachine,
                materials,
                images,
                notary,
                audit,
                clusterView(),
                shares,
                seals,
                roster,
                backups)
            .router(),
        submissions,
        images,
        () -> stateMachine.features().rules(),
        origin -> stateMachine.grants().at(ports.time().now(), origin.source()),
        thread(Job.ARCHIVE));
  }

  ClusterView clusterView() {
    ClusterView.News news = new ClusterView.News(clocks::lastHeard, readiness()::problems);
    return new ClusterView(raft.log(), store, StateDigest::ofReplica, news);
  }

  Readiness readiness() {
    return new Readiness(
        raft.log()::status,
        this::whyNotFormed,
        () -> materials.isSealed() ? whySealed() : "",
        clocks,
        fitness,
        witnesses);
  }

  /** Why this node is no working member of a cluster yet; empty if it is one. */
  String whyNotFormed() {
    return Stream.of(roster.problem(), formation.problem(), announcement.problem())
        .filter(problem -> !problem.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Why this node is sealed, if it is. */
  String whySealed() {
    return vault.whyLacking(clusterId());
  }

  /** The epochs whose secrets this node has. */
  List<Integer> secretEpochs() {
    return vault.secrets().epochs();
  }

  /** Lets another member lead. If that fails, the log of this node says why. */
  CompletableFuture<Void> handOver() {
    return raft.transferLeadership(null, TRANSFER_PATIENCE)
        .exceptionally(
            failure -> {
              LOG.info("leadership was not transferred", failure);
              return null;
            });
  }

  public ClusterStateMachine stateMachine() {
    return stateMachine;
  }

  public Materials materials() {
    return materials;
  }

  /** For what this node asks for by itself. */
  public NodeCommands commands() {
    return commands;
  }

  /** For what callers ask for. */
  Submissions submissions() {
    return submissions;
  }

  KeyValueStore store() {
    return store;
  }

  AuditQueries audit() {
    return audit;
  }

  Notary notary() {
    return notary;
  }

  SealOrders seals() {
    return seals;
  }

  MemberClocks clocks() {
    return clocks;
  }

  GroupCommit commit() {
    return commit;
  }

  public RaftNode raft() {
    return raft;
  }

  /** Takes no more requests, and begins nothing more by itself. */
  public void stop() {
    fitness.stop();
    clocks.stop();
    witnesses.stop();
    notary.stop();
    dueWork.stop();
    announcement.stop();
    erasure.stop();
    roster.stop();
    backups.stop();
    commit.stop();
  }

  @Override
  public void close() {
    stop();
    // These two hear from the log until it is closed.
    EnumSet<Job> last = EnumSet.of(Job.GROUP_COMMIT, Job.RESPONDER);
    EnumSet.complementOf(last).forEach(ports.threads()::end);
    raft.close();
    last.forEach(ports.threads()::end);
    store.close();
    vault.close();
  }

  private GroupCommit newCommit(long incarnation, BatchObserver observer) {
    return new GroupCommit(
        settings.node(),
        incarnation,
        settings.batches(),
        thread(Job.GROUP_COMMIT),
        thread(Job.RESPONDER),
        ports.time(),
        witnesses.and(settings.admission().apply(() -> stateMachine.facts())),
        observer);
  }

  private Materials newMaterials() {
    return new Materials(
        new MaterialWrapper(vault.secrets(), ports.entropy()),
        vault.secrets(),
        this::clusterId,
        stateMachine::origin,
        stateMachine::erasure,
        ports.algorithms());
  }

  private Backups newBackups() {
    return new Backups(
        new Backups.Parts(
            settings.node(),
            settings.place().cluster(),
            store,
            vault.secrets(),
            ports.sealer(),
            ports.entropy(),
            thread(Job.BACKUP)));
  }

  private Roster newRoster(Runnable removed) {
    ReplicaSettings.Place place = settings.place();
    return new Roster(
        new MemberCoordinator.Parts(
            thread(Job.MEMBERS),
            ports.time(),
            commands,
            stateMachine::membership,
            () -> stateMachine.erasure().run() == null,
            materials::isSealed,
            place.scales(),
            witnesses),
        new Arrival.Parts(
            place.self(),
            place.contact(),
            place.known(),
            thread(Job.MEMBERS),
            commands,
            stateMachine::membership,
            stateMachine::features,
            removed));
  }

  private DueWork newDueWork() {
    StateReader state = new StateReader(store);
    PacedImages images =
        new PacedImages(materials, state, imagePorts(), ports.time(), thread(Job.DUE_IMAGES));
    return new DueWork(
        new DueWork.Ports(thread(Job.DUE_WORK), ports.time(), images, witnesses.ownWork()),
        commands,
        materials,
        state);
  }

  private ErasureCoordinator newErasure() {
    return new ErasureCoordinator(
        new ErasureCoordinator.Identity(
            settings.place().self(), roster::members, settings.erasesDaily()),
        new ErasureParts(
            thread(Job.ERASURE),
            ports.time(),
            store,
            vault,
            materials,
            commands,
            () -> raft.dropHistory(SNAPSHOT_PATIENCE),
            stateMachine::facts,
            stateMachine::erasure,
            commit::held,
            witnesses.ownWork()));
  }

  private LeaderFitness newFitness() {
    return new LeaderFitness(
        thread(Job.LEADER_FITNESS),
        List.of(
            new LeaderFitness.Concern("clock", clocks::reasonNotToLead),
            new LeaderFitness.Concern(
                "self-test", () -> vault.lock().isUntilRestart() ? vault.whySealed() : null),
            new LeaderFitness.Concern(
                "progress", new StalledProgress(raft.log(), commit::hasWaiting))));
  }

  private Images.Ports imagePorts() {
    return new Images.Ports(ports.sealer(), ports.entropy());
  }

  private String clusterId() {
    return stateMachine.facts().clusterId();
  }

  private Scheduler thread(Job job) {
    return ports.threads().of(job);
  }
}
