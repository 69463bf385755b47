// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.domain.member.LeaderView;
import io.quorumkeep.node.domain.member.Member;
import io.quorumkeep.node.domain.member.MemberState;
import io.quorumkeep.node.domain.member.Membership;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * On the leader, keeps an erasure's participants in step with the membership, so that neither
 * blocks the other. Confined to one scheduler.
 */
final class ErasureParticipants {
  /** Long enough for a listener to restart. */
  static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

  private final Map<String, Long> unreachableSince = new TreeMap<>();

  /** Returns the next command to submit, or null. Called at every poll, to time outages. */
  @Nullable ErasureCommand next(
      @Nullable ErasureRun run, Membership membership, LeaderView view, long nanos) {
    unreachableSince.keySet().retainAll(membership.members().keySet());
    unreachableSince.keySet().removeAll(view.present());
    for (Map.Entry<String, Member> each : membership.members().entrySet()) {
      String name = each.getKey();
      if (view.present().contains(name)) {
        if (run != null
            && !run.members().contains(name)
            && each.getValue().state() != MemberState.LEAVING) {
          return new ErasureCommand.JoinErasure(run.toEpoch(), name);
        }
      } else if (!view.voters().contains(name)) {
        long outage = nanos - unreachableSince.computeIfAbsent(name, unused -> nanos);
        if (run != null
            && outage >= GRACE_PERIOD.toNanos()
            && run.members().contains(name)
            && !run.isAttestedBy(name)) {
          return new ErasureCommand.SkipListener(run.toEpoch(), name);
        }
      }
    }
    return null;
  }

  /** This node does not lead, so it cannot tell who is reachable. */
  void reset() {
    unreachableSince.clear();
  }
}
