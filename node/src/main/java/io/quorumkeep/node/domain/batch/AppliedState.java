// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.batch;

import io.quorumkeep.node.domain.audit.ChainHead;

/** A summary of a replica's state after one log entry. */
public record AppliedState(Fingerprint fingerprint, ChainHead auditHead, int featureLevel) {
  /** From this feature level on, every member compares fingerprints, and they cover outcomes. */
  public static final int CONFIRMED_SINCE = 11;

  public static final AppliedState NONE = new AppliedState(Fingerprint.NONE, ChainHead.start(), 0);

  public long index() {
    return fingerprint.index();
  }
}
