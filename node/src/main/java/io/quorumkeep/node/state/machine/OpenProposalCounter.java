// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.governance.Proposal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * How many proposals are open, in all and of each proposer. Which they are follows from the rows
 * and log time alone, so it is the same on a node that was restarted. As many as there may be open
 * at a time are held.
 */
final class OpenProposalCounter {
  private final Map<String, Open> byId = new LinkedHashMap<>();
  private final TreeSet<Open> byTime = new TreeSet<>();
  private final Map<Principal, Integer> counts = new LinkedHashMap<>();

  private record Open(Instant until, String id, Principal proposer) implements Comparable<Open> {
    @Override
    public int compareTo(Open other) {
      int byTime = until.compareTo(other.until);
      return byTime != 0 ? byTime : id.compareTo(other.id);
    }
  }

  /** A proposal is there, as it is at log time {@code now}. */
  void put(Proposal proposal, Instant now) {
    Open before = byId.get(proposal.id());
    if (before != null) {
      remove(before);
    }
    if (proposal.isOpenAt(now)) {
      Open open = new Open(proposal.expiresAt(), proposal.id(), proposal.proposer());
      byId.put(open.id(), open);
      byTime.add(open);
      counts.merge(open.proposer(), 1, Integer::sum);
    }
  }

  private void remove(Open open) {
    byId.remove(open.id());
    byTime.remove(open);
    counts.computeIfPresent(open.proposer(), (who, count) -> count == 1 ? null : count - 1);
  }

  /** How many are open at log time {@code now}, which never runs backwards. */
  int countAt(Instant now) {
    while (!byTime.isEmpty() && !byTime.first().until().isAfter(now)) {
      remove(byTime.first());
    }
    return byId.size();
  }

  /** As {@link #countAt(Instant)}, but only those that somebody made. */
  int countAt(Instant now, Principal proposer) {
    return countAt(now) == 0 ? 0 : counts.getOrDefault(proposer, 0);
  }
}
