// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.CallerCertificates;
import io.quorumkeep.node.api.CryptoDispatcher;
import io.quorumkeep.node.api.KeyHandleProvider;
import io.quorumkeep.node.api.LeaseChecker;
import io.quorumkeep.node.api.OperationDispatcher;
import io.quorumkeep.node.api.PayloadLimits;
import io.quorumkeep.node.api.auth.LoginVerifier;
import io.quorumkeep.node.audit.checkpoint.AuditCheckpointer;
import io.quorumkeep.node.audit.checkpoint.RollbackDetector;
import io.quorumkeep.node.audit.witness.WitnessClient;
import io.quorumkeep.node.cluster.formation.ClusterBootstrap;
import io.quorumkeep.node.cluster.healing.FaultReportHandler;
import io.quorumkeep.node.cluster.healing.ReplicaFence;
import io.quorumkeep.node.cluster.health.ClockSkewMonitor;
import io.quorumkeep.node.cluster.health.ElectionMonitor;
import io.quorumkeep.node.cluster.health.LeaderMonitor;
import io.quorumkeep.node.cluster.health.MemberProbe;
import io.quorumkeep.node.cluster.health.MemberReports;
import io.quorumkeep.node.cluster.health.Offload;
import io.quorumkeep.node.cluster.health.ReadyMembers;
import io.quorumkeep.node.cluster.membership.MembershipServices;
import io.quorumkeep.node.cluster.trust.TrustReporter;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.domain.production.NodeSetup;
import io.quorumkeep.node.domain.production.ProductionCheck;
import io.quorumkeep.node.domain.trust.MemberTrust;
import io.quorumkeep.node.keys.material.CredentialSecretDeriver;
import io.quorumkeep.node.keys.material.EscrowCopyFactory;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.keys.material.KeyUseSubmitter;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.keys.unseal.SealCoordinator;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.SystemTime;
import io.quorumkeep.node.runtime.time.ThreadRole;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.server.observability.HealthCheck;
import io.quorumkeep.node.server.observability.ReadinessChecks;
import io.quorumkeep.node.server.setup.BackupArea;
import io.quorumkeep.node.server.setup.CheckpointArea;
import io.quorumkeep.node.server.setup.FormationArea;
import io.quorumkeep.node.server.setup.KeyLifecycleArea;
import io.quorumkeep.node.server.setup.OperationBindings;
import io.quorumkeep.node.server.setup.ReplicaArea;
import io.quorumkeep.node.server.setup.ReplicaPorts;
import io.quorumkeep.node.server.setup.ReplicaServiceFactory;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.server.setup.SealArea;
import io.quorumkeep.node.state.commit.AdmissionControl;
import io.quorumkeep.node.state.commit.BatchController;
import io.quorumkeep.node.state.commit.BatchObserver;
import io.quorumkeep.node.state.commit.CpuWait;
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
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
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
  private final AuditQueries audit;
  private final RaftNode raft;
  private final ReadBarrier catchUp;
  private final ReplicaFence fence = new ReplicaFence();

  // What a node does by itself.
  private final InternalCommands commands;
  private final ReplicaServiceFactory factory;
  private final MembershipServices members;
  private final ClockSkewMonitor clocks;
  private final MemberReports reports;
  private final FaultReportHandler faults;
  private final RowScrubber rowScrubber;
  private final LeaderMonitor fitness;
  private final ElectionMonitor elections;
  private final RollbackDetector witnesses;
  private final BackupArea backups;
  private final SealArea sealing;
  private final FormationArea formation;
  private final CheckpointArea checkpoints;
  private final TrustReporter trust;
  private final CallerCertificates callers;

  /** In the order in which they start. */
  private final List<ReplicaArea> areas;

  private volatile Supplier<@Nullable HealthSnapshot> health = () -> null;

  private volatile Supplier<@Nullable NodeSetup> setup = () -> null;

  /** As {@code /readyz}. A replica without servers never takes callers off the leader. */
  private volatile BooleanSupplier isServing = () -> false;

  private volatile boolean isStopping;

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
    this.comparator =
        ReplicaServiceFactory.newComparator(
            ports, settings, commit.controller(), listeners.applied());
    BatchOwner owner = new BatchOwner(node, incarnation, comparator.guard(commit));
    this.stateMachine =
        new ClusterStateMachine(
            store,
            digest,
            thread(ThreadRole.AUDIT_SUMS),
            owner,
            settings.rules(),
            listeners.roles(),
            settings.capacity());
    this.submitter = RequestSubmitter.ofCallers(commit, time, longest);
    this.materials = ReplicaServiceFactory.newMaterials(ports, stateMachine);

    this.commands =
        new InternalCommands(
            RequestSubmitter.ofSelf(commit, time, longest), identity.node(), entropy);
    this.factory =
        new ReplicaServiceFactory(ports, settings, stateMachine, commands, materials, witnesses);
    this.backups = BackupArea.of(factory, this::raft, comparator);
    this.audit = factory.newAuditQueries();
    this.members =
        factory.newMembership(listeners.removed(), () -> readiness().problems().isEmpty());
    this.clocks =
        new ClockSkewMonitor(
            members::others,
            members::isListener,
            settings.maxClockOffset(),
            thread(ThreadRole.LEADER_FITNESS),
            time);
    this.reports =
        new MemberReports(
            () -> !isStopping && isServing.getAsBoolean(),
            commit.controller()::intervalForFollowers,
            time);
    this.elections = factory.newElectionMonitor(this::raft, clocks);
    this.sealing = SealArea.of(factory, members);
    this.formation = FormationArea.of(factory, members, this::raft);
    this.trust = factory.newTrustReporter();
    this.callers =
        new CallerCertificates(() -> stateMachine.trust().retired(), new SystemTime()::now);
    this.checkpoints = CheckpointArea.of(factory);
    KeyLifecycleArea lifecycle =
        new KeyLifecycleArea(
            factory.newLifecycleScheduler(),
            factory.newErasure(members, commit, this::raft, listeners.purging()),
            ports.threads());
    this.areas = List.of(sealing, formation, checkpoints, lifecycle, backups);
    this.faults = factory.newFaultReports(this::raft);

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
          areas.forEach(ReplicaArea::applied);
          listeners.applied().run();
        };
    Map<String, PeerChannel.Handler> handlers = comparator.exchange().extend(peerHandlers());
    handlers.put(FaultReportHandler.METHOD, faults);
    handlers.replaceAll((method, handler) -> fence.guard(handler));
    return ports
        .log()
        .start(
            new NotifyingStateMachine(
                stateMachine, applied, comparator::isInAgreement, comparator::await),
            handlers);
  }

  private Map<String, PeerChannel.Handler> peerHandlers() {
    Map<String, PeerChannel.Handler> handlers = new LinkedHashMap<>(commit.peerHandlers());
    handlers.put(ClockSkewMonitor.METHOD, this::answerPoll);
    handlers.put(MemberProbe.METHOD, MemberProbe.handler(() -> raft().log().status()));
    handlers.put(ReadBarrier.METHOD, (caller, nothing) -> catchUp.onAsk());
    handlers.putAll(members.handlers());
    areas.forEach(area -> area.addHandlers(handlers));
    return handlers;
  }

  private CompletableFuture<ByteString> answerPoll(PeerId member, ByteString report) {
    reports.receive(member, report);

    return CompletableFuture.completedFuture(clocks.read());
  }

  private void startParts() {
    members.start(raft);

    rowScrubber.start();
    comparator.start(raft.log(), raft.channel());
    PeerChannel comparing = comparator.exchange().piggybackOn(raft.channel());
    clocks.start(reports.piggybackOn(comparing));
    elections.start();
    batching().follow(() -> reports.batchIntervalOf(raft.log().status().leader()));
    commit.start(raft.log(), comparing, clocks);
    areas.forEach(area -> area.start(raft));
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
    return new KeyRetriever(submitter, useSubmitter(), materials);
  }

  private KeyUseSubmitter useSubmitter() {
    return new KeyUseSubmitter(submitter, materials, this::isSealedByCommand);
  }

  private boolean isSealedByCommand() {
    return stateMachine.seal().inForce();
  }

  /** Behind the gateway: computes with keys. */
  public CryptoDispatcher computations(Executor calculators) {
    return new CryptoDispatcher(
        useSubmitter(),
        submitter,
        new KeyHandleProvider(
            materials,
            ports.entropy(),
            this::clusterId,
            () -> stateMachine.features().featureLevel()),
        calculators,
        () -> stateMachine.features().featureLevel(),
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
                checkpoints.checkpointer(),
                audit,
                clusterView(),
                sealing,
                members,
                backups)
            .router(),
        submitter,
        images,
        () -> stateMachine.features().featureLevel(),
        origin -> stateMachine.grants().at(ports.time().now(), origin),
        callers,
        thread(ThreadRole.ARCHIVE),
        this::storeConfirmed,
        backups.waiters(),
        this::isSealedByCommand);
  }

  void reportTrust(Supplier<MemberTrust> tls) {
    trust.start(tls);
  }

  void reportHealth(
      List<HealthCheck> checks,
      Supplier<SortedMap<String, Instant>> certificates,
      Supplier<@Nullable NodeSetup> configured) {
    setup = configured;
    isServing = () -> checks.stream().allMatch(HealthCheck::passes);
    health =
        () ->
            new HealthSnapshot(
                certificates.get(),
                witnesses.count(),
                witnesses.witnessProblems(),
                ReadinessChecks.otherWarnings(checks),
                unreadyMembers(ReadinessChecks.whyUnready(checks)),
                overdueCertificates());
  }

  ReadyMembers readyMembers() {
    return ReadyMembers.of(raft.log().status(), reports);
  }

  /** While this is set, the other members do not count on this one. It goes on serving. */
  void setStopping(boolean is) {
    isStopping = is;
  }

  private SortedMap<String, String> unreadyMembers(Optional<String> ownProblem) {
    SortedMap<String, String> all = new TreeMap<>();
    ownProblem.ifPresent(problem -> all.put(settings.node(), problem));
    readyMembers().unready().forEach(node -> all.put(node, "it is down, sealed or not ready"));
    return all;
  }

  private SortedMap<String, Instant> overdueCertificates() {
    SortedMap<String, Instant> ends = callers.expiring();
    for (WitnessClient witness : ports.witnesses()) {
      witness
          .certificate()
          .filter(each ->
              ProductionCheck.isRenewalOverdue(
                  each.getNotBefore().toInstant(),
                  each.getNotAfter().toInstant(),
                  ports.time().now()))
          .ifPresent(
              each -> ends.put("witness-" + witness.key().name(), each.getNotAfter().toInstant()));
    }
    return ends;
  }

  ClusterView clusterView() {
    ClusterView.News news =
        new ClusterView.News(
            this::clusterId,
            clocks::lastHeard,
            readiness()::problems,
            () -> whyOffloaded(Offload.BATCH_CALLS),
            formation.seeds()::warning,
            elections::isStalled,
            () -> faults.faults(clocks.lastHeard()),
            () -> health.get(),
            () -> setup.get());
    return new ClusterView(raft.log(), store, StateDigest::ofReplica, news);
  }

  ReadinessChecks readiness() {
    return new ReadinessChecks(
        raft,
        elections,
        this::whyNotFormed,
        factory.localKeys()::problem,
        () -> materials.isSealed() ? Optional.of(whySealed()) : Optional.empty(),
        clocks,
        fitness,
        comparator,
        witnesses,
        formation.seeds());
  }

  /** Why this node is no working member of a cluster yet; empty if it is one. */
  Optional<String> whyNotFormed() {
    return members.problem().or(formation::problem);
  }

  /** Why callers should choose another node; empty if they should not. */
  Optional<String> whyOffloaded(Offload callers) {
    return reports.whyOffloaded(raft.log().status().isLeader(), callers);
  }

  /** Why this node is sealed, if it is. */
  String whySealed() {
    return factory.localKeys().problem().isEmpty()
        ? keyring.whyLacking(clusterId())
        : "this node has a retired key";
  }

  /** The epochs whose secrets this node has. */
  List<Integer> secretEpochs() {
    return keyring.secrets().epochs();
  }

  /** Lets another member lead. If that fails, the log of this node says why. */
  CompletableFuture<Void> handOver() {
    return members
        .handOver(raft)
        .exceptionally(failure -> {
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
    return checkpoints.checkpointer();
  }

  SealCoordinator seals() {
    return sealing.seals();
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

  public BatchController batching() {
    return commit.controller();
  }

  public CpuWait cpuWait() {
    return commit.cpuWait();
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
    trust.stop();
    areas.forEach(ReplicaArea::stop);
    members.stop();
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
