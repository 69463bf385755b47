// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.CommitEvidence;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.config.ElectionTimeouts;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.storage.Configurations;
import io.quorumkeep.raft.ratis.storage.NewDiskMarker;
import io.quorumkeep.raft.storage.DurableDirectories;
import io.quorumkeep.raft.testing.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Real members on a {@link ScriptedNetwork}. It remembers what they have acknowledged, and drives
 * changes of members as a node's coordinator does.
 */
final class ScriptedCluster implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(20);

  private final TestCluster files;
  private final int firstVoters;
  private final ElectionTimeouts timeouts;
  private final Map<String, RatisNode> running = new ConcurrentSkipListMap<>();
  private final RaftInvariants invariants = new RaftInvariants(running);
  private final ScriptedNetwork network = new ScriptedNetwork(invariants);
  private final Set<ByteString> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<String> wiped = ConcurrentHashMap.newKeySet();
  private final AtomicInteger writes = new AtomicInteger();
  private final Map<String, Runnable> heldLogs = new ConcurrentHashMap<>();

  /** Makes n1 to n{@code size}, and starts the first voters, with default timeouts. */
  ScriptedCluster(Path directory, int firstVoters, int size) {
    this(directory, firstVoters, size, ElectionTimeouts.DEFAULT);
  }

  ScriptedCluster(Path directory, int firstVoters, int size, ElectionTimeouts timeouts) {
    this.timeouts = timeouts;
    this.files = new TestCluster(directory, size, TestCluster.snapshotEvery(1_000_000));
    this.firstVoters = firstVoters;
    files.peers().subList(0, firstVoters).forEach(peer -> start(peer.id().value()));
  }

  ScriptedNetwork network() {
    return network;
  }

  RaftInvariants invariants() {
    return invariants;
  }

  TestCluster files() {
    return files;
  }

  RatisNode node(String name) {
    return requireNonNull(running.get(name), name);
  }

  Set<String> running() {
    return running.keySet();
  }

  /** A first node that was alone is told of the others before it starts empty, as the docs say. */
  void start(String name) {
    start(name, firstVoters == 1 && name.equals("n1") && wiped.contains(name));
  }

  void start(String name, boolean listsAll) {
    start(name, listsAll, timeouts);
  }

  void start(String name, ElectionTimeouts own) {
    start(name, /* listsAll= */ false, own);
  }

  private void start(String name, boolean listsAll, ElectionTimeouts own) {
    RaftSettings settings =
        RaftSettings.builder(
                files.clusterId(), files.peer(name), files.directory(name), files.pki().node(name))
            .initialPeers(listsAll ? files.peers() : files.peers().subList(0, firstVoters))
            .electionTimeouts(own)
            .bindHost("127.0.0.1")
            .limits(TestCluster.snapshotEvery(1_000_000))
            .allowNonDurableDirectories(true)
            .build();
    network.mend(name);
    running.put(
        name,
        (RatisNode)
            RatisNode.start(
                settings,
                files.stateMachine(name),
                Map.of(),
                files.recordingHaltPolicy(name),
                CommitEvidence.NONE,
                new RatisNode.Hooks(folder -> force(name, folder), List.of(network.at(name)))));
  }

  /** A log that begins a new file, as for a new term, is not durable until then. */
  void holdLogUntil(CompletableFuture<Void> done) {
    running().forEach(name -> holdLogUntil(name, done));
  }

  void holdLogUntil(String name, CompletableFuture<Void> done) {
    heldLogs.put(name, done::join);
  }

  void slowDownLog(String name) {
    heldLogs.put(
        name,
        () -> new CompletableFuture<>().completeOnTimeout(name, 30, TimeUnit.MILLISECONDS).join());
  }

  private void force(String name, Path directory) {
    // Once for each file, although the directories above are forced too.
    if (Thread.currentThread().getName().endsWith("LogWorker") && directory.endsWith("current")) {
      heldLogs.getOrDefault(name, () -> {}).run();
    }
    DurableDirectories.force(directory);
  }

  /** Nothing that the node says while it closes reaches anybody. */
  void crash(String name) {
    network.isolate(name);
    requireNonNull(running.remove(name), name).close();
  }

  void restartEmpty(String name) {
    wipe(name);
    start(name);
  }

  void wipe(String name) {
    crash(name);
    delete(files.directory(name));
    files.forgetState(name);
    wiped.add(name);
  }

  static void delete(Path directory) {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean leads(String name) {
    RatisNode node = running.get(name);
    return node != null && isAlive(node) && node.log().status().isLeader();
  }

  Optional<RatisNode> leaderAmong(Collection<String> names) {
    return names.stream()
        .filter(this::leads)
        .map(this::node)
        .max(Comparator.comparingLong(node -> node.log().status().term()));
  }

  /** Proposes a new entry once, and remembers it if it is acknowledged. */
  CompletableFuture<LogPosition> propose(RatisNode leader, int padding) {
    ByteString entry = ByteString.copyFromUtf8(writes.incrementAndGet() + " ".repeat(padding));
    return leader
        .log()
        .propose(entry)
        .thenApply(position -> {
          acknowledged.add(entry);
          return position;
        });
  }

  /** Sends one message on a new stream, in the name of a node. */
  <Q, A> CompletableFuture<A> exchange(
      String from,
      String to,
      BiFunction<RaftServerProtocolServiceStub, StreamObserver<A>, StreamObserver<Q>> method,
      Q request) {
    ManagedChannel channel = files.connect(from, to);
    CompletableFuture<A> reply = new CompletableFuture<>();
    var stub =
        RaftServerProtocolServiceGrpc.newStub(channel)
            .withDeadlineAfter(TestCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    StreamObserver<A> observer =
        new StreamObserver<>() {
          @Override
          public void onNext(A answer) {
            reply.complete(answer);
          }

          @Override
          public void onError(Throwable failure) {
            reply.completeExceptionally(failure);
          }

          @Override
          public void onCompleted() {}
        };
    method.apply(stub, observer).onNext(request);
    return reply.whenComplete((answer, failure) -> channel.shutdownNow());
  }

  /** Waits until one of these nodes leads and commits an entry. */
  LogPosition write(Collection<String> names) {
    return write(names, 0);
  }

  LogPosition write(Collection<String> names, int padding) {
    AtomicReference<LogPosition> written = new AtomicReference<>();
    persist(
        "a commit among " + names,
        names,
        () -> written.get() != null,
        leader -> propose(leader, padding).thenAccept(written::set));
    return requireNonNull(written.get());
  }

  /** Waits until all these nodes have a new entry, and may vote. */
  void settle(Collection<String> names) {
    LogPosition last = write(names);
    await(
        names + " to have " + last + " and their votes",
        () ->
            names.stream()
                .allMatch(name ->
                    files.stateMachine(name).applied().index() >= last.index()
                        && !hasNewDisk(name)));
    invariants.checkAll();
  }

  boolean hasNewDisk(String name) {
    return new NewDiskMarker(files.directory(name)).exists();
  }

  void lead(String name) {
    persist(
        name + " to lead",
        running(),
        () -> leads(name),
        leader -> leader.transferLeadership(files.peer(name).id(), TestCluster.ATTEMPT));
  }

  /** Asks one leader after another until these are the members, and that is committed. */
  void changeTo(Members target) {
    persist(
        "the members " + target,
        running(),
        () -> leaderAmong(target.all()).filter(leader -> hasCommitted(leader, target)).isPresent(),
        leader -> requestChange(leader, target));
    running.values().forEach(node -> node.introduce(List.of()));
  }

  /** As with the coordinator, a new node stays introduced if a request for it times out. */
  CompletableFuture<Void> requestChange(RatisNode leader, Members target) {
    List<Peer> after =
        target.all().stream()
            .map(files::peer)
            .map(peer ->
                new Peer(
                    peer.id(),
                    peer.peerAddress(),
                    peer.clientAddress(),
                    target.voters().contains(peer.id().value())))
            .toList();
    leader.introduce(after);
    return leader
        .changeMembers(leader.log().status().members(), after, TestCluster.ATTEMPT)
        .thenRun(() -> leader.introduce(List.of()));
  }

  private static boolean hasCommitted(RatisNode leader, Members target) {
    RaftConfiguration configuration = leader.division().getRaftConf();
    return configuration.getPreviousPeers().isEmpty()
        && configuration.getLogEntryIndex() <= leader.log().status().commitIndex()
        && Members.of(leader.log().status().members()).equals(target);
  }

  private void persist(
      String what,
      Collection<String> candidates,
      BooleanSupplier done,
      Function<RatisNode, CompletableFuture<?>> request) {
    AtomicReference<CompletableFuture<?>> attempt =
        new AtomicReference<>(CompletableFuture.completedFuture(null));
    await(
        what,
        () -> {
          if (requireNonNull(attempt.get()).isDone() && !done.getAsBoolean()) {
            leaderAmong(candidates)
                .map(request)
                .map(asked -> asked.orTimeout(TestCluster.ATTEMPT.toSeconds(), TimeUnit.SECONDS))
                .ifPresent(attempt::set);
          }
          return done.getAsBoolean();
        });
  }

  void await(String what, Callable<Boolean> condition) {
    try {
      Awaitility.await()
          .pollInSameThread()
          .pollDelay(Duration.ZERO)
          .pollInterval(POLL)
          .atMost(acknowledged.isEmpty() ? TestCluster.FORMATION : TestCluster.TIMEOUT)
          .until(condition);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError("waited in vain for " + what + "\n" + describe(), e);
    }
  }

  /** Nothing acknowledged is lost, all nodes agree, the invariants have held, and nobody halted. */
  void assertSafe(Collection<String> members) {
    Set<ByteString> promised = Set.copyOf(acknowledged);
    settle(members);
    List<ByteString> log =
        members.stream()
            .map(name -> files.stateMachine(name).entries())
            .max(Comparator.comparingInt(List::size))
            .orElseThrow();
    assertThat(log).containsAll(promised);
    for (String name : running()) {
      List<ByteString> own = files.stateMachine(name).entries();
      int common = Math.min(own.size(), log.size());
      assertThat(own.subList(0, common)).as(name).isEqualTo(log.subList(0, common));
    }
    invariants.assertHold();
    assertThat(network.sendersToThemselves()).as("leaders that sent to themselves").isEmpty();
    assertThat(files.halts()).isEmpty();
  }

  private String describe() {
    return running.entrySet().stream()
            .map(each -> "  " + each.getKey() + ": " + describe(each.getValue()) + "\n")
            .collect(Collectors.joining())
        + "  halts: "
        + files.halts();
  }

  private static String describe(RatisNode node) {
    RaftServer.Division division = node.division();
    return !isAlive(node)
        ? "closed"
        : String.join(
            ", ",
            division.getInfo().getCurrentRole() + " in term " + division.getInfo().getCurrentTerm(),
            "leader " + division.getInfo().getLeaderId(),
            "last " + ElectionState.lastEntry(division),
            "committed " + division.getRaftLog().getLastCommittedIndex(),
            Configurations.voters(division.getRaftConf())
                + " at "
                + division.getRaftConf().getLogEntryIndex(),
            node.electionProblem().orElse(""));
  }

  private static boolean isAlive(RatisNode node) {
    return node.division().getInfo().isAlive();
  }

  @Override
  public void close() {
    running().forEach(network::isolate);
    TestCluster.atOnce(List.copyOf(running.values()), RatisNode::close);
  }
}
