// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.commit.FairQuota.Share;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request in flight through the log, and the caller that waits for it. Told exactly once how it
 * ended.
 */
public abstract class PendingRequest {
  private final Origin origin;
  private final ByteString command;
  private final long submittedNanos;
  private final long deadlineNanos;
  private @Nullable FairQuota quota;
  private @Nullable Share share;
  // Written and read by the thread of the group commit only.
  private boolean ended;
  private boolean proposed;

  /** Encodes the command, on the thread of whoever asks. */
  protected PendingRequest(Command command, long submittedNanos, long deadlineNanos) {
    this.origin = command.origin();
    this.command = LogCodec.encodeCommand(command);
    this.submittedNanos = submittedNanos;
    this.deadlineNanos = deadlineNanos;
  }

  final Origin origin() {
    return origin;
  }

  /** The encoded command. */
  final ByteString command() {
    return command;
  }

  final long submittedNanos() {
    return submittedNanos;
  }

  final boolean isLate(long nanos) {
    return nanos - deadlineNanos >= 0;
  }

  /** From now on it may have been appended somewhere. */
  final void markProposed() {
    proposed = true;
  }

  final boolean isProposed() {
    return proposed;
  }

  /** Takes its place in a room if there is one. */
  final boolean enter(FairQuota wanted) {
    share = wanted.enter(origin.principal(), command.size());
    quota = wanted;
    return share != null;
  }

  final boolean isIn(FairQuota other) {
    return other.equals(quota);
  }

  /** What its caller holds, this among it. */
  final Share share() {
    return Objects.requireNonNull(share, "a request that has no room");
  }

  /** Gives its place back. To be called once, when its caller was told how it ended. */
  final void leave() {
    if (quota != null && share != null) {
      quota.leave(share, command.size());
    }
  }

  /** Returns true once. */
  final boolean end() {
    boolean first = !ended;
    ended = true;
    return first;
  }

  final boolean hasEnded() {
    return ended;
  }

  protected abstract void completed(CommandOutcome outcome);

  protected abstract void failed(RequestFailure failure);
}
