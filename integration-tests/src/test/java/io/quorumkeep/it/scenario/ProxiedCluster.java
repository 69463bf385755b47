// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.KeyCreationLoad;
import io.quorumkeep.it.fault.LogEntry;
import io.quorumkeep.it.fault.LogWatch;
import io.quorumkeep.it.fault.PeerNetwork;
import io.quorumkeep.it.fault.RaftFiles;
import io.quorumkeep.it.fault.Tripwire;
import io.quorumkeep.v1.AddMemberRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.Member;
import io.quorumkeep.v1.RemoveMemberRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Three voters and some spare nodes behind a {@link PeerNetwork}, and a client that makes keys. */
final class ProxiedCluster implements AutoCloseable {
  /** Long enough that an overloaded machine is not mistaken for a cluster that is stuck. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** A client that has no grant yet. */
  static final String SERVICE = "service";

  private static final Duration REST = Duration.ofMillis(200);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  private final PeerNetwork network = new PeerNetwork();
  private final Queue<NodeProcess> spares = new ArrayDeque<>();
  private final List<NodeProcess> members = new ArrayList<>();
  private final LocalCluster local;
  private final QuorumkeepClient admin;
  private Optional<KeyCreationLoad> load = Optional.empty();
  private CompletableFuture<Void> removal = CompletableFuture.completedFuture(null);

  /** Nothing runs yet. */
  ProxiedCluster(Path directory, ClusterOptions options, int spareNodes) throws IOException {
    local = LocalCluster.create(directory, options);
    local.addClient(SERVICE);
    members.addAll(local.nodes());
    for (int i = 0; i < spareNodes; i++) {
      spares.add(local.addNode(options));
    }
    for (NodeProcess node : local.nodes()) {
      network.attach(node);
    }
    admin = local.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
  }

  void start() {
    members.forEach(NodeProcess::start);
    members.forEach(LocalCluster::awaitReady);
    load = Optional.of(KeyCreationLoad.start(admin.withDeadline(CALL_TIMEOUT), REST));
  }

  PeerNetwork network() {
    return network;
  }

  /** Also the spare ones, and those that have left. */
  List<NodeProcess> nodes() {
    return local.nodes();
  }

  /** The nodes that are voters once the changes asked for are done. Some may be down. */
  List<NodeProcess> members() {
    return List.copyOf(members);
  }

  List<NodeProcess> running() {
    return members.stream().filter(NodeProcess::isAlive).toList();
  }

  /** This needs no quorum, so it also works while a {@link Tripwire} holds the cluster. */
  NodeProcess leader() {
    return await()
        .atMost(TIMEOUT)
        .until(() -> RaftFiles.lastElected(nodes()), Optional::isPresent)
        .orElseThrow();
  }

  /** A running member that is none of these. */
  NodeProcess other(NodeProcess... excluded) {
    return running().stream()
        .filter(node -> Stream.of(excluded).noneMatch(node::equals))
        .findFirst()
        .orElseThrow();
  }

  QuorumkeepAdmin admin() {
    return admin.admin();
  }

  /** A client of one node, with the certificate of {@link #SERVICE} or of the administrator. */
  QuorumkeepClient client(String name, NodeProcess node) {
    return local.client(name, node.clientAddress());
  }

  NodeProcess nextSpare() {
    return spares.element();
  }

  /** Starts the next spare node as the replacement of a member, and does not wait. */
  void replace(NodeProcess old) {
    NodeProcess spare = spares.remove();
    admin()
        .addMember(
            AddMemberRequest.newBuilder().setName(spare.name()).setReplaces(old.name()).build());
    spare.introduce(status());
    spare.start();
    members.set(members.indexOf(old), spare);
  }

  /** Starts the next spare node as a further voter, and does not wait. */
  NodeProcess add() {
    NodeProcess spare = spares.remove();
    admin().addMember(AddMemberRequest.newBuilder().setName(spare.name()).build());
    spare.introduce(status());
    spare.start();
    members.add(spare);
    return spare;
  }

  /** Asks for a removal. It does not wait for the response, which a tripwire may hold back. */
  void remove(NodeProcess node) {
    RemoveMemberRequest request = RemoveMemberRequest.newBuilder().setName(node.name()).build();
    removal = CompletableFuture.runAsync(() -> admin().removeMember(request));
    members.remove(node);
  }

  /** Does something, and holds all peer traffic from when a node has written the entry. */
  Tripwire holdAt(Predicate<LogEntry> entry, Runnable cause) {
    Tripwire tripwire = new Tripwire(network, nodes(), new LogWatch(nodes(), entry));
    try {
      cause.run();
      await("the entry is written").atMost(TIMEOUT).until(tripwire::poll, Optional::isPresent);
      return tripwire;
    } catch (RuntimeException e) {
      tripwire.close();
      throw e;
    }
  }

  /** Waits until the members are the voters, and checks that each running one has every key. */
  void awaitService() {
    removal.join();
    List<String> names = members.stream().map(NodeProcess::name).toList();
    await("the cluster serves")
        .atMost(TIMEOUT)
        .pollInterval(REST)
        .ignoreExceptionsInstanceOf(QuorumkeepException.class)
        .untilAsserted(() -> {
          assertThat(running())
              .allSatisfy(node -> assertThat(isSound(node)).as(node::readiness).isTrue());
          assertThat(status())
              .allMatch(Member::getVoter)
              .extracting(Member::getNode)
              .hasSameElementsAs(names);
        });
    await("removed nodes have shut down")
        .atMost(TIMEOUT)
        .until(() -> nodes().stream().filter(NodeProcess::isAlive).allMatch(members::contains));
    List<String> keys = new ArrayList<>(load.orElseThrow().acknowledged());
    keys.add("namespaces/pay/keys/" + UUID.randomUUID());
    admin().createKey(CommonRequests.createKey(keys.get(keys.size() - 1)));
    for (NodeProcess node : running()) {
      try (QuorumkeepClient client = client(LocalCluster.ADMIN, node)) {
        ChaosInvariants.everyKeyIsThere(client, keys);
      }
      assertThat(node.data().resolve("heal-history")).as("no node was fenced").doesNotExist();
    }
  }

  private static boolean isSound(NodeProcess node) {
    return node.isReady() && !Files.exists(node.data().resolve("raft/new-disk"));
  }

  /** Stops the client, and compares the replicas. */
  void verify() {
    load.orElseThrow().stop();
    assertThat(load.orElseThrow().acknowledged()).isNotEmpty();
    assertThat(ChaosInvariants.verifiedTrail(admin)).isNotEmpty();
    ChaosInvariants.replicasAreEqual(local);
  }

  private List<Member> status() {
    return admin().getClusterStatus(GetClusterStatusRequest.getDefaultInstance()).getMembersList();
  }

  @Override
  public void close() throws IOException {
    try (network;
        local;
        admin) {
      load.ifPresent(KeyCreationLoad::stop);
    }
  }
}
