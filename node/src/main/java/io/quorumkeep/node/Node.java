// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.PayloadLimits;
import io.quorumkeep.node.api.auth.LoginVerifier;
import io.quorumkeep.node.api.jwt.JwtAuthenticator;
import io.quorumkeep.node.cluster.formation.StartupGate;
import io.quorumkeep.node.cluster.healing.HealJournal;
import io.quorumkeep.node.cluster.healing.Quarantine;
import io.quorumkeep.node.cluster.healing.RejoinMonitor;
import io.quorumkeep.node.cluster.healing.ReplicaFault;
import io.quorumkeep.node.cluster.health.Offload;
import io.quorumkeep.node.cluster.health.ReadyMembers;
import io.quorumkeep.node.cluster.kubernetes.StatefulSetScaleSource;
import io.quorumkeep.node.cluster.membership.DataDirectoryId;
import io.quorumkeep.node.crypto.Argon2Cost;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.EscrowSealer;
import io.quorumkeep.node.crypto.SelfTest;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.algorithm.AlgorithmSelfTest;
import io.quorumkeep.node.crypto.algorithm.BackgroundSelfTest;
import io.quorumkeep.node.crypto.algorithm.Scheme;
import io.quorumkeep.node.crypto.bc.CmsEscrowSealer;
import io.quorumkeep.node.crypto.bc.RecoveryCertificates;
import io.quorumkeep.node.keys.kms.KmsSealMonitor;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.SystemThreads;
import io.quorumkeep.node.runtime.time.ThreadRole;
import io.quorumkeep.node.runtime.time.ThreadScheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.server.observability.AuditMetrics;
import io.quorumkeep.node.server.observability.HealthCheck;
import io.quorumkeep.node.server.observability.Metrics;
import io.quorumkeep.node.server.observability.ReadinessChecks;
import io.quorumkeep.node.server.setup.AuditExportRunner;
import io.quorumkeep.node.server.setup.AuditTrailEvidence;
import io.quorumkeep.node.server.setup.AuditTrailSources;
import io.quorumkeep.node.server.setup.CheckpointExporter;
import io.quorumkeep.node.server.setup.DiskScrubber;
import io.quorumkeep.node.server.setup.FencingHaltPolicy;
import io.quorumkeep.node.server.setup.HostChecks;
import io.quorumkeep.node.server.setup.HttpApiFactory;
import io.quorumkeep.node.server.setup.KmipServerFactory;
import io.quorumkeep.node.server.setup.NodeSettings;
import io.quorumkeep.node.server.setup.NodeSetupReader;
import io.quorumkeep.node.server.setup.PublisherLease;
import io.quorumkeep.node.server.setup.ReplicaPorts;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.server.setup.ResourceStack;
import io.quorumkeep.node.server.setup.RootOfTrust;
import io.quorumkeep.node.server.setup.SystemdNotifier;
import io.quorumkeep.node.state.commit.AuditBacklogLimit;
import io.quorumkeep.node.state.commit.BootstrapAdmission;
import io.quorumkeep.node.state.machine.AuditRetention;
import io.quorumkeep.node.state.query.ExpiringVersions;
import io.quorumkeep.node.state.query.history.ScanLimits;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.rocksdb.RocksKeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksTuning;
import io.quorumkeep.node.transport.grpc.GrpcServer;
import io.quorumkeep.node.transport.grpc.GrpcServerSettings;
import io.quorumkeep.node.transport.grpc.GrpcServices;
import io.quorumkeep.node.transport.http.HttpApiServer;
import io.quorumkeep.node.transport.kmip.KmipServer;
import io.quorumkeep.node.transport.trace.TraceExporter;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.RatisNode;
import io.quorumkeep.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The composition root: builds, starts and stops all parts of a node, in order.
 *
 * <p>Stopping hands over leadership first, so that a restart costs the others no election.
 */
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  private static final Duration HEALTH_INTERVAL = Duration.ofMillis(250);
  private static final Duration FENCED_GRACE = Duration.ofSeconds(2);

  private final Context context;
  private final ResourceStack resources;
  private final Metrics metrics;
  private final Replica replica;
  private final AuditExportRunner audit;
  private final List<CheckpointExporter> checkpoints;

  private final TraceExporter traces;
  private final GrpcServer api;
  private final JwtAuthenticator jwtAuthenticator;
  private final Optional<HttpApiServer> http;
  private final Optional<KmipServer> kmip;
  private final ThreadScheduler openingThread;
  private final StatefulSetScaleSource statefulSets;
  private final List<HealthCheck> ready = new ArrayList<>();

  /**
   * What the {@link NodeSupervisor} or an {@link EmbeddedNode} provides.
   *
   * @param resources receives all that the node opens, so that a failed startup can be undone
   * @param selfTested the schemes that must pass a self-test before their first use
   * @param embedded the node is a guest in the JVM of a test, and never has peers
   */
  record Context(
      FencingHaltPolicy halt,
      ResourceStack resources,
      HealJournal journal,
      Quarantine quarantine,
      TimeSource time,
      Argon2Cost passphraseCost,
      List<Scheme> selfTested,
      boolean embedded) {}

  private Node(NodeConfig config, Context context) {
    this.context = context;
    this.resources = context.resources();
    this.metrics = resources.add(new Metrics(Main.version(), !context.embedded()));
    this.statefulSets =
        resources.add(StatefulSetScaleSource.of(config.kubernetes(), System.getenv()));
    ExecutorService calculators = calculators();
    resources.onClose(calculators::shutdownNow);
    AtomicReference<@Nullable AuditExportRunner> stream = new AtomicReference<>();
    RejoinMonitor rejoin = new RejoinMonitor(context.journal());
    RaftSettings raft = NodeSettings.raftSettings(config, rejoin.members());
    this.replica = startReplica(config, context.embedded() ? raft.asStandalone() : raft, stream);
    context.halt().onFault(replica::fence);

    AuditMetrics auditMetrics =
        metrics.watchAudit(
            replica.store(),
            replica.stateMachine()::facts,
            config.audit().outboxMaxRecords(),
            () -> context.time().now().toEpochMilli());
    this.audit =
        new AuditExportRunner(
            config,
            replica.store(),
            replica.stateMachine(),
            replica.confirmations(),
            replica.commands(),
            replica.raft(),
            context.time(),
            auditMetrics);
    stream.set(resources.add(audit));
    context.halt().onFault(audit::fence);
    audit.role(leads());
    this.checkpoints = CheckpointExporter.start(config.audit(), replica.store(), this::leads);
    checkpoints.forEach(resources::add);

    this.traces = resources.add(TraceExporter.of(System.getenv()));
    ApiGateway gateway =
        replica.gateway(calculators, new PayloadLimits(config.limits().maxMessageBytes()));
    this.api = resources.add(apiServer(config, gateway));
    api.disconnectIf(gateway::shouldReconnect);
    this.jwtAuthenticator = resources.add(JwtAuthenticator.start(config.issuers(), context.time()));
    this.http =
        Optional.ofNullable(config.http().listen()).map(at -> httpPlane(config, at, gateway));
    http.ifPresent(resources::add);
    this.kmip =
        KmipServerFactory.of(config, gateway, metrics.requests(), context.time())
            .map(resources::add);
    this.openingThread = resources.add(new ThreadScheduler("opening"));
    startScrubber();
    watch(config);
    StartupGate startupGate =
        new StartupGate(
            this::openClientPlane,
            replica.raft().log(),
            replica.commands(),
            openingThread,
            context.halt());
    reportHealth(config, auditMetrics, rejoin, startupGate);
    startupGate.start();
    rejoin.start(config.node(), replica.faults(), replica.materials()::isSealed, openingThread);
    new PollingLoop(openingThread, HEALTH_INTERVAL).start(this::publishHealth);
  }

  private void reportHealth(
      NodeConfig config, AuditMetrics auditMetrics, RejoinMonitor rejoin, StartupGate startupGate) {
    HostChecks host =
        new HostChecks(
            config, api::identity, replica.raft()::identity, replica.stateMachine()::trust);
    ready.addAll(replica.readiness().checks(auditMetrics));
    ready.addAll(host.checks());
    ready.add(HealthCheck.warning("checkpoints", this::whyNoCheckpoints));
    ready.add(HealthCheck.warning("restore", () -> replica.stateMachine().ancestors().warning()));
    ready.add(
        HealthCheck.warning("clone", () -> replica.stateMachine().ancestors().cloneWarning()));
    ready.add(HealthCheck.required("replica", () -> whyFenced().or(rejoin::problem)));
    ready.add(HealthCheck.required("open", startupGate::problem));
    replica.reportHealth(
        ready,
        metrics::certificateExpiries,
        new NodeSetupReader(config, () -> List.of(api.identity(), replica.raft().identity())));
    replica.reportTrust(host::report);
    metrics.watchProduction(
        () -> replica.clusterView().checkProduction(replica.stateMachine()::usage));
  }

  /** Also tells the other members whether this one is about to stop. */
  SystemdNotifier.State serviceState(boolean isStopping) {
    replica.setStopping(isStopping);
    ReadyMembers members = replica.readyMembers();
    return new SystemdNotifier.State(
        ReadinessChecks.whyUnready(ready),
        !members.ready().isEmpty(),
        members.whyNeeded(!replica.materials().isSealed()));
  }

  static Node start(NodeConfig config, Context context) {
    LOG.info("node {} is starting, version {}", config.node(), Main.version());
    Node node = new Node(config, context);
    LOG.info(
        "node {} is running; client endpoint {}, operations endpoint {}",
        config.node(),
        config.client().listen(),
        config.operations().listen());
    return node;
  }

  private Replica startReplica(
      NodeConfig config, RaftSettings raft, AtomicReference<@Nullable AuditExportRunner> stream) {
    HaltPolicy halt = context.halt();
    SystemEntropy entropy = new SystemEntropy();
    SelfTest.run(entropy);
    EscrowSealer sealer =
        new CmsEscrowSealer(
            RecoveryCertificates.read(config.archive().recipients(), Instant.now()));
    Path data = config.dataDirectory();
    DataDirectoryId disk = DataDirectoryId.of(data, entropy);
    metrics.watchDiskName(disk.toString());
    RootOfTrust root = RootOfTrust.open(config.seal(), entropy, context.passphraseCost());
    resources.add(root.seal());
    RocksTuning tuning = RocksTuning.DEFAULT.withBlockCache(config.store().blockCacheBytes());
    var store = resources.add(RocksKeyValueStore.open(data.resolve("store"), tuning, halt));
    root.refuse(new StateReader(store)::isRetired);
    EpochKeyring keyring =
        resources.add(EpochKeyring.open(data.resolve("epoch"), root.seal(), entropy));
    AlgorithmSelfTest algorithms = selfTest(keyring, entropy);

    SystemThreads threads = new SystemThreads();
    resources.onClose(() -> EnumSet.allOf(ThreadRole.class).forEach(threads::end));
    ReplicaPorts ports =
        new ReplicaPorts(
            (machine, handlers) ->
                resources.add(
                    RatisNode.start(
                        raft,
                        machine,
                        withLease(handlers, stream),
                        halt,
                        AuditTrailEvidence.of(config, store))),
            store,
            keyring,
            root.shares(),
            algorithms::passes,
            sealer,
            NodeSettings.witnesses(config),
            AuditTrailSources.of(config),
            threads,
            context.time(),
            entropy,
            halt);
    ReplicaListeners listeners =
        new ReplicaListeners(
            metrics.batches()::closed,
            (role, term) -> role(stream.get(), role),
            () -> applied(stream.get()),
            () -> halt.halt("being a member of the cluster", disk.retire()),
            context.quarantine()::delete);
    ReplicaSettings settings = settings(config, raft, disk, retention(config.audit(), stream));
    Replica started = resources.add(Replica.start(ports, settings, listeners));
    if (!Boolean.getBoolean(BackgroundSelfTest.ON_DEMAND)) {
      resources.add(BackgroundSelfTest.start(algorithms));
    }
    ready.add(HealthCheck.warning("root-key", () -> root.differenceTo(keyring.rootKeyProviders())));
    monitorKms(config, root, keyring, started);
    return started;
  }

  private void monitorKms(
      NodeConfig config, RootOfTrust root, EpochKeyring keyring, Replica started) {
    Path epochFile = config.dataDirectory().resolve("epoch");
    var audit =
        KmsSealMonitor.auditing(
            started.commands(), () -> started.stateMachine().features().featureLevel());
    KmsSealMonitor monitor = new KmsSealMonitor(root.kms(), root.seal(), keyring, epochFile, audit);
    metrics.watchKmsSeal(() -> monitor.problem().isPresent());
    if (!root.kms().isEmpty()) {
      ThreadScheduler thread = resources.add(new ThreadScheduler("kms-check"));
      monitor.start(thread, config.seal().kms().checkInterval());
      ready.add(HealthCheck.warning("kms", monitor::problem));
    }
  }

  Replica replica() {
    return replica;
  }

  Metrics metrics() {
    return metrics;
  }

  List<HealthCheck> liveness() {
    return List.of(
        HealthCheck.required(
            "log", () -> replica.isFenced() ? Optional.empty() : replica.raft().problem()));
  }

  List<HealthCheck> readiness() {
    return ready;
  }

  /** Readiness, and whether other nodes should serve in this one's place. */
  List<HealthCheck> preference(Offload callers) {
    HealthCheck offload = HealthCheck.required("offload", () -> replica.whyOffloaded(callers));
    return Stream.concat(ready.stream(), Stream.of(offload)).toList();
  }

  /**
   * gRPC's health follows readiness, except during an election: then no node is ready, and clients
   * would fail the calls that the nodes can hold.
   */
  private void publishHealth() {
    boolean isServing =
        !replica.commit().leaderWait().isOverdue()
            && ready.stream()
                .allMatch(check -> check.name().equals(ReadinessChecks.LEADER) || check.passes());
    api.setServing(isServing);
    for (Offload callers : Offload.values()) {
      api.setPreferred(callers.healthName(), isServing && replica.whyOffloaded(callers).isEmpty());
    }
  }

  String digest() {
    return replica.clusterView().digest().line();
  }

  @Override
  public void close() {
    LOG.info("the node is stopping");
    openingThread.close();
    api.stopServing();
    if (leads()) {
      replica.handOver().join();
    }
    replica.audit().endWaits();
    resources.close();
    LOG.info("the node has stopped");
  }

  /** Closes a fenced node. It leaves the log first, so that it neither leads nor votes. */
  void abort() {
    api.stopServing();
    replica.raft().close();
    openingThread.close();
    replica.audit().endWaits();
    api.close(FENCED_GRACE);
    resources.close();
  }

  private void startScrubber() {
    List<DiskScrubber.Target> files = List.of(replica.store()::scrub, replica.raft()::scrub);
    metrics.watchDiskScrub(resources.add(DiskScrubber.start(files, context.halt()))::age);
  }

  private boolean leads() {
    return !replica.isFenced() && replica.raft().log().status().isLeader();
  }

  private Optional<String> whyFenced() {
    return context.halt().fault().map(ReplicaFault::description);
  }

  private void openClientPlane() {
    api.start();
    http.ifPresent(HttpApiServer::start);
    kmip.ifPresent(KmipServer::start);
    openingThread.execute(this::publishHealth);
  }

  private Optional<String> whyNoCheckpoints() {
    return checkpoints.stream()
        .flatMap(each -> each.problem().stream())
        .reduce((first, second) -> first + " " + second)
        .map(String::strip);
  }

  /** Gives each metric its source. */
  private void watch(NodeConfig config) {
    metrics.watchHealing(/* fenced= */ false, context.journal().history());
    metrics.watchRaft(replica.raft().log()::status);
    metrics.watchElection(replica.readiness().elections()::stall);
    metrics.watchSoleSeed(replica.readiness().seeds()::warning);
    metrics.watchErasure(replica.stateMachine()::erasure);
    metrics.watchOffsite(replica.stateMachine()::offsiteRule, context.time()::now);
    ExpiringVersions expiring =
        new ExpiringVersions(new StateReader(replica.store()), replica.stateMachine()::usage);
    metrics.watchExpiry(() -> expiring.count(context.time().now()));
    metrics.watchCheckpoints(
        new StateReader(replica.store())::checkpoint, replica.readiness().witnesses());
    metrics.watchBatchDelay(replica.batching()::delay);
    metrics.watchCpuWait(replica.cpuWait()::ofThisNode);
    metrics.watchRowScrub(replica.rowScrubber()::age);
    metrics.watchSeal(replica.materials()::isSealed);
    metrics.watchIdentity("client", api::identity);
    metrics.watchIdentity("peer", replica.raft()::identity);
    metrics.watchHandshakes("client", api.handshakes());
    metrics.watchHandshakes("peer", replica.raft().handshakes());
    http.ifPresent(plane -> metrics.watchHandshakes("http", plane.handshakes()));
    kmip.ifPresent(plane -> metrics.watchHandshakes("kmip", plane.handshakes()));
    metrics.watchRecipients(config.archive().recipients());
    jwtAuthenticator.agesOfKeys().forEach(metrics::watchIssuer);
    metrics.watchDisk(config.dataDirectory());
    for (NodeConfig.Member member : config.members()) {
      metrics.watchBuild(
          member.node(),
          () -> replica.stateMachine().features().supported().getOrDefault(member.node(), 0));
    }
    for (PeerId member :
        NodeSettings.identity(config, NodeSettings.nodePrincipal(config)).others()) {
      metrics.watchClock(member.value(), () -> replica.clocks().compare().secondsAheadOf(member));
    }
  }

  private HttpApiServer httpPlane(NodeConfig config, HostAndPort listen, ApiGateway gateway) {
    return new HttpApiServer(
        new HttpApiServer.Dependencies(
            HttpApiFactory.settings(config, listen),
            HttpApiFactory.all(
                new LoginVerifier(
                    replica.logins(), jwtAuthenticator::identify, jwtAuthenticator::confirm),
                () -> !replica.isFenced() && replica.readiness().problems().isEmpty(),
                replica.stateMachine()::ancestors,
                config.http().awsAccountId()),
            gateway,
            metrics.requests(),
            traces.tracer(),
            context.time()));
  }

  private GrpcServer apiServer(NodeConfig config, ApiGateway gateway) {
    NodeConfig.Limits limits = config.limits();
    NodeConfig.ClientPlane plane = config.client();
    return new GrpcServer(
        new GrpcServerSettings(
            address(plane.listen()),
            config.cluster().trustDomain(),
            new TlsFiles(plane.certificate(), plane.privateKey(), plane.clientCa()),
            GrpcServerSettings.DEFAULT_EVENT_LOOPS,
            limits.maxConnectionAge(),
            limits.maxConnectionAgeGrace(),
            NodeSettings.apiLimits(limits),
            traces.tracers(),
            NodeSettings.proxyProtocol(config.proxies()),
            config.grpc().refuseBearerTokens()),
        GrpcServices.of(gateway, limits.requestTimeout()),
        metrics.requests());
  }

  /**
   * For public-key cryptography: as many threads as there are CPUs, and one for a second caller.
   * They give way to all others, if the JVM was started with {@code -XX:ThreadPriorityPolicy=1}.
   */
  @SuppressWarnings("ThreadPriorityCheck") // without it others only wait longer
  private static ExecutorService calculators() {
    AtomicInteger number = new AtomicInteger();
    return Executors.newFixedThreadPool(
        Runtime.getRuntime().availableProcessors() + 1,
        task -> {
          Thread thread = DaemonThreads.create("calculator-" + number.incrementAndGet(), task);
          thread.setPriority(Thread.MIN_PRIORITY);
          return thread;
        });
  }

  private ReplicaSettings settings(
      NodeConfig config, RaftSettings raft, DataDirectoryId disk, AuditRetention retention) {
    return new ReplicaSettings(
        new ReplicaSettings.Place(
            config.cluster().fullName(),
            raft.self().id(),
            NodeSettings.identity(config, NodeSettings.nodePrincipal(config)),
            NodeSettings.contact(config, disk),
            raft.initialPeers(),
            config.formsAlone(),
            statefulSets),
        ReplicaSettings.rulesOfThisBuild(),
        NodeSettings.capacity(config.store(), retention),
        NodeSettings.batchSettings(config),
        facts ->
            new BootstrapAdmission(facts)
                .and(new AuditBacklogLimit(facts, config.audit().outboxMaxRecords())),
        ScanLimits.DEFAULT,
        config.erasure().daily(),
        /* signsRegularly= */ true,
        config.audit().evidence().witnessesAtStart(),
        config.raft().maxClockOffset());
  }

  private AlgorithmSelfTest selfTest(EpochKeyring keyring, EntropySource entropy) {
    return new AlgorithmSelfTest(
        context.selfTested(),
        entropy,
        failure -> keyring.lockUntilRestart(failure + " on this node"));
  }

  private static void role(@Nullable AuditExportRunner stream, ReplicatedStateMachine.Role role) {
    if (stream != null) {
      stream.role(role == ReplicatedStateMachine.Role.LEADER);
    }
  }

  private static Map<String, PeerChannel.Handler> withLease(
      Map<String, PeerChannel.Handler> handlers,
      AtomicReference<@Nullable AuditExportRunner> stream) {
    Map<String, PeerChannel.Handler> all = new LinkedHashMap<>(handlers);
    all.put(
        PublisherLease.METHOD,
        (caller, offer) -> {
          AuditExportRunner running = stream.get();
          return CompletableFuture.completedFuture(
              running == null ? ByteString.EMPTY : running.onOffer(caller, offer));
        });
    return all;
  }

  private static AuditRetention retention(
      NodeConfig.Audit audit, AtomicReference<@Nullable AuditExportRunner> stream) {
    LongSupplier readUpTo =
        () -> {
          AuditExportRunner running = stream.get();
          return running == null ? 0 : running.readUpTo();
        };
    return new AuditRetention(audit.retention(), audit.retentionMaxRecords(), readUpTo);
  }

  private static void applied(@Nullable AuditExportRunner stream) {
    if (stream != null) {
      stream.applied();
    }
  }

  static InetSocketAddress address(HostAndPort listen) {
    return new InetSocketAddress(listen.host(), listen.port());
  }
}
