// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.CommitEvidence;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.snapshot.ConfigurationRecovery;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore;
import io.quorumkeep.raft.ratis.snapshot.StartupRecovery;
import io.quorumkeep.raft.ratis.storage.BaseConfiguration;
import io.quorumkeep.raft.ratis.storage.ConfigurationHistory;
import io.quorumkeep.raft.ratis.storage.HistoryFile;
import io.quorumkeep.raft.ratis.storage.LogScrubber;
import io.quorumkeep.raft.ratis.storage.LogSegmentInspector;
import io.quorumkeep.raft.ratis.storage.LostEntriesGuard;
import io.quorumkeep.raft.ratis.storage.RatisStorageDirectory;
import io.quorumkeep.raft.ratis.storage.TermHistory;
import io.quorumkeep.raft.ratis.transport.CommitPiggyback;
import io.quorumkeep.raft.ratis.transport.EagerCommitRpc;
import io.quorumkeep.raft.ratis.transport.LeaderAppenders;
import io.quorumkeep.raft.ratis.transport.PeerCredentials;
import io.quorumkeep.raft.ratis.transport.PeerServerCustomizer;
import io.quorumkeep.raft.ratis.transport.PeerService;
import io.quorumkeep.raft.ratis.transport.PeerStreamServer;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import io.quorumkeep.raft.ratis.transport.SuccessorPreconnect;
import io.quorumkeep.raft.storage.HighWaterMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ExitUtils;

/** What a node is made of before it speaks to anybody. */
record RatisAssembly(
    RaftMembership members,
    PeerCredentials credentials,
    LeaderAppenders appenders,
    PeerStreamServer streams,
    RatisStateMachine stateMachine,
    HighWaterMark mark,
    RatisStorageDirectory current,
    RaftMessageFilter guards,
    LeaderMessages leaderMessages,
    SnapshotStore snapshots,
    BaseConfiguration baseConfiguration,
    Elections elections,
    StrangerPolicy strangers,
    TermDiscovery termDiscovery,
    ConfigurationDiscovery configurationDiscovery,
    HistoryFile historyFile,
    LogScrubber logScrubber,
    HaltPolicy haltPolicy) {

  /** Looks at the disk, and puts the parts together. */
  static RatisAssembly of(
      RaftSettings settings,
      ReplicatedStateMachine stateMachine,
      CommitEvidence evidence,
      HighWaterMark mark,
      RatisStorageDirectory current,
      HaltPolicy haltPolicy)
      throws IOException {
    RaftMembership members = new RaftMembership(settings.initialPeers());
    Path group = RatisNode.groupDirectory(settings);
    SnapshotStore snapshotStore = new SnapshotStore(settings.clusterId(), group);
    LogPosition last = new StartupRecovery(group, stateMachine, snapshotStore).run(mark);
    current.verify(last);
    // Last, because a member that is refused must not lose its vote.
    VoteGuard ballot =
        new VoteGuard(
            settings.self().id(), settings.directory(), Files.exists(group.resolve("current")));
    HistoryFile history = HistoryFile.open(settings.directory(), last.index() >= 0);
    recordLastEntries(history.terms(), group, snapshotStore.latestIndex(), mark.position());
    RaftMessageFilter guards =
        new RaftMessageFilter(
            settings.self().id(),
            RatisNode.groupId(settings),
            ballot,
            new StaleDiskGuard(
                settings.self().id(), members, history, ballot, new EvidenceCheck(evidence, last)),
            new LostEntriesGuard(
                settings.directory(),
                history.terms(),
                () -> current.getMetadata().getTerm(),
                haltPolicy));
    PeerStreamServer streams =
        new PeerStreamServer(new CommitPiggyback(RatisNode.groupId(settings).getUuid()));
    return new RatisAssembly(
        members,
        new PeerCredentials(settings.tls(), settings.self().id(), members, stateMachine::isRevoked),
        new LeaderAppenders(),
        streams,
        new RatisStateMachine(
            settings.self().id().value(),
            stateMachine,
            snapshotStore,
            mark,
            history.terms(),
            current,
            haltPolicy,
            settings.limits(),
            streams::onApplying),
        mark,
        current,
        guards,
        new LeaderMessages(),
        snapshotStore,
        ConfigurationRecovery.run(
            group.resolve("current"), snapshotStore, initialPeers(settings).size() == 1),
        new Elections(ballot, settings.electionTimeouts()),
        new StrangerPolicy(
            history.names(),
            members,
            current::appliedConfiguration,
            ballot,
            settings.electionTimeouts()),
        new TermDiscovery(settings.self().id(), settings.clusterId(), members, ballot),
        new ConfigurationDiscovery(settings.clusterId(), members),
        history,
        new LogScrubber(
            group.resolve("current"), () -> mark.position().index(), snapshotStore::coveredIndex),
        haltPolicy);
  }

  private static List<RaftPeer> initialPeers(RaftSettings settings) {
    return settings.joins()
        ? List.of()
        : settings.initialPeers().stream().map(RaftMembership::toRatis).toList();
  }

  /** Connects the parts that need the division. Call it before the server starts. */
  ConfigurationGuard connect(ElectionState state) {
    ConfigurationHistory history =
        new ConfigurationHistory(
            baseConfiguration,
            state.division().getRaftConf(),
            state.division()::getRaftLog,
            () -> mark.position().index());
    ConfigurationGuard configurations = new ConfigurationGuard(state, history, haltPolicy);
    snapshots.takeConfigurationsFrom(configurations::asOf);
    leaderMessages.start(
        new SerialAppends(state, configurations),
        new SnapshotInstaller(state, configurations, snapshots));
    return configurations;
  }

  /** After a crash or an upgrade, the saved history ends before the high-water mark. */
  private static void recordLastEntries(
      TermHistory terms, Path group, long snapshot, LogPosition mark) throws IOException {
    if (mark.index() >= 0) {
      terms.record(TermHistory.Span.of(mark.term(), mark.index()));
      LogSegmentInspector.in(group.resolve("current"))
          .readFileUpTo(
              mark.index(),
              entry -> {
                if (entry.getIndex() > snapshot) {
                  terms.record(TermHistory.Span.of(entry));
                }
              });
    }
  }

  /** Something, if this member has ever had a part in a cluster. */
  private CompletableFuture<ByteString> history() {
    return CompletableFuture.completedFuture(
        mark.position().equals(LogPosition.NONE)
            ? ByteString.EMPTY
            : ByteString.copyFromUtf8(mark.position().toString()));
  }

  /** Ratis could not read the log for a follower, and would only try again. */
  private void diagnose() {
    try {
      logScrubber.run(bytes -> {});
    } catch (ReplicaFaultException e) {
      haltPolicy.halt("reading the log for a follower", e);
    }
  }

  RaftServer newServer(
      RaftSettings settings,
      Map<String, PeerChannel.Handler> others,
      List<ServerInterceptor> network)
      throws IOException {
    Map<String, PeerChannel.Handler> handlers = new TreeMap<>(others);
    handlers.put(VoteEligibilityCheck.METHOD, (caller, nothing) -> history());
    handlers.put(StaleDiskGuard.METHOD, guards.staleDisks()::onExchange);
    handlers.put(
        TermDiscovery.METHOD,
        (PeerChannel.OpenHandler) (caller, cluster) -> termDiscovery.onRequest(cluster));
    handlers.put(ConfigurationDiscovery.METHOD, configurationDiscovery::onRequest);
    handlers.put(StrangerPolicy.METHOD, (caller, nothing) -> strangers.onRequest());
    CompletableFuture<RaftServer> built = new CompletableFuture<>();
    handlers.put(
        SuccessorPreconnect.METHOD,
        (caller, nothing) ->
            built.thenComposeAsync(
                self -> SuccessorPreconnect.connect(self, RatisNode.groupId(settings))));
    // Where Ratis would end the process, such as for a port in use, it throws instead.
    ExitUtils.disableSystemExit();
    RaftProperties properties = RatisProperties.of(settings, RatisNode.logDirectory(settings));
    Parameters parameters = new Parameters();
    EagerCommitRpc.set(
        parameters,
        new EagerCommitRpc.Dependencies(
            appenders, streams, credentials, members, historyFile.terms(), this::diagnose));
    GrpcConfigKeys.Server.setServicesCustomizer(parameters, customizer(handlers, network));
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(settings.self().id().value()))
            .setGroup(RaftGroup.valueOf(RatisNode.groupId(settings), initialPeers(settings)))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachine(stateMachine)
            .build();
    RatisProperties.require(server.getProperties(), RatisNode.logDirectory(settings));
    built.complete(server);
    return server;
  }

  private PeerServerCustomizer customizer(
      Map<String, PeerChannel.Handler> handlers, List<ServerInterceptor> network) {
    PeerAuthorizer gate =
        new PeerAuthorizer(
            credentials.certificates(),
            guards,
            strangers,
            current,
            streams.piggyback(),
            PeerService.openMethods(handlers));
    List<ServerInterceptor> interceptors =
        new ArrayList<>(List.of(elections, leaderMessages, gate));
    interceptors.addAll(network);
    return new PeerServerCustomizer(gate, interceptors, handlers, streams);
  }
}
