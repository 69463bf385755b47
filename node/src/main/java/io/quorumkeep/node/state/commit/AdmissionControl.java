// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import org.jspecify.annotations.Nullable;

/** Decides whether a node may accept requests now. Asked for each; must be cheap. */
@FunctionalInterface
public interface AdmissionControl {
  /** Returns why not, or null. */
  @Nullable RequestFailure check();

  /** Takes what both take. */
  default AdmissionControl and(AdmissionControl other) {
    return () -> {
      RequestFailure first = check();
      return first == null ? other.check() : first;
    };
  }
}
