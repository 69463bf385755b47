// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.node.api.OperationDispatcher;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.v1.GetCheckpointRequest;
import io.quorumkeep.v1.GetCheckpointResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three replicas with one witness. {@code RollbackIT} does it with processes and a real witness.
 */
@Tag("slow")
class WitnessedReplicasTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final InMemoryWitness witness = new InMemoryWitness();
  private final AtomicLong requests = new AtomicLong();

  @TempDir Path directory;

  @Test
  void givenWitness_whenEveryNodeSignsAtOnce_thenEachCallerGetsACosignedCheckpoint()
      throws Exception {
    try (LocalReplicas replicas = LocalReplicas.start(directory, witness)) {
      awaitReady(replicas.all());
      await().until(() -> witness.sequence() > 0);

      for (int round = 0; round < 3; round++) {
        long before = witness.sequence();
        replicas.all().stream().map(this::fresh).toList().stream()
            .map(CompletableFuture::join)
            .forEach(note -> {
              assertThat(Checkpoint.parse(note.text()).sequence()).isGreaterThan(before);
              assertThat(note.signatures()).hasSize(3).anyMatch(witness.key()::isNamedBy);
            });
      }
    }
  }

  @Test
  void givenWitnessIsDown_whenANodeStarts_thenOnlyThatNodeWaitsForIt() throws Exception {
    try (LocalReplicas replicas = LocalReplicas.start(directory, witness)) {
      awaitReady(replicas.all());
      witness.reachable(false);

      replicas.stop(0);
      replicas.restart(0);

      await().until(() -> problems(replicas.get(0)).contains("it is down"));
      assertRefuses(replicas.get(0), RequestFailure.WITNESS_NOT_HEARD);
      await()
          .ignoreExceptions()
          .until(() -> fresh(replicas.get(1)).join().signatures().size() == 2);
      witness.reachable(true);
      awaitReady(replicas.all());
    }
  }

  private void assertRefuses(Replica replica, RequestFailure failure) {
    assertThatThrownBy(() -> fresh(replica).join())
        .cause()
        .isInstanceOfSatisfying(
            RequestFailedException.class, e -> assertThat(e.failure()).isEqualTo(failure));
  }

  private static void awaitReady(List<Replica> replicas) {
    await().until(() -> replicas.stream().allMatch(r -> problems(r).isEmpty()));
  }

  private static String problems(Replica replica) {
    return String.join("; ", replica.readiness().problems());
  }

  private CompletableFuture<SignedNote> fresh(Replica replica) {
    return fresh(replica.api(), LocalReplicas.ADMIN);
  }

  private CompletableFuture<SignedNote> fresh(OperationDispatcher api, Principal admin) {
    RequestId id = new RequestId(9, requests.incrementAndGet());
    return api.answer(
            new OperationDispatcher.Caller(new Origin(admin, "127.0.0.1:1"), id, TIMEOUT),
            GetCheckpointRequest.newBuilder().setFresh(true).build())
        .thenApply(answer -> SignedNote.parse(((GetCheckpointResponse) answer).getCheckpoint()));
  }
}
