// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Everything an operator can set, with the defaults filled in and every path absolute. {@code
 * docs/reference/configuration.md} explains each.
 *
 * @param node this node's name for life; if none of the {@code members} has it, the node comes into
 *     a cluster that exists
 * @param proxies the networks whose connections begin with a header of the PROXY protocol
 */
public record NodeConfig(
    String node,
    Cluster cluster,
    Path dataDirectory,
    List<Member> members,
    ClientPlane client,
    List<String> proxies,
    Grpc grpc,
    Http http,
    Kmip kmip,
    List<IssuerSettings> issuers,
    PeerPlane peer,
    Operations operations,
    SealSettings seal,
    Bootstrap bootstrap,
    Audit audit,
    Limits limits,
    Raft raft,
    Store store,
    Archive archive,
    Erasure erasure,
    Kubernetes kubernetes,
    Site site) {

  public NodeConfig {
    members = List.copyOf(members);
    issuers = List.copyOf(issuers);
    proxies = List.copyOf(proxies);
  }

  /** This node, as the others and the clients reach it. */
  public Member self() {
    return new Member(node, peer.address(), client.address());
  }

  /** Whether this node, without data, would form a cluster without asking any other. */
  public boolean formsAlone() {
    return !bootstrap.joinOnly() && members.stream().allMatch(each -> each.node().equals(node));
  }

  /** This node as the only member of a cluster, with its data in {@code directory}. */
  public NodeConfig asSoleMember(Path directory) {
    return new NodeConfig(
        node,
        cluster,
        directory,
        List.of(self()),
        client,
        proxies,
        grpc,
        http,
        kmip,
        issuers,
        peer,
        operations,
        seal,
        bootstrap,
        audit,
        limits,
        raft,
        store,
        archive,
        erasure,
        kubernetes,
        site);
  }

  /**
   * Where the node runs.
   *
   * @param name its data center or availability zone; null if unknown
   * @param preferred the site where the leader should be; null for any
   */
  public record Site(@Nullable String name, @Nullable String preferred) {}

  /** What all nodes share. */
  public record Cluster(String name, String trustDomain) {
    /** By which clusters are told apart, as {@code example.org/production}. */
    public String fullName() {
      return trustDomain + "/" + name;
    }
  }

  /** One of the first members, as the others and the clients reach it. */
  public record Member(String node, HostAndPort peerAddress, HostAndPort clientAddress) {}

  /**
   * Where clients are served and whom it trusts. Files are PEM.
   *
   * @param address where they reach this node
   */
  public record ClientPlane(
      HostAndPort address, HostAndPort listen, Path certificate, Path privateKey, Path clientCa) {}

  /**
   * Where other nodes are served and whom it trusts. Files are PEM.
   *
   * @param address where they reach this node
   */
  public record PeerPlane(
      HostAndPort address, HostAndPort listen, Path certificate, Path privateKey, Path clusterCa) {}

  /** What only concerns gRPC clients. */
  public record Grpc(boolean refuseBearerTokens) {}

  /**
   * The plane for clients that speak no gRPC.
   *
   * @param listen null if it is off
   * @param allowTls12 whether it accepts TLS 1.2 beside TLS 1.3
   * @param awsAccountId that ARNs name
   */
  public record Http(@Nullable HostAndPort listen, boolean allowTls12, String awsAccountId) {
    public static final String DEFAULT_AWS_ACCOUNT_ID = "000000000000";
  }

  /**
   * The plane for KMIP clients.
   *
   * @param listen null if it is off
   * @param allowTls12 whether it accepts TLS 1.2 beside TLS 1.3
   * @param opaqueEncryption whether any cipher mode is answered with the cluster's own ciphertext
   */
  public record Kmip(@Nullable HostAndPort listen, boolean allowTls12, boolean opaqueEncryption) {}

  /** Where health and metrics are served, in plaintext. */
  public record Operations(HostAndPort listen) {}

  /**
   * Who can open the root key: any one of these; there is at least one.
   *
   * @param passphraseFile for development; null if there is none
   * @param unsealKey of which people have shares; null if there is none
   */
  public record SealSettings(
      @Nullable Path passphraseFile, @Nullable Path unsealKey, List<Hsm> tokens, KmsSettings kms) {
    public SealSettings {
      tokens = List.copyOf(tokens);
    }
  }

  /**
   * A key in a PKCS#11 token.
   *
   * @param key its label
   */
  public record Hsm(Path library, long slot, String key, Path pinFile) {}

  /**
   * What a new cluster starts with; ignored once it exists.
   *
   * @param abandonCluster ids of earlier clusters that are given up, with commas between
   * @param joinOnly whether a node without data must join a cluster, and never form one
   */
  public record Bootstrap(
      @Nullable String admin, @Nullable String abandonCluster, boolean joinOnly) {
    public Set<String> abandoned() {
      return abandonCluster == null ? Set.of() : Set.copyOf(List.of(abandonCluster.split(",", -1)));
    }
  }

  /**
   * Where audit records go: to Kafka if that is set, else to the file.
   *
   * @param outboxMaxRecords how many may wait before the cluster refuses requests
   * @param retention how long published records stay in the cluster
   * @param retentionMaxRecords how many published records stay in the cluster
   */
  public record Audit(
      @Nullable Kafka kafka,
      AuditFile file,
      long outboxMaxRecords,
      Duration retention,
      long retentionMaxRecords,
      Evidence evidence) {}

  /**
   * Who gets the signed checkpoints.
   *
   * @param topic at the brokers of the audit records; null for none
   * @param witnessesAtStart so many witnesses must have answered before a node serves
   */
  public record Evidence(
      Path file, @Nullable String topic, List<WitnessAddress> witnesses, int witnessesAtStart) {
    public Evidence {
      witnesses = List.copyOf(witnesses);
    }
  }

  /**
   * A witness of checkpoints.
   *
   * @param key the verifier key of its cosignatures
   * @param ca PEM: the CA of its certificate; null for those that Java trusts
   */
  public record WitnessAddress(String url, String key, @Nullable Path ca) {}

  /**
   * The file for audit records.
   *
   * @param maxBytes after which another one begins; 0 if somebody else rotates it
   * @param maxFiles how many ended ones stay; 0 for all
   */
  public record AuditFile(Path path, long maxBytes, int maxFiles) {}

  /**
   * The topic for audit records.
   *
   * @param properties how to reach the brokers; never printed
   * @param createTopic how to create the topic if there is none; null to wait for somebody else
   */
  public record Kafka(
      String bootstrapServers,
      String topic,
      Map<String, String> properties,
      @Nullable NewTopic createTopic,
      boolean publishFromFollower) {
    public Kafka {
      properties = Collections.unmodifiableMap(new TreeMap<>(properties));
    }

    @Override
    public String toString() {
      return "Kafka("
          + bootstrapServers
          + ", "
          + topic
          + ", "
          + properties.size()
          + " properties, redacted)";
    }
  }

  /** A topic to create. */
  public record NewTopic(int replicas, int minInSyncReplicas) {}

  /** What a node takes on at most. */
  public record Limits(
      int maxBatchCommands,
      int maxBatchesInFlight,
      Duration maxBatchDelay,
      int maxPendingCommands,
      Duration requestTimeout,
      int maxMessageBytes,
      int maxMetadataBytes,
      int maxStreamsPerConnection,
      Duration maxConnectionAge,
      Duration maxConnectionAgeGrace,
      Duration permitKeepAliveTime,
      Duration handshakeTimeout,
      int maxConnections) {}

  /**
   * When destruction is made final.
   *
   * @param daily whether the cluster begins an erasure by itself, a day after the last at the
   *     earliest, if there are destroyed versions that none has covered
   */
  public record Erasure(boolean daily) {}

  /**
   * The replicated log.
   *
   * @param maxClockOffset how far the clocks of two members may be apart and still agree
   */
  public record Raft(
      Duration electionTimeoutMin,
      Duration electionTimeoutMax,
      long snapshotThreshold,
      long segmentSizeBytes,
      boolean allowNonDurableDirectories,
      Duration maxClockOffset) {}

  /**
   * The memory of the store.
   *
   * @param blockCacheBytes blocks of its files that are kept, outside the Java heap
   * @param rowCacheBytes rows of keys, versions and use counts that are kept, outside the Java heap
   * @param cachedKeys keys and versions that are kept as objects, of each so many
   * @param maxHealsPerDay how often the node may replace faulty data by itself in 24 hours
   */
  public record Store(
      long blockCacheBytes, long rowCacheBytes, int cachedKeys, int maxHealsPerDay) {}

  /**
   * The Kubernetes that runs the node.
   *
   * @param statefulSet whose pods are to be members of the cluster; null if only administrators say
   *     who belongs to it
   * @param listeners the StatefulSet whose pods are to be members that never vote; null for none
   */
  public record Kubernetes(@Nullable String statefulSet, @Nullable String listeners) {}

  /**
   * The archive of key versions.
   *
   * @param recipients PEM certificates that escrow copies are sealed to; empty for no archive
   */
  public record Archive(List<Path> recipients) {
    public Archive {
      recipients = List.copyOf(recipients);
    }
  }
}
