// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import io.quorumkeep.audit.ActivityJson;
import io.quorumkeep.node.domain.ResourceId;

/**
 * Which audit chain a record belongs to. Every replicated group has one of its own.
 *
 * @param clusterId a {@link ResourceId}; a restored cluster has a new one
 * @param group number of the group in the cluster, from 0
 */
public record AuditChainId(String clusterId, int group) {
  public AuditChainId {
    ResourceId.check(clusterId, "a cluster ID");
    if (group < 0) {
      throw new IllegalArgumentException("a group number must not be negative");
    }
  }

  /** The name of the chain in the world. */
  public String uid() {
    return ActivityJson.chainUid(clusterId, group);
  }

  @Override
  public String toString() {
    return uid();
  }
}
