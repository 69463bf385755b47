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
 */
public record Findings(long term, long voteTerm, LogPosition last, boolean fromAllVoters) {

  /**
   * All findings are valid bounds. The first are kept, because later ones would keep adding to what
   * must be caught up.
   */
  Findings refinedBy(Findings later) {
    Findings kept = later.fromAllVoters && !fromAllVoters ? later : this;
    return new Findings(
        kept.term, Math.min(voteTerm, later.voteTerm), kept.last, kept.fromAllVoters);
  }
}
