// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ProofQueriesTest {
  private static final Principal LOUD = new Principal("spiffe://example.org/loud");
  private static final Principal OTHER = new Principal("spiffe://example.org/other");

  private final ProofQueries proofs = new ProofQueries(new InMemoryKeyValueStore(), Runnable::run);

  @Test
  void givenCallerWithManyProofsUnderWay_whenMoreAreAsked_thenOnlyHeIsRefusedUntilTheyEnd() {
    CompletableFuture<String> slow = new CompletableFuture<>();
    Supplier<CompletableFuture<String>> quick = () -> CompletableFuture.completedFuture("proof");
    for (int i = 0; i < 64; i++) {
      assertThat(proofs.admit(LOUD, () -> slow)).isNotDone();
    }

    assertThatThrownBy(proofs.admit(LOUD, quick)::join)
        .hasCauseInstanceOf(RequestFailedException.class);
    assertThat(proofs.admit(OTHER, quick)).isCompletedWithValue("proof");
    slow.completeExceptionally(new IllegalStateException("no checkpoint"));
    assertThat(proofs.admit(LOUD, quick)).isCompletedWithValue("proof");
  }
}
