// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client in site "near", with one node there and two elsewhere. */
@Timeout(240)
@Tag("slow")
class SitePreferenceTest {
  private static final int CALLS = 20;

  private FakeCluster cluster;
  private QuorumkeepClient client;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = FakeCluster.start(directory, 3);
    cluster.onAll("RetrieveKey", request -> Optional.of(FakeResponses.released(request)));
    cluster.onAll("GetNodeStatus", request -> Optional.of(inSite("far")));
    cluster.node(0).answer("GetNodeStatus", inSite("near"));
    client = cluster.client().site("near").retrieveDeadline(Duration.ofSeconds(20)).build();
    await().atMost(FakeCluster.PATIENCE).until(() -> callsToNearNode() > 0 && probedNodes() == 3);
    await().atMost(FakeCluster.PATIENCE).until(() -> callsToNearNode() == CALLS);
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  @Test
  void givenNearNode_whenItIsCutOff_thenTheCallsGoToAnotherSite() {
    cluster.node(0).refuse("RetrieveKey", FakeErrors.noLeader());

    assertThat(callsToNearNode()).isBetween(1, CALLS - 1);
  }

  @Test
  void givenNearNode_whenItDies_thenTheOthersServe() {
    cluster.node(0).close();

    assertThat(callsToNearNode()).isZero();
  }

  private long probedNodes() {
    return cluster.nodes().stream()
        .filter(node -> !node.requests(GetNodeStatusRequest.class).isEmpty())
        .count();
  }

  /** Makes {@link #CALLS} successful calls. */
  private int callsToNearNode() {
    int before = cluster.node(0).requests(RetrieveKeyRequest.class).size();
    for (int i = 0; i < CALLS; i++) {
      client.retrieve("namespaces/pay/keys/card").close();
    }
    return cluster.node(0).requests(RetrieveKeyRequest.class).size() - before;
  }

  private static GetNodeStatusResponse inSite(String site) {
    return GetNodeStatusResponse.newBuilder().setSite(site).build();
  }
}
