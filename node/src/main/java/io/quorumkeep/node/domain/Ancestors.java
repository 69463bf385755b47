// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import java.util.ArrayList;
import java.util.List;

/**
 * The clusters that came before this one: it began with the state of the last of them, from a
 * backup or from the disk of a member.
 *
 * @param clusterIds the oldest first; empty for a cluster that began with nothing
 * @param firstSequence of the audit record by which this cluster began; those before it were
 *     published by its ancestors. 0 if there were none
 */
public record Ancestors(List<String> clusterIds, long firstSequence) {
  /** The feature level from which a cluster keeps what a restore has lost. */
  public static final int LOSS_SINCE = 11;

  public static final Ancestors NONE = new Ancestors(List.of(), 0);

  public Ancestors {
    clusterIds = List.copyOf(clusterIds);
  }

  /**
   * The cluster to whose id the material of keys is bound, and that of images in the archive. That
   * stays the same for all clusters that follow, so that nothing has to be encrypted anew.
   *
   * @param clusterId of the cluster that has these ancestors
   */
  public String origin(String clusterId) {
    return clusterIds.isEmpty() ? clusterId : clusterIds.get(0);
  }

  /** Those of a cluster that begins with the state of this one, by an audit record. */
  public Ancestors and(String clusterId, long sequence) {
    List<String> next = new ArrayList<>(clusterIds);
    next.add(clusterId);
    return new Ancestors(next, sequence);
  }
}
