// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.node.api.ApiClient;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.node.state.machine.StateDigest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReplicaTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Origin ADMIN = new Origin(LocalReplicas.ADMIN, "127.0.0.1:1");

  @Test
  void givenThreeNewReplicas_whenTheyStart_thenEachDispensesTheSameKey(@TempDir Path directory)
      throws Exception {
    try (LocalReplicas replicas = LocalReplicas.start(directory)) {
      await().until(() -> replicas.all().stream().noneMatch(r -> r.materials().isSealed()));
      KeyName name = new KeyName("pay", "card");

      CommandOutcome created = create(replicas.get(0), name);
      List<String> material =
          replicas.all().stream().map(replica -> retrieve(replica, name, 1)).toList();

      assertThat(created.rejection()).isNull();
      assertThat(material).doesNotContainNull();
      assertThat(material.get(0)).hasSize(64);
      assertThat(material).allMatch(material.get(0)::equals);
      await()
          .untilAsserted(() ->
              assertThat(replicas.all().stream().map(ReplicaTest::digest).distinct()).hasSize(1));
      assertThat(replicas.get(0).stateMachine().usage(name, 1).count()).isEqualTo(3);
    }
  }

  private static String digest(Replica replica) {
    return HexFormat.of().formatHex(StateDigest.ofReplica(replica.store()));
  }

  private static CommandOutcome create(Replica replica, KeyName name) throws Exception {
    ApiClient lifecycle = LocalReplicas.client(replica);
    return lifecycle
        .create(
            new RequestSubmitter.Request(ADMIN, new RequestId(7, 7), 1, TIMEOUT),
            ApiClient.NewKey.aes(name))
        .get();
  }

  private static String retrieve(Replica replica, KeyName name, long id) {
    KeyRetriever retrieval = replica.retrieval();
    CompletableFuture<String> answer = new CompletableFuture<>();
    RequestId requestId = new RequestId(id, System.identityHashCode(replica));
    retrieval.retrieve(
        ADMIN,
        List.of(new KeyRetriever.Item(new KeyVersionName(name, 0), requestId)),
        TIMEOUT,
        (results, material) ->
            answer.complete(
                results.get(0) instanceof KeyUseResult.Allowed
                    ? HexFormat.of().formatHex(material.at(0))
                    : results.get(0).toString()));
    return answer.join();
  }
}
