// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.PeerId;
import java.util.Comparator;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The voters of one configuration, and which of them make a quorum.
 *
 * @param previous the voters before the change in a joint configuration; otherwise empty
 */
public record Voters(Set<PeerId> current, Set<PeerId> previous) {

  /** The voters of both halves, in the order of their names. */
  public Stream<PeerId> all() {
    return Stream.concat(current.stream(), previous.stream())
        .distinct()
        .sorted(Comparator.comparing(PeerId::value));
  }

  public boolean contains(PeerId node) {
    return current.contains(node) || previous.contains(node);
  }

  /** Whether these nodes are a majority, in a joint configuration of both halves. */
  public boolean isQuorum(Predicate<PeerId> nodes) {
    return isMajority(current, nodes) && (previous.isEmpty() || isMajority(previous, nodes));
  }

  /** Whether every quorum has one of these nodes. */
  boolean intersectsEveryQuorum(Predicate<PeerId> nodes) {
    return !isMajority(current, nodes.negate());
  }

  /**
   * The voters whose logs together show every entry that a leader may still commit.
   *
   * <p>These are usually all of them, because any one may lead. But a majority of two is both, so
   * if only two remain, a voter that leaves can neither win nor commit without each of them.
   */
  Stream<PeerId> decisive() {
    return current.size() <= 2 ? current.stream() : all();
  }

  /**
   * Whether a new leader must undo this change unless it knows that the joint entry is committed.
   *
   * <p>Ratis lets a new leader begin with only one half, and {@link TermSurvey} learns the voters
   * from the logs of the old half. For example, a and b vote, and the entry that promotes c reaches
   * only a and c. If b elects a, and a went on with all three, a and c could commit without b.
   * After the loss of a's disk, b would then seem to have every committed entry.
   *
   * <p>A new half of two needs both for everything, which {@link #decisive} relies on. If an older
   * build has changed several votes, the two halves may have disjoint majorities, so going back is
   * no safer than going on.
   */
  public boolean mustUndoIfUncommitted() {
    return !previous.isEmpty()
        && current.size() != 2
        && all().filter(node -> current.contains(node) != previous.contains(node)).count() == 1;
  }

  private static boolean isMajority(Set<PeerId> voters, Predicate<PeerId> nodes) {
    return voters.stream().filter(nodes).count() > voters.size() / 2;
  }
}
