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
import org.jspecify.annotations.Nullable;

/**
 * The responses to one round of pre-votes or votes, including the candidate's own. Not thread-safe.
 */
public final class VoteCount {
  private final VoteRequest request;
  private final Voters voters;
  private final Set<PeerId> granted = new HashSet<>();
  private final Map<PeerId, String> refusals = new HashMap<>();

  /** The incarnation of each other voter that has granted the request. */
  private final Map<PeerId, Long> incarnations = new HashMap<>();

  /** The round that this one confirms, if any. */
  private final @Nullable VoteCount won;

  private long highestTerm;
  private boolean isSplit;

  VoteCount(VoteRequest request, Voters voters) {
    this(request, voters, /* won= */ null);
  }

  private VoteCount(VoteRequest request, Voters voters, @Nullable VoteCount won) {
    this.request = request;
    this.voters = voters;
    this.won = won;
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
    } else if (response.granted() && won != null && !won.hasVoteOf(response)) {
      refuse(voter, "voted late, or has restarted since");
    } else if (response.granted()) {
      granted.add(voter);
      incarnations.put(voter, response.incarnation());
    } else if (response.last().isNewerThan(request.last())) {
      refuse(voter, "has a newer log");
    } else {
      isSplit = !request.preVote();
      refuse(voter, "follows a leader or another candidate");
    }
  }

  private boolean hasVoteOf(VoteResponse later) {
    return Long.valueOf(later.incarnation()).equals(incarnations.get(later.voter()));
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
   * The round that the winner of this one must also win before it may lead, if there is one.
   *
   * <p>A voter with a new disk learns the highest term from the others ({@link TermSurvey}). That
   * includes the term of every leader only if its voters all held their votes at one moment. For
   * example, of five voters, a votes for e and loses its disk. The others know nothing of that
   * term, so a helps the old leader commit an entry. If d then grants a delayed request of e, e
   * would lead without that entry.
   *
   * <p>So the candidate asks again, and counts only voters that grant both requests without a
   * restart. They all held their votes between the two rounds. A single vote needs no confirmation,
   * because the candidate held its own when that one was cast.
   */
  public Optional<VoteCount> confirmation() {
    return request.preVote() || won != null || incarnations.size() <= 1
        ? Optional.empty()
        : Optional.of(new VoteCount(request, voters, this));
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
