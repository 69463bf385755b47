// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.api.Api;
import io.quorumkeep.node.api.ApiClient;
import io.quorumkeep.node.api.Computations;
import io.quorumkeep.node.api.KeysInUse;
import io.quorumkeep.node.api.Operations;
import io.quorumkeep.node.api.Workshop;
import io.quorumkeep.node.backup.Backups;
import io.quorumkeep.node.codec.JcaSha256;
import io.quorumkeep.node.commit.BatchObserver;
import io.quorumkeep.node.commit.BatchSettings;
import io.quorumkeep.node.commit.GroupCommit;
import io.quorumkeep.node.commit.NodeCommands;
import io.quorumkeep.node.commit.RequestFailure;
import io.quorumkeep.node.commit.Submissions;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.MaterialWrapper;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.RecoveryFixture;
import io.quorumkeep.node.crypto.bc.TestSealer;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.query.ArchiveQueries;
import io.quorumkeep.node.query.ClusterView;
import io.quorumkeep.node.query.Queries;
import io.quorumkeep.node.query.history.HistoryQueries;
import io.quorumkeep.node.query.history.ScanLimits;
import io.quorumkeep.node.replication.BatchOwner;
import io.quorumkeep.node.replication.ClusterStateMachine;
import io.quorumkeep.node.replication.NotifyingStateMachine;
import io.quorumkeep.node.replication.StateDigest;
import io.quorumkeep.node.seal.EpochVault;
import io.quorumkeep.node.seal.NoEpochs;
import io.quorumkeep.node.store.InMemoryKeyValueStore;
import io.quorumkeep.node.store.KeyValueStore;
import io.quorumkeep.node.store.StateReader;
import io.quorumkeep.node.time.ThreadScheduler;
import io.quorumkeep.node.time.Time;
import io.quorumkeep.node.upkeep.DueWork;
import io.quorumkeep.node.upkeep.PacedImages;
import io.quorumkeep.node.upkeep.SealOrders;
import io.quorumkeep.node.upkeep.ShareEntry;
import io.quorumkeep.node.use.Images;
import io.quorumkeep.node.use.Materials;
import io.quorumkeep.node.use.Retrieval;
import io.quorumkeep.node.use.Uses;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A whole node of a cluster of one, in memory: everything between the edge and the log is the real
 * thing; only the log ({@link ImmediateLog}) and the store are replaced. For tests of the edge.
 */
public final class SingleNode implements AutoCloseable {
  /** May do everything. */
  public static final Principal ADMIN = new Principal("spiffe://quorumkeep.test/admin");

  public static final String CLUSTER_ID = "6f1f6a3e-9f5e-4f0e-8d6b-0a3c1c5a7e11";
  public static final String NODE = "node-1";

  /** So small that whoever walks over the trail has to turn pages. */
  private static final ScanLimits SMALL_PAGES = new ScanLimits(100, 3);

  /** Opens the images of all nodes, until they forget it. */
  public static final RecoveryFixture RECOVERY = RecoveryFixture.ec("secp256r1");

  private static final BatchSettings USUAL =
      new BatchSettings(256, 1 << 20, 4, 20_000, Duration.ofSeconds(10));
  private static final int INCARNATION = 1;
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final Operations operations = Operations.all();
  private final InMemoryKeyValueStore store = new InMemoryKeyValueStore();
  private final EpochSecrets secrets = new EpochSecrets();
  private final AdjustableTime time;
  private final AtomicReference<@Nullable RequestFailure> refusal = new AtomicReference<>();
  private final ThreadScheduler scheduler = new ThreadScheduler("commit-test");
  private final ExecutorService responder = Executors.newFixedThreadPool(2);
  private final ExecutorService reader = Executors.newFixedThreadPool(2);
  private final GroupCommit commit;
  private final ClusterStateMachine machine;
  private final ImmediateLog log;
  private final TestSealer sealer = new TestSealer(RECOVERY);
  private final Submissions submissions;
  private final Materials materials;
  private final SealOrders seals;
  private final ThreadScheduler dueThread = new ThreadScheduler("due-test");
  private final HeldTimers dueTimers = new HeldTimers(dueThread);
  private final DueWork dueWork;

  private volatile boolean replaced;

  private SingleNode(BatchSettings settings, @Nullable Instant standing) {
    this.time =
        standing == null
            ? new AdjustableTime()
            : new AdjustableTime(Clock.fixed(standing, ZoneOffset.UTC));
    SystemEntropy entropy = new SystemEntropy();
    this.commit =
        new GroupCommit(
            NODE,
            INCARNATION,
            settings,
            scheduler,
            responder,
            time,
            refusal::get,
            BatchObserver.NONE);
    this.machine =
        new ClusterStateMachine(
            store,
            new BatchOwner(NODE, INCARNATION, commit),
            new ClusterStateMachine.Rules(new JcaSha256(), operations, operations.highestLevel()),
            (role, term) -> {},
            new ClusterStateMachine.Capacity(20_000, 64 << 20));
    this.log =
        new ImmediateLog(new PeerId(NODE), new NotifyingStateMachine(machine, this::applied));
    this.submissions = Submissions.ofCallers(commit, time, settings.requestTimeout());
    secrets.add(1, SecretBytes.takeOwnership(entropy.bytes(EpochSecrets.SECRET_BYTES)));
    this.materials =
        new Materials(
            new MaterialWrapper(secrets, entropy),
            secrets,
            () -> machine.facts().clusterId(),
            this::epochs,
            label -> true);
    this.seals =
        new SealOrders(
            new SealOrders.Parts(
                NODE,
                // Secrets cannot come back here, so a seal takes none away; the log refuses uses.
                new EpochVault(new NoEpochs(), entropy),
                scheduler,
                materials,
                machine::seal,
                () -> {}));
    PacedImages images =
        new PacedImages(
            materials, new StateReader(store), new Images.Ports(sealer, entropy), time, reader);
    this.dueWork =
        new DueWork(
            new DueWork.Ports(standing == null ? dueThread : dueTimers, time, images),
            commands(),
            materials,
            new StateReader(store));
  }

  private void applied() {
    seals.look();
  }

  /** A node that has {@link #ADMIN} and room for 20,000 requests. */
  public static SingleNode start() {
    return start(USUAL);
  }

  public static SingleNode start(BatchSettings settings) {
    return start(new SingleNode(settings, null), Operations.all().highestLevel());
  }

  /** A node whose cluster is at this feature level. */
  public static SingleNode startAt(int featureLevel) {
    return start(new SingleNode(USUAL, null), featureLevel);
  }

  /** A node whose clock stands still. Nothing happens by itself there but in {@link #pass}. */
  public static SingleNode standingAt(Instant now) {
    return start(new SingleNode(USUAL, now), Operations.all().highestLevel());
  }

  private static SingleNode start(SingleNode node, int featureLevel) {
    node.commit.start(
        node.log,
        (peer, method, request, timeout) ->
            CompletableFuture.failedFuture(
                new PeerCallException(PeerCallException.Outcome.NOT_DELIVERED, "there is no peer")),
        node.time::now);
    node.bootstrap();
    node.support(featureLevel);
    node.dueWork.start(node.log);
    return node;
  }

  private void bootstrap() {
    Submissions.Request request =
        new Submissions.Request(new Origin(ADMIN, NODE), new RequestId(0, 1), 0, PATIENCE);
    String fingerprint = secrets.fingerprint(EpochSecrets.FIRST, CLUSTER_ID);
    await(
        submissions.submit(
            request, new CommandBody.Bootstrap(CLUSTER_ID, ADMIN, fingerprint, ImmediateLog.TERM)));
  }

  /** Says what its build supports, as after a restart with a newer one. */
  public void support(int featureLevel) {
    await(
        submissions.submit(
            new Submissions.Request(new Origin(ADMIN, NODE), new RequestId(0, 2), 0, PATIENCE),
            new CommandBody.SupportFeatureLevel(NODE, featureLevel, List.of(NODE))));
  }

  /** The door to the API. */
  public Api api() {
    Workshop workshop =
        new Workshop(
            materials,
            new Images(
                materials, new StateReader(store), new Images.Ports(sealer, new SystemEntropy())),
            new Queries(store, machine::usage, reader),
            new ArchiveQueries(store, sealer),
            new HistoryQueries(store, reader, SMALL_PAGES),
            new ClusterView(log, store, StateDigest::ofReplica, ClusterView.News.NONE),
            ShareEntry.none(),
            seals,
            to -> CompletableFuture.completedFuture(null),
            Backups.of(
                new Backups.Parts(
                    NODE, "test/test", store, secrets, sealer, new SystemEntropy(), scheduler)));
    return new Api(operations, submissions, workshop, () -> machine.features().rules(), reader);
  }

  public Retrieval retrieval() {
    return new Retrieval(submissions, materials);
  }

  /** The door to the crypto service. */
  public Computations computations() {
    return computations(reader);
  }

  /** The same, with a place of one's own for what takes long. */
  Computations computations(Executor slow) {
    return new Computations(
        new Uses(submissions, materials),
        submissions,
        new KeysInUse(materials, new SystemEntropy(), () -> machine.facts().clusterId()),
        slow,
        () -> machine.features().rules());
  }

  /** Asks without a front. */
  public ApiClient client() {
    return new ApiClient(api());
  }

  public Submissions submissions() {
    return submissions;
  }

  NodeCommands commands() {
    return new NodeCommands(Submissions.ofSelf(commit, time, PATIENCE), ADMIN, new SystemEntropy());
  }

  /** For who has a clock of his own, which is ahead of this one. */
  Submissions submissions(Time ahead) {
    return Submissions.ofCallers(commit, ahead, PATIENCE);
  }

  Materials materials() {
    return materials;
  }

  SealOrders seals() {
    return seals;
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
    return commit.held();
  }

  /** The last audit record there is. */
  public long auditSequence() {
    return machine.facts().auditHead().sequence();
  }

  /** Entries wait from now on, as if no quorum answered. */
  public void holdLog() {
    log.hold();
  }

  /** Ends {@link #holdLog}. */
  public void releaseLog() {
    scheduler.execute(log::release);
  }

  public void leaderless(boolean none) {
    log.leaderless(none);
  }

  /** Requests are refused from now on; null ends it. */
  public void refuse(@Nullable RequestFailure failure) {
    refusal.set(failure);
  }

  /** Takes the epoch secret away, so that the node is sealed. */
  public void seal() {
    secrets.remove(1);
  }

  /** After {@link #replaceSecret} the cluster seems to have begun with the other secret. */
  private ErasureState epochs() {
    ErasureState now = machine.erasure();
    return replaced ? now.founded(secrets.fingerprint(EpochSecrets.FIRST, CLUSTER_ID)) : now;
  }

  /** Gives the node another epoch secret: it opens nothing that was wrapped before. */
  public void replaceSecret() {
    replaced = true;
    secrets.remove(1);
    secrets.add(1, SecretBytes.takeOwnership(new SystemEntropy().bytes(EpochSecrets.SECRET_BYTES)));
  }

  /** Images are sealed to these from now on; to nobody, and so none are made, without any. */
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
        .atMost(PATIENCE)
        .until(
            () -> {
              dueTimers.fire();
              return new StateReader(store).dueAt(time.now(), null, 1).isEmpty();
            });
  }

  @Override
  public void close() {
    dueWork.stop();
    dueThread.close();
    commit.stop();
    scheduler.close();
    responder.shutdown();
    reader.shutdown();
    secrets.close();
  }

  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (java.util.concurrent.ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the node did not start", e);
    }
  }
}
