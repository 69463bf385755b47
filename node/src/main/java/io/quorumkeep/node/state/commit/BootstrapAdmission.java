// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.state.codec.ClusterFacts;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits no caller before the cluster is bootstrapped. There are no grants yet, so the log would
 * give everybody a final PERMISSION_DENIED, and write audit records that belong to no cluster.
 *
 * @param facts as of the last entry applied
 */
public record BootstrapAdmission(Supplier<ClusterFacts> facts) implements AdmissionControl {
  @Override
  public @Nullable RequestFailure check() {
    ClusterFacts now = facts.get();
    if (!now.clusterId().isEmpty()) {
      return null;
    }
    // Until a leader commits, a restarted node may have its bootstrap only in the log.
    return now.appliedIndex() > 0 ? RequestFailure.CLUSTER_NOT_FORMED : RequestFailure.NO_LEADER;
  }
}
