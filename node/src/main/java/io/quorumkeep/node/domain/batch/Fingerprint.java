// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.batch;

import io.quorumkeep.node.domain.Digest;

/**
 * What replicas compare: it is equal on all that applied the same log correctly. The digest is
 * cumulative, so a match at one index also confirms the outcomes of all earlier entries.
 *
 * @param index of the last applied entry; -1 before the first
 * @param term of that entry
 * @param logTimeMillis of that entry
 */
public record Fingerprint(long index, long term, long logTimeMillis, Digest digest) {
  public static final Fingerprint NONE =
      new Fingerprint(-1, 0, 0, new Digest(new byte[Digest.LENGTH]));

  /**
   * Whether both follow the same log entry. The term alone does not tell, because nodes with stale
   * disks can elect a second leader for it.
   */
  public boolean isOfSameEntry(Fingerprint other) {
    return index == other.index && term == other.term && logTimeMillis == other.logTimeMillis;
  }
}
