// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.CryptoDispatcher;
import io.quorumkeep.node.api.KeyHandleProvider;
import io.quorumkeep.node.api.LeaseChecker;
import io.quorumkeep.node.api.OperationDispatcher;
import io.quorumkeep.node.api.PayloadLimits;
import io.quorumkeep.node.api.auth.LoginVerifier;
import io.quorumkeep.node.audit.checkpoint.AuditCheckpointer;
import io.quorumkeep.node.audit.checkpoint.RollbackDetector;
import io.quorumkeep.node.cluster.backup.BackupLogFeed;
import io.quorumkeep.node.cluster.backup.BackupSessions;
import io.quorumkeep.node.cluster.backup.OffsiteReporter;
import io.quorumkeep.node.cluster.backup.OffsiteWaiters;
import io.quorumkeep.node.cluster.formation.ClusterBootstrap;
import io.quorumkeep.node.cluster.formation.FeatureLevelAnnouncer;
import io.quorumkeep.node.cluster.formation.SoleSeedMonitor;
import io.quorumkeep.node.cluster.healing.FaultReportHandler;
import io.quorumkeep.node.cluster.healing.ReplicaFence;
import io.quorumkeep.node.cluster.health.ClockSkewMonitor;
import io.quorumkeep.node.cluster.health.ElectionMonitor;
import io.quorumkeep.node.cluster.health.LeaderMonitor;
import io.quorumkeep.node.cluster.membership.MembershipServices;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.keys.erasure.ErasureCoordinator;
import io.quorumkeep.node.keys.lifecycle.KeyLifecycleScheduler;
import io.quorumkeep.node.keys.material.CredentialSecretDeriver;
import io.quorumkeep.node.keys.material.EscrowCopyFactory;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.keys.material.KeyUseSubmitter;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.keys.unseal.SealCoordinator;
import io.quorumkeep.node.keys.unseal.UnsealShareCollector;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.ThreadRole;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.server.observability.HealthCheck;
import io.quorumkeep.node.server.observability.ReadinessChecks;
import io.quorumkeep.node.server.setup.OperationBindings;
import io.quorumkeep.node.server.setup.PeerRoutes;
import io.quorumkeep.node.server.setup.ReplicaPorts;
import io.quorumkeep.node.server.setup.ReplicaServiceFactory;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.commit.AdmissionControl;
import io.quorumkeep.node.state.commit.BatchObserver;
import io.quorumkeep.node.state.commit.GroupCommit;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.commit.ReadBarrier;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.node.state.commit.confirm.Confirmations;
import io.quorumkeep.node.state.commit.confirm.ReplicaComparator;
import io.quorumkeep.node.state.digest.RowDigestTracker;
import io.quorumkeep.node.state.digest.RowScrubber;
import io.quorumkeep.node.state.machine.BatchOwner;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.machine.NotifyingStateMachine;
import io.quorumkeep.node.state.machine.StateDigest;
import io.quorumkeep.node.state.query.AuditQueries;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.node.state.query.HealthSnapshot;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node without its network servers: its state, its Raft log and the request path. Real nodes, the
 * tests of the API and the simulation all run this class.
 */
public final class Replica implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private final ReplicaPorts ports;
  private final ReplicaSettings settings;
  private final KeyValueStore store;
  private final EpochKeyring keyring;

  // The way of a request.
  private final GroupCommit commit;
  private final ReplicaComparator comparator;
  private final ClusterStateMachine stateMachine;
  private final RequestSubmitter submitter;
  private final KeyMaterialService materials;
  private final BackupSessions backups;
  private final BackupLogFeed backupLog;
  private final OffsiteWaiters offsiteWaiters;
  private final AuditQueries audit;
  private final RaftNode raft;
  private final ReadBarrier catchUp;
  private final ReplicaFence fence = new ReplicaFence();

  // What a node does by itself.
  private final InternalCommands commands;
  private final ReplicaServiceFactory factory;
  private final MembershipServices members;
  private final ClockSkewMonitor clocks;
  private final UnsealShareCollector shares;
  private final SealCoordinator seals;
  private final ClusterBootstrap formation;
  private final FeatureLevelAnnouncer announcement;
  private final SoleSeedMonitor seeds;
  private final KeyLifecycleScheduler lifecycleScheduler;
  private final ErasureCoordinator erasure;
  private final OffsiteReporter offsiteReporter;
  private final FaultReportHandler faults;
  private final RowScrubber rowScrubber;
  private final LeaderMonitor fitness;
  private final ElectionMonitor elections;
  private final RollbackDetector witnesses;
  private final AuditCheckpointer checkpointer;
  private volatile Supplier<@Nullable HealthSnapshot> health = () -> null;

  private Replica(ReplicaPorts ports, ReplicaSettings settings, ReplicaListeners listeners) {
    this.ports = ports;
    this.settings = settings;
    this.store = ports.store();
    this.keyring = ports.vault();
    String node = settings.node();
    TimeSource time = ports.time();
    EntropySource entropy = ports.entropy();
    ClusterBootstrap.Identity identity = settings.place().identity();
    Duration longest = settings.batches().requestTimeout();
    long incarnation = ByteBuffer.wrap(entropy.bytes(Long.BYTES)).getLong();

    Scheduler signing = thread(ThreadRole.CHECKPOINTS);
    this.witnesses =
        new RollbackDetector(ports.witnesses(), settings.witnessesAtStart(), store, signing);
    this.commit = newCommit(incarnation, listeners.batches());
    RowDigestTracker digest = new RowDigestTracker(store, thread(ThreadRole.ROW_SCRUB));
    this.rowScrubber = new RowScrubber(digest, thread(ThreadRole.ROW_SCRUB), time, ports.halt());
    this.comparator = ReplicaServiceFactory.newComparator(ports, settings, listeners.applied());
    BatchOwner owner = new BatchOwner(node, incarnation, comparator.guard(commit));
    this.stateMachine =
        new ClusterStateMachine(
            store, digest, owner, settings.rules(), listeners.roles(), settings.capacity());
    this.submitter = RequestSubmitter.ofCallers(commit, time, longest);
    this.materials = ReplicaServiceFactory.newMaterials(ports, stateMachine);

    this.commands =
        new InternalCommands(
            RequestSubmitter.ofSelf(commit, time, longest), identity.node(), entropy);
    this.factory =
        new ReplicaServiceFactory(ports, settings, stateMachine, commands, materials, witnesses);
    this.backups = factory.newBackups();
    this.backupLog = factory.newBackupLog(this::raft, comparator);
    this.audit = factory.newAuditQueries();
    this.members =
        factory.newMembership(listeners.removed(), () -> readiness().problems().isEmpty());
    this.clocks =
        new ClockSkewMonitor(
            members::others, settings.maxClockOffset(), thread(ThreadRole.LEADER_FITNESS), time);
    this.elections = factory.newElectionMonitor(this::raft, clocks);
    Scheduler unsealing = thread(ThreadRole.UNSEALING);
    this.shares = new UnsealShareCollector(keyring, ports.shares(), unsealing);
    this.seals =
        new SealCoordinator(
            new SealCoordinator.Dependencies(
                node, keyring, unsealing, materials, stateMachine::seal, shares::opened));
    this.formation = factory.newBootstrap();
    this.announcement = factory.newAnnouncer(members);
    this.seeds = factory.newSeedMonitor(members);
    this.lifecycleScheduler = factory.newLifecycleScheduler();
    this.offsiteWaiters = factory.newOffsiteWaiters();
    this.offsiteReporter = factory.newOffsiteReporter();
    this.erasure = factory.newErasure(members, commit, this::raft, listeners.purging());
    this.faults = factory.newFaultReports(this::raft);
    this.checkpointer = factory.newCheckpointer();

    this.catchUp = new ReadBarrier(this::raft, thread(ThreadRole.CATCH_UP), this::storeConfirmed);
    this.raft = startLog(listeners);
    this.fitness = factory.newLeaderMonitor(clocks, raft, commit);
  }

  /** Starts a replica. It serves when it has found, or become, a leader. */
  public static Replica start(
      ReplicaPorts ports, ReplicaSettings settings, ReplicaListeners listeners) {
    Replica replica = new Replica(ports, settings, listeners);
    replica.startParts();
    return replica;
  }

  private RaftNode startLog(ReplicaListeners listeners) {
    Runnable applied =
        () -> {
          backupLog.onApplied();
          seals.poll();
          offsiteWaiters.applied();
          offsiteReporter.applied();
          listeners.applied().run();
        };
    Map<String, PeerChannel.Handler> handlers =
        new PeerRoutes(commit, clocks, erasure, members, backups, shares, seals, formation, catchUp)
            .handlers(ports.threads(), this::raft, comparator.exchange());
    handlers.put(FaultReportHandler.METHOD, faults);
    handlers.replaceAll((method, handler) -> fence.guard(handler));
    return ports
        .log()
        .start(
            new NotifyingStateMachine(
                stateMachine, applied, comparator::isInAgreement, comparator::await),
            handlers);
  }

  private void startParts() {
    members.start(raft);
    seeds.start();
    rowScrubber.start();
    comparator.start(raft.log(), raft.channel());
    PeerChannel comparing = comparator.exchange().piggybackOn(raft.channel());
    clocks.start(comparing);
    elections.start();
    commit.start(raft.log(), comparing, clocks);
    seals.start(raft.channel(), members::others);
    shares.start(raft.channel(), members::others);
    formation.start(raft, thread(ThreadRole.FORMATION), announcement::start);
    witnesses.start(commands, checkpointer);
    lifecycleScheduler.start(raft.log());
    if (settings.signsRegularly()) {
      checkpointer.start(raft.log());
    }
    erasure.start(raft.log(), raft.channel());
    offsiteReporter.applied();
    backups.start(raft.channel());
    fitness.start(
        raft.log(),
        () -> {
          var unused = handOver();
        });
  }

  /** The entry for all requests. Public-key cryptography runs on {@code calculators}. */
  public ApiGateway gateway(Executor calculators, PayloadLimits limits) {
    return new ApiGateway(
        api(),
        computations(calculators),
        retrieval(),
        leases(),
        ports.entropy(),
        limits,
        this::isFenced);
  }

  /** What the secrets and tokens of callers are checked with. */
  public LoginVerifier.Dependencies logins() {
    return new LoginVerifier.Dependencies(
        stateMachine::logins,
        () -> stateMachine.facts().logTime(),
        new CredentialSecretDeriver(materials, new StateReader(store)),
        catchUp::await);
  }

  public LeaseChecker leases() {
    return factory.newLeaseChecker();
  }

  public KeyRetriever retrieval() {
    return new KeyRetriever(submitter, materials);
  }

  /** Behind the gateway: computes with keys. */
  public CryptoDispatcher computations(Executor calculators) {
    return new CryptoDispatcher(
        new KeyUseSubmitter(submitter, materials),
        submitter,
        new KeyHandleProvider(materials, ports.entropy(), this::clusterId),
        calculators,
        () -> stateMachine.features().rules(),
        stateMachine::grants);
  }

  /** Behind the gateway: all other operations. */
  public OperationDispatcher api() {
    EscrowCopyFactory images = factory.newEscrowCopies();
    return new OperationDispatcher(
        new OperationBindings(
                ports,
                settings,
                stateMachine,
                materials,
                images,
                checkpointer,
                audit,
                clusterView(),
                shares,
                seals,
                members,
                backups,
                backupLog)
            .router(),
        submitter,
        images,
        () -> stateMachine.features().rules(),
        origin -> stateMachine.grants().at(ports.time().now(), origin),
        thread(ThreadRole.ARCHIVE),
        this::storeConfirmed,
        offsiteWaiters);
  }

  void reportHealth(List<HealthCheck> checks, Supplier<SortedMap<String, Instant>> certificates) {
    health =
        () ->
            new HealthSnapshot(
                certificates.get(),
                witnesses.count(),
                witnesses.witnessProblems(),
                ReadinessChecks.otherWarnings(checks));
  }

  ClusterView clusterView() {
    ClusterView.News news =
        new ClusterView.News(
            clocks::lastHeard,
            readiness()::problems,
            seeds::warning,
            elections::isStalled,
            () -> faults.faults(clocks.lastHeard()),
            () -> health.get());
    return new ClusterView(raft.log(), store, StateDigest::ofReplica, news);
  }

  ReadinessChecks readiness() {
    return new ReadinessChecks(
        raft,
        elections,
        this::whyNotFormed,
        () -> materials.isSealed() ? whySealed() : "",
        clocks,
        fitness,
        comparator,
        witnesses,
        seeds);
  }

  /** Why this node is no working member of a cluster yet; empty if it is one. */
  String whyNotFormed() {
    return Stream.of(members.problem(), formation.problem(), announcement.problem())
        .filter(problem -> !problem.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Why this node is sealed, if it is. */
  String whySealed() {
    return keyring.whyLacking(clusterId());
  }

  /** The epochs whose secrets this node has. */
  List<Integer> secretEpochs() {
    return keyring.secrets().epochs();
  }

  /** Lets another member lead. If that fails, the log of this node says why. */
  CompletableFuture<Void> handOver() {
    return members
        .handOver(raft)
        .exceptionally(
            failure -> {
              LOG.info("leadership was not transferred", failure);
              return null;
            });
  }

  public ClusterStateMachine stateMachine() {
    return stateMachine;
  }

  public Confirmations confirmations() {
    return comparator;
  }

  public KeyMaterialService materials() {
    return materials;
  }

  /** For what this node asks for by itself. */
  public InternalCommands commands() {
    return commands;
  }

  /** For what callers ask for. */
  RequestSubmitter submissions() {
    return submitter;
  }

  KeyValueStore store() {
    return store;
  }

  AuditQueries audit() {
    return audit;
  }

  AuditCheckpointer checkpointer() {
    return checkpointer;
  }

  SealCoordinator seals() {
    return seals;
  }

  RowScrubber rowScrubber() {
    return rowScrubber;
  }

  ClockSkewMonitor clocks() {
    return clocks;
  }

  GroupCommit commit() {
    return commit;
  }

  public RaftNode raft() {
    return raft;
  }

  FaultReportHandler faults() {
    return faults;
  }

  /** Withholds all responses and stops all work, without blocking. The caller closes the log. */
  public void fence() {
    fence.engage();
    stop();
  }

  public boolean isFenced() {
    return fence.isEngaged();
  }

  /** Takes no more requests, and begins nothing more by itself. */
  public void stop() {
    fitness.stop();
    rowScrubber.stop();
    clocks.stop();
    elections.stop();
    witnesses.stop();
    checkpointer.stop();
    lifecycleScheduler.stop();
    announcement.stop();
    seeds.stop();
    erasure.stop();
    offsiteReporter.stop();
    offsiteWaiters.stop();
    members.stop();
    backups.stop();
    backupLog.stop();
    comparator.stop();
    commit.stop();
  }

  @Override
  public void close() {
    stop();
    // These two hear from the log until it is closed.
    EnumSet<ThreadRole> last = EnumSet.of(ThreadRole.GROUP_COMMIT, ThreadRole.RESPONDER);
    EnumSet.complementOf(last).forEach(ports.threads()::end);
    raft.close();
    last.forEach(ports.threads()::end);
    store.close();
    keyring.close();
  }

  private GroupCommit newCommit(long incarnation, BatchObserver observer) {
    AdmissionControl admission = settings.admission().apply(() -> stateMachine.facts());
    return ReplicaServiceFactory.newCommit(
        ports, settings, incarnation, admission.and(witnesses), observer);
  }

  private CompletableFuture<Void> storeConfirmed() {
    return comparator.await(new StateReader(store).cluster().appliedIndex());
  }

  private String clusterId() {
    return stateMachine.facts().clusterId();
  }

  private Scheduler thread(ThreadRole role) {
    return ports.threads().of(role);
  }
}
