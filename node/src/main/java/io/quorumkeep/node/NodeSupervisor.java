// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.node.cluster.healing.HealJournal;
import io.quorumkeep.node.cluster.healing.Quarantine;
import io.quorumkeep.node.cluster.healing.ReplicaFault;
import io.quorumkeep.node.crypto.Argon2Cost;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.runtime.time.SystemTime;
import io.quorumkeep.node.server.observability.HealthCheck;
import io.quorumkeep.node.server.observability.LogGuard;
import io.quorumkeep.node.server.observability.Metrics;
import io.quorumkeep.node.server.observability.OperationsServer;
import io.quorumkeep.node.server.setup.AuditExportRunner;
import io.quorumkeep.node.server.setup.FencingHaltPolicy;
import io.quorumkeep.node.server.setup.NodeSettings;
import io.quorumkeep.node.server.setup.ReplicaHealer;
import io.quorumkeep.node.server.setup.ResourceStack;
import io.quorumkeep.node.server.setup.SystemdNotifier;
import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.node.state.store.rocksdb.RocksKeyValueStore;
import io.quorumkeep.raft.HaltPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Node} of a process. When the node is fenced, it closes it, heals its data, and
 * starts a new one. The operations endpoint stays up meanwhile, so liveness probes keep passing.
 */
public final class NodeSupervisor {
  private static final Logger LOG = LoggerFactory.getLogger(NodeSupervisor.class);
  private static final long CLOSE_TIMEOUT_SECONDS = 60;
  private static final long SPACE_CHECK_SECONDS = 5;

  private final NodeConfig config;
  private final HaltPolicy exit;
  private final LogGuard logGuard = LogGuard.install();
  private final HealJournal journal;
  private final Quarantine quarantine;
  private final Semaphore wakeUp = new Semaphore(0);
  private final CountDownLatch stopRequested = new CountDownLatch(1);
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  private volatile SystemdNotifier.Source serviceState = isStopping -> null;

  // Confined to the thread that calls start and run.
  private final ResourceStack resources = new ResourceStack();
  private FencingHaltPolicy fencing;
  private @Nullable Node node;
  private @Nullable OperationsServer operations;

  private NodeSupervisor(NodeConfig config, HaltPolicy exit) {
    this.config = config;
    this.exit = exit;
    this.journal = new HealJournal(NodeSettings.dataDirectory(config));
    this.quarantine = new Quarantine(config.dataDirectory());
    this.fencing = new FencingHaltPolicy(exit);
  }

  /**
   * Starts the node. If its data is faulty, it starts fenced; other failures are thrown.
   *
   * @param exit ends the process after a failure that healing does not address
   */
  public static NodeSupervisor start(NodeConfig config, HaltPolicy exit) {
    NodeSupervisor supervisor = new NodeSupervisor(config, exit);
    supervisor.compressAuditFile();
    supervisor.reclaimSpace();
    supervisor.journal.fault().ifPresentOrElse(supervisor.fencing::fence, supervisor::startNode);
    return supervisor;
  }

  /** Blocks until {@link #stop} is called. */
  public void run() throws InterruptedException {
    try {
      while (stopRequested.getCount() > 0) {
        Optional<ReplicaFault> fault = fencing.fault();
        if (fault.isPresent()) {
          heal(fault.get());
        } else if (!wakeUp.tryAcquire(SPACE_CHECK_SECONDS, TimeUnit.SECONDS)) {
          reclaimSpace();
        }
      }
      shutDown();
    } catch (RuntimeException e) {
      exit.halt("healing or stopping this node", e);
    } finally {
      stopped.complete(null);
    }
  }

  /** Stops the node, and waits for {@link #run} to return. Any thread may call this. */
  public void stop() {
    stopRequested.countDown();
    wakeUp.release();
    stopped.join();
  }

  /** From any thread. */
  public SystemdNotifier.@Nullable State serviceState(boolean isStopping) {
    return serviceState.state(isStopping);
  }

  private void startNode() {
    reclaimSpace();
    fencing.onFault(wakeUp::release);
    try {
      Node.Context context =
          new Node.Context(
              fencing,
              resources,
              journal,
              quarantine,
              new SystemTime(),
              Argon2Cost.RECOMMENDED,
              SchemeRegistry.all(),
              /* embedded= */ false);
      Node started = Node.start(config, context);
      node = started;
      serviceState = started::serviceState;
      started.metrics().watchLog(logGuard);
      OperationsServer server = serve(started.metrics(), started.liveness(), started.readiness());
      server.serveDigest(started::digest);
      server.servePreference(started::preference);
    } catch (RuntimeException e) {
      if (!fencing.tryFence("starting", e)) {
        throw e;
      }
    }
  }

  private void heal(ReplicaFault fault) throws InterruptedException {
    // On its own thread, because either this or persisting the fault may hang on a bad disk.
    FutureTask<?> closed = new FutureTask<>(node == null ? resources::close : node::abort, fault);
    Thread closer = DaemonThreads.create("close-fenced-node", closed);
    closer.start();
    node = null;
    ReplicaHealer healer = new ReplicaHealer(config, journal, quarantine, fault);
    serviceState = isStopping -> SystemdNotifier.State.waiting("healing: " + healer.problem());
    try (Metrics metrics = new Metrics(Main.version())) {
      metrics.watchHealing(/* fenced= */ true, journal.history());
      metrics.watchDisk(config.dataDirectory());
      serve(
          metrics,
          List.of(),
          List.of(HealthCheck.required("replica", () -> Optional.of(healer.problem()))));
      healer.persistFault();
      awaitClosed(closed, closer, fault);
      boolean healed = healer.heal(stopRequested);
      fencing = new FencingHaltPolicy(exit);
      if (healed) {
        startNode();
      }
    }
  }

  private void awaitClosed(FutureTask<?> closed, Thread closer, ReplicaFault fault)
      throws InterruptedException {
    try {
      closed.get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      if (e instanceof TimeoutException) {
        e.setStackTrace(closer.getStackTrace());
      }
      journal.recordFault(fault);
      throw new IllegalStateException(
          "the fenced node did not close; it heals at its next start", e);
    }
  }

  private void shutDown() {
    serviceState = isStopping -> null;
    try {
      if (node != null) {
        node.close();
      }
    } finally {
      fencing
          .fault()
          .filter(fault -> !fault.kind().recursAtStartup())
          .ifPresent(journal::recordFault);
      if (operations != null) {
        operations.close();
      }
    }
  }

  private OperationsServer serve(Metrics metrics, List<HealthCheck> live, List<HealthCheck> ready) {
    if (operations == null) {
      operations =
          OperationsServer.start(Node.address(config.operations().listen()), metrics, live, ready);
    } else {
      operations.replace(metrics, live, ready);
    }
    return operations;
  }

  private void compressAuditFile() {
    try {
      AuditExportRunner.volume(config).compressIfFull(this::deleteStoreOptions);
    } catch (IOException e) {
      LOG.error(
          "cannot compress the audit files, but no record was lost. Free 1 MiB on their volume,"
              + " or move them to another one, and restart",
          e);
    }
  }

  private void deleteStoreOptions() {
    try {
      RocksKeyValueStore.deleteOptionsFiles(config.dataDirectory().resolve("store"));
    } catch (StoreException e) {
      // The volume may have enough space anyway, and starting the node deals with a bad store.
      LOG.warn("cannot free space in the store", e);
    }
  }

  private void reclaimSpace() {
    try {
      AuditExportRunner.volume(config).makeRoom();
      quarantine.deleteIfShortOfSpace(config.dataDirectory().toFile().getUsableSpace());
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("cannot reclaim disk space; will retry", e);
    }
  }
}
