// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.api.Api;
import io.quorumkeep.node.api.Computations;
import io.quorumkeep.node.api.KeysInUse;
import io.quorumkeep.node.api.Workshop;
import io.quorumkeep.node.backup.Backups;
import io.quorumkeep.node.config.HostAndPort;
import io.quorumkeep.node.config.NodeConfig;
import io.quorumkeep.node.crypto.ArchiveSealer;
import io.quorumkeep.node.crypto.Entropy;
import io.quorumkeep.node.crypto.SelfTest;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.algorithm.AlgorithmSelfTest;
import io.quorumkeep.node.crypto.algorithm.Schemes;
import io.quorumkeep.node.crypto.bc.CmsArchiveSealer;
import io.quorumkeep.node.crypto.bc.RecoveryCertificates;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.grpc.ApiLimits;
import io.quorumkeep.node.grpc.ApiServer;
import io.quorumkeep.node.grpc.ApiServerSettings;
import io.quorumkeep.node.grpc.ApiServices;
import io.quorumkeep.node.grpc.Traces;
import io.quorumkeep.node.kubernetes.StatefulSets;
import io.quorumkeep.node.observability.AuditMetrics;
import io.quorumkeep.node.observability.HealthCheck;
import io.quorumkeep.node.observability.LogGuard;
import io.quorumkeep.node.observability.Metrics;
import io.quorumkeep.node.observability.OperationsServer;
import io.quorumkeep.node.observability.Readiness;
import io.quorumkeep.node.query.ArchiveQueries;
import io.quorumkeep.node.query.ClusterView;
import io.quorumkeep.node.query.Queries;
import io.quorumkeep.node.query.history.HistoryQueries;
import io.quorumkeep.node.query.history.ScanLimits;
import io.quorumkeep.node.replication.AuditRetention;
import io.quorumkeep.node.replication.StateDigest;
import io.quorumkeep.node.seal.EpochVault;
import io.quorumkeep.node.setup.AuditStream;
import io.quorumkeep.node.setup.DiskName;
import io.quorumkeep.node.setup.NodeSettings;
import io.quorumkeep.node.setup.RootOfTrust;
import io.quorumkeep.node.store.KeyValueStore;
import io.quorumkeep.node.store.StateReader;
import io.quorumkeep.node.store.rocksdb.RocksKeyValueStore;
import io.quorumkeep.node.store.rocksdb.RocksTuning;
import io.quorumkeep.node.time.Scheduler;
import io.quorumkeep.node.time.SystemTime;
import io.quorumkeep.node.time.ThreadScheduler;
import io.quorumkeep.node.upkeep.Opening;
import io.quorumkeep.node.use.Images;
import io.quorumkeep.node.use.Retrieval;
import io.quorumkeep.node.use.Uses;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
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

  private static final Duration TRANSFER_PATIENCE = Duration.ofSeconds(5);

  private final Metrics metrics;
  private final Replica replica;
  private final AuditStream audit;
  private final ThreadScheduler reader;
  private final ThreadScheduler historian;
  private final ThreadScheduler archivist;
  private final ExecutorService calculators;
  private final ArchiveSealer sealer;
  private final ThreadScheduler backupThread;
  private final Backups backups;
  private final Traces traces;
  private final ApiServer api;
  private final ThreadScheduler openingThread;
  private final StatefulSets statefulSets;
  private final OperationsServer operations;

  private Node(NodeConfig config, HaltPolicy halt) {
    LogGuard guard = LogGuard.install();
    SystemEntropy entropy = new SystemEntropy();
    SelfTest.run(entropy);
    this.sealer =
        new CmsArchiveSealer(
            RecoveryCertificates.read(config.archive().recipients(), Instant.now()));
    this.metrics = new Metrics(Main.version());
    AtomicReference<@Nullable AuditStream> stream = new AtomicReference<>();
    Principal self = NodeSettings.nodePrincipal(config);
    this.statefulSets = StatefulSets.of(config.kubernetes(), System.getenv());
    DiskName disk = DiskName.of(NodeSettings.privateDirectory(config.dataDirectory()), entropy);
    this.backupThread = new ThreadScheduler("backup");
    Replica.Parts parts = parts(config, entropy, sealer, backupThread);
    this.backups = parts.backups();
    this.replica =
        Replica.start(
            parts,
            new Replica.Settings(
                NodeSettings.raftSettings(config),
                NodeSettings.identity(config, self),
                NodeSettings.contact(config.self(), disk),
                statefulSets,
                NodeSettings.batchSettings(config),
                config.audit().outboxMaxRecords(),
                config.erasure().daily(),
                config.raft().maxClockOffset(),
                NodeSettings.capacity(config.store(), retention(config.audit(), stream))),
            new Replica.Listeners(
                metrics.batches()::closed,
                (role, term) -> role(stream.get(), role, term),
                () -> applied(stream.get()),
                () -> halt.halt("being a member of the cluster", disk.retire()),
                halt));
    AuditMetrics auditMetrics =
        metrics.watchAudit(
            replica.store(),
            replica.stateMachine()::facts,
            config.audit().outboxMaxRecords(),
            System::currentTimeMillis);
    this.audit =
        new AuditStream(
            config,
            replica.store(),
            replica.stateMachine()::facts,
            replica.commands(),
            auditMetrics);
    stream.set(audit);
    audit.role(replica.raft().log().status().isLeader(), replica.raft().log().status().term());
    this.reader = new ThreadScheduler("reader");
    this.historian = new ThreadScheduler("historian");
    this.archivist = new ThreadScheduler("archive");
    this.calculators = calculators();
    this.traces = Traces.of(System.getenv());
    this.api = apiServer(config);
    this.openingThread = new ThreadScheduler("opening");
    metrics.watchLog(guard);
    metrics.watchRaft(replica.raft().log()::status);
    metrics.watchErasure(replica.stateMachine()::erasure);
    metrics.watchSeal(replica.materials()::isSealed);
    metrics.watchIdentity("client", api::identity);
    metrics.watchIdentity("peer", replica.raft()::identity);
    metrics.watchRecipients(config.archive().recipients());
    metrics.watchDisk(config.dataDirectory());
    for (NodeConfig.Member member : config.members()) {
      metrics.watchBuild(
          member.node(),
          () -> replica.stateMachine().features().supported().getOrDefault(member.node(), 0));
    }
    for (PeerId member : NodeSettings.identity(config, self).others()) {
      metrics.watchClock(member.value(), () -> replica.clocks().compare().secondsAheadOf(member));
    }
    Opening opening =
        new Opening(this::openClientPlane, replica.raft().log(), replica.commands(), openingThread);
    List<HealthCheck> ready = new ArrayList<>(readiness().checks(auditMetrics));
    ready.add(HealthCheck.required("open", opening::problem));
    this.operations =
        OperationsServer.start(
            address(config.operations().listen()),
            metrics,
            List.of(HealthCheck.required("log", replica.raft()::problem)),
            ready);
    operations.serveDigest(() -> clusterView().digest().line());
    opening.start();
  }

  /**
   * Starts a node.
   *
   * @param halt what to do when it can no longer be a faithful replica
   */
  public static Node start(NodeConfig config, HaltPolicy halt) {
    LOG.info("node {} starts, version {}", config.node(), Main.version());
    Node node = new Node(config, halt);
    LOG.info(
        "node {} runs; clients are to reach it at {} and operations at {}",
        config.node(),
        config.client().listen(),
        config.operations().listen());
    return node;
  }

  @Override
  public void close() {
    LOG.info("the node stops");
    openingThread.close();
    statefulSets.close();
    api.setServing(false);
    handOver();
    api.close();
    traces.close();
    audit.close();
    operations.close();
    backups.stop();
    backupThread.close();
    replica.close();
    reader.close();
    historian.close();
    archivist.close();
    calculators.shutdownNow();
    metrics.close();
    LOG.info("the node has stopped");
  }

  private void openClientPlane() {
    api.start();
    api.setServing(true);
  }

  private void handOver() {
    if (replica.raft().log().status().isLeader()) {
      try {
        replica.raft().transferLeadership(null, TRANSFER_PATIENCE).join();
      } catch (CompletionException e) {
        LOG.info("leadership was not handed over; the others will elect", e);
      }
    }
  }

  private ClusterView clusterView() {
    return new ClusterView(
        replica.raft().log(),
        replica.store(),
        StateDigest::ofReplica,
        new ClusterView.News(replica.clocks()::lastHeard, readiness()::problems));
  }

  private Readiness readiness() {
    return new Readiness(
        replica.raft().log()::status,
        replica::whyNotFormed,
        () -> replica.materials().isSealed() ? replica.whySealed() : "",
        replica.clocks(),
        replica.fitness());
  }

  private ApiServer apiServer(NodeConfig config) {
    NodeConfig.Limits limits = config.limits();
    NodeConfig.ClientPlane plane = config.client();
    ApiLimits apiLimits =
        new ApiLimits(
            limits.maxMessageBytes(),
            limits.maxMetadataBytes(),
            limits.maxStreamsPerConnection(),
            ApiLimits.DEFAULTS.maxConnectionsPerPrincipal(),
            ApiLimits.DEFAULTS.maxConnections(),
            ApiLimits.DEFAULTS.maxResetsPerWindow(),
            ApiLimits.DEFAULTS.resetWindow(),
            limits.permitKeepAliveTime(),
            limits.handshakeTimeout());
    Workshop workshop =
        new Workshop(
            replica.materials(),
            new Images(
                replica.materials(),
                new StateReader(replica.store()),
                new Images.Ports(sealer, new SystemEntropy())),
            new Queries(replica.store(), replica::usage, reader::execute),
            new ArchiveQueries(replica.store(), sealer),
            new HistoryQueries(replica.store(), historian::execute, ScanLimits.DEFAULT),
            clusterView(),
            replica.shares(),
            replica.seals(),
            replica.roster().changes(),
            backups);
    Api api =
        new Api(
            replica.operations(),
            replica.submissions(),
            workshop,
            () -> replica.stateMachine().features().rules(),
            archivist::execute);
    return new ApiServer(
        new ApiServerSettings(
            address(plane.listen()),
            config.cluster().trustDomain(),
            new TlsFiles(plane.certificate(), plane.privateKey(), plane.clientCa()),
            ApiServerSettings.DEFAULT_EVENT_LOOPS,
            limits.maxConnectionAge(),
            limits.maxConnectionAgeGrace(),
            apiLimits,
            traces.tracers()),
        ApiServices.of(
            api,
            new Computations(
                new Uses(replica.submissions(), replica.materials()),
                replica.submissions(),
                new KeysInUse(
                    replica.materials(),
                    new SystemEntropy(),
                    () -> replica.stateMachine().facts().clusterId()),
                calculators,
                () -> replica.stateMachine().features().rules()),
            new Retrieval(replica.submissions(), replica.materials()),
            limits.requestTimeout()),
        metrics.requests());
  }

  /**
   * For public-key cryptography: as many threads as there are processors, and no more. They give
   * way to all others, if the JVM was started with {@code -XX:ThreadPriorityPolicy=1}.
   */
  @SuppressWarnings("ThreadPriorityCheck") // without it others only wait longer
  private static ExecutorService calculators() {
    AtomicInteger number = new AtomicInteger();
    return Executors.newFixedThreadPool(
        Runtime.getRuntime().availableProcessors(),
        task -> {
          Thread thread = new Thread(task, "calculator-" + number.incrementAndGet());
          thread.setDaemon(true);
          thread.setPriority(Thread.MIN_PRIORITY);
          return thread;
        });
  }

  private static Replica.Parts parts(
      NodeConfig config, SystemEntropy entropy, ArchiveSealer sealer, Scheduler backupThread) {
    Path data = NodeSettings.privateDirectory(config.dataDirectory());
    RootOfTrust root = RootOfTrust.open(config.seal(), entropy);
    EpochVault vault = EpochVault.open(data.resolve("epoch"), root.seal(), entropy);
    KeyValueStore store =
        RocksKeyValueStore.open(
            data.resolve("store"),
            RocksTuning.DEFAULT.withBlockCache(config.store().blockCacheBytes()));
    return new Replica.Parts(
        store,
        vault,
        root.shares(),
        selfTest(vault, entropy),
        entropy,
        new SystemTime(),
        sealer,
        Backups.of(
            new Backups.Parts(
                config.node(),
                config.cluster().fullName(),
                store,
                vault.secrets(),
                sealer,
                entropy,
                backupThread)));
  }

  private static AlgorithmSelfTest selfTest(EpochVault vault, Entropy entropy) {
    return new AlgorithmSelfTest(
        Schemes.all(), entropy, failure -> vault.lockUntilRestart(failure + " on this node"));
  }

  private static void role(
      @Nullable AuditStream stream, ReplicatedStateMachine.Role role, long term) {
    if (stream != null) {
      stream.role(role == ReplicatedStateMachine.Role.LEADER, term);
    }
  }

  private static AuditRetention retention(
      NodeConfig.Audit audit, AtomicReference<@Nullable AuditStream> stream) {
    LongSupplier readUpTo =
        () -> {
          AuditStream running = stream.get();
          return running == null ? 0 : running.readUpTo();
        };
    return new AuditRetention(audit.retention(), audit.retentionMaxRecords(), readUpTo);
  }

  private static void applied(@Nullable AuditStream stream) {
    if (stream != null) {
      stream.applied();
    }
  }

  private static InetSocketAddress address(HostAndPort listen) {
    return new InetSocketAddress(listen.host(), listen.port());
  }
}
