// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiClient;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.keys.unseal.SealCoordinator;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.SealRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes whose root keys open by themselves, and which somebody seals all the same. */
@Tag("slow")
class SealByCommandTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final Origin ADMIN = new Origin(LocalReplicas.ADMIN, "127.0.0.1:1");
  private static final KeyName CARD = new KeyName("pay", "card");

  @TempDir Path directory;
  private LocalReplicas replicas;
  private final AtomicLong ids = new AtomicLong();

  @BeforeEach
  void start() throws Exception {
    replicas = LocalReplicas.start(directory);
    awaitOpen();
    await().until(() -> replicas.get(0).stateMachine().features().level() >= 5);
    assertThat(
            LocalReplicas.client(replicas.get(0))
                .create(request(), ApiClient.NewKey.aes(CARD))
                .join()
                .rejection())
        .isNull();
  }

  @AfterEach
  void stop() {
    replicas.close();
  }

  @Test
  void givenTraffic_whenSealed_thenNoNodeReleasesAnythingAfterItIsConfirmed() throws Exception {
    AtomicBoolean confirmed = new AtomicBoolean();
    AtomicBoolean over = new AtomicBoolean();
    AtomicLong released = new AtomicLong();
    AtomicLong releasedLate = new AtomicLong();
    List<Thread> callers =
        List.of(0, 1, 2).stream()
            .map(node ->
                new Thread(() -> {
                  while (!over.get()) {
                    String late = retrieve(node, confirmed);
                    released.addAndGet(late.length() < 64 ? 0 : 1);
                    releasedLate.addAndGet(late.endsWith(" late") ? 1 : 0);
                  }
                }))
            .toList();
    callers.forEach(Thread::start);
    await().until(() -> released.get() > 100);

    ask(1, SealRequest.getDefaultInstance());
    SealCoordinator.Report report = replicas.get(1).seals().confirm().join();
    confirmed.set(true);
    long until = ids.get() + 300;
    await().until(() -> ids.get() > until);
    over.set(true);
    for (Thread caller : callers) {
      caller.join();
    }

    assertThat(report.done()).containsExactly("node-1", "node-2", "node-3");
    assertThat(report.unconfirmed()).isEmpty();
    assertThat(releasedLate).hasValue(0);
    assertThat(replicas.all()).allMatch(replica -> replica.secretEpochs().isEmpty());
  }

  @Test
  void givenNodeThatIsDown_whenSealedAndAllRestart_thenAllStaySealedUntilLifted() throws Exception {
    String before = retrieve(2);
    replicas.stop(2);

    ask(0, SealRequest.getDefaultInstance());
    SealCoordinator.Report report = replicas.get(0).seals().confirm().join();
    assertThat(report.unconfirmed()).containsExactly("node-3");
    replicas.restart(2);
    awaitSealed(2);
    for (int node = 0; node < 3; node++) {
      replicas.stop(node);
      assertThat(Files.exists(replicas.directoryOf(node).resolve("epoch.locked"))).isTrue();
      replicas.restart(node);
      assertThat(replicas.get(node).secretEpochs()).isEmpty();
      assertThat(retrieve(node)).isEqualTo("SEALED");
    }
    ask(1, LiftSealRequest.getDefaultInstance());
    awaitOpen();

    assertThat(retrieve(2)).isEqualTo(before);
    assertThat(Files.exists(replicas.directoryOf(2).resolve("epoch.locked"))).isFalse();
  }

  private void awaitSealed(int node) {
    await().until(() -> replicas.get(node).whySealed().contains("sealed by command at"));
  }

  private void awaitOpen() {
    await().until(() -> replicas.all().stream().noneMatch(r -> r.materials().isSealed()));
  }

  private void ask(int node, Message request) {
    assertThat(
            replicas
                .get(node)
                .submissions()
                .submit(request(), ApiRequests.logged(request, Settled.NOTHING))
                .join()
                .rejection())
        .isNull();
  }

  private RequestSubmitter.Request request() {
    return new RequestSubmitter.Request(ADMIN, new RequestId(7, ids.incrementAndGet()), 1, TIMEOUT);
  }

  private String retrieve(int node) {
    return retrieve(node, new AtomicBoolean());
  }

  /** The material, with a note if it left after the flag was set; or why there is none. */
  private String retrieve(int node, AtomicBoolean late) {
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
            (results, material) -> {
              KeyUseResult result = results.get(0);
              answer.complete(
                  result instanceof KeyUseResult.Allowed
                      ? HexFormat.of().formatHex(material.at(0)) + (late.get() ? " late" : "")
                      : reason(result));
            });
    return answer.join();
  }

  private static String reason(KeyUseResult result) {
    return result instanceof KeyUseResult.Refused refused
        ? refused.rejection().reason().name()
        : ((KeyUseResult.Failed) result).failure().name();
  }
}
