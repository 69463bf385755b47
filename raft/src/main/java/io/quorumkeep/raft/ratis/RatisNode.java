// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.AppendException;
import io.quorumkeep.raft.CommitEvidence;
import io.quorumkeep.raft.CommittedLog;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedLog;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.RetainedHistory;
import io.quorumkeep.raft.StartRefusedException;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.storage.DiskStallDetector;
import io.quorumkeep.raft.ratis.storage.HistoryFile;
import io.quorumkeep.raft.ratis.storage.LogScrubber;
import io.quorumkeep.raft.ratis.storage.LostEntriesGuard;
import io.quorumkeep.raft.ratis.storage.RatisCommittedLog;
import io.quorumkeep.raft.ratis.storage.RatisLogTail;
import io.quorumkeep.raft.ratis.storage.RatisStorageDirectory;
import io.quorumkeep.raft.ratis.storage.TermHistory;
import io.quorumkeep.raft.ratis.transport.GrpcPeerChannel;
import io.quorumkeep.raft.ratis.transport.PeerAddressUpdater;
import io.quorumkeep.raft.ratis.transport.PeerConnectionWatchdog;
import io.quorumkeep.raft.ratis.transport.PeerCredentials;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import io.quorumkeep.raft.ratis.transport.SuccessorPreconnect;
import io.quorumkeep.raft.storage.DurableDirectories;
import io.quorumkeep.raft.storage.HighWaterMark;
import io.quorumkeep.tls.HandshakeCounts;
import io.quorumkeep.tls.TlsIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member that replicates with Apache Ratis.
 *
 * <p>Its directory holds {@code high-water-mark} and, in {@code log/<cluster id>}, what Ratis
 * keeps: log files and votes in {@code current}, snapshots in {@code sm}.
 */
public final class RatisNode implements RaftNode {
  private static final Logger LOG = LoggerFactory.getLogger(RatisNode.class);

  private final RaftServer server;
  private final RaftServer.Division division;
  private final RatisLog.Requests requests;
  private final LeaderStepDown stepDown;
  private final ServerShutdownWatchdog life;
  private final RaftMembership members;
  private final VoteGuard ballot;
  private final StaleDiskGuard staleDisks;
  private final Elections elections;
  private final ElectionState electionState;
  private final ConfigurationGuard configurations;
  private final HistoryFile history;
  private final RatisStateMachine stateMachine;
  private final HighWaterMark mark;
  private final RatisStorageDirectory current;
  private final GrpcPeerChannel channel;
  private final PeerCredentials credentials;
  private final RatisLog log;
  private final LogScrubber logScrubber;
  private final DiskStallDetector diskStall;
  private final PeerId self;
  private final ScheduledExecutorService background;

  private RatisNode(
      RaftSettings settings,
      RatisAssembly parts,
      ElectionState electionState,
      ConfigurationGuard configurations)
      throws IOException {
    this.electionState = electionState;
    this.configurations = configurations;
    this.division = electionState.division();
    this.server = division.getRaftServer();
    this.elections = parts.elections();
    this.members = parts.members();
    this.ballot = parts.guards().votes();
    this.staleDisks = parts.guards().staleDisks();
    this.history = parts.historyFile();
    this.stateMachine = parts.stateMachine();
    this.mark = parts.mark();
    this.current = parts.current();
    this.channel =
        new GrpcPeerChannel(members, parts.credentials()::client, parts.streams().piggyback());
    parts.streams().piggyback().start(division);
    this.credentials = parts.credentials();
    credentials.start(this::reconnect);
    this.self = settings.self().id();
    this.requests =
        new RatisLog.Requests(
            server.getId(),
            division.getMemberId().getGroupId(),
            ClientId.randomId(),
            new AtomicLong());
    if (!(division instanceof RaftClientAsynchronousProtocol proposals)) {
      throw new IllegalStateException("this version of Ratis does not accept in-process appends");
    }
    this.log =
        new RatisLog(proposals, requests, settings.limits(), this::status, parts.appenders());
    this.background = newBackground(self);
    this.stepDown = new LeaderStepDown(division, requests, settings.electionTimeouts());
    this.life = new ServerShutdownWatchdog(division, parts.haltPolicy());
    this.logScrubber = parts.logScrubber();
    RaftLog raftLog = division.getRaftLog();
    this.diskStall =
        new DiskStallDetector(
            () -> raftLog.getNextIndex() - 1, raftLog::getFlushIndex, System::nanoTime);
    List<Peer> otherFirst =
        settings.joins()
            ? List.of()
            : settings.initialPeers().stream().filter(peer -> !peer.id().equals(self)).toList();
    if (otherFirst.isEmpty() && !settings.joins()) {
      ballot.begin();
      ballot.allowFirstElection();
    }

    configurations.restore();
    elections.start(electionState, configurations);
    parts.strangers().start(division, configurations, channel);
    parts.termDiscovery().start(electionState, configurations, channel);
    parts.configurationDiscovery().start(electionState, configurations, channel);
    startWatches(settings, parts, otherFirst);
  }

  private void startWatches(RaftSettings settings, RatisAssembly parts, List<Peer> otherFirst) {
    RatisLogTail tail = new RatisLogTail(division.getRaftLog(), stateMachine::appliedIndex);
    long pollMillis = settings.electionTimeouts().min().toMillis() / 2;
    List<Runnable> watches =
        List.of(
            life,
            diskStall,
            () -> staleDisks.poll(division, channel, tail),
            parts.strangers(),
            new LeadershipWatchdog(electionState, settings.electionTimeouts()),
            parts.termDiscovery(),
            parts.configurationDiscovery(),
            new VoteEligibilityCheck(ballot, parts.termDiscovery(), division, channel, otherFirst),
            new PeerAddressUpdater(server, members),
            () -> credentials.certificates().dropRevoked(this::reconnectNow),
            new PeerConnectionWatchdog(
                division, channel, parts.appenders(), settings.electionTimeouts()));
    for (Runnable watch : watches) {
      ScheduledFuture<?> unused =
          background.scheduleWithFixedDelay(watch, 0, pollMillis, TimeUnit.MILLISECONDS);
    }
    ScheduledFuture<?> unused =
        background.scheduleWithFixedDelay(
            () -> saveHistory(parts.haltPolicy()), 1, 1, TimeUnit.SECONDS);
  }

  private void saveHistory(HaltPolicy haltPolicy) {
    try {
      history.update(division);
    } catch (IOException e) {
      haltPolicy.halt("saving the progress of the members", e);
    } catch (RuntimeException e) {
      LOG.warn("cannot read the progress of the members", e);
    }
  }

  /**
   * Starts this node as a member, which it stays across restarts.
   *
   * @param handlers answer other nodes, by the name of the method
   * @param haltPolicy is called when the node can no longer be a faithful replica
   * @throws ReplicaFaultException if its files are damaged, or hold entries that the cluster lost
   * @throws StartRefusedException if they belong to another cluster, or are not durable
   */
  public static RaftNode start(
      RaftSettings settings,
      ReplicatedStateMachine stateMachine,
      Map<String, PeerChannel.Handler> handlers,
      HaltPolicy haltPolicy) {
    return start(settings, stateMachine, handlers, haltPolicy, CommitEvidence.NONE);
  }

  /** The same, with evidence that keeps a member that lacks committed entries from leading. */
  public static RaftNode start(
      RaftSettings settings,
      ReplicatedStateMachine stateMachine,
      Map<String, PeerChannel.Handler> handlers,
      HaltPolicy haltPolicy,
      CommitEvidence evidence) {
    return start(
        settings,
        stateMachine,
        handlers,
        haltPolicy,
        evidence,
        new Hooks(DurableDirectories::force, List.of()));
  }

  /**
   * For tests that see the order in which things are made durable and sent, or that hold messages.
   *
   * @param force makes all changes in a directory durable
   * @param network sees each call of a peer before anything else does
   */
  record Hooks(Consumer<Path> force, List<ServerInterceptor> network) {}

  static RaftNode start(
      RaftSettings settings,
      ReplicatedStateMachine stateMachine,
      Map<String, PeerChannel.Handler> handlers,
      HaltPolicy onFailure,
      CommitEvidence evidence,
      Hooks hooks) {
    HaltPolicy haltPolicy = onFailure.once();
    HighWaterMark mark = null;
    RaftServer server = null;
    try {
      LostEntriesGuard.requireNoMarker(settings.directory());
      mark = openMark(settings, haltPolicy);
      RatisStorageDirectory current =
          new RatisStorageDirectory(groupDirectory(settings), hooks.force(), haltPolicy);
      RatisAssembly parts =
          RatisAssembly.of(settings, stateMachine, evidence, mark, current, haltPolicy);
      server = parts.newServer(settings, handlers, hooks.network());
      RaftServer.Division division = server.getDivision(groupId(settings));
      ElectionState electionState = new ElectionState(division);
      ConfigurationGuard configurations = parts.connect(electionState);
      server.start();
      parts.members().follow(division);
      RatisNode node = new RatisNode(settings, parts, electionState, configurations);
      parts.stateMachine().started();
      return node;
    } catch (IOException e) {
      abandon(server, mark);
      throw new UncheckedIOException("cannot start " + settings.self().id(), e);
    } catch (RuntimeException e) {
      abandon(server, mark);
      throw e;
    }
  }

  @Override
  public ReplicatedLog log() {
    return log;
  }

  @Override
  public CommittedLog committed() {
    return new RatisCommittedLog(division.getRaftLog(), stateMachine::loadedSnapshot);
  }

  @Override
  public PeerChannel channel() {
    return channel;
  }

  @Override
  public TlsIdentity identity() {
    return credentials.current();
  }

  @Override
  public HandshakeCounts handshakes() {
    return credentials.handshakes();
  }

  @Override
  public CompletableFuture<Void> transferLeadership(@Nullable PeerId to, Duration timeout) {
    if (to == null || to.equals(self)) {
      return stepDown.handOver(to == null ? null : server.getId(), timeout);
    }
    return SuccessorPreconnect.request(channel, to)
        .thenCompose(connected -> stepDown.handOver(RaftPeerId.valueOf(to.value()), timeout));
  }

  @Override
  public CompletableFuture<Void> changeMembers(
      List<Peer> before, List<Peer> after, Duration timeout) {
    // It steps down once it has applied the latest configuration, so each new one would delay that.
    if (before.stream().anyMatch(peer -> peer.id().equals(self) && !peer.voter())) {
      return failed(AppendException.Outcome.NOT_PROPOSED, self + " has no vote, so it cannot lead");
    }
    MembershipChange change = new MembershipChange(before, after).keeping(self);
    if (!change.changesOneVoteAtMost()) {
      return failed(AppendException.Outcome.NOT_PROPOSED, "a change may add or take only one vote");
    }
    CompletableFuture<Void> committed =
        AdminRequest.send(() -> server.setConfigurationAsync(change.request(requests, priority())))
            .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    return change.after().equals(after)
        ? committed
        : committed.thenCompose(done ->
            failed(
                AppendException.Outcome.UNKNOWN,
                self + " has given up its vote, and the next leader must remove it"));
  }

  private static CompletableFuture<Void> failed(AppendException.Outcome outcome, String why) {
    return CompletableFuture.failedFuture(new AppendException(outcome, why));
  }

  private int priority() {
    return division.getRaftConf().getAllPeers().stream()
        .mapToInt(RaftPeer::getPriority)
        .findFirst()
        .orElse(0);
  }

  @Override
  public Map<PeerId, Duration> silence() {
    Map<PeerId, Duration> silence = new TreeMap<>(Comparator.comparing(PeerId::value));
    for (ServerRpcProto member :
        division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
      silence.put(
          new PeerId(member.getId().getId().toStringUtf8()),
          Duration.ofMillis(member.getLastRpcElapsedTimeMs()));
    }
    return silence;
  }

  @Override
  public void introduce(List<Peer> strangers) {
    members.introduce(strangers);
  }

  @Override
  public void moved(PeerId member, String peerAddress) {
    members.moved(member, peerAddress);
  }

  @Override
  public CompletableFuture<Long> snapshot(Duration timeout) {
    return stateMachine.snapshots().take().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public CompletableFuture<RetainedHistory> dropHistory(Duration timeout) {
    return stateMachine
        .snapshots()
        .dropHistory()
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public boolean lacks(LogPosition entry) {
    TermIndex own = entry.index() < 0 ? null : division.getRaftLog().getTermIndex(entry.index());
    return RaftNode.super.lacks(entry)
        || history.terms().conflictWith(TermHistory.Span.of(entry.term(), entry.index())) != null
        || (own != null && own.getTerm() != entry.term());
  }

  @Override
  public Optional<String> problem() {
    return life.problem();
  }

  @Override
  public Optional<String> electionProblem() {
    return staleDisks.problem().or(elections::problem);
  }

  @Override
  public Optional<String> diskProblem() {
    return diskStall.problem();
  }

  @Override
  public void scrub(LongConsumer pace) {
    try {
      mark.scrub();
      current.scrub();
      history.scrub();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot scrub the metadata of the log", e);
    }
    logScrubber.run(pace);
    stateMachine.snapshots().scrub(pace);
  }

  @Override
  public void close() {
    if (!life.beginClosing()) {
      return;
    }
    elections.close();
    history.close(division);
    background.shutdownNow();
    credentials.close();
    channel.close();
    FailedUpdaterWorkaround updater = new FailedUpdaterWorkaround(division);
    try (updater) {
      server.close();
      life.awaitClosed();
      current.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close " + self, e);
    } finally {
      credentials.certificates().detach();
      mark.close();
    }
  }

  /**
   * Makes the connections to the others again, one member after another, so that a quorum is always
   * connected. Or they would outlive the certificate, and with it the CA, that they show.
   */
  private void reconnect() {
    channel.reconnect();
    if (server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc) {
      for (Peer member : members.all()) {
        if (!member.id().equals(self)) {
          rpc.getProxies().resetProxy(RaftPeerId.valueOf(member.id().value()));
        }
      }
    }
  }

  /** Unlike a renewal, a revocation must not let the calls in flight go on. */
  private void reconnectNow() {
    for (Peer member : members.all()) {
      try {
        if (!member.id().equals(self)) {
          channel.reconnect(member.id());
          PeerConnectionWatchdog.reconnect(division, RaftPeerId.valueOf(member.id().value()));
        }
      } catch (IOException | RuntimeException e) {
        LOG.warn("cannot replace the connections to {}", member.id(), e);
      }
    }
  }

  /** For a test that looks below. */
  RaftServer.Division division() {
    return division;
  }

  ElectionState electionState() {
    return electionState;
  }

  ConfigurationGuard configurations() {
    return configurations;
  }

  private RaftStatus status() {
    DivisionInfo info = division.getInfo();
    PeerId leader = members.idOf(info.getLeaderId());
    return new RaftStatus(
        self,
        self.equals(leader) && !info.isLeaderReady() ? null : leader,
        info.getCurrentTerm(),
        division.getRaftLog().getLastCommittedIndex(),
        stateMachine.appliedIndex(),
        members.all(),
        members.promoting(),
        members.demoting());
  }

  /** Four threads, because closing a dead connection can take seconds, and so can the disk. */
  private static ScheduledExecutorService newBackground(PeerId self) {
    return Executors.newScheduledThreadPool(4, DaemonThreads.factory(self + "-raft-background"));
  }

  static HighWaterMark openMark(RaftSettings settings, HaltPolicy haltPolicy) throws IOException {
    Fsync.createDirectories(logDirectory(settings));
    DurableDirectories.require(settings.directory(), settings.allowNonDurableDirectories());
    DurableDirectories.force(settings.directory().resolveSibling("."));
    return HighWaterMark.open(
        settings.directory().resolve(HighWaterMark.FILE_NAME),
        Files.exists(groupDirectory(settings).resolve("current")),
        haltPolicy);
  }

  static Path logDirectory(RaftSettings settings) {
    return settings.directory().resolve("log");
  }

  static Path groupDirectory(RaftSettings settings) {
    return logDirectory(settings).resolve(settings.clusterId().toString());
  }

  static RaftGroupId groupId(RaftSettings settings) {
    return RaftGroupId.valueOf(settings.clusterId());
  }

  private static void abandon(@Nullable RaftServer server, @Nullable HighWaterMark mark) {
    try {
      if (server != null) {
        server.close();
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot clean up after a failed start", e);
    } finally {
      if (mark != null) {
        mark.close();
      }
    }
  }
}
