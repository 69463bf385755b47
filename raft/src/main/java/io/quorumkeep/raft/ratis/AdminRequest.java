// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.AppendException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.protocol.RaftClientReply;

/** Asks the Ratis server of this process to change its leader or its members. */
@FunctionalInterface
interface AdminRequest {
  CompletableFuture<RaftClientReply> submit() throws IOException;

  /**
   * Ratis may throw, fail the future, or answer with an exception. Each of them becomes a future
   * that fails with {@link AppendException}.
   */
  static CompletableFuture<Void> send(AdminRequest request) {
    CompletableFuture<RaftClientReply> reply;
    try {
      reply = request.submit();
    } catch (IOException e) {
      reply = CompletableFuture.failedFuture(e);
    }
    return reply.handle((answer, failure) -> {
      Throwable cause = failure == null ? answer.getException() : failure;
      if (cause != null) {
        throw new CompletionException(
            new AppendException(AppendException.Outcome.UNKNOWN, "the request failed", cause));
      }
      return null;
    });
  }
}
