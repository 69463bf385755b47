// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.FieldMask;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievalStream;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client without any grant asks for as much as it can, while no audit record gets out. */
class GreedyClientIT {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final int OUTBOX_RECORDS = 10_000;
  private static final int STREAMS = 5;

  /** Together more than a log entry may have. */
  private static final int LARGE_REQUESTS = 400;

  @Test
  void givenGreedyStranger_whenTheAuditSinkIsBack_thenOthersWereServedAndAreAgain(
      @TempDir Path directory) throws IOException {
    ClusterOptions options =
        ClusterOptions.threeNodes()
            .withEnvironment("QUORUMKEEP_AUDIT_FILE_PATH", "later/audit.ndjson")
            .withEnvironment(
                "QUORUMKEEP_AUDIT_OUTBOX_MAX_RECORDS", Integer.toString(OUTBOX_RECORDS));
    try (LocalCluster cluster = ReusedJvms.cluster(directory, options).start();
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN)) {
      QuorumkeepClient patient = admin.withDeadline(ChaosInvariants.TIMEOUT);
      patient.admin().createKey(CommonRequests.createKey(KEY));
      cluster.addClient("stranger");
      NodeProcess leader = cluster.leader();
      try (QuorumkeepClient stranger = cluster.client("stranger", leader.clientAddress());
          QuorumkeepClient modest = cluster.client(LocalCluster.ADMIN, leader.clientAddress())) {
        askForLargeChanges(stranger);
        patient.admin().createKey(CommonRequests.createKey(KEY + "-after-large-requests"));

        retrieveUntilTheOutboxIsFull(stranger, modest, leader);
      }

      for (NodeProcess node : cluster.nodes()) {
        Files.createDirectories(Objects.requireNonNull(node.data().getParent()).resolve("later"));
      }

      patient.admin().createKey(CommonRequests.createKey(KEY + "-after-a-full-outbox"));
      ChaosInvariants.replicasAreEqual(cluster);
    }
  }

  private static void askForLargeChanges(QuorumkeepClient stranger) {
    Key.Builder large = Key.newBuilder().setName(KEY);
    for (int i = 0; i < 32; i++) {
      large.putLabels("label-" + i, "\u20ac".repeat(128));
    }
    UpdateKeyRequest request =
        UpdateKeyRequest.newBuilder()
            .setKey(large)
            .setUpdateMask(FieldMask.newBuilder().addPaths("labels"))
            .build();
    ExecutorService threads = Executors.newFixedThreadPool(LARGE_REQUESTS);
    try {
      List<CompletableFuture<String>> answers = new ArrayList<>();
      for (int i = 0; i < LARGE_REQUESTS; i++) {
        answers.add(CompletableFuture.supplyAsync(() -> update(stranger, request), threads));
      }
      assertThat(answers).allMatch(answer -> answer.join().equals("PERMISSION_DENIED"));
    } finally {
      threads.shutdownNow();
    }
  }

  private static String update(QuorumkeepClient stranger, UpdateKeyRequest request) {
    try {
      stranger.withDeadline(ChaosInvariants.TIMEOUT).admin().updateKey(request);
      return "";
    } catch (QuorumkeepException e) {
      return e.reason();
    }
  }

  /** Until then, whoever asks for a key now and then gets it. */
  private static void retrieveUntilTheOutboxIsFull(
      QuorumkeepClient stranger, QuorumkeepClient modest, NodeProcess leader) {
    AtomicBoolean full = new AtomicBoolean();
    ExecutorService threads = Executors.newFixedThreadPool(STREAMS);
    try {
      for (int i = 0; i < STREAMS; i++) {
        threads.execute(() -> retrieveMany(stranger, full));
      }
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .pollInterval(Duration.ofMillis(1))
          .until(() -> !retrieve(modest) && isOutboxFull(leader));
    } finally {
      full.set(true);
      threads.shutdownNow();
    }
    assertThat(refusedForWantOfRoom(leader)).isEmpty();
  }

  private static void retrieveMany(QuorumkeepClient stranger, AtomicBoolean enough) {
    try (RetrievalStream stream = stranger.openRetrievalStream()) {
      while (!enough.get()) {
        CompletableFuture<RetrievedKey> unused = stream.retrieve(KEY);
      }
    }
  }

  private static boolean retrieve(QuorumkeepClient client) {
    try (RetrievedKey key = client.withDeadline(Duration.ofSeconds(5)).retrieve(KEY)) {
      return key.version() == 1;
    } catch (QuorumkeepException e) {
      return false;
    }
  }

  private static boolean isOutboxFull(NodeProcess node) {
    return metrics(node, "quorumkeep_audit_outbox_records ")
        .map(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
        .anyMatch(records -> records > OUTBOX_RECORDS);
  }

  /** The client would ask again, so this is what the node says. */
  private static List<String> refusedForWantOfRoom(NodeProcess node) {
    return metrics(node, "quorumkeep_requests_total")
        .filter(line -> line.contains("RESOURCE_EXHAUSTED") && line.contains("\"RetrieveKey\""))
        .toList();
  }

  private static Stream<String> metrics(NodeProcess node, String name) {
    return Objects.requireNonNull(node.get("/metrics"))
        .lines()
        .filter(line -> line.startsWith(name));
  }
}
