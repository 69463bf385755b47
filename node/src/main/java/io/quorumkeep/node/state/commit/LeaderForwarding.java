// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Forwards a batch from a follower to the leader; the response is one byte with the outcome. */
final class LeaderForwarding {
  /** The name of the request on the peer plane. */
  static final String METHOD = "Propose";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final ByteString APPLIED = ByteString.copyFrom(new byte[] {1});
  private static final ByteString NOT_PROPOSED = ByteString.copyFrom(new byte[] {2});
  private static final ByteString UNKNOWN = ByteString.copyFrom(new byte[] {3});
  private static final ByteString REFUSED = ByteString.copyFrom(new byte[] {4});

  private LeaderForwarding() {}

  /** Completes with what became of the batch, and never fails. */
  static CompletableFuture<AppendOutcome> send(
      PeerChannel channel, PeerId leader, ByteString batch) {
    return channel
        .call(leader, METHOD, batch, TIMEOUT)
        .handle((answer, failure) -> failure == null ? read(answer) : read(failure));
  }

  static ByteString answer(AppendOutcome appendOutcome) {
    return switch (appendOutcome) {
      case APPLIED -> APPLIED;
      case NOT_PROPOSED -> NOT_PROPOSED;
      case UNKNOWN -> UNKNOWN;
      case REFUSED -> REFUSED;
    };
  }

  private static AppendOutcome read(ByteString answer) {
    for (AppendOutcome appendOutcome : AppendOutcome.values()) {
      if (answer(appendOutcome).equals(answer)) {
        return appendOutcome;
      }
    }
    return AppendOutcome.UNKNOWN;
  }

  private static AppendOutcome read(Throwable failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    PeerCallException known =
        failure instanceof PeerCallException direct
            ? direct
            : cause instanceof PeerCallException wrapped ? wrapped : null;
    return known != null && known.outcome() == PeerCallException.Outcome.NOT_DELIVERED
        ? AppendOutcome.NOT_PROPOSED
        : AppendOutcome.UNKNOWN;
  }
}
