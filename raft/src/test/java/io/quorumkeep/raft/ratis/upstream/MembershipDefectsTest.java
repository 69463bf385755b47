// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import static io.quorumkeep.raft.ratis.upstream.Entries.configuration;
import static io.quorumkeep.raft.ratis.upstream.Entries.joint;
import static io.quorumkeep.raft.ratis.upstream.ScriptedServer.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.PeerProxyMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How nodes join, move and leave. Listeners are written in parentheses. */
class MembershipDefectsTest {
  private final Path directory;
  private final ScriptedServer n1;

  MembershipDefectsTest(@TempDir Path directory) {
    this.directory = directory;
    this.n1 = new ScriptedServer(directory, "n1");
  }

  @AfterEach
  void close() throws IOException {
    n1.close();
  }

  /** A node stays STARTING, and answers no vote, while its leader calls it initializing. */
  @Test
  void givenNewVoterAndNewListener_whenTheChangeIsCommitted_thenTheListenerIsStillInitializing()
      throws IOException {
    n1.start();
    n1.lead("n1 n2 n3");

    assertThat(n1.replyTo(n1.changeMembers("n1 n2 n3 n4 (n5)")).isSuccess()).isTrue();
    long index = n1.replyTo(n1.write()).getLogIndex();

    assertThat(appendWith(index, "n4").getInitializing()).isFalse();
    assertThat(appendWith(index, "n5").getInitializing()).isTrue();
  }

  /** It should append a configuration with the new address. */
  @Test
  void givenChangeOfAnAddressOnly_whenItIsRequested_thenItSucceedsAndChangesNothing()
      throws IOException {
    n1.start();
    n1.lead("n1 n2");
    RaftPeer moved = peer("n2", 2);

    RaftClientReply reply =
        n1.replyTo(n1.changeMembers(List.of(n1.division().getPeer(), moved), List.of()));

    assertThat(reply.isSuccess()).isTrue();
    assertThat(n1.log().getNextIndex()).isEqualTo(2);
    assertThat(n1.division().getRaftConf().getPeer(moved.getId()).getAddress())
        .isNotEqualTo(moved.getAddress());
  }

  /** The transports keep their connections in this map, which should take the latest address. */
  @Test
  void givenKnownPeer_whenItIsAddedWithAnotherAddress_thenEvenANewConnectionUsesTheFirst()
      throws IOException {
    List<String> dialled = new CopyOnWriteArrayList<>();
    RaftPeer first = peer("n2", 1);
    try (PeerProxyMap<Closeable> connections =
        new PeerProxyMap<>(
            "n1",
            peer -> {
              dialled.add(peer.getAddress());
              return () -> {};
            })) {
      connections.addRaftPeers(List.of(first));

      connections.addRaftPeers(List.of(peer("n2", 2)));
      connections.resetProxy(first.getId());
      connections.getProxy(first.getId());
    }

    assertThat(dialled).containsExactly(first.getAddress());
  }

  /**
   * An acknowledged heartbeat should advance the match index. Only the appender of the gRPC
   * transport has this defect, so these two servers use it, on loopback.
   */
  @Test
  @Tag("slow")
  void givenNodeThatHasTheWholeLog_whenItIsAdded_thenItsMatchIndexStaysUnknownAndTheChangeWaits()
      throws IOException {
    try (ScriptedServer n2 = new ScriptedServer(directory, "n2")) {
      n1.electionTimeout(Duration.ofMillis(100));
      // A pause of the JVM that is longer than this makes a leader step down.
      n1.properties.set("raft.server.leaderelection.leader.step-down.wait-time", "1800s");
      for (ScriptedServer server : List.of(n1, n2)) {
        server.properties.set("raft.rpc.type", "GRPC");
        server.properties.set("raft.grpc.server.host", "127.0.0.1");
        server.start();
      }
      n1.append("n1", 1, 0, configuration(1, 0, "n1"));
      await().until(n1.info()::isLeaderReady);
      n2.append("n1", 2, 1, n1.log().get(0), n1.log().get(1));
      RaftPeer joining = peer("n2", n2.server().getServerRpc().getInetSocketAddress().getPort());

      CompletableFuture<RaftClientReply> change =
          n1.changeMembers(List.of(n1.division().getPeer(), joining), List.of());

      // The leader learns the commit index of a follower from a successful reply.
      await().during(Duration.ofMillis(300)).until(() -> nodesKnownToHaveCommitted(1) == 2);
      assertThat(n1.info().getFollowerMatchIndices()).containsExactly(-1);
      assertThat(change).isNotDone();
    }
  }

  /** Only a node that was removed should be told so. This one may be about to be added. */
  @Test
  @Tag("slow")
  void givenNodeThatNeverWasAMember_whenItAsksTheLeaderForAVote_thenItIsToldToShutDown()
      throws IOException {
    n1.start();
    n1.lead("n1 n2 n3");

    RequestVoteReplyProto reply = n1.preVote("n4", 0, TermIndex.valueOf(0, 0));

    assertThat(reply.getShouldShutdown()).isTrue();
  }

  /** It should take its role from the latest configuration, and wait for a leader. */
  @Test
  void givenListenerThatOnceWasAVoter_whenItsTimerExpires_thenItShutsDown() throws IOException {
    n1.electionTimeout(Duration.ofMillis(20));
    n1.start();

    n1.append(
        "n2",
        1,
        2,
        configuration(1, 0, "n1 n2 n3"),
        joint(1, 1, "n1 n2 n3", "(n1) n2 n3"),
        configuration(1, 2, "(n1) n2 n3"));

    await().until(() -> n1.info().getLifeCycleState() == LifeCycle.State.CLOSED);
    assertThat(n1.info().isCandidate()).isTrue();
  }

  /** Waits for the request that carries an entry to a peer. */
  private AppendEntriesRequestProto appendWith(long index, String peer) {
    n1.replicateUntil(() -> n1.peers.appenderOf(peer).getFollower().getMatchIndex() >= index);
    return n1.peers.appendsTo(peer).stream()
        .filter(one -> one.getEntriesList().stream().anyMatch(entry -> entry.getIndex() == index))
        .findFirst()
        .orElseThrow();
  }

  private long nodesKnownToHaveCommitted(long index) throws IOException {
    return n1.division().getCommitInfos().stream()
        .filter(one -> one.getCommitIndex() == index)
        .count();
  }

  private static RaftPeer peer(String name, int port) {
    return RaftPeer.newBuilder().setId(name).setAddress("127.0.0.1:" + port).build();
  }
}
