// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class CompletionExceptionsTest {
  @Test
  void givenNestedWrappers_whenUnwrapped_thenOnlyTheyAreRemoved() {
    Throwable failure = new IllegalStateException(new IOException("disk full"));
    Throwable wrapped = new CompletionException(new CompletionException(failure));

    assertThat(CompletionExceptions.unwrap(wrapped)).isSameAs(failure);
  }

  @Test
  void givenWrapperWithoutCause_whenUnwrapped_thenItIsReturned() {
    Throwable wrapper = new CompletionException("no cause", null);

    assertThat(CompletionExceptions.unwrap(wrapper)).isSameAs(wrapper);
  }
}
