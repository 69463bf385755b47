// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The network is out for a while, and old connections stay dead afterwards. */
@Tag("slow")
class OutageTest {
  /** A call on a dead connection takes a second, and gRPC alone would give it up after twelve. */
  private static final int MOST_CALLS = 8;

  private static final List<String> ALL = List.of("n1", "n2", "n3");

  private static final String ECHO = "echo";
  private static final ByteString SOMETHING = ByteString.copyFromUtf8("something");

  @TempDir Path directory;
  private TestCluster cluster;

  @BeforeEach
  void startCluster() {
    cluster = new TestCluster(directory, 3, LogLimits.DEFAULT);
    ALL.forEach(cluster::link);
    cluster.handler(ECHO, (caller, request) -> CompletableFuture.completedFuture(request));
    cluster.startAll();
    cluster.propose("before");
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @Test
  void givenFollowerThatNobodyReached_whenTheNetworkIsBack_thenItCatchesUpSoon() {
    String follower = cluster.aFollower();
    cluster.cut(follower);
    LogPosition missed = cluster.propose("missed");

    cluster.mend(follower);

    Awaitility.await()
        .until(() -> cluster.stateMachine(follower).applied().index() >= missed.index());
  }

  @Test
  void givenMembersThatReachedNobody_whenTheNetworkIsBack_thenOneLeadsSoon() {
    ALL.forEach(cluster::cut);
    Awaitility.await().until(() -> ALL.stream().noneMatch(this::leads));

    ALL.forEach(cluster::mend);

    Awaitility.await().until(() -> ALL.stream().anyMatch(this::leads));
    assertAnsweredSoon(() -> reaches(cluster.aFollower(), cluster.awaitLeader()));
  }

  @Test
  void givenOutageTooShortForAnElection_whenAMemberCallsAnother_thenItIsAnsweredSoon() {
    String leader = cluster.awaitLeader();
    List<String> followers = ALL.stream().filter(node -> !node.equals(leader)).toList();
    Awaitility.await().until(() -> reaches(followers.get(0), followers.get(1)));

    cluster.cut(followers.get(1));
    cluster.mend(followers.get(1));

    assertAnsweredSoon(() -> reaches(followers.get(0), followers.get(1)));
  }

  /** Counts calls instead of seconds, because a pause of the machine costs only one call. */
  private static void assertAnsweredSoon(BooleanSupplier call) {
    AtomicInteger calls = new AtomicInteger();
    Awaitility.await()
        .until(() -> {
          calls.incrementAndGet();
          return call.getAsBoolean();
        });
    assertThat(calls).hasValueLessThanOrEqualTo(MOST_CALLS);
  }

  private boolean reaches(String from, String to) {
    return cluster
        .node(from)
        .channel()
        .call(new PeerId(to), ECHO, SOMETHING, Duration.ofSeconds(1))
        .handle((answer, failure) -> SOMETHING.equals(answer))
        .join();
  }

  private boolean leads(String node) {
    return cluster.node(node).log().status().isLeader();
  }
}
