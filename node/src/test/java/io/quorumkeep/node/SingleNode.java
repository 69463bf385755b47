// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiClient;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.CryptoDispatcher;
import io.quorumkeep.node.api.LeaseChecker;
import io.quorumkeep.node.api.OperationDispatcher;
import io.quorumkeep.node.api.PayloadLimits;
import io.quorumkeep.node.api.auth.LoginVerifier;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.audit.checkpoint.AuditCheckpointer;
import io.quorumkeep.node.audit.checkpoint.RollbackDetector;
import io.quorumkeep.node.audit.witness.WitnessClient;
import io.quorumkeep.node.cluster.formation.PreviousClusterSources;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.RecoveryFixture;
import io.quorumkeep.node.crypto.bc.TestSealer;
import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.Restore;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.policy.KnownCallers;
import io.quorumkeep.node.domain.production.NodeSetup;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.keys.seal.EmptyEpochStore;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.runtime.time.ReplicaThreads;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.SystemThreads;
import io.quorumkeep.node.runtime.time.ThreadRole;
import io.quorumkeep.node.server.setup.ReplicaPorts;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.commit.AdmissionControl;
import io.quorumkeep.node.state.commit.AuditBacklogLimit;
import io.quorumkeep.node.state.commit.BatchObserver;
import io.quorumkeep.node.state.commit.BatchSettings;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.node.state.commit.ReserveAccount;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.query.history.ScanLimits;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicatedLog;
import io.quorumkeep.testing.Patience;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Replica} of a cluster of one, with its log and its store in memory. For tests of the
 * API.
 */
public final class SingleNode implements AutoCloseable {
  /** May do everything. */
  public static final Principal ADMIN = new Principal("spiffe://quorumkeep.test/admin");

  public static final String CLUSTER_ID = "6f1f6a3e-9f5e-4f0e-8d6b-0a3c1c5a7e11";
  public static final String NODE = "node-1";

  /** So small that whoever walks over the trail has to turn pages. */
  private static final ScanLimits SMALL_PAGES = new ScanLimits(100, 3);

  /** Opens the escrow copies of all nodes, until they forget it. */
  public static final RecoveryFixture RECOVERY = RecoveryFixture.ec("secp256r1");

  private static final BatchSettings USUAL =
      new BatchSettings(256, 1 << 20, 4, 20_000, Duration.ofSeconds(10));
  private static final Duration TIMEOUT = Patience.LIMIT;

  private static final PeerChannel NO_PEERS =
      (peer, method, request, timeout) ->
          CompletableFuture.failedFuture(
              new PeerCallException(PeerCallException.Outcome.NOT_DELIVERED, "there is no peer"));

  private final InMemoryKeyValueStore store = new InMemoryKeyValueStore();
  private final SystemEntropy entropy = new SystemEntropy();
  private final EpochKeyring keyring = new EpochKeyring(new OneEpoch(entropy), entropy);
  private final EpochSecrets secrets = keyring.secrets();
  private final AdjustableTime time;
  private final AtomicReference<@Nullable RequestFailure> refusal = new AtomicReference<>();
  private final SystemThreads threads = new SystemThreads();
  private final ManualTimers dueTimers = new ManualTimers(threads.of(ThreadRole.DUE_WORK));
  private final ExecutorService calculators = Executors.newFixedThreadPool(2);
  private final TestSealer sealer = new TestSealer(RECOVERY);
  private final Replica replica;
  private final ImmediateLog log;

  private SingleNode(
      BatchSettings settings,
      @Nullable Instant standing,
      List<WitnessClient> witnesses,
      Restore... restores) {
    if (restores.length > 0) {
      try (KeyValueStore.Batch batch = store.begin()) {
        Ancestors ancestors = new Ancestors(List.of(), 0, List.of(restores));
        batch.put(Table.CLUSTER, RowKeys.ancestors(), StorageCodec.ANCESTORS.encode(ancestors));
        batch.commit();
      }
    }
    this.time =
        standing == null
            ? new AdjustableTime()
            : new AdjustableTime(Clock.fixed(standing, ZoneOffset.UTC));
    PeerId self = new PeerId(NODE);
    this.replica =
        Replica.start(
            new ReplicaPorts(
                (machine, handlers) ->
                    new StaticRaftNode(new ImmediateLog(self, machine), NO_PEERS),
                store,
                keyring,
                null,
                label -> true,
                sealer,
                witnesses,
                PreviousClusterSources.NONE,
                new SomeThreads(
                    threads, standing == null ? threads.of(ThreadRole.DUE_WORK) : dueTimers),
                time,
                entropy,
                (reason, cause) -> {
                  throw new AssertionError(reason, cause);
                }),
            new ReplicaSettings(
                StaticRaftNode.place(self, ADMIN),
                ReplicaSettings.rulesOfThisBuild(),
                new ClusterStateMachine.Capacity(20_000, 64 << 20),
                settings,
                this::admission,
                SMALL_PAGES,
                /* erasesDaily= */ false,
                /* signsRegularly= */ false,
                /* witnessesAtStart= */ 1,
                Duration.ofSeconds(10)),
            new ReplicaListeners(BatchObserver.NONE, (role, term) -> {}, () -> {}, () -> {}));
    this.log = (ImmediateLog) replica.raft().log();
  }

  /** Leaves out the jobs that would write to the log when no test expects it. */
  private record SomeThreads(ReplicaThreads all, Scheduler dueWork) implements ReplicaThreads {
    @Override
    public Scheduler of(ThreadRole job) {
      return switch (job) {
        case FORMATION, MEMBERS, LEADER_FITNESS, ERASURE -> new IdleScheduler();
        case DUE_WORK -> dueWork;
        default -> all.of(job);
      };
    }

    @Override
    public void end(ThreadRole job) {
      all.end(job);
    }
  }

  /** An epoch file that has the first secret from the beginning. */
  private static final class OneEpoch extends EmptyEpochStore {
    private final byte[] secret;

    OneEpoch(EntropySource entropy) {
      this.secret = entropy.bytes(EpochSecrets.SECRET_BYTES);
    }

    @Override
    public List<String> rootKeyProviders() {
      return List.of("passphrase");
    }

    @Override
    public EpochSecrets load() {
      EpochSecrets loaded = new EpochSecrets();
      loaded.add(EpochSecrets.FIRST, SecretBytes.takeOwnership(secret.clone()));
      return loaded;
    }
  }

  /** A node that has {@link #ADMIN} and room for 20,000 requests. */
  public static SingleNode start() {
    return start(USUAL);
  }

  public static SingleNode start(BatchSettings settings) {
    return start(new SingleNode(settings, null, List.of()), OperationRegistry.all().highestLevel());
  }

  /** A node whose cluster is at this feature level. */
  public static SingleNode startAt(int featureLevel) {
    return start(new SingleNode(USUAL, null, List.of()), featureLevel);
  }

  /** A node whose clock stands still. Nothing happens by itself there but in {@link #pass}. */
  public static SingleNode standingAt(Instant now) {
    return start(new SingleNode(USUAL, now, List.of()), OperationRegistry.all().highestLevel());
  }

  /** The same with a witness. It refuses callers until it has heard the witness. */
  public static SingleNode standingAt(Instant now, WitnessClient witness) {
    SingleNode node = new SingleNode(USUAL, now, List.of(witness));
    int level = OperationRegistry.all().highestLevel();
    for (CommandBody command :
        List.of(
            node.formation(), new CommandBody.SupportFeatureLevel(NODE, level, List.of(NODE)))) {
      await(node.commands().submit(command, TIMEOUT));
    }
    return node;
  }

  /** A standing node on which keys that are created at once skip 1,000 versions, as if restored. */
  public static SingleNode withVersionGap() {
    return restored(1_000, 0L);
  }

  /**
   * The same with another gap and loss.
   *
   * @param lostRecords how many are lost and unread; null if that is unknown
   */
  public static SingleNode restored(int gap, @Nullable Long lostRecords) {
    return restored(gap, lostRecords, OperationRegistry.all().highestLevel());
  }

  /** The same at a feature level. */
  public static SingleNode restored(int gap, @Nullable Long lostRecords, int featureLevel) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Restore restore =
        new Restore(
            1,
            CLUSTER_ID,
            now.plusSeconds(1),
            now,
            lostRecords,
            0,
            gap,
            /* held= */ false,
            0,
            List.of(),
            0);
    return start(new SingleNode(USUAL, now, List.of(), restore), featureLevel);
  }

  private static SingleNode start(SingleNode node, int featureLevel) {
    node.bootstrap();
    node.support(featureLevel);
    return node;
  }

  private void bootstrap() {
    RequestSubmitter.Request request =
        new RequestSubmitter.Request(new Origin(ADMIN, NODE), new RequestId(0, 1), 0, TIMEOUT);
    await(submissions().submit(request, formation()));
  }

  private CommandBody formation() {
    String fingerprint = secrets.fingerprint(EpochSecrets.FIRST, CLUSTER_ID);
    return new CommandBody.Bootstrap(CLUSTER_ID, ADMIN, fingerprint, ImmediateLog.TERM);
  }

  /** Says what its build supports, as after a restart with a newer one. */
  public void support(int featureLevel) {
    await(
        submissions()
            .submit(
                new RequestSubmitter.Request(
                    new Origin(ADMIN, NODE), new RequestId(0, 2), 0, TIMEOUT),
                new CommandBody.SupportFeatureLevel(NODE, featureLevel, List.of(NODE))));
  }

  /** The gateway to the API. */
  public OperationDispatcher api() {
    return replica.api();
  }

  public ApiGateway gateway() {
    return new ApiGateway(
        api(),
        computations(),
        retrieval(),
        leases(),
        new SystemEntropy(),
        PayloadLimits.DEFAULTS,
        replica::isFenced);
  }

  /** Sends a request through the gateway, and waits for a response that holds no secret. */
  public Message ask(Principal caller, Message request) {
    ApiGateway gateway = gateway();
    return gateway
        .answer(
            new Origin(caller, NODE),
            TIMEOUT,
            request,
            gateway.newRequestId(),
            (Message response) -> response)
        .join();
  }

  public LoginVerifier.Dependencies logins() {
    return replica.logins();
  }

  /** Reports its witnesses in the cluster status, and a certificate that expires then. */
  public void reportHealth(Instant certificateExpiry) {
    NodeSetup setup =
        new NodeSetup(
            "quorumkeep.test/test",
            new KnownCallers("quorumkeep.test", List.of("corp")),
            List.of("a passphrase file"),
            true,
            false,
            1,
            false,
            false);
    replica.reportHealth(
        List.of(), () -> new TreeMap<>(Map.of("client", certificateExpiry)), () -> setup);
  }

  public boolean isReady() {
    return replica.readiness().problems().isEmpty();
  }

  public Ancestors ancestors() {
    return replica.stateMachine().ancestors();
  }

  public LeaseChecker leases() {
    return replica.leases();
  }

  public KeyRetriever retrieval() {
    return replica.retrieval();
  }

  /** The gateway to the crypto service. */
  public CryptoDispatcher computations() {
    return computations(calculators);
  }

  /** The same, with a place of one's own for what takes long. */
  public CryptoDispatcher computations(Executor slow) {
    return replica.computations(slow);
  }

  /** Asks without a protocol adapter. */
  public ApiClient client() {
    return new ApiClient(api());
  }

  public RequestSubmitter submissions() {
    return replica.submissions();
  }

  InternalCommands commands() {
    return replica.commands();
  }

  RollbackDetector witnesses() {
    return replica.readiness().witnesses();
  }

  AuditCheckpointer checkpointer() {
    return replica.checkpointer();
  }

  /** On a clock that stands still: looks once for what is due. */
  void pollForDueWork() {
    dueTimers.fire();
  }

  /** Moves the clock of timeouts. */
  void spend(Duration duration) {
    time.spend(duration);
  }

  /** From now on, so much time seems to pass while an escrow copy is made. */
  void slowImages(Duration each) {
    sealer.beforeEach(() -> {
      // In so much time, the log has taken what came before.
      Awaitility.await()
          .pollInterval(Duration.ofMillis(1))
          .atMost(TIMEOUT)
          .until(() -> held() == 0);
      time.spend(each);
    });
  }

  KeyMaterialService materials() {
    return replica.materials();
  }

  TestSealer sealer() {
    return sealer;
  }

  ReplicatedLog log() {
    return log;
  }

  public KeyValueStore store() {
    return store;
  }

  /** Requests that wait for their outcome. */
  public int held() {
    return replica.commit().held();
  }

  /** The last audit record there is. */
  public long auditSequence() {
    return replica.stateMachine().facts().auditHead().sequence();
  }

  /** Entries wait from now on, as if no quorum answered. */
  public void holdLog() {
    log.hold();
  }

  void purgeLog() {
    log.purge();
  }

  /** Ends {@link #holdLog}. */
  public void releaseLog() {
    threads.of(ThreadRole.GROUP_COMMIT).execute(log::release);
  }

  public void leaderless(boolean none) {
    log.leaderless(none);
  }

  private AdmissionControl admission(Supplier<ClusterFacts> facts) {
    AdmissionControl full = new AuditBacklogLimit(facts, -1);
    return new AdmissionControl() {
      @Override
      public @Nullable RequestFailure check() {
        return refusal.get();
      }

      @Override
      public @Nullable RequestFailure checkWithReserve(ReserveAccount account) {
        return check() == RequestFailure.AUDIT_OUTBOX_FULL
            ? full.checkWithReserve(account)
            : check();
      }
    };
  }

  /** Requests are refused from now on; null ends it. */
  public void refuse(@Nullable RequestFailure failure) {
    refusal.set(failure);
  }

  /** Takes the epoch secret away, so that the node is sealed. */
  public void seal() {
    secrets.remove(1);
  }

  /** Gives the node another epoch secret: it opens nothing that was wrapped before. */
  public void replaceSecret() {
    secrets.remove(1);
    secrets.add(1, SecretBytes.takeOwnership(entropy.bytes(EpochSecrets.SECRET_BYTES)));
    // A snapshot makes it believe that the cluster began with that one.
    ClusterStateMachine machine = replica.stateMachine();
    ErasureState epochs =
        machine.erasure().founded(secrets.fingerprint(EpochSecrets.FIRST, CLUSTER_ID));
    Path snapshot = Path.of("/replaced");
    synchronized (log) {
      try (KeyValueStore.Batch batch = store.begin()) {
        batch.put(Table.ERASURE, RowKeys.single(), StorageCodec.ERASURE.encode(epochs));
        batch.commit();
      }
      RowDigest.rewrite(store);
      machine.checkpoint(snapshot);
      machine.restore(snapshot);
    }
  }

  /**
   * Escrow copies are sealed to these from now on; to nobody, and so none are made, without any.
   */
  public void recipients(RecoveryFixture... recipients) {
    sealer.to(recipients);
  }

  /** Moves the wall clock. */
  public void advance(Duration by) {
    time.advance(by);
  }

  /** Moves a clock that stands still, and returns when all that is due has been done. */
  public void pass(Duration by) {
    time.advance(by);
    Awaitility.await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(TIMEOUT)
        .until(() -> {
          dueTimers.fire();
          return new StateReader(store).dueAt(time.now(), null, 1).isEmpty();
        });
  }

  @Override
  public void close() {
    calculators.shutdown();
    replica.close();
  }

  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (java.util.concurrent.ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the node did not start", e);
    }
  }
}
