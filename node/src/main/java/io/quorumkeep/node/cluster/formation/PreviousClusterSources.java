// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.formation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Where an earlier cluster with this configuration would have left its audit trail. Empty disks
 * cannot tell a first install from a cluster that lost its data; these sources can.
 *
 * @param abandoned ids of the clusters that the operator has given up
 * @param needsAllMembers whether each member has a source that only it can read, and that outlives
 *     its data directory
 */
public record PreviousClusterSources(
    List<Source> sources, Set<String> abandoned, boolean needsAllMembers) {
  /** Nothing is asked. */
  public static final PreviousClusterSources NONE =
      new PreviousClusterSources(List.of(), Set.of(), false);

  public PreviousClusterSources {
    sources = List.copyOf(sources);
    abandoned = Set.copyOf(abandoned);
  }

  /** What a source holds. */
  public enum Content {
    /** The records of one chain. No other cluster can publish there, even if it is abandoned. */
    RECORDS,
    /** Checkpoints, of any number of clusters. */
    CHECKPOINTS
  }

  /**
   * A topic, a file or a witness.
   *
   * @param name for the operator, such as "the audit file /var/log/audit.ndjson"
   * @param lastCluster asks for the id of the cluster that wrote there last, without waiting for
   *     the network; the future is empty if none did, and fails if that is not known
   */
  public record Source(
      String name, Content content, Supplier<CompletableFuture<Optional<String>>> lastCluster) {}
}
