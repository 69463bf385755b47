// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.PeerId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The responses to one round of pre-votes or votes, including the candidate's own. Not thread-safe.
 */
public final class VoteCount {
  private final VoteRequest request;
  private final Voters voters;
  private final Set<PeerId> granted = new HashSet<>();
  private final Map<PeerId, String> refusals = new HashMap<>();
  private long highestTerm;
  private boolean isSplit;

  VoteCount(VoteRequest request, Voters voters) {
    this.request = request;
    this.voters = voters;
    this.highestTerm = request.term();
    granted.add(request.candidate());
  }

  public VoteRequest request() {
    return request;
  }

  public long highestTerm() {
    return highestTerm;
  }

  /** Whom to ask. */
  public List<PeerId> others() {
    return voters.all().filter(voter -> !voter.equals(request.candidate())).toList();
  }

  /** Counts the response that came from the address of {@code voter}. */
  public void add(PeerId voter, VoteResponse response) {
    if (!response.voter().equals(voter)) {
      refuse(voter, "is not at its address, where " + response.voter() + " responds");
      return;
    }
    highestTerm = Math.max(highestTerm, response.term());
    if (response.term() > request.term()) {
      refuse(voter, "is in a later term");
    } else if (response.granted()) {
      granted.add(voter);
    } else if (response.last().isNewerThan(request.last())) {
      refuse(voter, "has a newer log");
    } else {
      isSplit = !request.preVote();
      refuse(voter, "follows a leader or another candidate");
    }
  }

  /** Notes that a voter, which may be the candidate, gives no vote. */
  public void refuse(PeerId voter, String why) {
    granted.remove(voter);
    refusals.put(voter, why);
  }

  public boolean isWon() {
    return !isSuperseded() && voters.isQuorum(granted::contains);
  }

  /** Whether no further response can win the round. */
  public boolean isLost() {
    return isSuperseded() || !voters.isQuorum(voter -> !refusals.containsKey(voter));
  }

  /** Whether to stop waiting. A candidate without a quorum still collects the reasons. */
  public boolean isOver() {
    return isWon() || isSuperseded() || missing().allMatch(refusals::containsKey);
  }

  /**
   * How long this round waits for silent voters. After a split vote that time is random (section
   * 3.4), or the candidates would try again together, and split the vote again.
   *
   * @param random from 0 to 1, drawn once for the round
   */
  public long timeoutNanos(long minNanos, long maxNanos, double random) {
    long spread = maxNanos - minNanos / 2;
    return maxNanos - (isSplit ? (long) (random * spread) : 0);
  }

  /** Why each missing vote is missing. */
  public String missingVotes() {
    return missing()
        .map(voter -> voter + " " + refusals.getOrDefault(voter, "did not respond in time"))
        .collect(Collectors.joining("; "));
  }

  private Stream<PeerId> missing() {
    return voters.all().filter(voter -> !granted.contains(voter));
  }

  private boolean isSuperseded() {
    return highestTerm > request.term();
  }
}
