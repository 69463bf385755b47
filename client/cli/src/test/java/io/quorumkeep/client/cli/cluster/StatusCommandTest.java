// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.MemberContact;
import io.quorumkeep.v1.Restore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusCommandTest {
  private static final Timestamp NOON = Timestamp.newBuilder().setSeconds(1_772_366_400).build();

  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 3);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  @Tag("slow")
  void givenNoLeader_whenAsked_thenItSaysWhoIsMissingSinceWhenAndWhatToDo() {
    cluster.node(0).answer("GetNodeStatus", seenBy("node-1", ""));
    cluster.node(1).answer("GetNodeStatus", seenBy("node-2", ""));
    cluster.node(2).close();

    CliRun cli = cli();
    int exit = cli.run("cluster", "status");

    assertThat(exit).isEqualTo(ExitCode.UNAVAILABLE.number());
    assertThat(cli.out())
        .containsPattern("node-1 +127.0.0.1:1 +not ready +none +7 +41")
        .containsPattern("node-2 +127.0.0.1:2 +not ready +none +7 +41")
        .containsPattern("node-3 +127.0.0.1:3 +missing since 2026-03-01T12:00:00Z");
    assertThat(cli.err())
        .contains("node-1: no leader is known")
        .contains("no leader")
        .contains("quorumkeep doctor --config FILE");
    assertThat(cluster.requests(GetClusterStatusRequest.class)).isEmpty();
  }

  @Test
  void givenLeader_whenAsked_thenTheNodesComeBeforeTheCluster() {
    cluster.onAll(
        "GetClusterStatus",
        request -> Optional.of(GetClusterStatusResponse.newBuilder().setClusterId("c1").build()));
    cluster.node(0).answer("GetNodeStatus", seenBy("node-1", "node-2"));
    cluster.node(1).answer("GetNodeStatus", seenBy("node-2", "node-2"));
    cluster.node(2).answer("GetNodeStatus", seenBy("node-3", "node-2"));

    CliRun cli = cli();

    assertThat(cli.run("cluster", "status")).isZero();
    assertThat(cli.out())
        .containsPattern("node-1 +127.0.0.1:1 +ready +node-2")
        .containsPattern("node-2 +127.0.0.1:2 +leader +node-2")
        .containsPattern("cluster id +c1");
    assertThat(cli.err()).isEmpty();
  }

  @Test
  void givenNodeWithAWarning_whenAsked_thenItIsShownAndTheNodeIsReady() {
    cluster.onAll(
        "GetClusterStatus", request -> Optional.of(GetClusterStatusResponse.getDefaultInstance()));
    cluster.onAll("GetNodeStatus", request -> Optional.of(seenBy("node-2", "node-2")));
    cluster
        .node(0)
        .answer(
            "GetNodeStatus", seenBy("node-1", "node-2").toBuilder().addWarnings("risk").build());
    CliRun cli = cli();

    assertThat(cli.run("cluster", "status")).isZero();

    assertThat(cli.out()).containsPattern("node-1 +127.0.0.1:1 +ready");
    assertThat(cli.err()).contains("warning: node-1: risk");
  }

  @Test
  void givenRestores_whenAsked_thenEachIsToldWithItsLossAndTheHold() {
    GetClusterStatusResponse status =
        GetClusterStatusResponse.newBuilder()
            .addRestores(Restore.newBuilder().setFormerClusterId("c0"))
            .addRestores(
                Restore.newBuilder()
                    .setAuditSequence(70)
                    .setStateTime(NOON)
                    .setLossKnown(true)
                    .setLostRecords(40)
                    .setHeld(true))
            .build();
    cluster.onAll("GetClusterStatus", request -> Optional.of(status));
    cluster.onAll("GetNodeStatus", request -> Optional.of(seenBy("node-1", "node-1")));
    CliRun cli = cli();

    assertThat(cli.run("cluster", "status")).as(cli.err()).isZero();

    assertThat(cli.out())
        .containsSubsequence("UNKNOWN", "record 70", "2026-03-01 12:00:00", "least 40", "ON HOLD")
        .doesNotContain("LOSS KNOWN");
    assertThat(cli.err()).contains("quorumkeep cluster accept-loss");
  }

  @Test
  @Tag("slow")
  void givenBusyNodes_whenAsked_thenItWaitsAsLongAsItWasTold() {
    for (int i = 0; i < 3; i++) {
      GetNodeStatusResponse answer = seenBy("node-" + (i + 1), "node-2");
      cluster.node(i).on("GetNodeStatus", request -> late(answer));
    }

    CliRun cli = cli();

    assertThat(cli.run("cluster", "status", "--timeout", "60s")).as(cli.err()).isZero();
    assertThat(cli.out()).containsPattern("node-2 +127.0.0.1:2 +leader");
    assertThat(cli.err()).contains("waiting for a response from " + cluster.node(0).address());
  }

  @Test
  @Tag("slow")
  void givenElection_whenAsked_thenItWaitsForTheLeader() {
    for (int i = 0; i < 3; i++) {
      cluster.node(i).answer("GetNodeStatus", voter(seenBy("node-" + (i + 1), "")));
    }
    AtomicInteger asked = new AtomicInteger();
    cluster.onAll(
        "GetClusterStatus",
        request -> {
          if (asked.incrementAndGet() < 20) {
            throw FakeErrors.noLeader();
          }
          return Optional.of(GetClusterStatusResponse.newBuilder().setClusterId("c1").build());
        });

    CliRun cli = cli();

    assertThat(cli.run("cluster", "status", "--timeout", "60s")).as(cli.err()).isZero();
    assertThat(cli.out()).containsPattern("cluster id +c1");
    assertThat(cli.err()).contains("waiting for an election");
  }

  @Test
  void givenStalledElection_whenAsked_thenItSaysWhyWithoutWaitingForALeader() {
    for (int i = 0; i < 3; i++) {
      GetNodeStatusResponse.Builder seen = voter(seenBy("node-" + (i + 1), "")).toBuilder();
      seen.setElectionStalled(true).setProblems(0, "node-2 refused its vote");
      cluster.node(i).answer("GetNodeStatus", seen.build());
    }
    CliRun cli = cli();

    assertThat(cli.run("cluster", "status")).isEqualTo(ExitCode.UNAVAILABLE.number());

    assertThat(cli.err())
        .contains("node-1: node-2 refused its vote", "runbooks.md#quorumkeepelectionstalled")
        .doesNotContain("the missing nodes");
    assertThat(cluster.requests(GetClusterStatusRequest.class)).isEmpty();
  }

  @Test
  void givenWrongCa_whenAsked_thenTheNodesAreNotSaidToBeMissing() {
    CliRun cli = cli().with("QUORUMKEEP_CA", cluster.callerCertificate().toString());

    assertThat(cli.run("cluster", "status")).isEqualTo(ExitCode.UNAVAILABLE.number());
    assertThat(cli.err()).contains("set --ca").doesNotContain("the missing nodes");
  }

  /** Some tests wait until the timeout has passed, so it is shorter than usual. */
  private CliRun cli() {
    return CliRun.of(cluster, home).with("QUORUMKEEP_TIMEOUT", "10s");
  }

  /** Later than a client waits that takes silence for death. */
  private static Optional<Message> late(Message answer) {
    LockSupport.parkNanos(Duration.ofMillis(4_500).toNanos());
    return Optional.of(answer);
  }

  private static GetNodeStatusResponse voter(GetNodeStatusResponse seen) {
    GetNodeStatusResponse.Builder voters = seen.toBuilder();
    voters.getMembersBuilderList().forEach(member -> member.setVoter(true));
    return voters.build();
  }

  private static GetNodeStatusResponse seenBy(String node, String leader) {
    GetNodeStatusResponse.Builder seen =
        GetNodeStatusResponse.newBuilder()
            .setNode(node)
            .setLeader(leader)
            .setTerm(7)
            .setAppliedIndex(41);
    if (leader.isEmpty()) {
      seen.addProblems("no leader is known");
    }
    for (int i = 1; i <= 3; i++) {
      MemberContact.Builder member =
          MemberContact.newBuilder().setNode("node-" + i).setClientAddress("127.0.0.1:" + i);
      if (!node.equals("node-" + i)) {
        member.setLastHeardTime(NOON);
      }
      seen.addMembers(member);
    }
    return seen.build();
  }
}
