// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.fault.DiskImage;
import io.quorumkeep.it.fault.FakeWallClocks;
import io.quorumkeep.it.fault.FaultyDisk;
import io.quorumkeep.it.fault.FrozenNode;
import io.quorumkeep.it.fault.PeerNetwork;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Three members, a spare node and a broker, set up for as many faults as this machine allows. */
final class StormCluster implements AutoCloseable {
  /** Long enough that an overloaded machine is not mistaken for a cluster that is stuck. */
  static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(5);

  private static final int VOTERS = 3;
  private static final Duration POLL = Duration.ofMillis(400);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);

  /** Snapshots, log purges and heals must happen often, even at a low request rate. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "QUORUMKEEP_RAFT_SNAPSHOT_THRESHOLD", "300",
          "QUORUMKEEP_STORE_MAX_HEALS_PER_DAY", "10000",
          "QUORUMKEEP_RAFT_SEGMENT_SIZE_BYTES", "1048576",
          "QUORUMKEEP_RAFT_ELECTION_TIMEOUT_MIN", "1500ms",
          "QUORUMKEEP_RAFT_ELECTION_TIMEOUT_MAX", "2500ms");

  private final Map<Fault, String> unavailable = new EnumMap<>(Fault.class);
  private final Map<NodeProcess, Supervisor> supervisors = new LinkedHashMap<>();
  private final Map<NodeProcess, DiskImage> disks = new ConcurrentHashMap<>();
  private final Thread unmountOnExit = new Thread(this::unmount, "unmount");
  private final PeerNetwork network = new PeerNetwork();
  private final KafkaBroker broker;
  private final LocalCluster local;
  private final QuorumkeepClient client;
  private volatile long lastFaultEnd = System.nanoTime();

  /** The cluster starts {@code levelsBehind} below the feature level of this build. */
  StormCluster(Path directory, int levelsBehind, Consumer<String> log) throws IOException {
    List<String> flags = new ArrayList<>(List.of("-Xms128m"));
    if (levelsBehind > 0) {
      flags.add(FeatureLevelAgent.install(directory));
    }
    broker = KafkaBroker.openOrCreate(directory.resolve("kafka"));
    ClusterOptions options = new ClusterOptions(VOTERS, null, flags, SETTINGS).publishingTo(broker);
    try {
      options = FrozenNode.under(FaultyDisk.under(options));
    } catch (IllegalStateException e) {
      markUnavailable(
          e.getMessage(), Fault.FAILING_FSYNC, Fault.HANGING_FSYNC, Fault.FULL_DISK, Fault.FREEZE);
    }
    try {
      options = FakeWallClocks.under(options);
    } catch (IllegalStateException e) {
      markUnavailable(e.getMessage(), Fault.CLOCK_JUMP);
    }
    local = LocalCluster.create(directory, options);
    var unused = local.addNode(options);
    Files.writeString(levelsBehindFile(), Integer.toString(levelsBehind));
    local.nodes().forEach(node -> supervisors.put(node, new Supervisor(node, log)));
    client = local.client(LocalCluster.ADMIN, CALL_TIMEOUT);
    Runtime.getRuntime().addShutdownHook(unmountOnExit);
  }

  void start() throws IOException {
    mount();
    for (NodeProcess node : local.nodes()) {
      network.attach(node);
      FakeWallClocks.set(node, Duration.ZERO);
    }
    local.nodes().subList(0, VOTERS).forEach(node -> supervisor(node).start());
    broker.start();
    awaitRecovery();
    await("the cluster has a feature level", () -> status().getFeatureLevel() > 0);
    Files.delete(levelsBehindFile());
  }

  /** One member is enough. The level can be raised once the first node has restarted. */
  private Path levelsBehindFile() {
    return local.nodes().get(0).directory().resolve(FeatureLevelAgent.FILE);
  }

  private void mount() throws IOException {
    try {
      for (NodeProcess node : local.nodes()) {
        disks.put(node, DiskImage.create(node.data()));
        disk(node).selfTest();
      }
    } catch (IllegalStateException e) {
      unmount();
      markUnavailable(
          "needs root and loop devices; " + e.getMessage(),
          Fault.POWER_CUT,
          Fault.POWER_CUT_ALL,
          Fault.LYING_FSYNC);
    }
  }

  private void markUnavailable(@Nullable String reason, Fault... faults) {
    Stream.of(faults).forEach(fault -> unavailable.put(fault, String.valueOf(reason)));
  }

  /** The faults that cannot be injected on this machine, and why. */
  Map<Fault, String> unavailable() {
    return unavailable;
  }

  LocalCluster local() {
    return local;
  }

  KafkaBroker broker() {
    return broker;
  }

  PeerNetwork network() {
    return network;
  }

  Supervisor supervisor(NodeProcess node) {
    return Objects.requireNonNull(supervisors.get(node));
  }

  DiskImage disk(NodeProcess node) {
    return Objects.requireNonNull(disks.get(node));
  }

  /** The nodes that should be running. Between rounds, these are the members. */
  List<NodeProcess> members() {
    return local.nodes().stream().filter(node -> supervisor(node).isEnabled()).toList();
  }

  GetClusterStatusResponse status() {
    return retry(
        admin -> admin.admin().getClusterStatus(GetClusterStatusRequest.getDefaultInstance()));
  }

  /** Repeats a call of the administrator until the cluster responds. */
  <T> T retry(Function<QuorumkeepClient, T> call) {
    long start = System.nanoTime();
    while (true) {
      try {
        return call.apply(client);
      } catch (QuorumkeepException e) {
        boolean isTransient =
            e.retryable()
                || e.outcomeUnknown()
                || e.code() == ErrorCode.UNAVAILABLE
                || e.code() == ErrorCode.DEADLINE_EXCEEDED;
        if (!isTransient || isOverdue(start, RECOVERY_TIMEOUT)) {
          throw e;
        }
        supervise();
      }
    }
  }

  /** Makes a change once, however often it must be retried. */
  void change(Function<QuorumkeepAdmin, ?> call) {
    UUID requestId = UUID.randomUUID();
    var unused = retry(admin -> call.apply(admin.admin().withRequestId(requestId)));
  }

  /** Waits for three voters that are all ready. */
  void awaitRecovery() {
    await(
        "three voters are ready",
        () -> members().stream().allMatch(StormCluster::isSound) && hasAllVoters());
    supervisors.values().forEach(supervisor -> supervisor.mayFail(false));
  }

  boolean hasAllVoters() {
    return status().getMembersList().stream().filter(Member::getVoter).count() == VOTERS;
  }

  /** A node that has healed is listed as a voter before it may vote again. */
  static boolean isSound(NodeProcess node) {
    return node.isReady()
        && Stream.of("rejoin", "raft/new-disk").map(node.data()::resolve).noneMatch(Files::exists);
  }

  /** Waits for a condition, and restarts nodes that halt meanwhile. */
  void await(String what, BooleanSupplier condition) {
    if (!eventually(condition)) {
      throw new IllegalStateException(
          "not within " + RECOVERY_TIMEOUT.toMinutes() + " minutes: " + what);
    }
  }

  /** As {@link #await}, but returns false on a timeout. */
  boolean eventually(BooleanSupplier condition) {
    return eventually(RECOVERY_TIMEOUT, condition);
  }

  boolean eventually(Duration timeout, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (isOverdue(start, timeout)) {
        return false;
      }
      supervise();
    }
    return true;
  }

  /** Restarts all time limits, because the cluster cannot be expected to progress under a fault. */
  void noteLiftedFault() {
    lastFaultEnd = System.nanoTime();
  }

  private boolean isOverdue(long start, Duration timeout) {
    long now = System.nanoTime();
    return Math.min(now - start, now - lastFaultEnd) > timeout.toNanos();
  }

  private void supervise() {
    supervisors.values().forEach(Supervisor::poll);
    Await.pause(POLL);
  }

  private void unmount() {
    disks.values().forEach(DiskImage::close);
  }

  @Override
  public void close() throws IOException {
    try (network;
        broker;
        client) {
      supervisors.values().forEach(Supervisor::kill);
    } finally {
      unmount();
      Runtime.getRuntime().removeShutdownHook(unmountOnExit);
    }
  }
}
