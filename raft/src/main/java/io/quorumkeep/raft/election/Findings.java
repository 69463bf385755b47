// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.LogPosition;

/**
 * Upper bounds on what a lost disk held.
 *
 * @param term no leader was elected in a later term with its help
 * @param voteTerm it cast no vote in a later term
 * @param last a log that ends here has every entry that was committed
 * @param fromAllVoters whether every other {@linkplain Voters#decisive decisive} voter has reported
 * @param needsVote whether they all have, and cannot elect a leader without this member
 */
public record Findings(
    long term, long voteTerm, LogPosition last, boolean fromAllVoters, boolean needsVote) {

  /**
   * All findings are valid bounds. The first are kept, because later ones would keep adding to what
   * must be caught up.
   */
  Findings refinedBy(Findings later) {
    boolean isBetter = (later.fromAllVoters && !fromAllVoters) || (later.needsVote && !needsVote);
    Findings kept = isBetter ? later : this;
    long lowest = Math.max(kept.term, Math.min(voteTerm, later.voteTerm));
    return new Findings(kept.term, lowest, kept.last, kept.fromAllVoters, kept.needsVote);
  }
}
