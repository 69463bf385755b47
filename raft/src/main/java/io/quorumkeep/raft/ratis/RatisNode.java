// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicatedLog;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.RetainedHistory;
import io.quorumkeep.raft.StartRefusedException;
import io.quorumkeep.raft.config.RaftSettings;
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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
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
  private final RatisStateMachine stateMachine;
  private final HighWaterMark mark;
  private final RatisStorageDirectory current;
  private final GrpcPeerChannel channel;
  private final PeerCredentials credentials;
  private final RatisLog log;
  private final PeerId self;
  private final long longestSilenceMillis;
  private final ScheduledExecutorService background;

  private RatisNode(
      RaftSettings settings, Assembly parts, RaftServer.Division division, HaltPolicy haltPolicy) {
    this.server = division.getRaftServer();
    this.division = division;
    this.members = parts.members();
    this.ballot = parts.ballot();
    this.stateMachine = parts.stateMachine();
    this.mark = parts.mark();
    this.current = parts.current();
    this.channel = new GrpcPeerChannel(members, parts.credentials().client());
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
    this.log = new RatisLog(proposals, requests, settings.limits(), this::status, parts.news());
    this.background = newBackground(self);
    this.stepDown = new LeaderStepDown(division, requests, settings.electionTimeouts());
    this.life = new ServerShutdownWatchdog(division, haltPolicy);
    List<Peer> otherFirst =
        settings.joins()
            ? List.of()
            : settings.initialPeers().stream().filter(peer -> !peer.id().equals(self)).toList();
    if (otherFirst.isEmpty() && !settings.joins()) {
      ballot.begin();
    }
    this.longestSilenceMillis = 2 * settings.electionTimeouts().max().toMillis();
    long pollMillis = settings.electionTimeouts().min().toMillis() / 2;
    List<Runnable> watches =
        List.of(
            life,
            new LeadershipWatchdog(division, stepDown, settings.electionTimeouts()),
            new VoteEligibilityCheck(ballot, division, requests, channel, otherFirst),
            new PeerAddressUpdater(server, members),
            new PeerConnectionWatchdog(division, channel, settings.electionTimeouts()));
    for (Runnable watch : watches) {
      ScheduledFuture<?> unused =
          background.scheduleWithFixedDelay(watch, 0, pollMillis, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Starts this node as a member, which it stays across restarts.
   *
   * @param handlers answer other nodes, by the name of the method
   * @param haltPolicy is called when the node can no longer be a faithful replica
   * @throws StartRefusedException if what is on disk does not reach what this node knew to be
   *     committed, or nothing there is durable
   */
  public static RaftNode start(
      RaftSettings settings,
      ReplicatedStateMachine stateMachine,
      Map<String, PeerChannel.Handler> handlers,
      HaltPolicy haltPolicy) {
    return start(settings, stateMachine, handlers, haltPolicy, DurableDirectories::force);
  }

  /** For a test that sees the order in which things are made durable and sent. */
  static RaftNode start(
      RaftSettings settings,
      ReplicatedStateMachine stateMachine,
      Map<String, PeerChannel.Handler> handlers,
      HaltPolicy onFailure,
      Consumer<Path> force) {
    HaltPolicy haltPolicy = onFailure.once();
    HighWaterMark mark = null;
    RaftServer server = null;
    try {
      mark = openMark(settings);
      RatisStorageDirectory current =
          new RatisStorageDirectory(groupDirectory(settings), force, haltPolicy);
      Assembly parts = Assembly.of(settings, stateMachine, mark, current, haltPolicy);
      server = parts.newServer(settings, handlers);
      server.start();
      RaftServer.Division division = server.getDivision(groupId(settings));
      parts.members().follow(division);
      RatisNode node = new RatisNode(settings, parts, division, haltPolicy);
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
    return stepDown.handOver(to == null ? null : RaftPeerId.valueOf(to.value()), timeout);
  }

  @Override
  public CompletableFuture<Void> changeMembers(
      List<Peer> before, List<Peer> after, Duration timeout) {
    MembershipChange change = new MembershipChange(before, after);
    return AdminRequest.send(
            () ->
                division
                    .getRaftServer()
                    .setConfigurationAsync(change.request(requests, priority())))
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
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
  public String problem() {
    return life.problem();
  }

  @Override
  public void close() {
    life.closing();
    background.shutdownNow();
    credentials.close();
    channel.close();
    try {
      server.close();
      current.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close " + self, e);
    } finally {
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

  /** For a test that looks below. */
  RaftServer.Division division() {
    return division;
  }

  private RaftStatus status() {
    DivisionInfo info = division.getInfo();
    PeerId leader = isForsaken(info) ? null : members.idOf(info.getLeaderId());
    return new RaftStatus(
        self,
        self.equals(leader) && !info.isLeaderReady() ? null : leader,
        info.getCurrentTerm(),
        division.getRaftLog().getLastCommittedIndex(),
        stateMachine.appliedIndex(),
        members.all());
  }

  /**
   * Who only listens, or has a new disk, holds no elections, and so takes a leader for present that
   * has been silent for long. The cluster may have gone on without this node.
   */
  private boolean isForsaken(DivisionInfo info) {
    if (!members.listens(self) && !ballot.isNew()) {
      return false;
    }
    RoleInfoProto role = info.getRoleInfoProto();
    return role.hasCandidateInfo()
        || role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs() > longestSilenceMillis;
  }

  /** Two threads, because closing a dead connection can take seconds. */
  private static ScheduledExecutorService newBackground(PeerId self) {
    return Executors.newScheduledThreadPool(2, DaemonThreads.factory(self + "-raft-background"));
  }

  static HighWaterMark openMark(RaftSettings settings) throws IOException {
    Files.createDirectories(logDirectory(settings));
    DurableDirectories.require(settings.directory(), settings.allowNonDurableDirectories());
    DurableDirectories.force(settings.directory().resolveSibling("."));
    return HighWaterMark.open(
        settings.directory().resolve("high-water-mark"),
        Files.exists(groupDirectory(settings).resolve("current")));
  }

  private static Path logDirectory(RaftSettings settings) {
    return settings.directory().resolve("log");
  }

  static Path groupDirectory(RaftSettings settings) {
    return logDirectory(settings).resolve(settings.clusterId().toString());
  }

  private static RaftGroupId groupId(RaftSettings settings) {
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

  /** What a node is made of before it speaks to anybody. */
  private record Assembly(
      RaftMembership members,
      PeerCredentials credentials,
      CommitNotifier news,
      RatisStateMachine stateMachine,
      HighWaterMark mark,
      RatisStorageDirectory current,
      VoteGuard ballot) {

    /** Looks at the disk, and puts the parts together. */
    static Assembly of(
        RaftSettings settings,
        ReplicatedStateMachine stateMachine,
        HighWaterMark mark,
        RatisStorageDirectory current,
        HaltPolicy haltPolicy)
        throws IOException {
      RaftMembership members = new RaftMembership(settings.initialPeers());
      Path group = groupDirectory(settings);
      SnapshotStore snapshotStore = new SnapshotStore(settings.clusterId(), group);
      new StartupRecovery(group, stateMachine, snapshotStore).run(mark);
      // Last, because a member that is refused must not lose its vote.
      VoteGuard ballot =
          VoteGuard.open(settings.directory(), Files.exists(group.resolve("current")));
      return new Assembly(
          members,
          new PeerCredentials(settings.tls(), settings.self().id(), members),
          new CommitNotifier(),
          new RatisStateMachine(
              settings.self().id().value(),
              stateMachine,
              snapshotStore,
              mark,
              current,
              haltPolicy,
              settings.limits()),
          mark,
          current,
          ballot);
    }

    /** Something, if this member has ever had a part in a cluster. */
    private CompletableFuture<ByteString> history() {
      return CompletableFuture.completedFuture(
          mark.position().equals(LogPosition.NONE)
              ? ByteString.EMPTY
              : ByteString.copyFromUtf8(mark.position().toString()));
    }

    RaftServer newServer(RaftSettings settings, Map<String, PeerChannel.Handler> others)
        throws IOException {
      Map<String, PeerChannel.Handler> handlers = new TreeMap<>(others);
      handlers.put(VoteEligibilityCheck.METHOD, (caller, nothing) -> history());
      // Where Ratis would end the process, such as for a port in use, it throws instead.
      ExitUtils.disableSystemExit();
      RaftProperties properties = RatisProperties.of(settings, logDirectory(settings));
      Parameters parameters = new Parameters();
      EagerCommitRpc.set(parameters, new EagerCommitRpc.Dependencies(news, credentials, members));
      GrpcConfigKeys.Server.setServicesCustomizer(
          parameters,
          new PeerServerCustomizer(
              new PeerAuthorizer(
                  credentials.certificates(), ballot, current, PeerService.openMethods(handlers)),
              handlers));
      RaftServer server =
          RaftServer.newBuilder()
              .setServerId(RaftPeerId.valueOf(settings.self().id().value()))
              .setGroup(
                  RaftGroup.valueOf(
                      groupId(settings),
                      settings.joins()
                          ? List.of()
                          : settings.initialPeers().stream().map(RaftMembership::toRatis).toList()))
              .setOption(RaftStorage.StartupOption.RECOVER)
              .setProperties(properties)
              .setParameters(parameters)
              .setStateMachine(stateMachine)
              .build();
      RatisProperties.require(server.getProperties(), logDirectory(settings));
      return server;
    }
  }
}
