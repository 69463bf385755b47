// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.member.SitePlacement;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.trust.RecentApprovers;
import io.quorumkeep.node.domain.trust.TrustRules;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** What the production check reads: the replicated state, and what one node knows of itself. */
public interface ProductionFacts {
  /** Log time. */
  Instant now();

  NodeSetup setup();

  /** When the node's certificates expire, by their use. */
  SortedMap<String, Instant> certificates();

  int witnesses();

  List<String> witnessProblems();

  /** The other warnings of the node's readiness checks, by the name of the check. */
  SortedMap<String, String> warnings();

  /** Why members do not serve, by their names. */
  SortedMap<String, String> unreadyMembers();

  /** When the certificates of witnesses and recent callers end whose renewal is overdue. */
  SortedMap<String, Instant> overdueCertificates();

  /** The time of the oldest audit record that is not published; null if there is none. */
  @Nullable Instant unpublishedSince();

  /** When the last audit record up to a log index was written; null if that has been purged. */
  @Nullable Instant timeAt(long index);

  TrustRules trust();

  RecentApprovers approvers();

  /** The oldest first. */
  List<Drill> drills();

  /** A recorded drill. Its recovery key is empty if the record names none. */
  record Drill(Instant at, boolean hasPassed, String recoveryKey) {}

  SitePlacement placement();

  Features features();

  OffsiteState offsite();

  /** The epoch under which new material is wrapped. */
  int epoch();

  List<Grant> grants();

  boolean exists(KeyName key);

  /** The namespaces whose policy asks for no approval of some operation. */
  List<String> namespacesWithoutApprovals();

  Expiring expiringVersions();

  /** The last acceptance of each gap, by the ID of the gap. */
  Map<String, GapAcceptance> acceptances();

  /**
   * The versions in use whose cryptoperiod ends soon.
   *
   * @param endings when each stops, by its name
   * @param isComplete false if there were too many deadlines to read them all
   */
  record Expiring(SortedMap<String, String> endings, boolean isComplete) {}
}
