// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.testing;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.AppendException;
import io.quorumkeep.raft.CommitEvidence;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.ReplicatedStateMachine.Role;
import io.quorumkeep.raft.config.ElectionTimeouts;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.raft.ratis.RatisNode;
import io.quorumkeep.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.slf4j.LoggerFactory;

/**
 * Members called n1, n2, … in this process, on free ports of 127.0.0.1, with files below one
 * directory. A member can be stopped and started again; its {@link RecordingStateMachine} stays.
 */
public final class TestCluster implements AutoCloseable {
  /** How long one request may take that is asked again if it fails. */
  public static final Duration ATTEMPT = Duration.ofSeconds(5);

  public static final Duration TIMEOUT = Patience.LIMIT;

  /**
   * How long a cluster may take to get its first leader. Before that, each member must reach every
   * other twice, with calls that have one second and may need a TLS handshake. A JVM that is cold
   * and short of CPU needs many attempts for that, whatever the election timeout is.
   */
  public static final Duration FORMATION = TIMEOUT.multipliedBy(3);

  private static final String TRUST_DOMAIN = "test.quorumkeep";

  private final UUID clusterId = UUID.randomUUID();
  private final Path directory;
  private final LogLimits limits;
  private final TestPki pki;
  private final List<Peer> peers;
  private final Map<String, Peer> moved = new ConcurrentHashMap<>();
  private final Map<String, RaftNode> running = new ConcurrentSkipListMap<>();
  private final Map<String, RecordingStateMachine> stateMachines = new ConcurrentHashMap<>();
  private final Map<String, PeerChannel.Handler> handlers = new ConcurrentHashMap<>();
  private final List<String> halts = new CopyOnWriteArrayList<>();
  private final Map<String, PeerProxy> links = new ConcurrentHashMap<>();
  private int initial;
  private Duration electionTimeout = Duration.ofMillis(400);

  /** Makes a cluster of {@code size} members; none is started. */
  public TestCluster(Path directory, int size, LogLimits limits) {
    this(directory, newPeers(size), size, limits);
  }

  /** Makes {@code size} nodes, of which the first {@code initial} form the cluster. */
  public static TestCluster growing(Path directory, int initial, int size) {
    return new TestCluster(directory, newPeers(size), initial, LogLimits.DEFAULT);
  }

  private TestCluster(Path directory, List<Peer> peers, int initial, LogLimits limits) {
    this.directory = directory.toAbsolutePath();
    this.limits = limits;
    this.pki = TestPki.create(this.directory.resolve("pki"), TRUST_DOMAIN);
    this.peers = peers;
    this.initial = initial;
  }

  /** From now on, nothing from the others reaches a member that was started after {@link #link}. */
  public void cut(String node) {
    Objects.requireNonNull(links.get(node)).cut();
  }

  /** From now on, new connections to it work, and none that it had before. */
  public void mend(String node) {
    Objects.requireNonNull(links.get(node)).mend();
  }

  /** What went over its link so far. */
  public long passedBytes(String node) {
    return Objects.requireNonNull(links.get(node)).passedBytes();
  }

  /** Lets the others reach a member, which is started after this, by a link that can be cut. */
  public void link(String node) {
    links.put(node, new PeerProxy(settings(node).port()));
  }

  /** Another cluster, with the same addresses. */
  public TestCluster withDirectory(Path other) {
    return new TestCluster(other, peers, initial, limits);
  }

  /** The default limits, but a snapshot after every {@code entries} entries, and small files. */
  public static LogLimits snapshotEvery(long entries) {
    return new LogLimits(entries, 64 << 10, LogLimits.DEFAULT.maxOutstandingEntries());
  }

  public TestPki pki() {
    return pki;
  }

  /** A connection on which a test speaks for a node. */
  public synchronized ManagedChannel connect(String from, String to) {
    return pki.connect(
        peer(to).peerAddress(),
        pki.issue("as-" + from, List.of("spiffe://" + TRUST_DOMAIN + "/node/" + from)));
  }

  public UUID clusterId() {
    return clusterId;
  }

  public List<Peer> peers() {
    return peers;
  }

  public Peer peer(String node) {
    Peer elsewhere = moved.get(node);
    return elsewhere != null ? elsewhere : first(node);
  }

  /** Gives a stopped member another port. */
  public Peer move(String node) {
    Peer before = peer(node);
    Peer after =
        new Peer(
            before.id(),
            "127.0.0.1:" + Ports.free(1).get(0),
            before.clientAddress(),
            before.voter());
    moved.put(node, after);
    return after;
  }

  private Peer first(String node) {
    return peers.stream().filter(peer -> peer.id().value().equals(node)).findFirst().orElseThrow();
  }

  /** Answers other nodes on every member started after this. */
  public void handler(String method, PeerChannel.Handler handler) {
    handlers.put(method, handler);
  }

  /** For tests that need one leader throughout: a pause of a busy machine starts no election. */
  public void electSlowly() {
    electionTimeout = Duration.ofSeconds(2);
  }

  /** Nodes started after this believe that all nodes form the cluster together. */
  public void listAllAsInitial() {
    initial = peers.size();
  }

  /** Starts all members. */
  public void startAll() {
    peers.forEach(peer -> start(peer.id().value()));
  }

  public RaftNode start(String node) {
    return start(node, CommitEvidence.NONE);
  }

  public RaftNode start(String node, CommitEvidence evidence) {
    RaftNode started =
        RatisNode.start(
            settings(node), stateMachine(node), handlers, recordingHaltPolicy(node), evidence);
    running.put(node, started);
    return started;
  }

  public void stop(String node) {
    RaftNode stopped = running.remove(node);
    if (stopped != null) {
      stopped.close();
    }
  }

  /** Stops members at the same time: each takes two seconds to see its connections off. */
  public void stop(List<String> nodes) {
    atOnce(nodes, this::stop);
  }

  /** Does something that mostly waits to each member, on a separate thread, and waits for all. */
  public static <T> void atOnce(List<T> members, Consumer<T> action) {
    members.stream()
        .map(member ->
            CompletableFuture.runAsync(
                () -> action.accept(member), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  public RaftNode node(String node) {
    RaftNode found = running.get(node);
    if (found == null) {
      throw new IllegalArgumentException(node + " is not running");
    }
    return found;
  }

  public RecordingStateMachine stateMachine(String node) {
    return stateMachines.computeIfAbsent(node, name -> new RecordingStateMachine());
  }

  /** Forgets the state of a stopped member, as if its store had been lost. */
  public void forgetState(String node) {
    stateMachines.put(node, new RecordingStateMachine());
  }

  public Path directory(String node) {
    return directory.resolve(node);
  }

  public RaftSettings settings(String node) {
    return RaftSettings.builder(clusterId, peer(node), directory(node), pki.node(node))
        .initialPeers(peers.subList(0, initial))
        .bindHost(links.containsKey(node) ? PeerProxy.MEMBER_HOST : "127.0.0.1")
        .electionTimeouts(new ElectionTimeouts(electionTimeout, electionTimeout.multipliedBy(2)))
        .limits(limits)
        .allowNonDurableDirectories(true)
        .build();
  }

  /** The reasons for which members wanted to halt, each after the name of the member. */
  public List<String> halts() {
    return List.copyOf(halts);
  }

  /** Waits until one of the running members leads and can propose. */
  public String awaitLeader() {
    try {
      return Awaitility.await()
          .atMost(hadLeader() ? TIMEOUT : FORMATION)
          .pollInterval(Duration.ofMillis(10))
          .until(this::leader, Optional::isPresent)
          .orElseThrow();
    } catch (ConditionTimeoutException e) {
      List<String> problems =
          running.entrySet().stream()
              .map(each -> each.getKey() + ": " + each.getValue().electionProblem().orElse(""))
              .toList();
      throw new AssertionError("no member leads: " + problems + ", halts: " + halts, e);
    }
  }

  private boolean hadLeader() {
    return stateMachines.values().stream().anyMatch(each -> each.roles().contains(Role.LEADER));
  }

  private Optional<String> leader() {
    return running.entrySet().stream()
        .filter(entry -> entry.getValue().log().status().isLeader())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** A running member that does not lead. */
  public String aFollower() {
    String leader = awaitLeader();
    return running.keySet().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
  }

  /** Makes a member the leader. */
  public void lead(String node) {
    persist(
        () -> awaitLeader().equals(node),
        leader -> leader.transferLeadership(peer(node).id(), ATTEMPT));
  }

  /** Asks the leader until it is done, as every caller must: an election may come between. */
  public void persist(BooleanSupplier done, Function<RaftNode, CompletableFuture<Void>> request) {
    Awaitility.await()
        // A new member may need a large snapshot first.
        .atMost(FORMATION)
        .ignoreExceptionsInstanceOf(CompletionException.class)
        .until(() -> {
          if (!done.getAsBoolean()) {
            // The next leader may be a member that a test has started by itself.
            leader().ifPresent(name -> request.apply(node(name)).join());
          }
          return done.getAsBoolean();
        });
  }

  /** Proposes on the leader, and waits. If it no longer leads, the next leader is asked. */
  public LogPosition propose(String entry) {
    if (!hadLeader()) {
      awaitLeader();
    }
    return Awaitility.await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .until(() -> proposeOnce(ByteString.copyFromUtf8(entry)), Optional::isPresent)
        .orElseThrow();
  }

  private Optional<LogPosition> proposeOnce(ByteString entry) {
    try {
      return Optional.of(
          node(awaitLeader())
              .log()
              .propose(entry)
              .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
              .join());
    } catch (CompletionException e) {
      if (e.getCause() instanceof AppendException refused
          && refused.outcome() == AppendException.Outcome.NOT_PROPOSED) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Waits until a member holds the entry at a position. */
  public void awaitApplied(String node, LogPosition position) {
    Awaitility.await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> stateMachine(node).applied().index() >= position.index());
  }

  @Override
  public void close() {
    stop(List.copyOf(running.keySet()));
    links.values().forEach(PeerProxy::close);
  }

  public HaltPolicy recordingHaltPolicy(String node) {
    return (reason, cause) -> {
      LoggerFactory.getLogger(TestCluster.class).warn("{} halts while {}", node, reason, cause);
      halts.add(node + " " + reason);
    };
  }

  private static List<Peer> newPeers(int size) {
    List<Peer> members = new ArrayList<>();
    int number = 1;
    for (int port : Ports.free(size)) {
      members.add(
          new Peer(new PeerId("n" + number), "127.0.0.1:" + port, "127.0.0.1:" + number, true));
      number++;
    }
    return List.copyOf(members);
  }
}
