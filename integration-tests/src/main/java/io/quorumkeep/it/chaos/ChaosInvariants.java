// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievalResult;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.VerifiedAuditTrail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The invariants that must hold at the end of every trial. Whatever does not is an {@link
 * AssertionError}.
 */
public final class ChaosInvariants {
  /** How long callers wait for a response before they call a cluster broken. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** A node reads all of its state for that. */
  private static final Duration DIGEST_TIMEOUT = Duration.ofMinutes(10);

  private static final int KEYS_PER_CALL = 100;

  private ChaosInvariants() {}

  /** All audit records by their sequence; the chain over them is whole. */
  public static NavigableMap<Long, AuditRecord> verifiedTrail(QuorumkeepClient admin) {
    NavigableMap<Long, AuditRecord> trail = new TreeMap<>();
    VerifiedAuditTrail.read(
        admin.withDeadline(TIMEOUT).admin(), record -> trail.put(record.getSequence(), record));
    return trail;
  }

  /** Every release has an audit record of its own, of that key, version and operation. */
  public static void everyReleaseIsRecorded(
      Collection<RetrievalLoad.Release> releases, NavigableMap<Long, AuditRecord> trail) {
    Set<Long> seen = new HashSet<>();
    for (RetrievalLoad.Release release : releases) {
      AuditRecord record = trail.get(release.sequence());
      require(seen.add(release.sequence()), "two releases share a record: " + release);
      require(record != null && isOf(record, release), release + " has the record " + record);
    }
  }

  /**
   * As above, and the chain over all records is whole. Keeps none of them, because there may be
   * very many.
   *
   * @return how many records there are
   */
  static long everyReleaseIsRecorded(
      Collection<RetrievalLoad.Release> releases, QuorumkeepClient admin) {
    Map<Long, RetrievalLoad.Release> missing = new HashMap<>();
    for (RetrievalLoad.Release release : releases) {
      require(missing.put(release.sequence(), release) == null, "two releases share: " + release);
    }
    ChainSummary chain =
        VerifiedAuditTrail.read(
            admin.withDeadline(TIMEOUT).admin(),
            record -> {
              RetrievalLoad.Release release = missing.remove(record.getSequence());
              require(
                  release == null || isOf(record, release), release + " has the record " + record);
            });
    require(missing.isEmpty(), "releases without a record: " + missing.values());
    return chain.records();
  }

  private static boolean isOf(AuditRecord record, RetrievalLoad.Release release) {
    return record.getOperation().equals("RETRIEVE_KEY")
        && record.getResource().equals(release.name())
        && record.getVersion() == release.version()
        && record.getDecision() == Decision.DECISION_ALLOWED;
  }

  /** Every key whose creation was acknowledged is there. */
  public static void everyKeyIsThere(QuorumkeepClient admin, List<String> created) {
    QuorumkeepClient patient = admin.withDeadline(TIMEOUT);
    for (int from = 0; from < created.size(); from += KEYS_PER_CALL) {
      List<String> names = created.subList(from, Math.min(created.size(), from + KEYS_PER_CALL));
      for (RetrievalResult result : patient.retrieveAll(names)) {
        try (RetrievedKey key = result.orElseThrow()) {
          require(key.version() == 1, key.name() + " has version " + key.version());
        }
      }
    }
  }

  /** All nodes that run come to have the same state at the same index. */
  public static void replicasAreEqual(LocalCluster cluster) {
    Await.until(
        "all nodes have the same digest",
        DIGEST_TIMEOUT,
        () -> {
          List<String> digests = digests(cluster);
          return !digests.contains("null") && new HashSet<>(digests).size() == 1;
        });
  }

  private static List<String> digests(LocalCluster cluster) {
    return cluster.nodes().parallelStream()
        .filter(NodeProcess::isAlive)
        .map(node -> String.valueOf(node.get("/digest", DIGEST_TIMEOUT)))
        .toList();
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise);
    }
  }
}
