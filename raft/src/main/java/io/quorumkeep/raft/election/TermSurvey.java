// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.PeerId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the other members have reported to one that has lost its disk. Not thread-safe.
 *
 * <p>Each quorum that the old disk was part of had other voters too. Once the reporting voters
 * intersect every quorum, the highest of their terms is at least that of every leader so far, and
 * the newest of their logs has every committed entry. That log also says who the voters are,
 * because the settings of this member may be old.
 *
 * <p>A silent voter may be a candidate that holds a vote of the old disk, in a term that nobody
 * else knows. It won a pre-vote first, which left a quorum in the term before ({@link VoterState}).
 * So it is at most one term ahead, unless several disks are lost during its election. Only
 * candidates on older builds depend on that bound. The others must {@linkplain
 * VoteCount#confirmation confirm} their votes.
 */
final class TermSurvey {
  private final PeerId self;
  private final Map<PeerId, TermReport> reports = new LinkedHashMap<>();

  /**
   * Builds up to 0.3 cannot report. They count as if they had, so that a node can join during an
   * upgrade.
   */
  private final Set<PeerId> olderBuilds = new HashSet<>();

  TermSurvey(PeerId self) {
    this.self = self;
  }

  void add(TermReport report) {
    reports.put(report.sender(), report);
  }

  void addOlderBuild(PeerId node) {
    olderBuilds.add(node);
  }

  boolean hasOnlyOlderBuilds() {
    return reports.isEmpty() && !olderBuilds.isEmpty();
  }

  /** The report with the newest log. */
  Optional<TermReport> newest() {
    return newestOf(reports.values().stream());
  }

  private static Optional<TermReport> newestOf(Stream<TermReport> some) {
    return some.reduce((one, other) -> other.last().isNewerThan(one.last()) ? other : one);
  }

  /** The voters that have not responded. */
  List<PeerId> awaited() {
    return otherVoters(newest().stream()).filter(node -> !hasResponded(node)).toList();
  }

  /** Empty until enough voters have responded. */
  Optional<Findings> findings() {
    return newest().filter(this::coversEveryQuorum).map(this::findingsBy);
  }

  private boolean coversEveryQuorum(TermReport newest) {
    return newest.configurations().stream()
        .allMatch(voters -> voters.intersectsEveryQuorum(this::hasResponded));
  }

  private Findings findingsBy(TermReport newest) {
    List<PeerId> voters = otherVoters(Stream.of(newest)).toList();
    // A node may campaign by a configuration that the newest log does not have.
    List<PeerId> candidates = otherVoters(reports.values().stream()).toList();
    int unseenTerms = candidates.stream().allMatch(this::hasResponded) ? 0 : 1;
    // What only a listener has is not committed, and no candidate could offer it.
    TermReport ofVoter =
        newestOf(reports.values().stream().filter(each -> voters.contains(each.sender())))
            .orElse(newest);
    boolean fromAllVoters =
        Stream.of(newest, ofVoter)
            .flatMap(report -> report.configurations().stream())
            .flatMap(Voters::decisive)
            .allMatch(node -> node.equals(self) || reports.containsKey(node));
    Voters latest = ofVoter.configurations().get(ofVoter.configurations().size() - 1);
    return new Findings(
        highestTerm(voters, newest),
        highestTerm(candidates, newest) + unseenTerms,
        (fromAllVoters ? ofVoter : newest).last(),
        fromAllVoters,
        fromAllVoters && !latest.isQuorum(node -> !node.equals(self)));
  }

  private long highestTerm(List<PeerId> nodes, TermReport newest) {
    return nodes.stream()
        .mapToLong(node -> reports.getOrDefault(node, newest).term())
        .reduce(newest.last().term(), Math::max);
  }

  private Stream<PeerId> otherVoters(Stream<TermReport> sources) {
    return sources
        .flatMap(report -> report.configurations().stream())
        .flatMap(Voters::all)
        .distinct()
        .filter(node -> !node.equals(self));
  }

  private boolean hasResponded(PeerId node) {
    return reports.containsKey(node) || olderBuilds.contains(node);
  }
}
