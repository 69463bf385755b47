// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import java.util.concurrent.CompletableFuture;

/**
 * Retrieves very many keys with little effort: requests that are made at about the same time travel
 * together. Answers come in any order. Safe for use by many threads.
 *
 * <p>If a node goes away, another one is asked with the same request ids. So a failover shows as
 * latency, and each release is still audited once.
 */
public interface RetrievalStream extends AutoCloseable {

  /** How many requests may be unanswered at a time. */
  int MAX_UNANSWERED = 4_096;

  /**
   * Asks for the material of a key, or of a version. Waits while {@link #MAX_UNANSWERED} requests
   * are unanswered, at most for the deadline of a retrieval; so do not call it from a callback that
   * runs on the client's own threads. The request's own deadline begins when its batch is sent.
   *
   * @return completes with the key, which the caller closes, or fails with a {@link
   *     QuorumkeepException}
   */
  CompletableFuture<RetrievedKey> retrieve(String name);

  /** Ends the stream; whatever is unanswered fails. */
  @Override
  void close();
}
