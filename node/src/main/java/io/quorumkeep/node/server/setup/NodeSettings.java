// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.common.Fsync;
import io.quorumkeep.node.audit.witness.HttpWitnessClient;
import io.quorumkeep.node.audit.witness.WitnessClient;
import io.quorumkeep.node.cluster.formation.ClusterBootstrap;
import io.quorumkeep.node.cluster.membership.DataDirectoryId;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.policy.Network;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.state.commit.BatchSettings;
import io.quorumkeep.node.state.machine.AuditRetention;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.transport.grpc.ApiLimits;
import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.StartRefusedException;
import io.quorumkeep.raft.config.ElectionTimeouts;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.config.PeerTls;
import io.quorumkeep.raft.config.RaftSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the configuration means for each part of a node, in the terms of that part. */
public final class NodeSettings {
  /** A file in the data directory of a restored cluster's first member. */
  public static final String RESTORED_MARKER = "restored";

  private static final Logger LOG = LoggerFactory.getLogger(NodeSettings.class);
  private static final int MAX_OUTSTANDING_ENTRIES = 1024;

  /** An election may need further rounds after split votes. */
  private static final int ELECTION_ROUNDS = 3;

  private NodeSettings() {}

  public static RaftSettings raftSettings(NodeConfig config) {
    return raftSettings(config, List.of());
  }

  /**
   * The settings of a node that rejoins {@code members} with an empty log. By its configuration
   * alone, the first member of a cluster that has grown since would elect itself.
   */
  public static RaftSettings raftSettings(NodeConfig config, List<Peer> members) {
    Map<PeerId, Peer> peers = new LinkedHashMap<>();
    initialMembers(config).stream()
        .map(NodeSettings::peer)
        .forEach(peer -> peers.put(peer.id(), peer));
    members.stream()
        .filter(peer -> !peer.id().value().equals(config.node()))
        .forEach(peer -> peers.put(peer.id(), peer));
    NodeConfig.Cluster cluster = config.cluster();
    NodeConfig.PeerPlane plane = config.peer();
    NodeConfig.Raft raft = config.raft();
    UUID group = UUID.nameUUIDFromBytes(cluster.fullName().getBytes(StandardCharsets.UTF_8));
    return RaftSettings.builder(
            group,
            peer(config.self()),
            config.dataDirectory().resolve("raft").toAbsolutePath(),
            new PeerTls(
                plane.certificate(), plane.privateKey(), plane.clusterCa(), cluster.trustDomain()))
        .initialPeers(List.copyOf(peers.values()))
        .bindHost(plane.listen().host())
        .electionTimeouts(
            new ElectionTimeouts(raft.electionTimeoutMin(), raft.electionTimeoutMax()))
        .limits(
            new LogLimits(
                raft.snapshotThreshold(),
                Math.toIntExact(raft.segmentSizeBytes()),
                MAX_OUTSTANDING_ENTRIES))
        .allowNonDurableDirectories(raft.allowNonDurableDirectories())
        .build();
  }

  /** A node that is not among its initial members joins them, and never starts a cluster. */
  private static List<NodeConfig.Member> initialMembers(NodeConfig config) {
    if (!config.bootstrap().joinOnly()) {
      return config.members();
    }
    return Files.exists(config.dataDirectory().resolve(RESTORED_MARKER))
        ? List.of(config.self())
        : config.members().stream().filter(each -> !each.node().equals(config.node())).toList();
  }

  private static Peer peer(NodeConfig.Member member) {
    return new Peer(
        new PeerId(member.node()),
        member.peerAddress().toString(),
        member.clientAddress().toString(),
        true);
  }

  public static ClusterBootstrap.Identity identity(NodeConfig config, Principal self) {
    String admin = config.bootstrap().admin();
    return new ClusterBootstrap.Identity(
        self,
        admin == null ? null : new Principal(admin),
        config.members().stream()
            .map(NodeConfig.Member::node)
            .filter(node -> !node.equals(config.node()))
            .map(PeerId::new)
            .toList());
  }

  public static Contact contact(NodeConfig config, DataDirectoryId disk) {
    NodeConfig.Member self = config.self();
    String site = Objects.requireNonNullElse(config.site().name(), "");
    return new Contact(
        disk.toString(),
        self.peerAddress().toString(),
        self.clientAddress().toString(),
        site,
        site.equals(config.site().preferred()));
  }

  public static BatchSettings batchSettings(NodeConfig config) {
    NodeConfig.Limits limits = config.limits();
    return new BatchSettings(
        limits.maxBatchCommands(),
        LogLimits.MAX_ENTRY_BYTES,
        limits.maxBatchesInFlight(),
        limits.maxPendingCommands(),
        limits.requestTimeout(),
        config.raft().electionTimeoutMax().multipliedBy(ELECTION_ROUNDS),
        limits.maxBatchDelay());
  }

  /** Throws {@link IllegalArgumentException} unless each text is a network or an IP address. */
  public static ProxyProtocol proxyProtocol(List<String> networks) {
    List<Network> proxies = networks.stream().map(NodeSettings::proxyNetwork).toList();
    return new ProxyProtocol(source -> {
      Network address = Network.ofSource(source);
      return address != null && proxies.stream().anyMatch(proxy -> proxy.contains(address));
    });
  }

  private static Network proxyNetwork(String text) {
    try {
      Network network = Network.parse(text);
      if (network.text().endsWith("/0")) {
        throw new IllegalArgumentException(
            "list only the load balancers, or any caller can claim any address");
      }
      return network;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "proxyProtocol.from has " + text + ": " + e.getMessage(), e);
    }
  }

  public static ApiLimits apiLimits(NodeConfig.Limits limits) {
    return new ApiLimits(
        limits.maxMessageBytes(),
        limits.maxMetadataBytes(),
        limits.maxStreamsPerConnection(),
        // All pods of a service are one principal.
        limits.maxConnections() / 2,
        limits.maxConnections(),
        ApiLimits.DEFAULTS.maxResetsPerWindow(),
        ApiLimits.DEFAULTS.resetWindow(),
        limits.permitKeepAliveTime(),
        limits.handshakeTimeout());
  }

  public static ClusterStateMachine.Capacity capacity(
      NodeConfig.Store store, AuditRetention retention) {
    // What lies beside the heap in direct buffers has the limit of the heap; others need it too.
    long most = Runtime.getRuntime().maxMemory() / 2;
    if (store.rowCacheBytes() > most) {
      LOG.info(
          "store.rowCacheBytes is {}; using {}, half of the maximum heap size",
          store.rowCacheBytes(),
          most);
    }
    return new ClusterStateMachine.Capacity(
        store.cachedKeys(), Math.min(store.rowCacheBytes(), most), retention);
  }

  /** For questions only: they tell no name of a cluster. */
  public static List<WitnessClient> witnesses(NodeConfig.Evidence evidence) {
    return evidence.witnesses().stream().<WitnessClient>map(each -> witness(each, "")).toList();
  }

  public static List<WitnessClient> witnesses(NodeConfig config) {
    return config.audit().evidence().witnesses().stream()
        .<WitnessClient>map(each -> witness(each, config.cluster().fullName()))
        .toList();
  }

  public static HttpWitnessClient witness(NodeConfig.WitnessAddress address, String cluster) {
    return new HttpWitnessClient(
        address.url(), VerifierKey.parse(address.key()), address.ca(), cluster);
  }

  public static Principal nodePrincipal(NodeConfig config) {
    return new Principal("spiffe://" + config.cluster().trustDomain() + "/node/" + config.node());
  }

  /** The data directory of a node that starts. */
  public static Path dataDirectory(NodeConfig config) {
    Path data = privateDirectory(config.dataDirectory());
    if (RestoreMarker.existsIn(data)) {
      throw new StartRefusedException(
          "a restore into "
              + data
              + " is running or was interrupted. Wait for it, or run the same command again");
    }
    return data;
  }

  public static Path privateDirectory(Path directory) {
    try {
      Fsync.createDirectories(directory);
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create the data directory " + directory, e);
    }
  }
}
