// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.v1.UnsealRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A share is entered at a node that has not applied the entry with the feature level yet. */
class DeferredAuditRecorderTest {
  @ParameterizedTest(name = "the cluster has the operation: {0}")
  @CsvSource({"true, 1", "false, 0"})
  void givenNodeThatIsBehind_whenItHasCaughtUp_thenTheLevelOfThatTimeDecides(
      boolean hasOperation, int records) {
    try (SingleNode node = SingleNode.start()) {
      long before = node.auditSequence();
      AtomicBoolean isKnown = new AtomicBoolean();
      CompletableFuture<Void> released = new CompletableFuture<>();
      node.holdLog();
      new DeferredAuditRecorder(node.submissions(), Runnable::run)
          .add(
              new RequestSubmitter.Request(
                  new Origin(SingleNode.ADMIN, "127.0.0.1:1"),
                  new RequestId(9, 1),
                  1,
                  Duration.ofSeconds(10)),
              ApiRequests.logged(
                  UnsealRequest.newBuilder().setShareNumber(1).build(), Settled.NOTHING),
              isKnown::get,
              () -> released.complete(null));

      isKnown.set(hasOperation);
      node.releaseLog();

      assertThat(released).succeedsWithin(Duration.ofMinutes(1));
      assertThat(node.auditSequence()).isEqualTo(before + records);
    }
  }
}
