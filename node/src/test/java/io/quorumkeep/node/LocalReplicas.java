// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.api.ApiClient;
import io.quorumkeep.node.audit.witness.WitnessClient;
import io.quorumkeep.node.cluster.formation.ClusterBootstrap;
import io.quorumkeep.node.cluster.formation.PreviousClusterSources;
import io.quorumkeep.node.crypto.Argon2Cost;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.algorithm.AlgorithmSelfTest;
import io.quorumkeep.node.crypto.algorithm.BackgroundSelfTest;
import io.quorumkeep.node.crypto.algorithm.Scheme;
import io.quorumkeep.node.crypto.bc.Argon2Kdf;
import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.crypto.bc.RecoveryFixture;
import io.quorumkeep.node.crypto.bc.TestSealer;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.keys.seal.PassphraseSeal;
import io.quorumkeep.node.keys.seal.SwitchedSeal;
import io.quorumkeep.node.runtime.time.SystemThreads;
import io.quorumkeep.node.server.setup.ReplicaPorts;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.commit.AuditBacklogLimit;
import io.quorumkeep.node.state.commit.BatchObserver;
import io.quorumkeep.node.state.commit.BatchSettings;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.query.history.ScanLimits;
import io.quorumkeep.node.state.store.rocksdb.RocksKeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksTuning;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.PeerTls;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.raft.ratis.RatisNode;
import io.quorumkeep.raft.testing.TestCluster;
import io.quorumkeep.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** Three replicas in this process, with real TLS, Ratis and RocksDB on loopback. */
final class LocalReplicas implements AutoCloseable {
  static final Principal ADMIN = new Principal("spiffe://test.local/admin");
  private static final String TRUST_DOMAIN = "test.local";
  private static final int SIZE = 3;
  private static final UUID RAFT_GROUP = UUID.nameUUIDFromBytes(new byte[] {1, 2, 3});

  private final Path directory;
  private final boolean erasesDaily;
  private final List<WitnessClient> witnesses;
  private final AdjustableTime time = new AdjustableTime();
  private final List<Peer> peers = new ArrayList<>();
  private final List<Replica> replicas = new ArrayList<>();
  private final List<BackgroundSelfTest> selfTests = new ArrayList<>();
  private final Set<Integer> stopped = new TreeSet<>();
  private final TestSealer sealer = new TestSealer();
  private final AtomicBoolean rootInReach = new AtomicBoolean(true);
  private List<Scheme> algorithms = List.of();

  private LocalReplicas(Path directory, boolean erasesDaily, List<WitnessClient> witnesses) {
    this.witnesses = witnesses;
    this.directory = directory;
    this.erasesDaily = erasesDaily;
  }

  static LocalReplicas start(Path directory) throws IOException {
    return start(directory, /* erasesDaily= */ false);
  }

  /** Starts replicas that may begin an erasure by themselves. */
  static LocalReplicas start(Path directory, boolean erasesDaily) throws IOException {
    return start(new LocalReplicas(directory, erasesDaily, List.of()));
  }

  /** Starts replicas that sign checkpoints by themselves, and offer them to a witness. */
  static LocalReplicas start(Path directory, WitnessClient witness) throws IOException {
    return start(new LocalReplicas(directory, /* erasesDaily= */ false, List.of(witness)));
  }

  private static LocalReplicas start(LocalReplicas replicas) throws IOException {
    replicas.writePki();
    for (int i = 1; i <= SIZE; i++) {
      replicas.peers.add(
          new Peer(
              new PeerId("node-" + i), "127.0.0.1:" + Ports.free(1).get(0), "127.0.0.1:1", true));
    }
    for (Peer peer : replicas.peers) {
      replicas.replicas.add(replicas.startOne(peer));
    }
    return replicas;
  }

  Replica get(int index) {
    return replicas.get(index);
  }

  List<Replica> all() {
    return List.copyOf(replicas);
  }

  /** Stops one, as if its process ended. */
  void stop(int index) {
    replicas.get(index).close();
    stopped.add(index);
  }

  /** Starts one again that was stopped, with what is on its disk. */
  void restart(int index) throws IOException {
    replicas.set(index, startOne(peers.get(index)));
    stopped.remove(index);
  }

  /** Moves the wall clock of all. */
  void advance(Duration by) {
    time.advance(by);
  }

  /** Which algorithms replicas try that start from now on; at first none, to save time. */
  void algorithms(Scheme... schemes) {
    algorithms = List.of(schemes);
  }

  /** Whether what is on disk can be unsealed from now on, on all replicas. */
  void rootInReach(boolean is) {
    rootInReach.set(is);
  }

  /** The epoch secrets of a replica that is stopped; the caller closes them. */
  EpochKeyring vaultOf(int index) {
    return vault(directoryOf(index));
  }

  /**
   * To whom what is due seals escrow copies, on all replicas; to nobody without any, as at first.
   */
  void recipients(RecoveryFixture... recipients) {
    sealer.to(recipients);
  }

  Path directoryOf(int index) {
    return directory.resolve(peers.get(index).id().value());
  }

  private void writePki() throws IOException {
    DevelopmentPki pki =
        new DevelopmentPki(Clock.systemUTC(), Duration.ofDays(2), Duration.ofDays(1));
    CertificateDirectory writer = new CertificateDirectory(directory.resolve("pki"), pki);
    writer.createCas(TRUST_DOMAIN);
    for (int i = 1; i <= SIZE; i++) {
      writer.addNode("node-" + i);
    }
    Path passphrase = directory.resolve("passphrase");
    Files.writeString(passphrase, "correct horse battery staple");
    Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
  }

  private Replica startOne(Peer self) throws IOException {
    String name = self.id().value();
    Path data = Files.createDirectories(directory.resolve(name));
    Path pki = directory.resolve("pki");
    SystemEntropy entropy = new SystemEntropy();
    EpochKeyring keyring = vault(data);
    AlgorithmSelfTest selfTest =
        new AlgorithmSelfTest(algorithms, entropy, keyring::lockUntilRestart);
    selfTests.add(BackgroundSelfTest.start(selfTest));
    PeerTls tls =
        new PeerTls(
            pki.resolve("nodes/" + name + "/peer.pem"),
            pki.resolve("nodes/" + name + "/peer.key"),
            pki.resolve("cluster-ca.pem"),
            TRUST_DOMAIN);
    RaftSettings raft =
        RaftSettings.builder(RAFT_GROUP, self, data.resolve("raft").toAbsolutePath(), tls)
            .initialPeers(peers)
            .allowNonDurableDirectories(true)
            .build();
    List<PeerId> others = peers.stream().map(Peer::id).filter(id -> !id.equals(self.id())).toList();
    return Replica.start(
        new ReplicaPorts(
            (machine, handlers) -> RatisNode.start(raft, machine, handlers, HaltPolicy.process()),
            RocksKeyValueStore.open(data.resolve("store"), RocksTuning.DEFAULT),
            keyring,
            null,
            selfTest::passes,
            sealer,
            witnesses,
            PreviousClusterSources.NONE,
            new SystemThreads(),
            time,
            entropy,
            HaltPolicy.process()),
        new ReplicaSettings(
            new ReplicaSettings.Place(
                TRUST_DOMAIN + "/test",
                self.id(),
                new ClusterBootstrap.Identity(
                    new Principal("spiffe://" + TRUST_DOMAIN + "/node/" + name), ADMIN, others),
                new Contact(name, self.peerAddress(), self.clientAddress()),
                peers,
                /* formsAlone= */ false,
                List::of),
            ReplicaSettings.rulesOfThisBuild(),
            new ClusterStateMachine.Capacity(20_000, 64 << 20),
            new BatchSettings(1024, 2 << 20, 2, 16_384, Patience.LIMIT),
            facts -> new AuditBacklogLimit(facts, Long.MAX_VALUE),
            ScanLimits.DEFAULT,
            erasesDaily,
            /* signsRegularly= */ !witnesses.isEmpty(),
            /* witnessesAtStart= */ 1,
            Duration.ofSeconds(10)),
        new ReplicaListeners(BatchObserver.NONE, (role, term) -> {}, () -> {}, () -> {}));
  }

  private EpochKeyring vault(Path data) {
    SystemEntropy entropy = new SystemEntropy();
    PassphraseSeal seal =
        PassphraseSeal.open(
            directory.resolve("passphrase"), new Argon2Kdf(), entropy, new Argon2Cost(8192, 1, 1));
    return EpochKeyring.open(data.resolve("epoch"), new SwitchedSeal(seal, rootInReach), entropy);
  }

  @Override
  public void close() {
    selfTests.forEach(BackgroundSelfTest::close);
    TestCluster.atOnce(
        IntStream.range(0, replicas.size())
            .filter(i -> !stopped.contains(i))
            .mapToObj(replicas::get)
            .toList(),
        Replica::close);
  }

  /** Changes keys by way of a replica. */
  static ApiClient client(Replica replica) {
    return new ApiClient(replica.api());
  }
}
