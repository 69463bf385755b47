// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Submits the commands that a node issues on its own to the log. These commands have room of their
 * own, because one of them may be what frees the room of the callers.
 */
public final class InternalCommands {
  /** Changes nothing. A node that has applied it has applied all that was committed before. */
  public static final CommandBody BARRIER = new CommandBody.AdvanceCursor(0);

  private final RequestSubmitter submitter;
  private final Origin origin;
  private final EntropySource entropy;

  /**
   * Makes the gateway of one node.
   *
   * @param submitter from {@link RequestSubmitter#ofSelf}
   * @param node the principal that audit records name
   */
  public InternalCommands(RequestSubmitter submitter, Principal node, EntropySource entropy) {
    this.submitter = submitter;
    this.origin = new Origin(node, "");
    this.entropy = entropy;
  }

  /** Draws the id of a request that no caller made. */
  public static RequestId newId(EntropySource entropy) {
    ByteBuffer random = ByteBuffer.wrap(entropy.bytes(2 * Long.BYTES));
    return new RequestId(random.getLong(), random.getLong());
  }

  /** Sends a command. The future fails with {@link RequestFailedException} if it has no outcome. */
  public CompletableFuture<CommandOutcome> submit(CommandBody body, Duration timeout) {
    return submitter.submit(new RequestSubmitter.Request(origin, newId(entropy), 0, timeout), body);
  }

  /**
   * Completes when this node has applied everything that was committed before the call. It has no
   * effect and leaves no record: it moves the audit cursor by nothing.
   */
  public CompletableFuture<CommandOutcome> barrier() {
    return submit(BARRIER, submitter.longest());
  }

  /** The bytes of the largest command that is taken. */
  public int largest() {
    return submitter.largest();
  }
}
