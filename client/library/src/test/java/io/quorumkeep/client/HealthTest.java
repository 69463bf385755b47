// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.GetNodeStatusResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class HealthTest {
  private static final GetNodeStatusResponse SEALED =
      GetNodeStatusResponse.newBuilder().setNode("a").addProblems("the node is sealed").build();

  @TempDir Path directory;

  private FakeCluster cluster;
  private QuorumkeepClient client;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 2);
    cluster.onAll("GetNodeStatus", request -> Optional.of(SEALED));
    client = cluster.client().retrieveDeadline(Duration.ofSeconds(30)).maxAttempts(3).build();
    cluster.connectToAll(client);
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  @Test
  void givenOneReadyNode_whenCheckedRepeatedly_thenAlwaysUp() {
    cluster
        .node(1)
        .answer(
            "GetNodeStatus",
            GetNodeStatusResponse.newBuilder().setNode("b").setLeader("c").build());

    assertThat(List.of(client.health(), client.health(), client.health()))
        .containsOnly(new ClusterHealth.Up("b", "c"));
  }

  @Test
  void givenNoReadyNode_whenChecked_thenDownWithTheProblem() {
    assertThat(((ClusterHealth.Down) client.health()).failure())
        .hasMessageContaining("a is not ready: the node is sealed");
  }

  @Test
  void givenStoppedNodes_whenChecked_thenDown() {
    cluster.close();

    assertThat(((ClusterHealth.Down) client.health()).failure().code())
        .isEqualTo(ErrorCode.UNAVAILABLE);
  }
}
