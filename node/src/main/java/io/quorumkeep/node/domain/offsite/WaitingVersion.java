// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import io.quorumkeep.node.domain.KeyName;
import java.time.Instant;

/**
 * A version whose material is not off-site yet.
 *
 * @param sequence the audit record with which the material arrived
 * @param previous the version that was current until then; 0 for a new key
 */
public record WaitingVersion(
    KeyName name, int version, long sequence, int previous, Instant arrivedAt) {
  /** Whether it became the newest version of its key. A recovered one does not. */
  boolean supersedes() {
    return version > previous;
  }

  /** Whether a waiver has made it usable at some time. */
  boolean wasWaived(OffsiteState state) {
    return state.isWaived(arrivedAt);
  }
}
