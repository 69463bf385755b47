// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.node.api.ApiClient;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.crypto.algorithm.FaultyCipher;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that start while nothing opens their root key. */
@Tag("slow")
class SealedStartTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final Origin ADMIN = new Origin(LocalReplicas.ADMIN, "127.0.0.1:1");
  private static final KeyName CARD = new KeyName("pay", "card");

  @TempDir Path directory;
  private LocalReplicas replicas;
  private final AtomicLong ids = new AtomicLong();

  @BeforeEach
  void start() throws Exception {
    replicas = LocalReplicas.start(directory);
    awaitUnsealed();
    ApiClient client = LocalReplicas.client(replicas.get(0));
    CommandOutcome created = client.create(request(), ApiClient.NewKey.aes(CARD)).join();
    assertThat(created.rejection()).isNull();
  }

  @AfterEach
  void stop() {
    replicas.close();
  }

  @Test
  void givenNoRootInReach_whenAllNodesStart_thenTheyApplyTheLogAndOpenWhenItIsBack()
      throws Exception {
    String before = retrieve(0);
    replicas.rootInReach(false);
    for (int node = 0; node < 3; node++) {
      replicas.stop(node);
    }
    for (int node = 0; node < 3; node++) {
      replicas.restart(node);
    }

    for (int node = 0; node < 3; node++) {
      Replica replica = replicas.get(node);
      assertThat(grant(replica, "grant-" + node).rejection()).isNull();
      assertThat(retrieve(node)).contains("SEALED");
      assertThat(replica.whySealed()).contains("out of reach");
    }
    replicas.rootInReach(true);
    awaitUnsealed();

    assertThat(retrieve(2)).isEqualTo(before);
  }

  @Test
  void givenNoRootInReach_whenOneNodeStarts_thenTheOthersGiveItTheSecrets() throws Exception {
    String before = retrieve(2);
    replicas.stop(2);
    replicas.rootInReach(false);

    replicas.restart(2);
    awaitUnsealed();

    assertThat(retrieve(2)).isEqualTo(before);
  }

  @Test
  void givenBrokenAlgorithmOnOneNode_whenItStarts_thenItIsSealedAndTheOthersWork()
      throws Exception {
    String before = retrieve(1);
    replicas.stop(2);
    replicas.algorithms(new FaultyCipher(SchemeRegistry.encryption("AES_256", false)));

    replicas.restart(2);

    await().untilAsserted(() -> assertThat(replicas.get(2).whySealed()).contains("AES-GCM"));
    assertThat(retrieve(2)).contains("SEALED");
    assertThat(replicas.get(2).secretEpochs()).isEmpty();
    assertThat(grant(replicas.get(2), "grant").rejection()).isNull();
    assertThat(retrieve(1)).isEqualTo(before);
  }

  /** Something that needs the log and no secret. */
  private CommandOutcome grant(Replica replica, String id) {
    PolicyCommand grant =
        new PolicyCommand.Create(
            id,
            new PrincipalPattern("spiffe://test.local/payments"),
            ResourcePattern.EVERYTHING,
            List.of(Permission.RETRIEVE_KEY),
            GrantEffect.ALLOW);
    return replica.submissions().submit(request(), ApiRequests.of(grant)).join();
  }

  private void awaitUnsealed() {
    await().until(() -> replicas.all().stream().noneMatch(r -> r.materials().isSealed()));
  }

  private RequestSubmitter.Request request() {
    return new RequestSubmitter.Request(ADMIN, new RequestId(7, ids.incrementAndGet()), 1, TIMEOUT);
  }

  private String retrieve(int node) {
    Replica replica = replicas.get(node);
    CompletableFuture<String> answer = new CompletableFuture<>();
    replica
        .retrieval()
        .retrieve(
            ADMIN,
            List.of(
                new KeyRetriever.Item(
                    new KeyVersionName(CARD, 0), new RequestId(8, ids.incrementAndGet()))),
            TIMEOUT,
            (results, material) ->
                answer.complete(
                    results.get(0) instanceof KeyUseResult.Allowed
                        ? HexFormat.of().formatHex(material.at(0))
                        : results.get(0).toString()));
    return answer.join();
  }
}
