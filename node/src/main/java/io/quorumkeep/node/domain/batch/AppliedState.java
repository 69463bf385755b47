// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.batch;

import io.quorumkeep.node.domain.audit.ChainHead;

/** A summary of a replica's state after one log entry. */
public record AppliedState(Fingerprint fingerprint, ChainHead auditHead, int featureLevel) {
  public static final AppliedState NONE = new AppliedState(Fingerprint.NONE, ChainHead.start(), 0);

  public long index() {
    return fingerprint.index();
  }
}
