// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.PeerId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  private boolean isConfirmation;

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

  /** The voters that have yet to respond. */
  public List<PeerId> awaited() {
    return missing().filter(voter -> !refusals.containsKey(voter)).toList();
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

  /**
   * The round that must be won too before the winner of this one may lead, if there is one.
   *
   * <p>A voter with a new disk learns from the others whether a term has a leader ({@link
   * TermSurvey}). That works only if the leader's voters all held their votes at one moment. For
   * example, a votes for e and loses its disk. The others know nothing of that term, so a helps the
   * old leader commit an entry. If d then grants e's late request, e would lead without that entry.
   *
   * <p>So the candidate asks the same voters again. Those that confirm their votes held them
   * between the two rounds. A single vote needs no confirmation, because the candidate held its own
   * when that one was cast.
   */
  public Optional<VoteCount> confirmation() {
    long votesOfOthers =
        granted.stream().filter(voter -> !voter.equals(request.candidate())).count();
    if (request.preVote() || isConfirmation || votesOfOthers <= 1) {
      return Optional.empty();
    }
    VoteCount next = new VoteCount(request, voters);
    next.isConfirmation = true;
    missing().forEach(voter -> next.refuse(voter, whyMissing(voter)));
    return Optional.of(next);
  }

  /** Whether no further response can win the round. */
  public boolean isLost() {
    return isSuperseded() || !voters.isQuorum(voter -> !refusals.containsKey(voter));
  }

  /** Whether to stop waiting. A candidate without a quorum still collects the reasons. */
  public boolean isOver() {
    return isWon() || isSuperseded() || awaited().isEmpty();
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
        .map(voter -> voter + " " + whyMissing(voter))
        .collect(Collectors.joining("; "));
  }

  private String whyMissing(PeerId voter) {
    return refusals.getOrDefault(voter, "did not respond in time");
  }

  private Stream<PeerId> missing() {
    return voters.all().filter(voter -> !granted.contains(voter));
  }

  private boolean isSuperseded() {
    return highestTerm > request.term();
  }
}
